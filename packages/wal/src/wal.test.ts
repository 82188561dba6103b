import { describe, expect, test } from "vitest";
import { concatenated, framing, makeBatch } from "../test/kafka-batch.ts";
import { segmentFile, TOPIC_ID, WalFixture } from "../test/wal-fixture.ts";
import { SMALL, WAL_DIRECTORY } from "../test/wal-rig.ts";
import { readCheckpoint } from "./checkpoint/checkpoint-files.ts";

const rejection = (code: string) => expect.objectContaining({ code });
const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);

describe("partitions", () => {
  test("are found by key and survive a restart with their contents", () => {
    const fixture = new WalFixture();
    const log = fixture.create(3);
    fixture.append(log, { records: 2, leaderEpoch: 4 }, { records: 1, leaderEpoch: 4 });
    fixture.settle();
    fixture.kill();
    expect(
      [...fixture.wal.partitions()].map(({ topic, topicId, partition }) => ({ topic, topicId, partition })),
    ).toEqual([{ topic: "topic", topicId: TOPIC_ID, partition: 3 }]);
    expect(fixture.wal.partition({ topicId: TOPIC_ID, partition: 2 })).toBeUndefined();
    const found = fixture.log(3);
    expect([found.logEndOffset, found.durableEndOffset, found.lastEpoch]).toEqual([3, 3, 4]);
    expect(fixture.offsets(found)).toEqual([0, 2]);
  });

  test("can be used before their creation is durable, and become readable afterwards", () => {
    const fixture = new WalFixture();
    const created = fixture.outcomes.done("created");
    const log = fixture.wal.createPartition(
      { topicId: TOPIC_ID, topic: "topic", partition: 0, logStartOffset: 7 },
      created,
    );
    fixture.append(log, { records: 3 });
    expect([log.logStartOffset, log.logEndOffset, log.readableEndOffset]).toEqual([7, 10, 7]);
    expect(log.read({ offset: 7, bytesMax: 100 }).length).toBe(0);
    expect(fixture.disk.exists(`${WAL_DIRECTORY}/topic-0`)).toBe(false);
    fixture.settle();
    expect(fixture.outcomes.names).toEqual(["created", "0:7"]);
    expect(fixture.offsets(log)).toEqual([7]);
  });

  test("are created or deleted in order, a few per turn", () => {
    const fixture = new WalFixture({ options: {} });
    const directories = () => fixture.disk.list(WAL_DIRECTORY).filter((name) => /^topic-\d+$/.test(name)).length;
    const keys = Array.from({ length: 30 }, (_, partition) => ({ topicId: TOPIC_ID, topic: "topic", partition }));
    for (const key of keys) fixture.wal.createPartition(key);
    const steps = new Set<number>();
    while (directories() < 30 && fixture.scheduler.step()) steps.add(directories());
    expect([...steps]).toEqual([0, 8, 16, 24, 30]);
    for (const key of keys) fixture.wal.deletePartition(key);
    const log = fixture.wal.createPartition({ ...keys[0]!, topicId: "f".repeat(32) });
    fixture.append(log, {});
    expect(log.read({ offset: 0, bytesMax: 100 })).toHaveLength(0);
    fixture.settle();
    expect(fixture.offsets(log)).toEqual([0]);
    expect(directories()).toBe(1);
    expect(fixture.events).toEqual([]);
  });

  test("one that replaces another waits for its turn in the pacer, whatever is done to it meanwhile", () => {
    const fixture = new WalFixture({ options: {} });
    const keys = Array.from({ length: 30 }, (_, partition) => ({ topicId: TOPIC_ID, topic: "topic", partition }));
    for (const key of keys) fixture.wal.createPartition(key);
    fixture.settle();
    for (const key of keys) fixture.wal.deletePartition(key);
    const log = fixture.wal.createPartition({ ...keys[29]!, topicId: "f".repeat(32) });
    log.resetTo(7, fixture.outcomes.done("reset"));
    fixture.append(log, {});
    fixture.settle();
    expect(fixture.offsets(log)).toEqual([7]);
    fixture.checkpoint();
    expect(fixture.events).toEqual([]);
    expect(fixture.faults).toEqual([]);
  });

  test("keep appends made before their files exist, even if the caller reuses the buffer", () => {
    const fixture = new WalFixture({ options: {} });
    const logs = Array.from({ length: 20 }, (_, partition) =>
      fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition }),
    );
    const batch = makeBatch({ baseOffset: 0 });
    for (const log of logs) {
      const { bytes } = makeBatch({ baseOffset: 0 });
      log.appendAsLeader([{ ...batch, bytes }], () => bytes.fill(0xff));
    }
    fixture.settle();
    for (const log of logs) expect(log.read({ offset: 0, bytesMax: 1000 })).toEqual(batch.bytes);
  });

  test("that are closed before their files exist are created at the next startup", () => {
    const fixture = new WalFixture({ options: {} });
    for (let partition = 0; partition < 20; partition++) {
      fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition });
    }
    fixture.close();
    expect(fixture.outcomes.errorOf("close")).toBeNull();
    fixture.open();
    expect([...fixture.wal.partitions()].map((log) => log.state)).toEqual(Array(20).fill("online"));
  });

  test("created just before the WAL is closed are in its last checkpoint", () => {
    const fixture = new WalFixture({ options: {} });
    for (let partition = 0; partition < 30; partition++) {
      fixture.append(fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition }), { records: 2 });
    }
    fixture.wal.close(fixture.outcomes.done("closed"));
    fixture.settle();
    const { entries } = readCheckpoint(fixture.disk, WAL_DIRECTORY).checkpoint;
    expect(entries.map(({ logEndOffset }) => logEndOffset)).toEqual(Array.from({ length: 30 }, () => 2));
  });

  test("cannot be created twice with the same id or name", () => {
    const fixture = new WalFixture();
    fixture.create(0);
    expect(() => fixture.create(0)).toThrow(rejection("partitionExists"));
    expect(() => fixture.create(0, "f".repeat(32))).toThrow(rejection("partitionExists"));
    expect(() => fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "other", partition: 0 })).toThrow(
      rejection("partitionExists"),
    );
  });

  test.each([
    ["../up", TOPIC_ID, 0],
    ["a/b", TOPIC_ID, 0],
    [".", TOPIC_ID, 0],
    ["", TOPIC_ID, 0],
    ["topic", "ABCDEF", 0],
    ["topic", TOPIC_ID, -1],
    ["topic", TOPIC_ID, 0.5],
  ])("topic %j with id %j and partition %j is rejected", (topic, topicId, partition) => {
    const fixture = new WalFixture();
    expect(() => fixture.wal.createPartition({ topicId, topic, partition })).toThrow(RangeError);
  });

  test("are deleted immediately and permanently, and in-flight appends still complete", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, {});
    fixture.wal.deletePartition(log, fixture.outcomes.done("deleted"));
    expect(fixture.wal.partition(log)).toBeUndefined();
    expect(log.state).toBe("closed");
    expect(() => log.read({ offset: 0, bytesMax: 1 })).toThrow(rejection("closed"));
    expect(() => fixture.append(log, {})).toThrow(rejection("closed"));
    fixture.settle();
    expect(fixture.outcomes.calls).toEqual([
      ["0:0", null],
      ["deleted", null],
    ]);
    fixture.scheduler.advance(10);
    const renamed = fixture.disk.list(WAL_DIRECTORY).filter((name) => name.startsWith("topic"));
    expect(renamed.map((name) => fixture.disk.list(`${WAL_DIRECTORY}/${name}`))).toEqual([[]]);
    fixture.scheduler.advance(5_000);
    expect(fixture.disk.list(WAL_DIRECTORY)).toEqual([
      "checkpoint",
      "checkpoint.copy",
      "checkpoint.next",
      "journal",
      "journal.durable",
    ]);
    fixture.kill();
    expect([...fixture.wal.partitions()]).toEqual([]);
    fixture.wal.deletePartition(log, fixture.outcomes.done("again"));
    fixture.settle();
    expect(fixture.outcomes.errorOf("again")).toBeNull();
  });

  test("directories are removed while further partitions keep being deleted", () => {
    const fixture = new WalFixture();
    for (let partition = 0; partition < 30; partition++) {
      fixture.wal.deletePartition(fixture.create(partition));
      fixture.scheduler.advance(1000);
    }
    expect(fixture.disk.list(WAL_DIRECTORY).filter((name) => name.endsWith("-delete")).length).toBeLessThanOrEqual(5);
  });

  test("a new one with the same name starts empty, whenever the old one is removed", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), { records: 5 });
    fixture.settle();
    fixture.wal.deletePartition(fixture.log());
    const other = "f".repeat(32);
    const log = fixture.wal.createPartition({ topicId: other, topic: "topic", partition: 0 });
    fixture.append(log, { records: 2 });
    fixture.settle();
    expect(fixture.offsets(log)).toEqual([0]);
    fixture.kill();
    expect(fixture.wal.partition({ topicId: TOPIC_ID, partition: 0 })).toBeUndefined();
    expect(fixture.wal.partition({ topicId: other, partition: 0 })?.logEndOffset).toBe(2);
  });

  test("that are reset twice in a row do not wait for their old files to be removed", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(0), { records: 1 });
    fixture.settle();
    const lift = fixture.disk.plant({ on: "write", path: "/topic-0/", code: "EIO" });
    fixture.kill();
    const log = fixture.log();
    log.resetTo(0, fixture.outcomes.done("reset in vain"));
    fixture.settle();
    expect(log.state).toBe("offline");
    lift();
    log.resetTo(0, fixture.outcomes.done("reset"));
    fixture.settle();
    expect([log.state, log.logEndOffset]).toEqual(["online", 0]);
    fixture.scheduler.advance(60_000);
    expect(fixture.disk.list(WAL_DIRECTORY).filter((name) => name.startsWith("topic-0"))).toEqual(["topic-0"]);
  });

  test("an unknown directory with the name of a new partition is set aside", () => {
    const fixture = new WalFixture();
    fixture.disk.makeFolder(`${WAL_DIRECTORY}/topic-0`);
    fixture.disk.place(fixture.file("precious"), Uint8Array.of(1));
    fixture.append(fixture.create(), {});
    fixture.settle();
    expect(fixture.disk.contents(`${WAL_DIRECTORY}/topic-0.1-stray/precious`)).toEqual(Uint8Array.of(1));
    expect(fixture.events).toEqual([expect.stringMatching(/^warn: renamed an unknown directory/)]);
  });
});

