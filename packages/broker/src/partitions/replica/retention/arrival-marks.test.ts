import { expect, it } from "vitest";
import { type ArrivalMark, coveredEnd, neededMarks } from "./arrival-marks.ts";

const LOG = { startOffset: 0, logStartOffset: 0, segmentEnds: [10, 20, 25], epochs: [{ epoch: 1, startOffset: 0 }] };
const marksAt = (...offsets: number[]) => offsets.map((offset) => ({ offset, epoch: 1, atMs: offset }));

it("keeps the first mark that covers each segment", () => {
  expect(neededMarks(marksAt(3, 8, 10, 15, 22, 23, 25), LOG, 100)).toEqual(marksAt(10, 22, 25));
});

it("keeps the leader's marks for records that a follower has yet to copy, and prefers them to its own", () => {
  const own = { offset: 25, epoch: 1, atMs: 99 };
  expect(neededMarks([own, ...marksAt(12, 30, 40, 50)], LOG, 100)).toEqual(marksAt(12, 30, 40, 50));
});

it("does not apply a mark to records that reuse its offsets after a truncation", () => {
  const epochs = [...LOG.epochs, { epoch: 2, startOffset: 15 }];
  const [before, after] = [marksAt(30)[0]!, { offset: 25, epoch: 2, atMs: 90 }];
  expect(coveredEnd(before, epochs)).toBe(15);
  expect(neededMarks([before, after], { ...LOG, epochs }, 100)).toEqual([{ ...before, offset: 15 }, after]);
});

it("keeps few marks for tiered records, which expire late by at most a 32nd of their age", () => {
  const count = 10_000;
  let marks: ArrivalMark[] = [];
  for (let end = 1; end <= count; end++) {
    marks = neededMarks([...marks, ...marksAt(end)], { ...LOG, logStartOffset: end - 1, segmentEnds: [end] }, end);
  }
  expect(marks.length).toBeLessThan(400);
  for (let end = 1; end <= count; end++) {
    expect(marks.find(({ offset }) => offset >= end)!.atMs - end).toBeLessThanOrEqual((count - end) / 32);
  }
});
