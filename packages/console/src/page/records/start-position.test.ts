import { expect, test } from "vitest";
import { fromField, recordQueryOf, startPositionOf, toField } from "./start-position.ts";

test("the address selects the start position", () => {
  expect(recordQueryOf({})).toEqual({});
  expect(recordQueryOf({ from: "oldest", partition: "3" })).toEqual({ offset: "0", partition: "3" });
  expect(recordQueryOf({ from: "offset", offset: "9223372036854775807" })).toEqual({ offset: "9223372036854775807" });
  expect(recordQueryOf({ from: "time", time: "2026-12-24T08:00:00Z" })).toEqual({
    timestamp: String(Date.UTC(2026, 11, 24, 8)),
  });
});

test.each(["2026-12-24T00:00:00", "2026-12-24 00:00", "2026-12-24", "2026-12-24T01:00+01:00"])(
  "takes %s for midnight UTC",
  (time) => expect(recordQueryOf({ from: "time", time })).toEqual({ timestamp: String(Date.UTC(2026, 11, 24)) }),
);

test("following always starts at the newest record", () => {
  expect(startPositionOf({ from: "oldest", live: "1" })).toBe("newest");
});

test("ignores invalid values in the address", () => {
  expect(recordQueryOf({ from: "offset", offset: "-1", partition: "x" })).toEqual({ offset: "0" });
  expect(recordQueryOf({ from: "elsewhere", offset: "5" })).toEqual({});
  expect(recordQueryOf({ from: "time", time: "soon" })).toEqual({ timestamp: "0" });
});

test("the field uses local time and the address uses UTC", () => {
  expect(fromField(toField("2026-12-24T08:00:00Z"))).toBe("2026-12-24T08:00:00Z");
  for (const time of ["soon", "2026-02-30T08:00:00", "2026-02-30T08:00:00Z"]) expect(toField(time)).toBe("");
  expect(fromField("")).toBe("");
});
