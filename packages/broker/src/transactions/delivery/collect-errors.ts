import type { Timers } from "../../ports.ts";

/**
 * Time after which partial results are returned, so that a slow item does not block its batch. Late markers are
 * retried, and the retry does not write them twice.
 */
const TIMEOUT_MS = 1000;

export interface CollectOptions {
  readonly timers: Timers;
  readonly count: number;
  /** Error code for items that do not complete in time. */
  readonly late: number;
  readonly timeoutMs?: number;
}

/**
 * Collects `count` error codes through the returned function. Calls `done` once, when all have arrived or the timeout
 * expires.
 */
export function collectErrors(
  { timers, count, late, timeoutMs = TIMEOUT_MS }: CollectOptions,
  done: (errors: readonly number[]) => void,
): (index: number, error: number) => void {
  const errors = new Array<number>(count).fill(late);
  let open = count;
  if (count === 0) {
    done(errors);
    return () => {};
  }
  const timer = timers.set(timeoutMs, () => {
    open = 0;
    done(errors);
  });
  return (index, error) => {
    if (open === 0) return;
    errors[index] = error;
    if (--open > 0) return;
    timer.cancel();
    done(errors);
  };
}
