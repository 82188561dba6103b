import { describe, expect, it } from "vitest";
import { type CopiedPart, formatPart, PART_COUNT, parsePart, partitionOf } from "./copied-part.ts";
import { formatTransactionVerdict, type ProducerRecord, TransactionAudit } from "./transaction-audit.ts";

const PARTS = Array.from({ length: PART_COUNT }, (_, part) => part);

function setup() {
  const audit = new TransactionAudit();
  const read = (input: number, attempt: number, parts = PARTS, more: Partial<CopiedPart> = {}) => {
    for (const part of parts) {
      const copied = { producer: 0, input, attempt, part, doomed: false, ...more };
      audit.read(partitionOf(copied), copied);
    }
  };
  const judge = (committed: ProducerRecord["committed"], offset: number, isOver = true) =>
    audit.verdict([{ committed, offset }], { isOver });
  return { audit, read, judge };
}

describe("the transaction audit", () => {
  it("accepts a transaction that is complete and unique, whether or not its commit was acknowledged", () => {
    const { read, judge } = setup();
    read(0, 0);
    read(1, 2);
    const verdict = judge(new Map([[0, 0]]), 2);
    expect(verdict).toEqual({ passed: true, acknowledged: 1, copied: 2, problems: [] });
    expect(formatTransactionVerdict(verdict)).toBe("1 commits acknowledged, 2 transactions complete and unique");
  });

  it.each<[string, (world: ReturnType<typeof setup>) => void, [number, number][], number]>([
    ["is incomplete", ({ read }) => read(0, 0, [0, 1]), [[0, 0]], 1],
    ["input 0 of producer 0 is missing", () => {}, [], 1],
    ["was acknowledged as committed, but is missing", () => {}, [[0, 0]], 0],
    ["acknowledged as committed in attempt 0, but is present from attempt 1", ({ read }) => read(0, 1), [[0, 0]], 1],
    ["is duplicated, also from attempt 0", ({ read }) => [read(0, 0), read(0, 1)], [[0, 0]], 1],
    ["is duplicated", ({ read }) => [read(0, 0), read(0, 0, [3])], [[0, 0]], 1],
    ["is visible but was aborted", ({ read }) => read(0, 0, PARTS, { doomed: true }), [], 1],
    ["is out of order", ({ read }) => [read(6, 1, [0]), read(0, 0)], [], 1],
    ["is present, but the group's offset is 0", ({ read }) => read(0, 0), [], 0],
    ["acknowledged as committed, but the group's offset is 0", ({ read }) => read(0, 0), [[0, 0]], 0],
    ["contains a record that no producer sent", ({ audit }) => audit.read(3, parsePart("hello")), [], 0],
    [
      "is in partition 5",
      ({ audit }) => audit.read(5, { producer: 0, input: 0, attempt: 0, part: 0, doomed: false }),
      [],
      0,
    ],
  ])("reports: %s", (words, happen, committed, offset) => {
    const world = setup();
    happen(world);
    const verdict = world.judge(new Map(committed), offset);
    expect(verdict.passed).toBe(false);
    expect(formatTransactionVerdict(verdict)).toContain(words);
    expect(verdict.locations?.length).toBeGreaterThan(0);
  });

  it("names the offsets of missing, duplicated and unexpected parts", () => {
    const audit = new TransactionAudit("t");
    const read = (input: number, part: number, offset: number) => {
      const copied = { producer: 0, input, attempt: 0, part, doomed: false };
      audit.read(partitionOf(copied), copied, offset);
    };
    read(0, 1, 20);
    read(0, 1, 21);
    read(4, 0, 50);
    const producer = { committed: new Map([[0, 0]]), partOffsets: new Map([[0, [10, 20, 30, 11]]]), offset: 1 };
    expect(
      formatTransactionVerdict(audit.verdict([producer], { isOver: true }))
        .split("; ")
        .slice(-3),
    ).toEqual([
      "missing at t partition 0 offsets 10-11 and t partition 2 offset 30",
      "unexpected at t partition 4 offset 50",
      "duplicated at t partition 1 offset 21",
    ]);
  });

  it("checks only acknowledged commits while transactions are still running", () => {
    const { read, judge } = setup();
    read(0, 0);
    read(1, 1, [0]);
    expect(judge(new Map([[0, 0]]), 0, false).passed).toBe(true);
    expect(judge(new Map([[2, 2]]), 0, false).problems).toHaveLength(1);
  });

  it("keeps its summary short", () => {
    const verdict = setup().judge(new Map(), 40);
    expect(verdict.problems).toHaveLength(40);
    expect(formatTransactionVerdict(verdict)).toContain("(40 problems in all)");
  });
});

it("a part round-trips through its text form", () => {
  for (const doomed of [true, false]) {
    const part = { producer: 2, input: 17, attempt: 20_000_004, part: 3, doomed };
    expect(parsePart(formatPart(part))).toEqual(part);
  }
});
