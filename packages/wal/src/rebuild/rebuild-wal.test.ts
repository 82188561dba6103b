import { describe, expect, test } from "vitest";
import { emptyBatch, framing } from "../../test/kafka-batch.ts";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, TOPIC_ID, WalFixture } from "../../test/wal-fixture.ts";
import { readAll, SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { readFile, withFile, writeFile } from "../file-io.ts";
import { FRAME_APPEND, FRAME_TRUNCATE, type LogIdentity } from "../frames.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import { FRAME_HEADER_BYTES, GROUP_HEADER_BYTES, journalFileName } from "../journal/layout.ts";
import { type JournalFrame, type JournalGroup, scanJournal } from "../journal/scan.ts";
import { partitionMetadata } from "../log/kafka-files.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import { dropBatches } from "../repair/drop-batches.ts";
import { planDrop } from "../repair/plan-drop.ts";
import { rebuildWal } from "./rebuild-wal.ts";

const JOURNAL = `${WAL_DIRECTORY}/journal`;
const NOW_MS = 1_700_000_000_000;
const LOG: LogIdentity = { topicId: TOPIC_ID, topic: "topic", partition: 0 };
const NEW_ID = "f".repeat(32);

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, at) => from + at);

/** Checkpoints ten batches in segments of four, appends six more, makes a change, and kills the process. */
function killedAfter(change: (log: PartitionLog, fixture: WalFixture) => void = () => {}) {
  const fixture = new WalFixture({ options: { ...SMALL, checkpointIntervalMs: 1e9, checkpointBytes: 1e9 } });
  const log = fixture.create();
  for (let count = 1; count <= 16; count++) {
    fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
    if (count === 10) fixture.checkpoint();
  }
  change(log, fixture);
  fixture.settle();
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  return fixture;
}

function rebuild({ disk }: WalFixture, expected: LogIdentity[] = [LOG]) {
  const ports = { disk, framing, wallClock: { nowMs: () => NOW_MS } };
  return rebuildWal({ ...ports, directory: WAL_DIRECTORY, expected, suffix: "damaged-1" });
}

/** Rebuilds, loses what is not synced, and opens the WAL. */
function rebuiltLog(fixture: WalFixture, expected?: LogIdentity[]): PartitionLog {
  rebuild(fixture, expected);
  fixture.cutPower(1);
  return fixture.log();
}

function remove({ disk }: WalFixture, ...names: string[]) {
  for (const name of names) disk.remove(`${WAL_DIRECTORY}/${name}`);
}

/** Flips a bit in the first journal frame that matches. */
function corruptFrame({ disk }: WalFixture, matches: (frame: JournalFrame) => boolean) {
  let group: JournalGroup;
  let found: { path: string; position: number } | undefined;
  scanJournal({ disk, directory: JOURNAL, onGroup: (each) => (group = each) }, (frame) => {
    if (found || !matches(frame)) return;
    const position = group.position + frame.payload.byteOffset - group.bytes.byteOffset;
    expect(position - group.position).toBeGreaterThanOrEqual(GROUP_HEADER_BYTES + FRAME_HEADER_BYTES);
    found = { path: `${JOURNAL}/${journalFileName(group.fileNumber)}`, position };
  });
  disk.rot(found!.path, found!.position, 1);
}

const appendAt = (offset: number) => (frame: JournalFrame) =>
  frame.kind === FRAME_APPEND && framing.frame(frame.payload, 0)!.baseOffset === offset;

/** Keeps this many batches of a segment. */
function shorten(fixture: WalFixture, baseOffset: number, batches: number) {
  const batchBytes = readFile(fixture.disk, fixture.file(segmentFile(0))).length / 4;
  withFile(fixture.disk, fixture.file(segmentFile(baseOffset)), "open", (file) => file.truncate(batches * batchBytes));
}

function strayFiles({ disk }: WalFixture) {
  const strays = disk.list(WAL_DIRECTORY).filter((name) => name.endsWith("-stray"));
  return strays.flatMap((name) => disk.list(`${WAL_DIRECTORY}/${name}`));
}

/** Merges the first two segments into batches without records. */
function compact(log: PartitionLog) {
  const replacement = log.replaceable.begin({ baseOffset: 0, endOffset: 8 });
  replacement.append(emptyBatch({ baseOffset: 0, lastOffset: 3, leaderEpoch: 0 }));
  replacement.append(emptyBatch({ baseOffset: 4, lastOffset: 7, leaderEpoch: 0 }));
  replacement.commit(() => {});
}

const LOSSES = [[["journal"]], [["checkpoint", "checkpoint.copy"]], [["journal", "checkpoint", "checkpoint.copy"]]];