describe("the shutdown marker", () => {
  test("comes from the previous incarnation only", () => {
    const fixture = new WalFixture();
    expect(fixture.wal.shutdownMarker).toBeNull();
    fixture.wal.close(fixture.outcomes.done("close"), "first");
    fixture.settle();
    fixture.cutPower(1);
    expect(fixture.wal.shutdownMarker).toBe("first");
    // This incarnation wrote only its resume frame.
    fixture.cutPower(2);
    expect(fixture.wal.shutdownMarker).toBeNull();
    fixture.close();
    fixture.settle();
    fixture.kill();
    expect(fixture.wal.shutdownMarker).toBe("");
  });

  test("is absent if the power fails before everything is durable", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { records: 1 });
    fixture.wal.close(fixture.outcomes.done("close"), "hasty");
    fixture.cutPower(3);
    expect([fixture.outcomes.names, fixture.wal.shutdownMarker]).toEqual([[], null]);
  });
});

describe("appends", () => {
  test("as leader: rejected unless they continue from the log end in the same or a later epoch", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { records: 3, leaderEpoch: 5 });
    const bad = [
      [],
      [makeBatch({ baseOffset: 4, leaderEpoch: 5 })],
      [makeBatch({ baseOffset: 2, leaderEpoch: 5 })],
      [makeBatch({ baseOffset: 3, leaderEpoch: 4 })],
      [makeBatch({ baseOffset: 3, leaderEpoch: 5 }), makeBatch({ baseOffset: 5, leaderEpoch: 5 })],
      [{ ...makeBatch({ baseOffset: 3, leaderEpoch: 5 }), leaderEpoch: 6 }],
      [{ ...makeBatch({ baseOffset: 3, leaderEpoch: 5 }), bytes: new Uint8Array(100) }],
      [{ ...makeBatch({ baseOffset: 3, leaderEpoch: 5 }), lastOffset: 9 }],
    ];
    for (const batches of bad) expect(() => log.appendAsLeader(batches, () => {})).toThrow(rejection("badBatch"));
    expect(log.logEndOffset).toBe(3);
    fixture.append(log, { leaderEpoch: 7 });
    fixture.settle();
    expect(fixture.outcomes.names).toEqual(["0:0", "0:3"]);
    expect(log.epochs()).toEqual([
      { epoch: 5, startOffset: 0 },
      { epoch: 7, startOffset: 3 },
    ]);
  });

  test("as follower: rejected through the callback, including for a checksum mismatch", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    const good = [makeBatch({ baseOffset: 0, records: 2 }), makeBatch({ baseOffset: 2 })];
    const corrupt = concatenated(good);
    corrupt[corrupt.length - 1]! ^= 1;
    log.appendAsFollower(corrupt, fixture.outcomes.done("corrupt"));
    log.appendAsFollower(concatenated(good).subarray(0, 100), fixture.outcomes.done("torn"));
    log.appendAsFollower(new Uint8Array(0), fixture.outcomes.done("empty"));
    expect(fixture.outcomes.calls).toEqual([]);
    log.appendAsFollower(concatenated(good), fixture.outcomes.done("good"));
    fixture.settle();
    for (const name of ["corrupt", "torn", "empty"]) {
      expect(fixture.outcomes.errorOf(name), name).toMatchObject({ code: "badBatch" });
    }
    expect(fixture.outcomes.errorOf("good")).toBeNull();
    expect(fixture.offsets(log)).toEqual([0, 2]);
  });

  test("are durable only when the journal reports it", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { records: 2 });
    expect([log.logEndOffset, log.durableEndOffset]).toEqual([2, 0]);
    expect(fixture.offsets(log)).toEqual([0]);
    fixture.settle();
    expect(log.durableEndOffset).toBe(2);
  });

  test("can be acknowledged early if the settings allow, and a crash then loses them", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    log.configure({ unsyncedRecordsMax: 3 });
    fixture.append(log, { records: 3 });
    expect([log.ackableEndOffset, log.durableEndOffset]).toEqual([3, 0]);
    fixture.append(log, { records: 1 });
    expect(log.ackableEndOffset).toBe(0);
    fixture.settle();
    expect([log.ackableEndOffset, log.durableEndOffset]).toEqual([4, 4]);
    fixture.append(log, { records: 3 });
    expect(log.ackableEndOffset).toBe(7);
    fixture.cutPower(1);
    expect(fixture.log().logEndOffset).toBe(4);
  });

  test("are never acknowledged early after a creation or truncation that a crash would undo", () => {
    const fixture = new WalFixture({ options: { ...SMALL, log: { ...SMALL.log, unsyncedRecordsMax: 100 } } });
    const log = fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition: 0 });
    fixture.append(log, { records: 5 }, { records: 5 });
    expect(log.ackableEndOffset).toBe(0);
    fixture.settle();
    log.truncateTo(5, fixture.outcomes.done("truncate"));
    fixture.append(log, { records: 2, leaderEpoch: 1 });
    expect([log.logEndOffset, log.ackableEndOffset]).toEqual([7, 5]);
    fixture.settle();
    expect(log.ackableEndOffset).toBe(7);
  });

  test("are rejected without effect while the journal is overloaded", () => {
    const fixture = new WalFixture({ options: { ...SMALL, journal: { ...SMALL.journal, pendingBytesMax: 500 } } });
    const log = fixture.create();
    fixture.append(log, { payloadBytes: 300 });
    expect(fixture.wal.overloaded).toBe(true);
    expect(() => fixture.append(log, { payloadBytes: 300 })).toThrow(rejection("overloaded"));
    log.appendAsFollower(makeBatch({ baseOffset: 1, payloadBytes: 300 }).bytes, fixture.outcomes.done("follower"));
    fixture.settle();
    expect(fixture.outcomes.errorOf("follower")).toMatchObject({ code: "overloaded", retriable: true });
    expect(log.logEndOffset).toBe(1);
    fixture.append(log, { payloadBytes: 300 });
    fixture.settle();
    expect(fixture.offsets(log)).toEqual([0, 1]);
  });

  test("a truncation caps the durable offset despite in-flight appends", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { records: 5 }, { records: 5 });
    log.truncateTo(7, fixture.outcomes.done("truncate"));
    fixture.append(log, { records: 1, leaderEpoch: 1 });
    expect([log.logEndOffset, log.durableEndOffset]).toEqual([6, 0]);
    fixture.settle();
    expect([log.logEndOffset, log.durableEndOffset]).toEqual([6, 6]);
    expect(fixture.outcomes.names).toEqual(["0:0", "0:5", "truncate", "0:5"]);
    expect(fixture.offsets(log)).toEqual([0, 5]);
  });

  test("a truncation or log start outside the log is rejected, but truncating past the end is a no-op", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { records: 5 }, { records: 5 });
    log.deleteBefore(5, fixture.outcomes.done("start"));
    log.truncateTo(4, fixture.outcomes.done("below"));
    log.truncateTo(10, fixture.outcomes.done("end"));
    log.deleteBefore(11, fixture.outcomes.done("beyond"));
    log.deleteBefore(3, fixture.outcomes.done("back"));
    fixture.settle();
    for (const name of ["below", "beyond"])
      expect(fixture.outcomes.errorOf(name)).toMatchObject({ code: "offsetOutOfRange" });
    for (const name of ["start", "end", "back"]) expect(fixture.outcomes.errorOf(name)).toBeNull();
    expect([log.logStartOffset, log.logEndOffset]).toEqual([5, 10]);
    expect(() => log.read({ offset: 4, bytesMax: 1 })).toThrow(
      expect.objectContaining({ logStartOffset: 5, logEndOffset: 10 }),
    );
    expect(() => log.read({ offset: 11, bytesMax: 1 })).toThrow(rejection("offsetOutOfRange"));
  });
});

