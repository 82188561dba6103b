import type { ClientTime, Clock } from "../../ports.ts";

/** The time that determines record age: cluster time, or the simulated client time if there is one. */
export function recordsTime(
  time: { nowMs(): number },
  clientTime: ClientTime | undefined,
): { nowMs(ageMs: number): number } {
  return clientTime === undefined ? time : { nowMs: (ageMs) => clientTime.recordsNowMs(time.nowMs(), ageMs) };
}

/** Returns a clock that includes the skipped time. */
export function skippingClock(clock: Clock, time: Pick<ClientTime, "skippedMs">): Clock {
  return {
    monotonicMs: () => clock.monotonicMs() + time.skippedMs,
    nowMs: () => clock.nowMs() + time.skippedMs,
  };
}
