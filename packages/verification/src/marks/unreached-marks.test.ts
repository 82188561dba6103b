import { expect, test } from "vitest";
import { KNOWN_MARKS } from "./known-marks.ts";
import { UNREACHED_MARKS } from "./unreached-marks.ts";

test("the unreachable coverage marks are known marks, and few", () => {
  for (const mark of UNREACHED_MARKS.keys()) expect(KNOWN_MARKS).toContain(mark);
  expect(UNREACHED_MARKS.size).toBeLessThan(KNOWN_MARKS.length / 10);
});
