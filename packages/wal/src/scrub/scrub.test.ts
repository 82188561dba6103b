/** @module-tag long */

import { describe, expect, test } from "vitest";
import { emptyBatch } from "../../test/kafka-batch.ts";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { WAL_DIRECTORY } from "../../test/wal-rig.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { Task } from "../tasks/index.ts";
import type { LogCorruption, LogScanOptions } from "./log-scan.ts";

const BATCH_BYTES = 81;
const STEP_BYTES = 100;

/** @param between Called while each read is in flight, with its number. */
function runScan<Result>(fixture: WalFixture, scan: Task<Result>, between: (step: number) => void = () => {}): Result {
  let step = 0;
  return finishScan(scan, (sizeBytes) => {
    expect(sizeBytes).toBeLessThanOrEqual(STEP_BYTES);
    between(step++);
    fixture.settle();
  });
}

/** Ten checkpointed batches in two epochs, four per segment, with an index entry for every other batch. */
function setup() {
  const fixture = new WalFixture({ options: { log: { segmentBytesMax: 4 * BATCH_BYTES, indexIntervalBytes: 100 } } });
  const log = fixture.create();
  for (let at = 0; at < 10; at++) fixture.append(log, { leaderEpoch: at < 5 ? 1 : 2, maxTimestamp: 10 * at });
  fixture.settle();
  fixture.checkpoint();
  const rebuilt: string[] = [];
  const run = <Result>(scan: Task<Result>, between?: (step: number) => void) => runScan(fixture, scan, between);
  const scan = (options: Partial<LogScanOptions> = {}, between?: (step: number) => void) => {
    const onIndexRebuilt = ({ file }: { file: string }) => void rebuilt.push(file);
    return run(fixture.wal.scrubber.scrubLog(log, { stepBytes: STEP_BYTES, onIndexRebuilt, ...options }), between);
  };
  return { fixture, log, rebuilt, run, scan };
}

