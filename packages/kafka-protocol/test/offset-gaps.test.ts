import { expect, test } from "vitest";
import { countOffsets, offsetBefore, outsideGaps } from "../src/operations/describe-offset-gaps.ts";

const GAPS = [
  { firstOffset: 2, endOffset: 5 },
  { firstOffset: 5, endOffset: 7 },
  { firstOffset: 8, endOffset: 8 },
  { firstOffset: 10, endOffset: 12 },
];
const USED = [0, 1, 7, 8, 9, 12, 13];
const OFFSETS = Array.from({ length: 15 }, (_, offset) => offset);

test("counts and lists the offsets outside the gaps", () => {
  for (const first of OFFSETS) {
    for (const end of OFFSETS) {
      const expected = USED.filter((offset) => first <= offset && offset < end);
      const parts = outsideGaps(GAPS, first, end);
      expect(parts.flatMap(({ firstOffset, endOffset }) => OFFSETS.slice(firstOffset, endOffset))).toEqual(expected);
      expect(countOffsets(GAPS, first, end)).toBe(expected.length);
    }
  }
});

test("steps back across the gaps", () => {
  for (const end of OFFSETS) {
    for (const count of OFFSETS.slice(1)) {
      expect(offsetBefore(GAPS, end, count)).toBe(USED.filter((offset) => offset < end).at(-count) ?? 0);
    }
  }
});
