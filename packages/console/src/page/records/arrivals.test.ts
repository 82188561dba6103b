import { expect, test } from "vitest";
import type { RecordView } from "../../api.ts";
import { ARRIVALS_MAX, arrive, DuplicateFilter, isRecord, NO_ARRIVALS, type Row, showWaiting } from "./arrivals.ts";

const record = (offset: number, partition = 0): RecordView => {
  return { partition, offset: String(offset), timestampMs: offset, key: null, value: null, headers: [] };
};
const offsets = (rows: readonly Row[]) => rows.map((row) => (isRecord(row) ? Number(row.offset) : row));

test("buffers records until they are shown, newest first", () => {
  const first = showWaiting(arrive(NO_ARRIVALS, [record(1), record(2)]));
  const second = arrive(first, [record(3)]);
  expect(offsets(second.shown)).toEqual([2, 1]);
  expect(offsets(showWaiting(second).shown)).toEqual([3, 2, 1]);
});

test("marks skipped records at their place, and joins gaps that touch", () => {
  const first = showWaiting(arrive(NO_ARRIVALS, [record(1), { skipped: 2 }]));
  const second = showWaiting(arrive(first, [{ skipped: 3 }, record(7)]));
  expect(offsets(second.shown)).toEqual([7, { skipped: 5 }, 1]);
});

test("replaces the oldest rows with one gap", () => {
  const many = Array.from({ length: ARRIVALS_MAX + 5 }, (_, index) => record(index + 2));
  const after = arrive(NO_ARRIVALS, [{ skipped: 2 }, ...many]);
  expect(offsets(after.waiting.slice(-2))).toEqual([7, { skipped: 7 }]);
  const { shown } = showWaiting(arrive(showWaiting(after), [record(9999)]));
  expect(shown).toHaveLength(ARRIVALS_MAX + 1);
  expect(offsets([shown[0]!, ...shown.slice(-2)])).toEqual([9999, 8, { skipped: 8 }]);
});

test("ignores duplicates after a stream reconnects", () => {
  const filter = new DuplicateFilter();
  const accepted = [record(7), record(8), record(7), record(7, 1), record(9)].filter((one) => filter.isNew(one));
  expect(accepted).toEqual([record(7), record(8), record(7, 1), record(9)]);
});
