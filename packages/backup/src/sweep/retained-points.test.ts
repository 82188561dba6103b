import { expect, it } from "vitest";
import type { PointName } from "../bucket/catalog.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { retainedPoints } from "./retained-points.ts";

const HOUR_MS = 3_600_000;
const settings = { ...DEFAULT_TUNING, ageMsMax: 60_000, retentionMs: 100 * HOUR_MS, cacheBytes: 0 };

/** A negative hour stands for a partial point. */
function retained(hours: readonly number[], nowHour: number): number[] {
  const points = hours.map(
    (hour, round): PointName => ({ round, object: `${round}`, timeMs: Math.abs(hour) * HOUR_MS, isComplete: hour > 0 }),
  );
  const kept = retainedPoints(points, { settings, nowMs: () => nowHour * HOUR_MS });
  return hours.filter((_, at) => kept.has(points[at]!));
}

it("keeps the point that was current at the start of the retention period, however old it is", () => {
  expect(retained([1, 2, 950], 1000)).toEqual([2, 950]);
});

it("keeps the last complete point while only partial ones follow", () => {
  expect(retained([1, 2, -3], 1000)).toEqual([2, -3]);
});

it("lets partial points expire although no complete one follows", () => {
  expect(retained([1, -2, -3, -950, -951], 1000)).toEqual([1, -3, -950, -951]);
});

it("keeps the last point of each hour after a day", () => {
  expect(retained([10.1, 10.5, 10.9, 11.5, 49.1, 49.2], 50)).toEqual([10.9, 11.5, 49.1, 49.2]);
});

it("keeps all points while their age is unknown", () => {
  expect(retained([1, 1.1, -2, 3], Number.NEGATIVE_INFINITY)).toEqual([1, 1.1, -2, 3]);
});

it("keeps the final point of a deleted topic for the whole retention period, even if it is partial", () => {
  const points = [10.1, 10.2, 10.3].map((hour, round): PointName => {
    return {
      round,
      object: `${round}`,
      timeMs: hour * HOUR_MS,
      isComplete: round > 0,
      ...(round === 0 && { finalOf: "ff" }),
    };
  });
  const roundsAt = (hour: number) =>
    [...retainedPoints(points, { settings, nowMs: () => hour * HOUR_MS })].map(({ round }) => round);
  expect([roundsAt(110), roundsAt(111)]).toEqual([[2, 0], [2]]);
});
