import { expect, test } from "vitest";
import { timeQueries, whyTimeIsWrong } from "./time-checks.ts";

/** Offset 2 is a marker. */
const records = [
  { offset: 0, timestamp: 10 },
  { offset: 1, timestamp: -1 },
  { offset: 3, timestamp: 30 },
  { offset: 4, timestamp: 20 },
].map((record) => ({ ...record, key: null, value: "" }));
const log = { topic: "t", partition: 0, startOffset: 0, endOffset: 5, records };

test("queries timestamps of existing records and one between records", () => {
  expect(timeQueries(log).map(({ from }) => from)).toEqual([10, 30, 31, 20]);
});

test.each([
  [20, 3, 30, null],
  [20, 2, 25, null],
  [31, -1, -1, null],
  [20, 4, 20, /and not to offset 3/],
  [20, -1, -1, /and not to offset 3/],
  [20, 0, 10, /which is earlier/],
  [20, 3, 20, /whose record has 30/],
])("time %i leads to offset %i with timestamp %i: %s", (from, offset, timestamp, why) => {
  const found = whyTimeIsWrong({ partition: 0, from, offset, timestamp }, log, false);
  expect(found).toEqual(why && expect.stringMatching(why));
});
