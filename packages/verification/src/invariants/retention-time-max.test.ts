import { SimClock, WALL_START_MS } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { retentionTimeMax } from "./retention-time-max.ts";

it("retentionTimeMax trusts a clock that was wrong at startup only if it is alone or half the nodes agree", () => {
  const HOUR_MS = 3_600_000;
  const [own, ...others] = [0, 0, 0].map(() => new SimClock({ nowMs: 0 })) as [SimClock, SimClock, SimClock];
  const errorMs = (...members: SimClock[]) => retentionTimeMax(own, members) - WALL_START_MS;
  own.jumpWall(HOUR_MS);
  expect(errorMs(own)).toBe(0);
  own.ofProcess();
  expect([errorMs(own), errorMs(own, ...others)]).toEqual([HOUR_MS, 0]);
  others[0]!.jumpWall(HOUR_MS + 5);
  expect(errorMs(own, ...others)).toBe(HOUR_MS);
  own.jumpWall(-2 * HOUR_MS);
  own.ofProcess();
  expect(errorMs(own, ...others)).toBe(-HOUR_MS);
});
