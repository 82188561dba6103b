import type { Defer } from "../ports.ts";

/** A unit of work that may complete synchronously or asynchronously. */
export type Task = (done: () => void) => void;

/** Starts tasks in order, at most `limit` at a time, and calls `done` when all have completed. */
export function runTasks(tasks: readonly Task[], limit: number, done: () => void): void {
  let next = 0;
  let running = 0;
  let starting = false;
  const advance = () => {
    // A synchronous task re-enters here. Let the outer loop continue, so that the stack does not grow.
    if (starting) return;
    starting = true;
    while (running < limit && next < tasks.length) {
      running++;
      tasks[next++]!(() => {
        running--;
        advance();
      });
    }
    starting = false;
    if (running === 0 && next === tasks.length) done();
  };
  advance();
}

/** Processes `perTurn` items per event loop turn, starting in the current one, then calls `done`. */
export function runSlices<Item>(
  items: readonly Item[],
  slices: { readonly perTurn: number; readonly defer: Defer },
  work: (item: Item) => void,
  done: () => void,
): void {
  const { perTurn, defer } = slices;
  let next = 0;
  const advance = () => {
    for (const end = Math.min(next + perTurn, items.length); next < end; next++) work(items[next]!);
    if (next < items.length) defer(advance);
    else done();
  };
  advance();
}
