/** `@chronik/simulator` sets this property of `process` to the simulated process that is running. */
const SIMULATED_PROCESS = Symbol.for("chronik.simulatedProcess");

/**
 * The latest task for each key. Simulated processes share this module, and the task of a killed one never settles. With
 * one map for all of them, that task would block every later process.
 */
const lastTasksByProcess = new WeakMap<object, Map<string, Promise<unknown>>>();

/** Runs a task after the earlier tasks of this process that have the same key have settled. */
export function inTurn<Result>(key: string, task: () => Promise<Result>): Promise<Result> {
  const owner: object = Reflect.get(process, SIMULATED_PROCESS) ?? process;
  const lastTasks = lastTasksByProcess.get(owner) ?? new Map<string, Promise<unknown>>();
  lastTasksByProcess.set(owner, lastTasks);
  const result = Promise.resolve(lastTasks.get(key)).then(task);
  const settled: Promise<unknown> = Promise.allSettled([result]).then(() => {
    if (lastTasks.get(key) === settled) lastTasks.delete(key);
  });
  lastTasks.set(key, settled);
  return result;
}
