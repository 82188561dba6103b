import { setTimeout as sleep } from "node:timers/promises";

const POLL_MS = 10;

export interface Wait {
  readonly what: string;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /** Pause between two polls. Default 10. */
  readonly pollMs?: number | undefined;
}

/** An error that no retry can fix. */
export class FatalError extends Error {}

/**
 * Polls until the callback returns a value other than undefined, or throws a {@link FatalError}.
 *
 * @throws Error on timeout, naming what was awaited and the last error.
 */
export async function waitFor<Result>(options: Wait, poll: () => Promise<Result | undefined>): Promise<Result> {
  const deadlineMs = performance.now() + options.timeoutMs;
  let lastError: unknown;
  for (;;) {
    options.signal?.throwIfAborted();
    try {
      const result = await poll();
      if (result !== undefined) return result;
      lastError = undefined;
    } catch (error) {
      if (error instanceof FatalError) throw error;
      lastError = error;
    }
    if (performance.now() >= deadlineMs) break;
    await sleep(options.pollMs ?? POLL_MS);
  }
  const why = lastError instanceof Error ? ` (${lastError.message})` : "";
  throw new Error(`timed out after ${Math.round(options.timeoutMs) / 1000} s waiting for ${options.what}${why}`);
}

/** Rejects as soon as the signal aborts, for work that may wait forever. */
export function abortable<Value>(promise: Promise<Value>, signal: AbortSignal): Promise<Value> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason as Error);
    if (signal.aborted) abort();
    signal.addEventListener("abort", abort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}

/** Adds a timeout and an abort signal to a promise. */
export function within<Value>({ what, timeoutMs, signal }: Wait, promise: Promise<Value>): Promise<Value> {
  const timeout = new AbortController();
  const late = new Error(`timed out after ${timeoutMs / 1000} s waiting for ${what}`);
  const timer = setTimeout(() => timeout.abort(late), timeoutMs);
  return abortable(signal ? abortable(promise, signal) : promise, timeout.signal).finally(() => clearTimeout(timer));
}
