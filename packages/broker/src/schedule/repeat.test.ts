import { expect, test } from "vitest";
import { nextOccurrence } from "./repeat.ts";

test.each([
  ["a skipped local time fires after the gap", "30 2 * * *", "2027-03-27T02:00Z", ["03-28T01:00", "03-29T00:30"]],
  ["a repeated local time fires once", "30 2 * * *", "2027-10-30T02:00Z", ["10-31T00:30", "11-01T01:30"]],
  ["so do several", "0,30 2 * * *", "2027-10-30T02:00Z", ["10-31T00:00", "10-31T00:30", "11-01T01:00"]],
  ["the hour after it is kept", "*/30 2,3 * * *", "2027-10-31T00:10Z", ["10-31T00:30", "10-31T02:00"]],
  ["an hourly job also fires in the repeated hour", "0 * * * *", "2027-10-30T23:30Z", ["10-31T00:00", "10-31T01:00"]],
])("%s", (_name, cron, start, expected) => {
  let atMs = Date.parse(start);
  const occurrences = expected.map(() => {
    atMs = nextOccurrence({ cron, timezone: "Europe/Berlin", everyMs: null }, atMs, atMs)!;
    return new Date(atMs).toISOString().slice(5, 16);
  });
  expect(occurrences).toEqual(expected);
});

test("an interval keeps its phase after a gap", () => {
  const repeat = { cron: null, timezone: null, everyMs: 1000 };
  expect([250, 5249, 5250].map((afterMs) => nextOccurrence(repeat, afterMs, 250))).toEqual([1250, 5250, 6250]);
});
