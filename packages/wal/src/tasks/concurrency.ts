import { rethrowViolation } from "../errors.ts";
import { currentScope, type Task, wait } from "./task.ts";

/**
 * Starts a task in the background. The result is a task that waits for it, and that can be run once. The caller may
 * never do that, so a failure that occurs before then is also reported to the scope.
 */
export function fork<Value>(task: Task<Value>): Task<Task<Value>> {
  return wait((started, scope) => {
    let outcome: { readonly result: Value | Error } | undefined;
    let waiter: ((result: Value | Error) => void) | undefined;
    scope.runCatching(task, (result) => {
      outcome = { result };
      if (waiter !== undefined) waiter(result);
      else if (result instanceof Error) scope.report(result);
    });
    started(
      wait<Value>((done) => {
        if (outcome === undefined) waiter = done;
        else done(outcome.result);
      }),
    );
  });
}

/**
 * Runs a task for each item, a limited number at a time. After an error it starts no more, waits for the running tasks,
 * and throws that error. Errors that it cannot throw are reported to the scope.
 */
export function* mapTasks<Item, Value>(
  items: readonly Item[],
  concurrency: number,
  taskOf: (item: Item) => Task<Value>,
): Task<Value[]> {
  const scope = yield* currentScope();
  const results: Value[] = [];
  const errors: unknown[] = [];
  let next = 0;
  let isOver = false;
  function* work(): Task {
    while (next < items.length && errors.length === 0) {
      const at = next++;
      try {
        results[at] = yield* taskOf(items[at]!);
      } catch (error) {
        rethrowViolation(error);
        // A `finally` block of a canceled worker has failed after the caller was canceled.
        if (isOver) throw error;
        errors.push(error);
      }
    }
  }
  try {
    const workers: Task[] = [];
    while (workers.length < concurrency && next < items.length && errors.length === 0) {
      workers.push(yield* fork(work()));
    }
    for (const worker of workers) yield* worker;
    if (errors.length > 0) throw errors.shift();
    return results;
  } finally {
    isOver = true;
    for (const error of errors) scope.report(error);
  }
}
