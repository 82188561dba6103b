import { ClientError } from "../client-error.ts";

const DELAY_MS_MIN = 50;
const DELAY_MS_MAX = 2000;
/** Elections and coordinator loads are routine, so their errors are reported only after about three seconds. */
const ROUTINE_FAILURES_MAX = 6;

/** Spaces out the retries of one operation, and reports its failures. */
export class Backoff {
  readonly #report: (error: Error) => void;
  #failures = 0;

  constructor(report: (error: Error) => void) {
    this.#report = report;
  }

  /** Counts an attempt that had no result, and returns the delay before the next one. */
  next(): number {
    return Math.min(DELAY_MS_MIN * 2 ** this.#failures++, DELAY_MS_MAX);
  }

  /** Counts a failure, and returns the delay before the next attempt. */
  fail(error: unknown): number {
    const isRoutine = error instanceof ClientError && error.code === "NOT_NOW";
    if (!isRoutine || this.#failures >= ROUTINE_FAILURES_MAX) this.#report(error as Error);
    return this.next();
  }

  reset(): void {
    this.#failures = 0;
  }
}

/** Resolves after a delay, or as soon as the signal is aborted. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", finish);
      resolve();
    };
    const timer = setTimeout(finish, ms);
    signal.addEventListener("abort", finish);
  });
}
