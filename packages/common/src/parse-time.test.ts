import { expect, it } from "vitest";
import { assumeUtc, parseTime } from "./parse-time.ts";

it.each([
  ["2026-01-31", Date.UTC(2026, 0, 31)],
  ["2028-02-29", Date.UTC(2028, 1, 29)],
  ["2026-01-31T12:00Z", Date.UTC(2026, 0, 31, 12)],
  ["2026-01-31t12:00:01.5z", Date.UTC(2026, 0, 31, 12, 0, 1, 500)],
  ["2026-01-31 12:00:01,123456789+00:00", Date.UTC(2026, 0, 31, 12, 0, 1, 123)],
  ["2026-01-31 12:00:00 UTC", Date.UTC(2026, 0, 31, 12)],
  ["2026-01-31T23:00:00-05:00", Date.UTC(2026, 1, 1, 4)],
  ["2026-01-31 12:00:00 +0530", Date.UTC(2026, 0, 31, 6, 30)],
  ["2026-01-31T12:00:00-00:30", Date.UTC(2026, 0, 31, 12, 30)],
  ["2026-01-31T12:00:00+01", Date.UTC(2026, 0, 31, 11)],
])("parses %s", (text, value) => expect(parseTime(text)).toEqual({ ok: true, value }));

it.each([
  ["2026-01-31T00:00:00.000", "no zone"],
  ["2026-01-31 12:00", "no zone"],
  ["2026-02-29", "does not exist"],
  ["2026-04-31T00:00:00Z", "does not exist"],
  ["2026-13-01", "does not exist"],
  ["2026-01-31T24:00:00Z", "does not exist"],
  ["2026-01-31T12:00:60Z", "does not exist"],
])("rejects %s", (text, problem) => {
  expect(parseTime(text)).toEqual({ ok: false, problem: expect.stringContaining(problem) });
});

it.each(["01/02/2026", "2026-1-2", "2026-01-31 junk", "2026-01-31 12:00 CST", "2026-01-31T12:00+25:00", ""])(
  "does not take %j for a time",
  (text) => expect(parseTime(text)).toBeNull(),
);

it("assumes UTC only for a time without a zone", () => {
  expect(parseTime(assumeUtc("2026-01-31 12:00"))).toEqual({ ok: true, value: Date.UTC(2026, 0, 31, 12) });
  for (const text of ["2026-01-31", "2026-01-31T12:00-05:00", "2026-01-31 12:00 UTC", "1h"]) {
    expect(assumeUtc(text)).toBe(text);
  }
});
