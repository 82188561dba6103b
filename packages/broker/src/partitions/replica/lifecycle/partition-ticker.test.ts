import { expect, it } from "vitest";
import { fixture } from "../testing/partition-fixture.ts";
import { PartitionTicker } from "./partition-ticker.ts";

function ticking(lagMaxMs = 30_000) {
  const rig = fixture();
  const pending = new Set<{ delayMs: number; callback: () => void }>();
  const timers = {
    defer: () => {},
    set(delayMs: number, callback: () => void) {
      const timer = { delayMs, callback };
      pending.add(timer);
      return { cancel: () => void pending.delete(timer) };
    },
  };
  const ports = { timers, clock: { monotonicMs: () => 0, nowMs: () => 0 } };
  const ticker = new PartitionTicker({ ports, lagMaxMs, partitions: () => [rig.partition].values() } as never);
  const delays = () => [...pending].map(({ delayMs }) => delayMs);
  const tick = () => {
    const [timer] = pending;
    pending.delete(timer!);
    timer!.callback();
    return delays();
  };
  ticker.start();
  return { ...rig, ticker, delays, tick };
}

it("ticks less often while no partition waits, but often enough for the allowed lag", () => {
  expect(ticking().tick()).toEqual([1000]);
  expect(ticking(12_000).tick()).toEqual([400]);
  expect(ticking(1000).tick()).toEqual([200]);
});

it("replaces the long timer when it is woken, and stays fast while an append waits", () => {
  const { ticker, tick, delays, append } = ticking();
  tick();
  append();
  ticker.wake();
  expect([delays(), tick(), tick()]).toEqual([[200], [200], [200]]);
});

it("is not restarted by a wakeup after it has stopped", () => {
  const { ticker, tick, delays } = ticking();
  tick();
  ticker.stop();
  ticker.wake();
  expect(delays()).toEqual([]);
});
