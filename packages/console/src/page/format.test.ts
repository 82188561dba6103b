import { expect, test } from "vitest";
import { bytes, count, counted, fromNow, plainInteger, sum, time } from "./format.ts";

test("numbers keep all digits, even beyond JavaScript's precision", () => {
  expect(count("9223372036854775807")).toBe("9,223,372,036,854,775,807");
  expect(sum(["2", null, 3n])).toBe(5n);
});

test("an integer is accepted as it is shown, but not with a decimal separator", () => {
  expect(["1,000", " 1000 ", "12,345,678"].map(plainInteger)).toEqual(["1000", "1000", "12345678"]);
  for (const text of ["", "1,5", "0,500", "1.000", "-1", "1e3"]) expect(plainInteger(text)).toBeNull();
});

test("counts use singular and plural", () => {
  expect(counted(1, "topic")).toBe("1 topic");
  expect(counted(0, "topic")).toBe("0 topics");
});

test("sizes have three digits and a unit", () => {
  expect([0, 999, 1000, 999_600, 50_000_000, 3_141_592].map(bytes)).toEqual([
    "0 B",
    "999 B",
    "1 kB",
    "1 MB",
    "50 MB",
    "3.14 MB",
  ]);
});

test("an out-of-range time is shown as invalid", () => {
  expect(time(Number.MAX_SAFE_INTEGER)).toContain("invalid time");
  expect(time(0)).toMatch(/^19(69|70)-\d\d-\d\d \d\d:\d\d:00\.000$/);
});

test("a relative time uses the largest unit that fits", () => {
  const offsets = [-59_000, -60_000, 0, 2.9 * 3_600_000, 400 * 86_400_000];
  expect(offsets.map((ms) => fromNow(ms, 0))).toEqual([
    "59 sec. ago",
    "1 min. ago",
    "in 0 sec.",
    "in 3 hr.",
    "in 400 days",
  ]);
});