describe.each(LOSSES)("without %j", (lost) => {
  test.each([
    ["no change", () => {}, range(0, 16)],
    ["a compaction", compact, [0, 4, ...range(8, 16)]],
    ["the deletion of a segment", (log: PartitionLog) => log.deleteBefore(4, () => {}), range(4, 16)],
    ["the deletion of all checkpointed segments", (log: PartitionLog) => log.deleteBefore(12, () => {}), range(12, 16)],
    ["the deletion of all records", (log: PartitionLog) => log.deleteBefore(16, () => {}), []],
  ])("keeps every record and stays in service after %s", (_, change, offsets) => {
    const fixture = killedAfter(change);
    remove(fixture, ...lost);
    fixture.append(rebuiltLog(fixture), { payloadBytes: 100 });
    fixture.settle();
    fixture.kill();
    expect([fixture.log().state, fixture.offsets(fixture.log())]).toEqual(["online", [...offsets, 16]]);
    expect(strayFiles(fixture)).toEqual([]);
  });

  test("never replays the old journal if it is put back", () => {
    const fixture = killedAfter((log) => log.truncateTo(12, () => {}));
    const old = fixture.disk.list(JOURNAL).map((name) => [name, readFile(fixture.disk, `${JOURNAL}/${name}`)] as const);
    remove(fixture, ...lost);
    const log = rebuiltLog(fixture);
    // The new checkpoint's position is then within the old journal.
    for (let count = 0; count < 12; count++) fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
    fixture.checkpoint();
    const offsets = fixture.offsets(log);
    fixture.scheduler.clear();
    fixture.disk.restartProcess();
    remove(fixture, "journal");
    fixture.disk.makeFolder(JOURNAL);
    for (const [name, bytes] of old) writeFile(fixture.disk, `${JOURNAL}/${name}`, bytes);
    expect(() => fixture.kill()).toThrow(/before the logs were rebuilt/);
    expect(fixture.offsets(rebuiltLog(fixture))).toEqual(offsets);
  });

  test("follows a log that was truncated and has grown back", () => {
    const fixture = killedAfter((log, fixture) => {
      log.truncateTo(9, () => {});
      fixture.settle();
      fixture.append(log, { payloadBytes: 100, leaderEpoch: 1 }, { payloadBytes: 100 });
    });
    remove(fixture, ...lost);
    const log = rebuiltLog(fixture);
    expect([log.state, fixture.offsets(log), log.epochs().at(-1)]).toEqual([
      "online",
      range(0, 11),
      { epoch: 1, startOffset: 9 },
    ]);
  });

  test("uses a replacement that had removed the first old segment", () => {
    const fixture = killedAfter((log, fixture) => {
      const second = readFile(fixture.disk, fixture.file(segmentFile(4)));
      compact(log);
      fixture.settle();
      writeFile(fixture.disk, fixture.file(segmentFile(4)), second);
      fixture.disk.rename(fixture.file(segmentFile(0)), fixture.file(`${segmentFile(0)}.19.cleaned`));
    });
    remove(fixture, ...lost);
    expect(fixture.offsets(rebuiltLog(fixture))).toEqual([0, 4, ...range(8, 16)]);
  });

  test("does not take a directory for a topic that was created again", () => {
    const fixture = killedAfter();
    remove(fixture, ...lost);
    const { logs } = rebuild(fixture, [{ ...LOG, topicId: NEW_ID }]);
    expect(logs.filter(({ topicId }) => topicId === NEW_ID)).toEqual([]);
  });
});

describe("the intact frames of the journal", () => {
  test("supply the records that the segments lack, and the segments those of a corrupt frame", () => {
    let before: ReturnType<typeof readAll> | undefined;
    const fixture = killedAfter((log) => {
      before = readAll(log);
    });
    corruptFrame(fixture, appendAt(10));
    shorten(fixture, 8, 3);
    fixture.disk.remove(fixture.file(segmentFile(12)));
    expect(() => fixture.open()).toThrow(/unreadable/);
    expect(readAll(rebuiltLog(fixture))).toEqual(before);
    expect(fixture.disk.list(`${JOURNAL}.damaged-1`)).not.toEqual([]);
  });

  test("keep records deleted", () => {
    const fixture = killedAfter((log) => log.deleteBefore(6, () => {}));
    corruptFrame(fixture, appendAt(10));
    expect(rebuiltLog(fixture).logStartOffset).toBe(6);
  });

  test("replace a truncated history that a power failure left in the segments", () => {
    const stale = new Map<string, Uint8Array>();
    const fixture = killedAfter((log, fixture) => {
      for (const path of [8, 12].map((base) => fixture.file(segmentFile(base)))) {
        stale.set(path, readFile(fixture.disk, path));
      }
      log.truncateTo(11, () => {});
      fixture.settle();
      fixture.append(log, { payloadBytes: 100, leaderEpoch: 1 }, { payloadBytes: 100 });
    });
    for (const [path, bytes] of stale) writeFile(fixture.disk, path, bytes);
    corruptFrame(fixture, ({ kind }) => kind === FRAME_TRUNCATE);
    const log = rebuiltLog(fixture);
    expect([log.state, log.logEndOffset, log.epochs().at(-1)]).toEqual(["online", 13, { epoch: 1, startOffset: 11 }]);
    expect(strayFiles(fixture).sort()).toEqual([segmentFile(8), segmentFile(12)]);
  });

  test("create a log whose directory was lost", () => {
    const fixture = killedAfter((_, fixture) => fixture.append(fixture.create(1), { payloadBytes: 100 }));
    corruptFrame(fixture, appendAt(10));
    remove(fixture, "topic-1");
    rebuiltLog(fixture, []);
    expect(fixture.offsets(fixture.log(1))).toEqual([0]);
  });
});

