import type { Clock, SkippingTime } from "../../ports.ts";
import type { ExpiryTime } from "./retention-time.ts";

/** Returns the expiry time for the timestamps of records, whose producers' clocks do not include skipped time. */
export function recordsTime(
  time: ExpiryTime,
  skipping: Pick<SkippingTime, "recordsNowMs" | "skippedMs"> | undefined,
): ExpiryTime {
  if (skipping === undefined) return time;
  return { nowMs: (ageMs) => skipping.recordsNowMs(time.nowMs(Math.max(0, ageMs - skipping.skippedMs)), ageMs) };
}

/** Returns the expiry time for the timestamps of a {@link skippingClock}. */
export function skippingTime(time: ExpiryTime, skipping: Pick<SkippingTime, "skippedMs">): ExpiryTime {
  return { nowMs: (ageMs) => time.nowMs(Math.max(0, ageMs - skipping.skippedMs)) + skipping.skippedMs };
}

/** Returns a clock that includes the skipped time. */
export function skippingClock(clock: Clock, time: Pick<SkippingTime, "skippedMs">): Clock {
  return {
    monotonicMs: () => clock.monotonicMs() + time.skippedMs,
    nowMs: () => clock.nowMs() + time.skippedMs,
  };
}
