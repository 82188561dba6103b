import { expect, it } from "vitest";
import { formatBytes, formatDuration, parseByteRate, parseBytes, parseDuration } from "./quantities.ts";

it("formats sizes in binary units", () => {
  expect([0, 1023, 1024, 2 ** 60].map(formatBytes)).toEqual(["0 bytes", "1023 bytes", "1.0 KiB", "1024 PiB"]);
});

it("formats durations in a suitable unit", () => {
  const durations = [0.25, 250, 12_340, 240_000, 9_000_000, 604_800_000];
  expect(durations.map(formatDuration)).toEqual(["0.3 ms", "250 ms", "12.3 s", "4 min", "2.5 h", "7 days"]);
});

it("parses decimal and binary units", () => {
  const texts = ["1000", "500kB", "2M", "1.5MiB", "10mib/s", "1 GiB"];
  expect(texts.map(parseByteRate)).toEqual([1000, 500_000, 2_000_000, 1_572_864, 10_485_760, 2 ** 30]);
});

it.each(["", "MiB", "-1", "1e3", "10iB", "10Mbit", "1,5MB", "99999TiB"])("rejects %j as a rate", (text) => {
  expect(parseByteRate(text)).toBeNull();
});

it("parses what it formats", () => {
  const sizes = [0, 512, 1536, 20 * 2 ** 30, 2 ** 50];
  expect(sizes.map(formatBytes).map(parseBytes)).toEqual(sizes);
  const durations = [250, 12_300, 240_000, 9_000_000, 604_800_000];
  expect(durations.map(formatDuration).map(parseDuration)).toEqual(durations);
  expect(parseDuration("1 day 12 hours")).toBe(129_600_000);
});

it.each(["7", "1 month", "1M", "1,5 h", "1 h 30", "days"])("rejects %j as a duration", (text) => {
  expect(parseDuration(text)).toBeNull();
});
