/**
 * Sequential client logic, written as a generator. Each step starts an operation, and the generator resumes with its
 * result. Promises cannot be used, because the simulation runs synchronously and none would settle before it ends.
 */
export type Steps<Result = void> = Generator<Begin, Result, unknown>;

/** Starts an operation and calls `done` once with its result. */
type Begin = (done: (result: unknown) => void) => void;

/** One step. */
export function* step<Result>(begin: (done: (result: Result) => void) => void): Steps<Result> {
  return (yield begin as Begin) as Result;
}

/** Runs the steps. If a step never completes because its process died, the remaining steps do not run. */
export function runSteps(steps: Steps): void {
  const go = (result?: unknown): void => {
    const next = steps.next(result);
    if (!next.done) next.value(go);
  };
  go();
}
