import { expect, it } from "vitest";
import { PersistentMap } from "../../metadata/persistent-map.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { ClientThrottle } from "./client-throttle.ts";
import { QuotaKeeper } from "./quota-keeper.ts";

function fixture() {
  const timers = new ManualTurns();
  const clock = { monotonicMs: () => timers.nowMs, nowMs: () => 0 };
  let times = 0;
  const keeper = new QuotaKeeper({ clock, timers, stored: () => PersistentMap.of() });
  const throttle = new ClientThrottle(keeper, () => void times++);
  return { timers, throttle, times: () => times };
}

it("never unmutes synchronously, even if the time has passed, because the session is processing requests", () => {
  const { timers, throttle, times } = fixture();
  timers.nowMs = 100;
  throttle.muteUntil(99);
  expect([throttle.isMuted, times()]).toEqual([true, 0]);
  timers.advance(0);
  expect([throttle.isMuted, times()]).toEqual([false, 1]);
});

it("waits for the longest of several throttles, even beyond the timer limit", () => {
  const { timers, throttle, times } = fixture();
  throttle.muteUntil(10);
  throttle.muteUntil(3 * 24 * 3_600_000);
  throttle.muteUntil(20);
  timers.advance(3 * 24 * 3_600_000 - 1);
  expect([throttle.isMuted, times()]).toEqual([true, 0]);
  timers.advance(1);
  expect([throttle.isMuted, times()]).toEqual([false, 1]);
});
