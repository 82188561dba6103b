import { describe, expect, it } from "vitest";
import { formatIds } from "./locations.ts";
import { type AckedRecord, type ConsumedRecord, formatVerdict, judge } from "./verdict.ts";

const acked = (...ids: number[]): AckedRecord[] => ids.map((id) => ({ id, partition: 0 }));
const read = (...ids: number[]): ConsumedRecord[] =>
  ids.map((id, offset) => ({ id, partition: 0, offset, intact: true }));

describe("judge", () => {
  it("passes if every acknowledged record was read once and in order", () => {
    const verdict = judge(acked(0, 1, 2), read(0, 1, 2));
    expect(verdict).toMatchObject({ passed: true, acked: 3, distinct: 3 });
    expect(formatVerdict(verdict)).toBe("3 distinct of 3");
  });

  it("accepts a record that was read but never acknowledged", () => {
    expect(judge(acked(0, 2), read(0, 1, 2))).toMatchObject({ passed: true, acked: 2, distinct: 2 });
  });

  it("detects missing records", () => {
    const verdict = judge(acked(0, 1, 2, 3), read(0, 3));
    expect(verdict).toMatchObject({ passed: false, distinct: 2, missing: [1, 2] });
    expect(formatVerdict(verdict)).toBe("2 distinct of 4; missing: 1-2 at partition 0 (2 without a known offset)");
  });

  it("detects duplicates, acknowledged or not, without also reporting them as out of order", () => {
    expect(judge(acked(0, 1), read(0, 1, 0))).toMatchObject({ passed: false, duplicated: [0], outOfOrder: [] });
    expect(judge(acked(0), read(0, 7, 7))).toMatchObject({ passed: false, duplicated: [7] });
  });

  it("detects reordering by offset, regardless of delivery order", () => {
    expect(judge(acked(0, 1, 2), read(1, 0, 2))).toMatchObject({ passed: false, outOfOrder: [0], distinct: 3 });
    const delivered = [...read(0, 1, 2)].reverse();
    expect(judge(acked(0, 1, 2), delivered).passed).toBe(true);
  });

  it("checks order only within each partition", () => {
    const consumed = [
      { id: 1, partition: 0, offset: 0, intact: true },
      { id: 0, partition: 1, offset: 0, intact: true },
    ];
    const sent = [
      { id: 0, partition: 1 },
      { id: 1, partition: 0 },
    ];
    expect(judge(sent, consumed).passed).toBe(true);
  });

  it("detects corrupt records and records in the wrong partition", () => {
    const verdict = judge(acked(0, 1), [
      { id: 0, partition: 0, offset: 0, intact: false },
      { id: 1, partition: 1, offset: 0, intact: true },
    ]);
    expect(verdict).toMatchObject({ passed: false, damaged: [0], misplaced: [1] });
    expect(formatVerdict(verdict)).toBe(
      "2 distinct of 2; corrupt: 0 at partition 0 offset 0; in the wrong partition: 1 at partition 1 offset 0",
    );
  });

  it("names the topic, partitions and offsets of each problem", () => {
    const sent = [0, 1, 2, 3, 4, 5, 6].map((id) => ({ id, topic: "t", partition: id % 2, offset: 100 + (id >> 1) }));
    const consumed = [5, 3, 5, -1].map((id, offset) => ({ id, topic: "t", partition: 1, offset, intact: id >= 0 }));
    expect(formatVerdict(judge(sent, consumed)).split("; ").slice(1)).toEqual([
      "missing: 0-2, 4, 6 at t partition 0 offsets 100-103 and t partition 1 offset 100",
      "duplicated: 5 at t partition 1 offset 2",
      "out of order: 3 at t partition 1 offset 1",
      "a record that this run did not send at t partition 1 offset 3",
    ]);
  });

  it("counts the records that the run did not send, apart from its own corrupt ones", () => {
    const consumed = [-1, -1, 0].map((id, offset) => ({ id, partition: 0, offset, intact: false }));
    expect(judge([], consumed)).toMatchObject({ passed: false, damaged: [-1, 0] });
    expect(formatVerdict(judge([], consumed))).toBe(
      "0 distinct of 0; corrupt: 0, and 2 records that this run did not send, at partition 0 offsets 0-2",
    );
  });

  it("limits the ranges of offsets, and still counts all", () => {
    const verdict = judge(
      Array.from({ length: 1500 }, (_, id) => ({ id, partition: 0, offset: 2 * id })),
      [],
    );
    expect(formatVerdict(verdict)).toMatch(/offsets 0, 2, 4, 6, 8, 10, 12, 14, 16, 18, … \(1500 in all\)$/);
    expect(verdict.locations).toMatchObject([{ problem: "missing", count: 1500, offsets: { length: 1000 } }]);
  });

  it("accepts an empty topic only if nothing was acknowledged", () => {
    expect(judge([], []).passed).toBe(true);
    expect(judge(acked(0), []).passed).toBe(false);
  });
});

it("formatIds collapses ranges and limits its length", () => {
  expect(formatIds([])).toBe("");
  expect(formatIds([3, 1, 2, 7])).toBe("1-3, 7");
  const scattered = Array.from({ length: 30 }, (_, index) => index * 2);
  expect(formatIds(scattered)).toBe("0, 2, 4, 6, 8, 10, 12, 14, 16, 18, … (30 in all)");
});

it("with acks=1, a retry's duplicates and reordering pass, but a loss does not", () => {
  const acked = [0, 1, 2].map((id) => ({ id, partition: 0 }));
  const read = (...ids: number[]) => ids.map((id, offset) => ({ id, partition: 0, offset, intact: true }));
  expect(judge(acked, read(1, 0, 1, 2), { acks: 1 }).passed).toBe(true);
  expect(judge(acked, read(1, 0, 1, 2)).passed).toBe(false);
  expect(judge(acked, read(0, 0, 2), { acks: 1 })).toMatchObject({ passed: false, missing: [1], duplicated: [] });
});

it.each(["a", 1.5, -1, 1_700_000_000_000])("judge rejects the id %j, which is not a record's number", (id) => {
  expect(() => judge([{ id: id as number, partition: 0 }], [])).toThrow("ids must number the records from 0");
});