describe("segments", () => {
  test("use Kafka's layout", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (let count = 0; count < 12; count++) {
      fixture.append(log, { records: 2, payloadBytes: 39, maxTimestamp: 1000 + (count === 3 ? 500 : count) });
    }
    fixture.settle();
    fixture.checkpoint();
    const names = fixture.disk.list(`${WAL_DIRECTORY}/topic-0`);
    const segments = [0, 14].flatMap((base) => ["index", "log", "timeindex"].map((kind) => segmentFile(base, kind)));
    expect(names).toEqual([...segments, "leader-epoch-checkpoint", "partition.metadata"]);
    expect(text(fixture.disk.contents(fixture.file("partition.metadata")))).toBe(
      "version: 0\ntopic_id: ASNFZ4mrze8BI0VniavN7w",
    );
    expect(text(fixture.disk.contents(fixture.file("leader-epoch-checkpoint")))).toBe("0\n1\n0 0\n");
    // Batches have 100 bytes. The first batch after more than 150 bytes gets an entry with its last offset and
    // position.
    const index = new DataView(fixture.disk.contents(fixture.file(segmentFile(0, "index"))).buffer);
    const entries = Array.from({ length: index.byteLength / 8 }, (_, at) => [
      index.getInt32(at * 8),
      index.getInt32(at * 8 + 4),
    ]);
    expect(entries).toEqual([
      [5, 200],
      [9, 400],
      [13, 600],
    ]);
    // Entries hold the largest timestamp so far and its batch's last offset. Sealing the segment adds a final one.
    const times = new DataView(fixture.disk.contents(fixture.file(segmentFile(0, "timeindex"))).buffer);
    const timeEntries = Array.from({ length: times.byteLength / 12 }, (_, at) => [
      Number(times.getBigInt64(at * 12)),
      times.getInt32(at * 12 + 8),
    ]);
    expect(timeEntries).toEqual([
      [1002, 5],
      [1500, 7],
    ]);
    expect(log.segments()).toEqual([
      expect.objectContaining({ baseOffset: 0, endOffset: 14, sizeBytes: 700, maxTimestamp: 1500 }),
      expect.objectContaining({ baseOffset: 14, endOffset: 24, sizeBytes: 500, maxTimestamp: 1011 }),
    ]);
    expect(log.sizeBytes).toBe(1200);
  });

  test("are rolled by age, by index size, and when an offset would overflow", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    log.configure({ segmentBytesMax: 100_000, segmentAgeMsMax: 1000 });
    fixture.append(log, {});
    fixture.scheduler.advance(1001);
    fixture.append(log, {}, {});
    log.configure({ indexBytesMax: 8, indexIntervalBytes: 0 });
    fixture.append(log, {}, {});
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 1, 3]);
    log.resetTo(0, () => {});
    fixture.settle();
    fixture.append(log, { records: 2 ** 31 - 1 }, { records: 2 }, {});
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 2 ** 31 - 1]);
  });

  test("are rolled by the time since their first append, whatever the timestamps", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    log.configure({ segmentBytesMax: 100_000, segmentAgeMsMax: 1000 });
    fixture.append(log, { maxTimestamp: 0 }, { maxTimestamp: 5000 }, { maxTimestamp: 10_000 });
    fixture.settle();
    fixture.scheduler.advance(1001);
    fixture.append(log, { maxTimestamp: 0 }, { maxTimestamp: 5000 });
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 3]);
  });

  test("take the timestamp of their first batch for that append after a restart", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), { maxTimestamp: Math.floor(fixture.scheduler.nowMs()) });
    fixture.settle();
    fixture.wal.checkpoint(fixture.outcomes.done("checkpoint"));
    fixture.settle();
    fixture.scheduler.advance(60_000);
    fixture.kill();
    const log = fixture.log();
    log.configure({ segmentBytesMax: 100_000, segmentAgeMsMax: 50_000 });
    fixture.append(log, { maxTimestamp: 0 });
    fixture.append(log, { maxTimestamp: 0 });
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 1]);
  });

  test("are aged by their last write if no record has a timestamp, also after a restart", () => {
    const fixture = new WalFixture();
    const written = fixture.scheduler.nowMs();
    fixture.append(fixture.create(), {}, {});
    fixture.settle();
    fixture.scheduler.advance(5000);
    const times = () =>
      fixture
        .log()
        .segments()
        .map(({ maxTimestamp }) => maxTimestamp);
    expect(times()).toEqual([written]);
    fixture.checkpoint();
    fixture.kill();
    expect(times()).toEqual([written]);
    fixture.append(fixture.log(), { maxTimestamp: 7 });
    fixture.settle();
    expect(times()).toEqual([7]);
  });

  test("accept every timestamp that a client can write", () => {
    const fixture = new WalFixture();
    const timestamps = [5, -5, 1_766_000_000_000_000_000, 2 ** 63];
    const log = fixture.create();
    log.configure({ indexIntervalBytes: 0 });
    for (const maxTimestamp of timestamps) fixture.append(log, { maxTimestamp }, {});
    fixture.settle();
    fixture.checkpoint();
    fixture.kill();
    for (const at of [0, 2, 3]) expect(fixture.log().offsetForTimestamp(timestamps[at]!)?.baseOffset).toBe(at * 2);
    expect(fixture.log().offsetForTimestamp(5, 1)?.baseOffset).toBe(4);
  });

  test("are scanned in portions if the index points to a deleted batch", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    log.configure({ indexIntervalBytes: 0 });
    for (const maxTimestamp of [1, 2, 99, 3, 4, 5, 6]) fixture.append(log, { maxTimestamp });
    log.deleteBefore(3, () => {});
    fixture.settle();
    const found = (from: number) => fixture.log().offsetForTimestamp(6, from, 1)?.maxTimestamp;
    expect([found(0), found(5), found(6)]).toEqual([4, 6, 6]);
    expect(fixture.log().offsetForTimestamp(6)?.maxTimestamp).toBe(6);
    expect(fixture.log().offsetForTimestamp(3, 0, 1)?.maxTimestamp).toBe(3);
  });

  test("that remain after a deletion can be read in the same turn as their append", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { maxTimestamp: 1 }, { maxTimestamp: 2 });
    log.deleteBefore(1, () => {});
    expect(log.read({ offset: 1, bytesMax: 1 }).length).toBeGreaterThan(0);
    expect(log.offsetForTimestamp(0)).toMatchObject({ baseOffset: 1 });
  });

  test("are removed only once the new log start is durable", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (let count = 0; count < 3; count++) fixture.append(log, {});
    fixture.settle();
    log.deleteBefore(2, () => {});
    expect([log.logStartOffset, log.durableStartOffset]).toEqual([2, 0]);
    fixture.settle();
    expect(log.durableStartOffset).toBe(2);
    log.resetTo(1, () => {});
    expect(log.durableStartOffset).toBe(1);
    fixture.settle();
    fixture.kill();
    expect(fixture.log().durableStartOffset).toBe(1);
  });

  test("are all removed if the log starts at its end", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 39 });
    log.deleteBefore(10, fixture.outcomes.done("deleteBefore"));
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([10]);
    expect([log.sizeBytes, log.logStartOffset, log.logEndOffset, log.lastEpoch]).toEqual([0, 10, 10, 0]);
    fixture.append(log, { payloadBytes: 39 });
    fixture.settle();
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toEqual([10]);
  });

  test("a batch larger than a segment gets its own segment", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, {}, { payloadBytes: 3000 }, {});
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 1, 2]);
    expect(fixture.offsets(log)).toEqual([0, 1, 2]);
  });

  test("one read returns 4 MiB at most, or one larger batch", () => {
    const MiB = 1024 * 1024;
    const fixture = new WalFixture({ options: { journal: { fileBytes: 8 * MiB, firstFileBytes: 8 * MiB } } });
    const log = fixture.create();
    fixture.append(log, { payloadBytes: 2.5 * MiB }, { payloadBytes: MiB }, { payloadBytes: MiB });
    fixture.append(log, { payloadBytes: 5 * MiB });
    fixture.settle();
    const target = new Uint8Array(16 * MiB);
    const sizes = [0, 1, 3].map((offset) => {
      const range = { offset, bytesMax: target.length };
      expect(log.readInto(range, target)).toBe(log.read(range).length);
      return Math.round(log.read(range).length / MiB);
    });
    expect(sizes).toEqual([4, 2, 5]);
  });

  test("few files are open, regardless of the number of segments", () => {
    const fixture = new WalFixture();
    for (let partition = 0; partition < 10; partition++) {
      const log = fixture.create(partition);
      for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 200 });
    }
    fixture.settle();
    fixture.checkpoint();
    for (const log of fixture.wal.partitions()) expect(fixture.offsets(log)).toHaveLength(10);
    expect(fixture.wal.stats().filesOpen).toBeLessThanOrEqual(SMALL.filesOpenMax);
    expect(fixture.disk.openFiles).toBeLessThanOrEqual(SMALL.filesOpenMax + 3); // Plus the journal's files.
  });

  test.each([
    ["missing", (fixture: WalFixture, file: string) => fixture.disk.remove(file)],
    ["empty", (fixture: WalFixture, file: string) => fixture.disk.place(file, new Uint8Array(0))],
    ["garbage", (fixture: WalFixture, file: string) => fixture.disk.place(file, new Uint8Array(240).fill(0x17))],
    ["negative", (fixture: WalFixture, file: string) => fixture.disk.place(file, new Uint8Array(48).fill(0xff))],
    ["zeroes", (fixture: WalFixture, file: string) => fixture.disk.place(file, new Uint8Array(96))],
  ])("indexes that are %s are rebuilt", (_what, spoil) => {
    const fixture = new WalFixture({ options: { ...SMALL, log: { ...SMALL.log, segmentBytesMax: 5000 } } });
    const log = fixture.create();
    for (let count = 0; count < 100; count++)
      fixture.append(log, { records: 2, payloadBytes: 39, maxTimestamp: 1000 + count });
    fixture.settle();
    fixture.close();
    for (const base of [0, 100])
      for (const kind of ["index", "timeindex"]) spoil(fixture, fixture.file(segmentFile(base, kind)));
    fixture.open();
    for (let offset = 199; offset >= 0; offset -= 7) {
      const bytes = fixture.log().read({ offset, bytesMax: 1 });
      expect(framing.frame(bytes, 0)?.baseOffset).toBe(offset - (offset % 2));
    }
    for (let at = 0; at < 100; at += 9) {
      expect(fixture.log().offsetForTimestamp(1000 + at)?.baseOffset).toBe(at * 2);
    }
    expect(fixture.log().offsetForTimestamp(1100)).toBeUndefined();
    expect(fixture.faults).toEqual([]);
  });
});