describe("a gap", () => {
  const withoutFrame = (fixture: WalFixture) => {
    corruptFrame(fixture, appendAt(11));
    shorten(fixture, 8, 3);
    fixture.disk.remove(fixture.file(segmentFile(12)));
  };
  const withoutSegment = (fixture: WalFixture) => remove(fixture, "journal", `topic-0/${segmentFile(4)}`);
  const withoutEnd = (fixture: WalFixture) => {
    remove(fixture, "journal", `topic-0/${segmentFile(12)}`);
    shorten(fixture, 8, 1);
  };
  const flipped = (position: number) => (fixture: WalFixture) => {
    remove(fixture, "journal", "checkpoint", "checkpoint.copy");
    const path = fixture.file(segmentFile(4));
    fixture.disk.rot(path, readFile(fixture.disk, path).length / 4 + position, 1);
  };

  test.each([
    ["a frame that no segment has", withoutFrame, [11], 16],
    ["a missing segment", withoutSegment, range(4, 8), 16],
    ["the checkpointed end", withoutEnd, [9], 10],
    ["a corrupt record", flipped(100), [5], 16],
    ["a corrupt base offset", flipped(6), [5], 16],
    ["a corrupt length", flipped(11), [5], 16],
  ])("at %s quarantines the log, and a repair drops only the gap", (_, damage, lost, endOffset) => {
    const fixture = killedAfter();
    damage(fixture);
    expect(rebuiltLog(fixture).state).toBe("quarantined");
    fixture.close();
    fixture.settle();
    const init = { disk: fixture.disk, directory: WAL_DIRECTORY, framing };
    const stored = inspectWal(fixture.disk, WAL_DIRECTORY, framing).logs[0]!;
    const plan = finishScan(planDrop(init, stored, { batch() {}, corrupt() {} }));
    const ranges = plan.segments.flatMap((segment) => segment.ranges);
    expect(ranges.flatMap(({ offset, endOffset }) => range(offset, endOffset))).toEqual(lost);
    expect([plan.isEndLost, plan.rewrittenFile]).toEqual([false, undefined]);
    dropBatches(init, plan, ({ offset, endOffset }) => {
      return emptyBatch({ baseOffset: offset, lastOffset: endOffset - 1, leaderEpoch: 0 });
    });
    fixture.open();
    expect(fixture.offsets(fixture.log())).toEqual(range(0, endOffset).filter((each) => lost.indexOf(each) < 1));
  });
});

test("gives the same logs if it is repeated", () => {
  const fixture = killedAfter();
  corruptFrame(fixture, appendAt(11));
  fixture.disk.remove(fixture.file(segmentFile(12)));
  const logs = () => rebuild(fixture).logs.map(({ stream: _, ...log }) => log);
  expect(logs()).toEqual(logs());
});

test("does not let a segment without timestamps expire at once", () => {
  const fixture = new WalFixture({ options: SMALL });
  fixture.append(fixture.create(), { payloadBytes: 100, maxTimestamp: -1 });
  fixture.settle();
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  remove(fixture, "journal");
  expect(rebuiltLog(fixture).segments()).toMatchObject([{ endOffset: 1, maxTimestamp: NOW_MS }]);
});

describe("a partition.metadata with another topic id", () => {
  const withOtherId = () => {
    const fixture = killedAfter();
    writeFile(fixture.disk, fixture.file("partition.metadata"), partitionMetadata(NEW_ID));
    remove(fixture, "journal");
    return fixture;
  };

  test("is corrupt if no such topic is expected", () => {
    expect(rebuiltLog(withOtherId()).logEndOffset).toBe(16);
  });

  test("otherwise gives the directory to the topic that was created again", () => {
    const fixture = withOtherId();
    expect(rebuiltLog(fixture, [{ ...LOG, topicId: NEW_ID }])).toBeUndefined();
    expect(fixture.wal.partition({ topicId: NEW_ID, partition: 0 })!.logEndOffset).toBe(16);
  });
});

test("keeps both logs of a name that two topics share", () => {
  const namesake = { ...LOG, topicId: NEW_ID };
  const fixture = killedAfter((_, { wal }) => wal.createPartition({ ...namesake, mayShareName: true }));
  const { logs } = rebuild(fixture, [LOG, namesake]);
  expect(logs.map(({ topicId, logEndOffset }) => [topicId, logEndOffset])).toEqual([
    [TOPIC_ID, 16],
    [NEW_ID, 0],
  ]);
});
