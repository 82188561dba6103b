import { expect, test } from "vitest";
import { emptyBatch, framing } from "../../test/kafka-batch.ts";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { writeFile } from "../file-io.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import { partitionMetadata } from "../log/kafka-files.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { PartitionKey } from "../replication/message.ts";
import { forgetJournal } from "./forget-journal.ts";
import { planDrop } from "./plan-drop.ts";

test.each([
  ["the same size", 100],
  ["another size", 130],
])("quarantines only the log that was truncated and has regrown with batches of %s", (_, payloadBytes) => {
  const fixture = new WalFixture({ options: { writeBehindBytes: 0 } });
  const { disk, scheduler } = fixture;
  const [regrown, grown] = [fixture.create(0), fixture.create(1)];
  for (const log of [regrown, grown]) fixture.append(log, { payloadBytes: 100 }, { payloadBytes: 100 });
  fixture.settle();
  fixture.checkpoint();
  regrown.truncateTo(1, () => {});
  fixture.settle();
  for (const log of [regrown, grown]) fixture.append(log, { payloadBytes, leaderEpoch: 1 }, { payloadBytes });
  fixture.settle();
  scheduler.clear();
  disk.restartProcess();
  disk.remove(`${WAL_DIRECTORY}/journal`);
  forgetJournal({ disk, directory: WAL_DIRECTORY, framing }, []);
  fixture.open();
  expect([fixture.log(0).state, fixture.log(1).state]).toEqual(["quarantined", "online"]);
  expect(fixture.offsets(fixture.log(1))).toEqual([0, 1]);
  expect(disk.list(WAL_DIRECTORY).filter((name) => /^topic-0.*stray$/.test(name))).not.toEqual([]);
});

/** Checkpoints ten batches in segments of four, appends six more, makes a change, and loses the journal. */
function forgetAfter(change: (log: PartitionLog, fixture: WalFixture) => void, expected: PartitionKey[] = []) {
  const fixture = new WalFixture({ options: { ...SMALL, checkpointIntervalMs: 1e9 } });
  const { disk, scheduler } = fixture;
  const log = fixture.create();
  for (let count = 1; count <= 16; count++) {
    fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
    if (count === 10) fixture.checkpoint();
  }
  change(log, fixture);
  fixture.settle();
  scheduler.clear();
  disk.restartProcess();
  disk.remove(`${WAL_DIRECTORY}/journal`);
  forgetJournal({ disk, directory: WAL_DIRECTORY, framing }, expected);
  return fixture;
}

/** Merges the first two segments into batches without records. */
function compact(log: PartitionLog, _?: WalFixture, baseOffsets = [0, 4]) {
  const replacement = log.replaceable.begin({ baseOffset: 0, endOffset: 8 });
  for (const [index, baseOffset] of baseOffsets.entries()) {
    replacement.append(emptyBatch({ baseOffset, lastOffset: (baseOffsets[index + 1] ?? 8) - 1, leaderEpoch: 0 }));
  }
  replacement.commit(() => {});
}

test.each([
  ["a compaction", compact, 0, [0, 4, 8, 9, 10]],
  ["the deletion of a segment", (log: PartitionLog) => log.deleteBefore(4, () => {}), 4, [4, 5, 6, 7, 8, 9, 10]],
  ["the deletion of all checkpointed segments", (log: PartitionLog) => log.deleteBefore(12, () => {}), 10, [10]],
])("keeps a log in service after %s", (_, change, startOffset, offsets) => {
  const fixture = forgetAfter(change);
  fixture.open();
  fixture.append(fixture.log(), { payloadBytes: 100 });
  fixture.settle();
  fixture.kill();
  const log = fixture.log();
  expect([log.state, log.logStartOffset, fixture.offsets(log)]).toEqual(["online", startOffset, offsets]);
});

test("quarantines a log whose first segment was being replaced, and keeps the replacement", () => {
  const pending = `${segmentFile(0)}.19.cleaned`;
  const fixture = forgetAfter((_, fixture) => fixture.disk.rename(fixture.file(segmentFile(0)), fixture.file(pending)));
  fixture.open();
  expect(fixture.log().state).toBe("quarantined");
  const strays = fixture.disk.list(WAL_DIRECTORY).filter((name) => name.endsWith("-stray"));
  expect(strays.flatMap((name) => fixture.disk.list(`${WAL_DIRECTORY}/${name}`))).toContain(pending);
});

test.each([[[0, 4]], [[0]]])(
  "quarantines a log with a gap, and plans no drop in the merged batches %j",
  (baseOffsets) => {
    const { disk } = forgetAfter((log, fixture) => {
      compact(log, fixture, baseOffsets);
      fixture.settle();
      fixture.disk.remove(fixture.file(segmentFile(8)));
    });
    const log = inspectWal(disk, WAL_DIRECTORY, framing).logs[0]!;
    expect(log.fault).not.toBeNull();
    const scan = planDrop({ disk, framing }, log, { batch() {}, corrupt() {} });
    expect(finishScan(scan).rewrittenFile).toContain(segmentFile(0));
  },
);

const NEW_ID = "f".repeat(32);

function changeTopicId(_: PartitionLog, { disk }: WalFixture) {
  writeFile(disk, `${WAL_DIRECTORY}/topic-0/partition.metadata`, partitionMetadata(NEW_ID));
}

test("keeps a log whose partition.metadata is corrupt", () => {
  const fixture = forgetAfter(changeTopicId);
  fixture.open();
  expect(fixture.log().logEndOffset).toBe(10);
});

test("sets aside the directory of a topic that was created again, instead of taking it for the old one", () => {
  const fixture = forgetAfter(changeTopicId, [{ topicId: NEW_ID, partition: 0 }]);
  fixture.open();
  expect(fixture.log()).toBeUndefined();
  fixture.create(0, NEW_ID);
  const [stray] = fixture.disk.list(WAL_DIRECTORY).filter((name) => name.endsWith("-stray"));
  expect(fixture.disk.list(`${WAL_DIRECTORY}/${stray}`)).toContain(segmentFile(0));
});
