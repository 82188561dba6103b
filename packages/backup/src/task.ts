/**
 * Sequential asynchronous code without promises, which the simulator could not schedule. A task is a generator that
 * delegates to other tasks with `yield*`.
 */
import type { Timers } from "@chronik/broker";
import { BackupError } from "./error.ts";

/** Starts an operation, and calls `done` at most once, possibly synchronously. May return a function that cancels it. */
type Step<Value> = (done: (result: Value | Error) => void, scope: Scope) => unknown;

export type Task<Value = void> = Generator<Step<unknown>, Value, unknown>;

/** Waits for an operation. Throws its result if that is an error. */
export function* wait<Value = void>(step: Step<Value>): Task<Value> {
  return (yield step as Step<unknown>) as Value;
}

export function sleep(delayMs: number): Task {
  return wait((done, { timers }) => {
    const timer = timers.set(delayMs, () => done());
    return () => timer.cancel();
  });
}

/** Lets the event loop serve other work. */
export function nextTurn(): Task {
  return wait((done, { timers }) => timers.defer(() => done()));
}

/** Starts a task in the background. The result is a task that waits for it, and that can be run once. */
export function fork<Value>(task: Task<Value>): Task<Task<Value>> {
  return wait((started, scope) => {
    let outcome: { readonly result: Value | Error } | undefined;
    let waiter: ((result: Value | Error) => void) | undefined;
    scope.run(task, (result) => {
      outcome = { result };
      waiter?.(result);
    });
    started(
      wait<Value>((done) => {
        if (outcome === undefined) waiter = done;
        else done(outcome.result);
      }),
    );
  });
}

/** Runs a task for each item, a limited number at a time. After an error it starts no more, and throws that error. */
export function* mapTasks<Item, Value>(
  items: readonly Item[],
  concurrency: number,
  taskOf: (item: Item) => Task<Value>,
): Task<Value[]> {
  const results: Value[] = [];
  const errors: unknown[] = [];
  let next = 0;
  function* work(): Task {
    while (next < items.length && errors.length === 0) {
      const at = next++;
      try {
        results[at] = yield* taskOf(items[at]!);
      } catch (error) {
        errors.push(error);
      }
    }
  }
  const workers: Task[] = [];
  while (workers.length < concurrency && next < items.length && errors.length === 0) workers.push(yield* fork(work()));
  for (const worker of workers) yield* worker;
  if (errors.length > 0) throw errors[0];
  return results;
}

/** Returns an expected failure instead of throwing it. */
export function* attempt<Value>(task: Task<Value>): Task<Value | BackupError> {
  try {
    return yield* task;
  } catch (error) {
    if (error instanceof BackupError) return error;
    throw error;
  }
}

/** Runs tasks until it is closed. */
export class Scope {
  readonly timers: Timers;
  /** The tasks that wait, each with the result of its step. */
  readonly #waiting = new Map<Task<unknown>, unknown>();
  #isClosed = false;

  constructor(timers: Timers) {
    this.timers = timers;
  }

  /** Calls `done` once with the task's result or error, possibly synchronously, unless the scope is closed first. */
  run<Value>(task: Task<Value>, done: (result: Value | Error) => void): void {
    const advance = (first: unknown): void => {
      this.#waiting.delete(task);
      for (let input = first; !this.#isClosed; ) {
        let next: IteratorResult<Step<unknown>, Value>;
        try {
          next = input instanceof Error ? task.throw(input) : task.next(input);
        } catch (error) {
          if (!this.#isClosed) done(error as Error);
          return;
        }
        if (this.#isClosed) break;
        if (next.done) return done(next.value);
        const immediate = this.#start(task, next.value, advance);
        if (immediate === null) return;
        input = immediate.result;
      }
      task.return(undefined as Value);
    };
    advance(undefined);
  }

  /** Cancels what the tasks wait for, and runs their `finally` blocks, which must not wait. */
  close(): void {
    this.#isClosed = true;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const [task, cancel] of waiting) {
      if (typeof cancel === "function") cancel();
      task.return(undefined);
    }
  }

  /** Returns the result of a step that completes synchronously. Otherwise `resume` receives it. */
  #start(task: Task<unknown>, step: Step<unknown>, resume: (result: unknown) => void): { result: unknown } | null {
    let immediate: { result: unknown } | null = null;
    let isWaiting = false;
    let cancel: unknown;
    try {
      cancel = step((result) => {
        if (!isWaiting) immediate = { result };
        else if (!this.#isClosed) resume(result);
      }, this);
    } catch (error) {
      return { result: error };
    }
    if (immediate !== null) return immediate;
    isWaiting = true;
    this.#waiting.set(task, cancel);
    if (this.#isClosed) this.close();
    return null;
  }
}
