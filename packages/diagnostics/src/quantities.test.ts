import { expect, it } from "vitest";
import { formatBytes, formatDuration } from "./quantities.ts";

it("formats sizes in binary units", () => {
  expect([0, 1023, 1024, 2 ** 60].map(formatBytes)).toEqual(["0 bytes", "1023 bytes", "1.0 KiB", "1024 PiB"]);
});

it("formats durations in a suitable unit", () => {
  const durations = [0.25, 250, 12_340, 240_000, 9_000_000, 604_800_000];
  expect(durations.map(formatDuration)).toEqual(["0.3 ms", "250 ms", "12.3 s", "4 min", "2.5 h", "7 days"]);
});
