import { expect, test } from "vitest";
import type { RecordView } from "../../api.ts";
import { ARRIVALS_MAX, arrive, DuplicateFilter, NO_ARRIVALS, showWaiting } from "./arrivals.ts";

const record = (offset: number, partition = 0): RecordView => {
  return { partition, offset: String(offset), timestampMs: offset, key: null, value: null, headers: [] };
};
const offsets = (records: readonly RecordView[]) => records.map(({ offset }) => Number(offset));

test("buffers records until they are shown, newest first", () => {
  const first = showWaiting(arrive(NO_ARRIVALS, [record(1), record(2)]));
  const second = arrive(first, [record(3)]);
  expect(offsets(second.shown)).toEqual([2, 1]);
  expect(offsets(showWaiting(second).shown)).toEqual([3, 2, 1]);
});

test("limits the buffer and counts dropped records", () => {
  const many = Array.from({ length: ARRIVALS_MAX + 5 }, (_, index) => record(index));
  const after = arrive(NO_ARRIVALS, many, 2);
  expect(after.skipped).toBe(7);
  const shown = showWaiting(arrive(showWaiting(after), [record(9999)])).shown;
  expect(shown).toHaveLength(ARRIVALS_MAX);
  expect(shown[0]).toEqual(record(9999));
});

test("ignores duplicates after a stream reconnects", () => {
  const filter = new DuplicateFilter();
  const accepted = [record(7), record(8), record(7), record(7, 1), record(9)].filter((one) => filter.isNew(one));
  expect(accepted).toEqual([record(7), record(8), record(7, 1), record(9)]);
});
