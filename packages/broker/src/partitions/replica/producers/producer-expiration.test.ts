import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { ProducerExpiration } from "./producer-expiration.ts";

it("partitions periodically expire idle producers with the current setting, unless the time is unknown", () => {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const checks: number[][] = [];
  const time = { nowMs: () => Number.NEGATIVE_INFINITY };
  let idleMsMax = 50;
  const partitions = Array.from({ length: 250 }, () => ({
    replica: {
      forgetIdleProducers: (limits: { nowMs: number; idleMsMax: number }) => {
        checks.push(Object.values(limits));
      },
    },
  }));
  const { timers } = scheduler;
  const expiration = new ProducerExpiration({
    partitions: () => partitions,
    time,
    timers: { set: (delayMs, callback) => timers.set(delayMs, callback) },
    idleMsMax: () => idleMsMax,
    intervalMs: 100,
  });
  expiration.start();
  scheduler.advance(150);
  expect(checks).toEqual([]);
  time.nowMs = () => 7;
  scheduler.advance(100);
  expect(checks).toEqual(partitions.map(() => [7, 50]));
  idleMsMax = 60;
  scheduler.advance(100);
  expect(checks.slice(250)).toEqual(partitions.map(() => [7, 60]));
  expiration.stop();
  scheduler.advance(1000);
  expect(checks).toHaveLength(500);
});