describe("a scan of a log", () => {
  test("finds a flipped bit in any byte of a batch, and leaves the log in service", () => {
    const { fixture, log, scan } = setup();
    const file = fixture.file(segmentFile(4));
    for (let at = BATCH_BYTES; at < 2 * BATCH_BYTES; at++) {
      fixture.disk.rot(file, at, 0x01);
      expect(scan(), `byte ${at}`).toMatchObject({ file, position: BATCH_BYTES, offset: 5 });
      fixture.disk.rot(file, at, 0x01);
    }
    expect([scan(), log.state]).toEqual(["intact", "online"]);
  });

  test("finds a missing, a short and an unreadable segment", () => {
    const { fixture, scan } = setup();
    const file = fixture.file(segmentFile(4));
    const lift = fixture.disk.plant({ on: "open", path: segmentFile(4), code: "EIO", times: 100 });
    expect(scan()).toMatchObject({ file, offset: 4 });
    lift();
    fixture.disk.place(file, fixture.disk.contents(file).slice(0, -1));
    expect(scan()).toMatchObject({ file, reason: "the file ends here" });
    fixture.disk.remove(file);
    fixture.disk.plant({ on: "write", path: segmentFile(4), code: "ENOSPC" });
    expect(scan()).toMatchObject({ file, offset: 4, reason: expect.stringMatching(/cannot be restored.*ENOSPC/) });
  });

  test("finds a missing segment that is not open", () => {
    const { fixture, run } = setup();
    fixture.close();
    fixture.open();
    const file = fixture.file(segmentFile(4));
    fixture.disk.remove(file);
    expect(run(fixture.wal.scrubber.scrubLog(fixture.log(), { stepBytes: STEP_BYTES }))).toMatchObject({
      file,
      offset: 4,
    });
  });

  test("restores a deleted segment that is still open, and appends to the new file", () => {
    const { fixture, log, scan } = setup();
    fixture.append(log, { leaderEpoch: 2 });
    fixture.settle();
    fixture.disk.remove(fixture.file(segmentFile(8)));
    const restored: string[] = [];
    scan({ onRestored: (file) => restored.push(file) });
    expect([scan(), restored]).toEqual(["intact", [fixture.file(segmentFile(8))]]);
    fixture.append(log, { leaderEpoch: 2 });
    fixture.settle();
    fixture.close();
    fixture.open();
    expect(fixture.offsets(fixture.log())).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
  });

  test("is not needed to restore a deleted segment at a shutdown", () => {
    const { fixture, log } = setup();
    fixture.disk.remove(fixture.file(segmentFile(8)));
    fixture.append(log, { leaderEpoch: 2 });
    fixture.settle();
    fixture.close();
    fixture.open();
    expect(fixture.offsets(fixture.log())).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  });

  test("is not needed at a shutdown to restore each deleted segment that fits the disk", () => {
    const { fixture } = setup();
    const files = [4, 8].map((offset) => fixture.file(segmentFile(offset)));
    for (const file of files) fixture.disk.remove(file);
    Object.assign(fixture.disk, { volume: () => ({ totalBytes: 1e6, usableBytes: 3 * BATCH_BYTES }) });
    fixture.close();
    expect(files.map((file) => fixture.disk.exists(file))).toEqual([false, true]);
  });

  test.each([
    ["a checkpoint", 1],
    ["a failed roll", 3],
  ])("is not needed to restore a deleted directory at %s", (_, count) => {
    const { fixture, log } = setup();
    fixture.disk.remove(fixture.file("").slice(0, -1));
    for (let at = 0; at < count; at++) fixture.append(log, { leaderEpoch: 2 });
    fixture.settle();
    fixture.checkpoint();
    const sizes = [0, 4, 8].map((offset) => fixture.disk.contents(fixture.file(segmentFile(offset))).length);
    expect(sizes).toEqual([4, 4, Math.min(4, 2 + count)].map((batches) => batches * BATCH_BYTES));
    expect(log.state).toBe(count === 1 ? "online" : "quarantined");
  });

  test("ignores corruption in deleted records", () => {
    const { fixture, log, scan } = setup();
    fixture.disk.rot(fixture.file(segmentFile(4)), 70);
    const found = scan() as LogCorruption;
    log.deleteBefore(5, () => {});
    expect([found.offset, found.isCurrent(), scan()]).toEqual([4, false, "intact"]);
  });

  test.each(["index", "timeindex"])("rebuilds the %s after a flipped bit in any byte", (kind) => {
    const { fixture, rebuilt, scan } = setup();
    const file = fixture.file(segmentFile(4, kind));
    const intact = fixture.disk.contents(file);
    for (let at = 0; at < intact.length; at++) {
      fixture.disk.rot(file, at, 0x04);
      expect([scan(), rebuilt.splice(0), fixture.disk.contents(file)], `byte ${at}`).toEqual([
        "intact",
        [file],
        intact,
      ]);
    }
    expect(intact.length).toBeGreaterThan(0);
  });

  test("resumes in a segment, and does not mistake a wrong position for corruption", () => {
    const { scan } = setup();
    const offsets: number[] = [];
    scan({ from: { offset: 6, position: 2 * BATCH_BYTES }, onProgress: (offset) => offsets.push(offset) });
    expect(offsets).toEqual([6, 7, 8, 9]);
    for (const position of [1, BATCH_BYTES, 10_000]) expect(scan({ from: { offset: 6, position } })).toBe("intact");
  });

  const changes: Record<string, (log: PartitionLog, fixture: WalFixture) => void> = {
    retention: (log) => log.deleteBefore(8, () => {}),
    truncation: (log, fixture) => {
      log.truncateTo(5, () => {});
      fixture.append(log, { leaderEpoch: 3, payloadBytes: 7 }, { payloadBytes: 50 });
    },
    compaction: (log) => {
      const replacement = log.replaceable.begin({ baseOffset: 0, endOffset: 4 });
      replacement.append(emptyBatch({ baseOffset: 0, lastOffset: 3, leaderEpoch: 1 }));
      replacement.commit(() => {});
    },
    "a reset": (log) => log.resetTo(0, () => {}),
    "a deletion": (log, fixture) => fixture.wal.deletePartition(log),
  };

  test.each(Object.keys(changes))("reports nothing if it races with %s at any read", (name) => {
    for (let at = 0; at < 16; at++) {
      const { fixture, log, rebuilt, scan } = setup();
      const verdict = scan({}, (step) => step === at && changes[name]!(log, fixture));
      expect([typeof verdict, rebuilt], `read ${at}`).toEqual(["string", []]);
    }
  });
});

