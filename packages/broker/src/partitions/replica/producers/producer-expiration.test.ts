import { Scope } from "@chronik/wal/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { expireProducers } from "./producer-expiration.ts";

it("partitions periodically expire idle producers with the current setting", () => {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const checks: number[][] = [];
  const time = { nowMs: () => 7 };
  let idleMsMax = 50;
  const partitions = Array.from({ length: 250 }, () => ({
    replica: {
      forgetIdleProducers: (limits: { nowMs: number; idleMsMax: number }) => {
        checks.push(Object.values(limits));
      },
    },
  }));
  const scope = new Scope({ set: scheduler.timers.set, defer: scheduler.defer });
  const expiration = expireProducers({
    partitions: () => partitions,
    time,
    clock: { monotonicMs: () => scheduler.nowMs() / 4, nowMs: () => 9 },
    arrivals: { endBefore: () => 3 },
    idleMsMax: () => idleMsMax,
    intervalMs: 100,
  });
  scope.run(expiration);
  scheduler.advance(150);
  expect(checks).toEqual(partitions.map(() => [7, 9, 50, 3]));
  idleMsMax = 40;
  scheduler.advance(100);
  // The node has run for a whole period, so every loaded batch is old.
  expect(checks.slice(250)).toEqual(partitions.map(() => [7, 9, 40, Number.POSITIVE_INFINITY]));
  scope.close();
  scheduler.advance(1000);
  expect(checks).toHaveLength(500);
});
