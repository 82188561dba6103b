/** @module-tag long */

import { expect, test, vi } from "vitest";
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

const STEP_MS = 15 * 60_000;
const RULES: [string, (hour: number, minute: number) => boolean][] = [
  ["30 2,14 * * *", (hour, minute) => minute === 30 && hour % 12 === 2],
  ["15,45 0-3,23 * * *", (hour, minute) => minute % 30 === 15 && (hour <= 3 || hour === 23)],
  ["15 */2 * * *", (hour, minute) => minute === 15 && hour % 2 === 0],
  ["*/15 * * * *", () => true],
];

test.each([
  ["Europe/Paris", "2027-03-27"],
  ["Europe/Paris", "2027-10-30"],
  ["America/Santiago", "2027-04-03"],
  ["America/Santiago", "2027-09-04"],
  ["Australia/Lord_Howe", "2027-04-02"],
  ["Australia/Lord_Howe", "2027-10-01"],
  ["Pacific/Chatham", "2027-09-24"],
])("agrees with a clock that is read every 15 minutes in %s from %s", (timezone, day) => {
  const format = new Intl.DateTimeFormat("sv", { timeZone: timezone, dateStyle: "short", timeStyle: "medium" });
  const instants = Array.from({ length: 250 }, (_, index) => Date.parse(day) + index * STEP_MS);
  const locals = instants.map((atMs) => Date.parse(`${format.format(atMs).replace(" ", "T")}Z`));
  expect(locals.at(-1)! - locals[0]!).not.toBe(249 * STEP_MS);
  for (const [cron, rule] of RULES) {
    const matches = (localMs: number) => rule(new Date(localMs).getUTCHours(), new Date(localMs).getUTCMinutes());
    const expected = instants.filter((_, index) => {
      const highest = Math.max(...locals.slice(0, index));
      if (index === 0) return false;
      if (locals[index]! <= highest) return cron.split(" ")[1]!.startsWith("*") && matches(locals[index]!);
      const passed = Array.from(
        { length: (locals[index]! - highest) / STEP_MS },
        (_, at) => highest + (at + 1) * STEP_MS,
      );
      return passed.some(matches);
    });
    const starts = instants.filter((atMs) => atMs < expected.at(-1)!).reverse();
    const actual = starts.map((atMs) => nextOccurrence({ cron, timezone, everyMs: null }, atMs, atMs));
    expect(actual, cron).toEqual(starts.map((atMs) => expected.find((each) => each > atMs)));
  }
});

test("shares one formatter among the expressions and spellings of a time zone", () => {
  const next = (cron: string, timezone: string) => nextOccurrence({ cron, timezone, everyMs: null }, 0, 0);
  const first = next("0 9 * * *", "Asia/Thimphu")!;
  const created = vi.spyOn(Intl, "DateTimeFormat");
  expect(next("0 10 * * *", "ASIA/thimphu")).toBe(first + 3_600_000);
  expect(created).not.toHaveBeenCalled();
});
