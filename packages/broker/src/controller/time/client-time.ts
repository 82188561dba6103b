import type { Clock, SkippingTime } from "../../ports.ts";

/** The time that determines record age: cluster time, or the simulated client time if there is one. */
export function recordsTime(
  time: { nowMs(): number },
  clientTime: Pick<SkippingTime, "recordsNowMs"> | undefined,
): { nowMs(ageMs: number): number } {
  return clientTime === undefined ? time : { nowMs: (ageMs) => clientTime.recordsNowMs(time.nowMs(), ageMs) };
}

/** Returns a clock that includes the skipped time. */
export function skippingClock(clock: Clock, time: Pick<SkippingTime, "skippedMs">): Clock {
  return {
    monotonicMs: () => clock.monotonicMs() + time.skippedMs,
    nowMs: () => clock.nowMs() + time.skippedMs,
  };
}