describe("a scan of the node's files", () => {
  test("finds corruption in the journal", () => {
    const { fixture, run } = setup();
    expect(run(fixture.wal.scrubber.scrubJournal(STEP_BYTES))).toBeNull();
    const file = `${WAL_DIRECTORY}/journal/${fixture.disk.list(`${WAL_DIRECTORY}/journal`)[0]}`;
    fixture.disk.rot(file, 50);
    expect(run(fixture.wal.scrubber.scrubJournal(STEP_BYTES))).toMatchObject({ file, position: 0 });
  });

  test("discards a corrupt journal file durably, while appends continue", () => {
    const { fixture, log, run } = setup();
    fixture.append(log, {});
    fixture.settle();
    const file = `${WAL_DIRECTORY}/journal/${fixture.disk.list(`${WAL_DIRECTORY}/journal`).at(-2)}`;
    fixture.disk.rot(file, 50);
    expect(run(fixture.wal.scrubber.scrubJournal(STEP_BYTES, "lastFile"))).toMatchObject({ file });
    fixture.append(log, {});
    fixture.wal.scrubber.discardJournalFile(file, fixture.outcomes.done("discard"));
    fixture.append(log, {});
    fixture.settle();
    expect([fixture.outcomes.errorOf("discard"), run(fixture.wal.scrubber.scrubJournal(STEP_BYTES))]).toEqual([
      null,
      null,
    ]);
    fixture.cutPower(1);
    expect([fixture.disk.exists(file), fixture.offsets(fixture.log())]).toEqual([false, [...Array(13).keys()]]);
  });

  test.each([1, 10, 20, 30, 40, 60, 100])("replaces a deleted journal directory with %i batches", (count) => {
    const fixture = new WalFixture({ options: { journal: { fileBytes: 8192, firstFileBytes: 4096 } } });
    const log = fixture.create();
    for (let at = 0; at < count; at++) {
      fixture.append(log, { leaderEpoch: 1 });
      fixture.settle();
    }
    fixture.disk.remove(`${WAL_DIRECTORY}/journal`);
    // The spare files were deleted too, so the first attempts go to files that no longer exist.
    for (let attempt = 0; attempt < 10; attempt++) {
      const found = runScan(fixture, fixture.wal.scrubber.scrubJournal(STEP_BYTES));
      if (found !== null) fixture.wal.scrubber.discardJournalFile(found.file, () => {});
      fixture.settle();
    }
    expect(fixture.failures).toEqual([]);
    fixture.kill();
    expect(fixture.log().logEndOffset).toBe(count);
  });

  test("finds corruption in the checkpoint, unless it is being replaced", () => {
    const { fixture, run } = setup();
    const file = `${WAL_DIRECTORY}/checkpoint`;
    fixture.disk.rot(file, 20);
    expect(run(fixture.wal.scrubber.scrubCheckpoint(STEP_BYTES))).toMatchObject({ file });
    expect(run(fixture.wal.scrubber.scrubCheckpoint(STEP_BYTES), () => fixture.wal.checkpoint(() => {}))).toBeNull();
    expect(run(fixture.wal.scrubber.scrubCheckpoint(STEP_BYTES))).toBeNull();
  });
});
