import { setTimeout as sleep } from "node:timers/promises";

const POLL_INTERVAL_MS = 20;
const WAIT_MS_MAX = 60_000;

/** Polls until `probe` returns a value other than false or undefined, and returns that value. Throws after a minute. */
export async function until<Value>(
  what: string,
  signal: AbortSignal,
  probe: () => Promise<Value | false | undefined> | Value | false | undefined,
): Promise<Value> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  for (;;) {
    signal.throwIfAborted();
    const value = await probe();
    if (value !== false && value !== undefined) return value;
    if (performance.now() > deadlineMs) throw new Error(`timed out after ${WAIT_MS_MAX / 1000} s waiting for ${what}`);
    await sleep(POLL_INTERVAL_MS);
  }
}
