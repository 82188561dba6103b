import { expect, test } from "vitest";
import { Clock } from "./clock.ts";

const utc = new Clock({ isWallClock: true }, { isUtc: true });
const threeMs = Date.UTC(2026, 11, 24, 15);

test("ticks are round times of day, and the date at midnight", () => {
  const labels = (fromMs: number, toMs: number) => utc.ticks({ fromMs, toMs }, 6).map(({ label }) => label);
  expect(labels(threeMs - 60_000, threeMs + 3_600_000)).toEqual(["15:00", "15:15", "15:30", "15:45", "16:00"]);
  expect(labels(threeMs, threeMs + 20)).toEqual([
    "15:00:00.000",
    "15:00:00.005",
    "15:00:00.010",
    "15:00:00.015",
    "15:00:00.020",
  ]);
  expect(labels(threeMs + 8 * 3_600_000, threeMs + 10 * 3_600_000)).toEqual([
    "23:00",
    "23:30",
    "2026-12-25",
    "00:30",
    "01:00",
  ]);
  expect(utc.exact(threeMs + 42)).toBe("15:00:00.042");
  expect(utc.zoneAt(threeMs)).toBe("UTC");
});

test("a run without wall-clock time counts from its start", () => {
  const clock = new Clock({ isWallClock: false });
  expect(clock.ticks({ fromMs: -10, toMs: 2000 }, 5).map(({ label }) => label)).toEqual([
    "0.0 s",
    "0.5 s",
    "1.0 s",
    "1.5 s",
    "2.0 s",
  ]);
  expect(clock.exact(1234.5678)).toBe("1.235 s");
});
