import { parseOffsetSpec } from "@chronik/client";
import { expect, it } from "vitest";
import { isReversed, rejectReversedRange } from "./read-range.ts";

const check = (from: string, until: string) => rejectReversedRange(parseOffsetSpec(from)!, parseOffsetSpec(until)!);

it.each([
  ["600", "300"],
  ["1h", "2h"],
  ["2026-02-01T00:00:00Z", "2026-01-01T00:00:00Z"],
  ["end", "start"],
])("rejects --from %s --until %s, and accepts the opposite order", (later, earlier) => {
  expect(() => check(later, earlier)).toThrow(/--from .* is after --until .*swap them/);
  expect(() => check(earlier, later)).not.toThrow();
});

it("accepts an empty range, and one whose order depends on the records", () => {
  expect(() => check("5", "5")).not.toThrow();
  expect(() => check("600", "1h")).not.toThrow();
});

it("finds resolved offsets reversed only if no partition has records between them", () => {
  const offsets = (a: number, b: number) => new Map(Object.entries({ a, b }));
  expect(isReversed(offsets(6, 0), offsets(3, 0))).toBe(true);
  expect(isReversed(offsets(6, 0), offsets(3, 1))).toBe(false);
  expect(isReversed(offsets(3, 0), offsets(3, 0))).toBe(false);
});
