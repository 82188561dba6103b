import { describe, expect, test } from "vitest";
import { inspectIntact } from "../../test/inspection.ts";
import { emptyBatch, framing } from "../../test/kafka-batch.ts";
import { WalFixture } from "../../test/wal-fixture.ts";
import { readAll, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import type { WalError } from "../errors.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import type { PartitionLog } from "./partition-log.ts";
import type { SegmentRange, SegmentReplacement } from "./segment-replacement.ts";

/** Ten checkpointed batches of 161 bytes, four per segment. */
function grown(fixture: WalFixture, count = 10): PartitionLog {
  const log = fixture.create();
  for (; count > 0; count--) {
    fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
  }
  fixture.checkpoint();
  return log;
}

/** Keeps one batch and replaces the others with empty batches. */
function keepOnly(log: PartitionLog, kept: number, range: SegmentRange): SegmentReplacement {
  const batch = readAll(log).find(({ baseOffset }) => baseOffset === kept)!;
  const replacement = log.replaceable.begin(range);
  const empty = (baseOffset: number, lastOffset: number) =>
    baseOffset <= lastOffset && replacement.append(emptyBatch({ baseOffset, lastOffset, leaderEpoch: 0 }));
  empty(range.baseOffset, kept - 1);
  replacement.append(batch.bytes);
  empty(kept + 1, range.endOffset - 1);
  return replacement;
}

function leftovers(fixture: WalFixture): string[] {
  return fixture.disk.list(`${WAL_DIRECTORY}/topic-0`).filter((name) => name.endsWith(".cleaned"));
}

describe("SegmentReplacement", () => {
  test("replaces whole segments with smaller ones that cover the same offsets", () => {
    const fixture = new WalFixture();
    const log = grown(fixture);
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 4, 8]);
    expect(log.replaceable.endOffset).toBe(8);
    const { sizeBytes } = log;
    keepOnly(log, 5, { baseOffset: 0, endOffset: 8 }).commit(fixture.outcomes.done("commit"));
    expect(fixture.offsets(log)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    fixture.settle();
    expect(fixture.outcomes.errorOf("commit")).toBeNull();
    expect(fixture.offsets(log)).toEqual([0, 5, 6, 8, 9]);
    expect(log.sizeBytes).toBe(sizeBytes - 8 * 161 + 161 + 2 * 61);
    expect(log.segments()).toHaveLength(2);
    expect(log.read({ offset: 3, bytesMax: 61 })).toHaveLength(61);
    expect(leftovers(fixture)).toEqual([]);
  });

  test("survives kills and power failures before and after the next checkpoint", () => {
    for (let seed = 1; seed <= 20; seed++) {
      const fixture = new WalFixture();
      keepOnly(grown(fixture), 2, { baseOffset: 0, endOffset: 8 }).commit(fixture.outcomes.done("commit"));
      fixture.settle();
      if (seed % 3 === 0) fixture.kill();
      fixture.cutPower(seed);
      expect(fixture.offsets(fixture.log())).toEqual([0, 2, 3, 8, 9]);
      fixture.checkpoint();
      fixture.cutPower(seed);
      expect(fixture.offsets(fixture.log())).toEqual([0, 2, 3, 8, 9]);
      inspectIntact(fixture.disk);
    }
  });

  test("replaces a segment that was rolled on demand, but only after the next checkpoint", () => {
    const fixture = new WalFixture();
    const log = grown(fixture);
    expect([log.roll!(), log.roll!()]).toEqual([true, true]);
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 4, 8, 10]);
    expect(log.replaceable.endOffset).toBe(8);
    fixture.checkpoint();
    keepOnly(log, 9, { baseOffset: 0, endOffset: 10 }).commit(fixture.outcomes.done("commit"));
    fixture.settle();
    fixture.cutPower(1);
    expect(fixture.offsets(fixture.log())).toEqual([0, 9]);
    inspectIntact(fixture.disk);
  });

  test("loses nothing if power fails between a roll on demand and the next checkpoint", () => {
    for (let seed = 1; seed <= 20; seed++) {
      const fixture = new WalFixture();
      const log = grown(fixture);
      log.roll!();
      fixture.append(log, { payloadBytes: 100 });
      fixture.settle();
      if (seed % 3 === 0) fixture.kill();
      fixture.cutPower(seed);
      expect(fixture.offsets(fixture.log())).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    }
  });

  test("can be replaced again before a checkpoint", () => {
    const fixture = new WalFixture();
    const log = grown(fixture);
    keepOnly(log, 2, { baseOffset: 0, endOffset: 4 }).commit(fixture.outcomes.done("first"));
    fixture.settle();
    keepOnly(log, 2, { baseOffset: 0, endOffset: 8 }).commit(fixture.outcomes.done("second"));
    fixture.settle();
    expect(fixture.offsets(log)).toEqual([0, 2, 3, 8, 9]);
    fixture.cutPower(3);
    expect(fixture.offsets(fixture.log())).toEqual([0, 2, 3, 8, 9]);
  });

  test("is rejected for segments that are not checkpointed, not whole, or active", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
    const begin = (baseOffset: number, endOffset: number) => () => log.replaceable.begin({ baseOffset, endOffset });
    expect(begin(0, 4)).toThrow(expect.objectContaining({ code: "segmentsChanged" }));
    fixture.checkpoint();
    expect(begin(0, 4)).not.toThrow();
    for (const [from, to] of [
      [0, 3],
      [1, 4],
      [4, 4],
      [8, 10],
    ] as const) {
      expect(begin(from, to), `${from} to ${to}`).toThrow(expect.objectContaining({ code: "segmentsChanged" }));
    }
  });

  test("accepts only contiguous batches that cover the whole range", () => {
    const fixture = new WalFixture();
    const log = grown(fixture);
    const replacement = log.replaceable.begin({ baseOffset: 0, endOffset: 4 });
    replacement.append(emptyBatch({ baseOffset: 0, lastOffset: 1, leaderEpoch: 0 }));
    expect(() => replacement.append(emptyBatch({ baseOffset: 3, lastOffset: 3, leaderEpoch: 0 }))).toThrow(
      "do not follow offset",
    );
    replacement.commit(fixture.outcomes.done("commit"));
    fixture.settle();
    expect((fixture.outcomes.errorOf("commit") as WalError).code).toBe("badBatch");
    expect(fixture.offsets(log)).toHaveLength(10);
    expect(leftovers(fixture)).toEqual([]);
  });

  test("has no effect if the log is truncated, deleted or closed before it is journaled", () => {
    const endings = {
      segmentsChanged: (fixture: WalFixture) => fixture.log().truncateTo(6, () => {}),
      closed: (fixture: WalFixture) => fixture.wal.deletePartition(fixture.log()),
    };
    for (const [code, end] of Object.entries(endings)) {
      const fixture = new WalFixture();
      keepOnly(grown(fixture), 2, { baseOffset: 0, endOffset: 8 }).commit(fixture.outcomes.done("commit"));
      end(fixture);
      fixture.settle();
      expect((fixture.outcomes.errorOf("commit") as WalError).code).toBe(code);
      expect(fixture.faults).toEqual([]);
    }
  });

  test("is removed entirely by a truncation into it while it is in flight", () => {
    const fixture = new WalFixture();
    const log = grown(fixture);
    keepOnly(log, 2, { baseOffset: 0, endOffset: 8 }).commit(fixture.outcomes.done("commit"));
    while (inspectWal(fixture.disk, WAL_DIRECTORY, framing).logs[0]!.vouched.replacements.length === 0) {
      if (!fixture.scheduler.step()) throw new Error("it never reached the journal");
    }
    log.truncateTo(6, fixture.outcomes.done("truncate"));
    fixture.settle();
    expect(fixture.outcomes.errorOf("truncate")).toBeNull();
    expect(log.logEndOffset).toBe(0);
    fixture.cutPower(1);
    expect(fixture.log().logEndOffset).toBe(0);
  });

  test("leaves the log unchanged on a full disk, and the next startup removes its files", () => {
    const fixture = new WalFixture();
    const log = grown(fixture);
    const replacement = log.replaceable.begin({ baseOffset: 0, endOffset: 4 });
    replacement.append(emptyBatch({ baseOffset: 0, lastOffset: 1, leaderEpoch: 0 }));
    fixture.disk.capacityBytes = 0;
    expect(() => replacement.append(emptyBatch({ baseOffset: 2, lastOffset: 3, leaderEpoch: 0 }))).toThrow();
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    expect(leftovers(fixture)).not.toEqual([]);
    fixture.kill();
    expect(leftovers(fixture)).toEqual([]);
    expect(fixture.offsets(fixture.log())).toHaveLength(10);
  });
});
