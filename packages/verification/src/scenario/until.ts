import { sleep, type Task } from "@chronik/wal/internal";

/** Polling interval for conditions. */
const POLL_INTERVAL_MS = 10;

/** Waits up to `withinMs` for the condition and returns whether it holds. */
export function* until(holds: () => boolean, withinMs: number): Task<boolean> {
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += POLL_INTERVAL_MS) {
    if (holds()) return true;
    yield* sleep(POLL_INTERVAL_MS);
  }
  return holds();
}
