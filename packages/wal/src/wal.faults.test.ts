import { describe, expect, test } from "vitest";
import { concatenated, makeBatch } from "../test/kafka-batch.ts";
import { segmentFile, TOPIC_ID, WalFixture } from "../test/wal-fixture.ts";
import { readAll, SMALL, WAL_DIRECTORY } from "../test/wal-rig.ts";
import type { OpenWalOptions } from "./wal.ts";

const rejection = (code: string) => expect.objectContaining({ code });

/** Ten batches of 100 bytes in two segments: offsets 0 to 6 and 7 to 9. */
function tenBatches(init: Partial<OpenWalOptions> = {}): WalFixture {
  const fixture = new WalFixture(init);
  const log = fixture.create();
  for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 39 });
  fixture.settle();
  expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 7]);
  return fixture;
}

describe("rot", () => {
  test.each([
    ["in the payload of a sealed segment", segmentFile(0), 370, 300],
    ["in a header", segmentFile(0), 308, 300],
    ["in the last batch", segmentFile(7), 290, 200],
  ])("%s is detected on read and quarantines the log", (_what, name, byte, position) => {
    const fixture = tenBatches();
    fixture.close();
    fixture.open();
    const other = fixture.create(1);
    const file = fixture.file(name);
    fixture.disk.rot(file, byte);
    const before = fixture.disk.contents(file);
    const log = fixture.log();
    expect(() => fixture.offsets(log)).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position }),
    );
    expect(log.state).toBe("quarantined");
    expect(log.fault).toMatchObject({ file, position });
    expect(fixture.faults).toEqual([[0, log.fault]]);
    expect(() => log.read({ offset: 9, bytesMax: 1 })).toThrow(rejection("partitionQuarantined"));
    expect(() => fixture.append(log, {})).toThrow(rejection("partitionQuarantined"));
    expect(fixture.disk.contents(file)).toEqual(before);
    // Other logs are unaffected.
    fixture.append(other, {});
    fixture.settle();
    expect(fixture.offsets(other)).toEqual([0]);
  });

  test("in data that this process wrote to the active segment is detected too", () => {
    const fixture = tenBatches();
    fixture.disk.rot(fixture.file(segmentFile(7)), 290);
    expect(() => fixture.log().read({ offset: 9, bytesMax: 100 })).toThrow(rejection("partitionQuarantined"));
  });

  test("quarantine survives restarts, including an immediate kill", () => {
    const fixture = tenBatches();
    fixture.close();
    fixture.open();
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, 370);
    expect(() => fixture.offsets(fixture.log())).toThrow(rejection("partitionQuarantined"));
    fixture.settle();
    fixture.disk.rot(file, 370); // Intact again, but other data may be corrupt too.
    for (const restart of [() => fixture.kill(), () => fixture.cutPower(1), () => fixture.open()]) {
      restart();
      expect(fixture.log().state).toBe("quarantined");
      expect(fixture.log().fault).toMatchObject({ file, position: 300 });
      fixture.settle();
      if (restart.toString().includes("cutPower")) fixture.close();
    }
  });

  test("a reset ends the quarantine", () => {
    const fixture = tenBatches();
    fixture.disk.rot(fixture.file(segmentFile(0)), 370);
    expect(() => fixture.offsets(fixture.log())).toThrow(rejection("partitionQuarantined"));
    const log = fixture.log();
    log.resetTo(4, fixture.outcomes.done("reset"));
    expect([log.state, log.fault, log.logStartOffset, log.logEndOffset]).toEqual(["online", null, 4, 4]);
    fixture.append(log, { records: 3 });
    fixture.settle();
    expect(fixture.outcomes.errorOf("reset")).toBeNull();
    expect(fixture.offsets(log)).toEqual([4]);
    fixture.kill();
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toEqual([4]);
  });

  test.each([
    ["is missing", (fixture: WalFixture, file: string) => fixture.disk.remove(file)],
    [
      "is too short",
      (fixture: WalFixture, file: string) => fixture.disk.place(file, fixture.disk.contents(file).subarray(0, 250)),
    ],
  ])("a segment that %s is detected at startup, and journaled data goes to a separate segment", (_what, spoil) => {
    const fixture = tenBatches();
    fixture.checkpoint();
    fixture.append(fixture.log(), { payloadBytes: 39 });
    fixture.settle();
    const file = fixture.file(segmentFile(7));
    spoil(fixture, file);
    fixture.kill();
    const log = fixture.log();
    expect([log.state, log.logEndOffset]).toEqual(["quarantined", 11]);
    expect(log.fault).toMatchObject({ file });
    expect(fixture.disk.contents(fixture.file(segmentFile(10))).length).toBe(100);
    fixture.settle();
    fixture.kill();
    expect(fixture.log().state).toBe("quarantined");
    fixture.log().resetTo(0, fixture.outcomes.done("reset"));
    fixture.settle();
    expect(fixture.disk.list(`${WAL_DIRECTORY}/topic-0`).filter((name) => name.endsWith(".log"))).toEqual([
      segmentFile(0),
    ]);
  });

  test("at the end of the checkpointed data is detected if the journal continues from there", () => {
    const fixture = tenBatches();
    fixture.checkpoint();
    fixture.append(fixture.log(), { payloadBytes: 39 });
    fixture.settle();
    const file = fixture.file(segmentFile(7));
    fixture.disk.rot(file, 290);
    fixture.kill();
    expect(fixture.log().state).toBe("quarantined");
    expect(fixture.log().fault).toMatchObject({ file, position: 200 });
  });
});

describe("disk errors", () => {
  test("a failed read takes only that log offline", () => {
    const fixture = tenBatches();
    const other = fixture.create(1);
    const lift = fixture.disk.plant({ on: "read", path: segmentFile(0), position: 350, code: "EIO" });
    const log = fixture.log();
    expect(() => fixture.offsets(log)).toThrow(rejection("partitionOffline"));
    expect(log.state).toBe("offline");
    expect(fixture.faults).toEqual([[0, log.fault]]);
    lift();
    expect(() => log.read({ offset: 0, bytesMax: 1 })).toThrow(rejection("partitionOffline"));
    fixture.append(other, {});
    fixture.settle();
    expect(fixture.offsets(other)).toEqual([0]);
    expect(fixture.failures).toEqual([]);
  });

  test("a failed write takes the log offline, and a restart recovers the journaled data", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    const lift = fixture.disk.plant({ on: "write", path: segmentFile(7), code: "EIO" });
    fixture.append(log, { payloadBytes: 39 });
    fixture.settle();
    expect(fixture.outcomes.errorOf("0:10")).toBeNull();
    expect(log.state).toBe("offline");
    expect(fixture.faults).toEqual([[0, log.fault]]);
    expect(() => fixture.append(log, {})).toThrow(rejection("partitionOffline"));
    expect(() => log.read({ offset: 0, bytesMax: 1 })).toThrow(rejection("partitionOffline"));
    // A checkpoint in between must retain the log's journal frames.
    fixture.checkpoint();
    lift();
    fixture.kill();
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toHaveLength(11);
  });

  test("a log that is offline when the node shuts down keeps its part of the journal", () => {
    const fixture = tenBatches();
    const lift = fixture.disk.plant({ on: "write", path: segmentFile(7), code: "EIO" });
    fixture.append(fixture.log(), { payloadBytes: 39 });
    fixture.settle();
    expect(fixture.outcomes.errorOf("0:10")).toBeNull();
    lift();
    fixture.close();
    fixture.open();
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toHaveLength(11);
  });

  test.each([
    ["write", segmentFile(7)],
    ["datasync", segmentFile(7)],
  ] as const)("a %s of %s that fails during shutdown is logged and loses nothing", (on, path) => {
    const fixture = tenBatches();
    fixture.append(fixture.log(), { payloadBytes: 39 });
    const lift = fixture.disk.plant({ on, path, code: "EIO", times: 1 });
    fixture.close();
    lift();
    expect(fixture.outcomes.errorOf("0:10")).toBeNull();
    expect(fixture.events).toContainEqual(expect.stringMatching(/^error: .*EIO/));
    fixture.open();
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toHaveLength(11);
  });

  test("a failed segment sync takes the log offline and retains its part of the journal", () => {
    const fixture = tenBatches();
    const other = fixture.create(1);
    const lift = fixture.disk.plant({ on: "datasync", path: "topic-0/", code: "EIO" });
    for (let count = 0; count < 60; count++) {
      fixture.append(other, { payloadBytes: 600 });
      fixture.settle();
    }
    fixture.checkpoint();
    expect(fixture.log().state).toBe("offline");
    expect(fixture.wal.stats().journalBytes).toBeGreaterThan(40_000);
    lift();
    fixture.cutPower(7);
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toHaveLength(10);
    expect(fixture.offsets(fixture.log(1))).toHaveLength(60);
    fixture.checkpoint();
    expect(fixture.wal.stats().journalBytes).toBeLessThan(40_000);
  });

  test("an unrecoverable log is offline, pins the journal, and is retried at the next startup", () => {
    const fixture = tenBatches();
    const lift = fixture.disk.plant({ on: "write", path: "topic-0", code: "EIO" });
    fixture.kill();
    expect(fixture.log().state).toBe("offline");
    fixture.checkpoint();
    lift();
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toHaveLength(10);
  });

  test("a reset restores a log that could not be recovered", () => {
    const fixture = tenBatches();
    const lift = fixture.disk.plant({ on: "write", path: "topic-0", code: "EIO" });
    fixture.kill();
    lift();
    const log = fixture.log();
    expect(log.state).toBe("offline");
    log.resetTo(0, fixture.outcomes.done("reset"));
    fixture.append(log, { records: 3 });
    fixture.settle();
    expect([fixture.outcomes.errorOf("reset"), log.state, fixture.offsets(log)]).toEqual([null, "online", [0]]);
    fixture.scheduler.advance(5_010);
    expect(fixture.disk.list(WAL_DIRECTORY).filter((name) => name.startsWith("topic"))).toEqual(["topic-0"]);
    for (const restart of [() => fixture.kill(), () => fixture.cutPower(1)]) {
      restart();
      expect([fixture.log().state, fixture.offsets(fixture.log())]).toEqual(["online", [0]]);
    }
  });

  test.each(["remove", "create"] as const)("a failed reset (%s) takes the log offline and can be retried", (on) => {
    const fixture = tenBatches();
    const log = fixture.log();
    const lift = fixture.disk.plant({ on, path: "topic-0", code: "EIO" });
    log.resetTo(0, fixture.outcomes.done("reset"));
    fixture.settle();
    expect([log.state, fixture.faults.length]).toEqual(["offline", 1]);
    lift();
    log.resetTo(0, fixture.outcomes.done("reset"));
    fixture.append(log, {});
    fixture.settle();
    expect([log.state, fixture.offsets(log)]).toEqual(["online", [0]]);
    fixture.kill();
    expect([fixture.log().state, fixture.offsets(fixture.log())]).toEqual(["online", [0]]);
  });

  test.each([
    ["the disk is full", "ENOSPC", "the disk is full"],
    ["no more files may be opened", "EMFILE", "the open file limit was reached"],
  ] as const)("recovery fails if %s, leaves no file open, and succeeds the next time", (_what, code, text) => {
    const fixture = tenBatches();
    fixture.close();
    fixture.open();
    fixture.append(fixture.log(), { payloadBytes: 39 }, { payloadBytes: 39 });
    fixture.settle();
    fixture.scheduler.clear();
    fixture.disk.restart(3);
    // Batches that do not fit in their segments wait in memory instead.
    for (const path of code === "ENOSPC" ? ["journal"] : ["topic-0", "journal"]) {
      const lift = fixture.disk.plant({ on: code === "ENOSPC" ? "write" : "open", path, code });
      expect(() => fixture.open()).toThrow(
        expect.objectContaining({ code: "diskFull", retriable: true, message: expect.stringContaining(text) }),
      );
      expect(fixture.disk.openFiles).toBe(0);
      lift();
    }
    fixture.open();
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toHaveLength(12);
  });

  test("a failed journal fails all pending and later appends, and is reported once", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    const lift = fixture.disk.plant({ on: "datasync", path: "journal", code: "EIO" });
    fixture.append(log, {});
    log.truncateTo(3, fixture.outcomes.done("truncate"));
    fixture.settle();
    expect(fixture.failures).toHaveLength(1);
    expect(fixture.wal.failure).toBe(fixture.failures[0]);
    expect(fixture.outcomes.errorOf("0:10")).toMatchObject({ code: "journalFailed" });
    expect(fixture.outcomes.errorOf("truncate")).toMatchObject({ code: "journalFailed" });
    expect(log.durableEndOffset).toBeLessThanOrEqual(10);
    expect(() => fixture.append(log, {})).toThrow(rejection("journalFailed"));
    fixture.close();
    expect(fixture.outcomes.errorOf("close")).toMatchObject({ code: "journalFailed" });
    lift();
    fixture.cutPower(5);
    expect(fixture.offsets(fixture.log()).slice(0, 3)).toEqual([0, 1, 2]);
  });

  test("a deleted partition's directory that cannot be removed is left for the next startup", () => {
    const fixture = tenBatches();
    const lift = fixture.disk.plant({ on: "remove", path: "-delete", code: "EIO" });
    fixture.wal.deletePartition(fixture.log());
    fixture.scheduler.advance(10);
    expect(fixture.events.filter((event) => event.startsWith("warn"))).toHaveLength(1);
    lift();
    fixture.kill();
    fixture.scheduler.advance(5_010);
    expect(fixture.disk.list(WAL_DIRECTORY).some((name) => name.startsWith("topic"))).toBe(false);
  });
});

describe("a full disk", () => {
  test("delays journaled appends, rejects new ones, serves reads, and resumes when there is space", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    fixture.disk.capacityBytes = 0;
    fixture.append(log, { payloadBytes: 39 });
    fixture.settle();
    expect(fixture.outcomes.errorOf("0:10")).toBeNull();
    expect([log.state, log.durableEndOffset, log.readableEndOffset]).toEqual(["online", 11, 11]);
    expect(fixture.offsets(log)).toHaveLength(11);
    expect(() => fixture.append(log, { payloadBytes: 39 })).toThrow(rejection("diskFull"));
    log.appendAsFollower(makeBatch({ baseOffset: 11 }).bytes, fixture.outcomes.done("follower"));
    fixture.settle();
    expect(fixture.outcomes.errorOf("follower")).toMatchObject({ code: "diskFull", retriable: true });
    expect(log.logEndOffset).toBe(11);
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.scheduler.advance(1000);
    fixture.append(log, { payloadBytes: 39 });
    fixture.settle();
    expect(fixture.offsets(log)).toHaveLength(12);
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toHaveLength(12);
  });

  test("serves reads and timestamp lookups of batches that wait for space", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    fixture.disk.capacityBytes = 0;
    const batches = [10, 13, 16].map((baseOffset, at) =>
      makeBatch({ baseOffset, records: 3, payloadBytes: 39, maxTimestamp: 5000 + at }),
    );
    log.appendAsFollower(concatenated(batches), fixture.outcomes.done("payload"));
    fixture.settle();
    const size = batches[0]!.bytes.length;
    const read = (offset: number, bytesMax: number, endOffset = 19) => log.read({ offset, bytesMax, endOffset });
    expect(read(14, 1)).toEqual(batches[1]!.bytes);
    expect(read(10, 2 * size)).toEqual(concatenated(batches.slice(0, 2)));
    expect(read(10, 10 * size, 18)).toEqual(concatenated(batches.slice(0, 2)));
    expect([read(10, 10 * size, 12).length, read(19, 100).length]).toEqual([0, 0]);
    const target = new Uint8Array(size);
    expect(log.readInto({ offset: 16, bytesMax: 1 }, target)).toBe(size);
    expect(target).toEqual(batches[2]!.bytes);
    expect(log.readInto({ offset: 16, bytesMax: 1 }, new Uint8Array(1))).toBe(-size);
    expect(log.offsetForTimestamp(5001)).toMatchObject({ baseOffset: 13, lastOffset: 15 });
    expect(log.sizeBytes).toBe(1000);
  });

  test("is reported at the first rejection, and again when logs and journal have space", () => {
    const reported: boolean[] = [];
    const fixture = tenBatches({ options: SMALL, onDiskFull: (diskFull) => reported.push(diskFull) });
    const log = fixture.log();
    fixture.disk.capacityBytes = 0;
    fixture.append(log, { payloadBytes: 39 });
    fixture.settle();
    expect(() => fixture.append(log, { payloadBytes: 39 })).toThrow(rejection("diskFull"));
    fixture.scheduler.advance(5000);
    expect([reported, fixture.wal.diskFull]).toEqual([[true], true]);
    const logged = () => fixture.events.filter((event) => event.includes("the disk"));
    expect(logged()).toEqual([expect.stringMatching(/^warn: the disk is full/)]);
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.scheduler.advance(2000);
    expect([reported, fixture.wal.diskFull]).toEqual([[true, false], false]);
    expect(logged().slice(1)).toEqual(["info: the disk has free space again"]);
  });

  test("with space for segments but not for the journal is reported too", () => {
    const reported: boolean[] = [];
    const fixture = tenBatches({ options: SMALL, onDiskFull: (diskFull) => reported.push(diskFull) });
    const lifts = (["create", "rename"] as const).map((on) =>
      fixture.disk.plant({ on, path: `${WAL_DIRECTORY}/journal/`, code: "ENOSPC" }),
    );
    const fill = () => {
      for (let count = 0; count < 1000; count++) {
        fixture.append(fixture.log(), { payloadBytes: 1000 });
        fixture.settle();
      }
    };
    expect(fill).toThrow(rejection("diskFull"));
    fixture.scheduler.advance(3000);
    expect([reported, fixture.wal.stats().blockedPartitions]).toEqual([[true], 0]);
    for (const lift of lifts) lift();
    fixture.scheduler.advance(3000);
    expect(reported).toEqual([true, false]);
    fixture.append(fixture.log(), { payloadBytes: 1000 });
  });

  test("writes delayed appends correctly even if the caller reuses the buffer", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    const batch = makeBatch({ baseOffset: 10, payloadBytes: 39 });
    fixture.disk.capacityBytes = 0;
    log.appendAsLeader([batch], () => batch.bytes.fill(0xff));
    fixture.settle();
    expect(readAll(log).at(-1)!.bytes).toEqual(makeBatch({ baseOffset: 10, payloadBytes: 39 }).bytes);
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.scheduler.advance(1000);
    expect(fixture.offsets(log)).toHaveLength(11);
  });

  test("undoes a write that filled one segment and had no space for the next", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    fixture.disk.plant({ on: "create", path: segmentFile(14), code: "ENOSPC", times: 1 });
    const batches = Array.from({ length: 8 }, (_, at) => makeBatch({ baseOffset: 10 + at, payloadBytes: 39 }));
    log.appendAsFollower(concatenated(batches), fixture.outcomes.done("payload"));
    fixture.settle();
    expect([log.logEndOffset, log.sizeBytes]).toEqual([18, 1000]);
    expect(fixture.offsets(log)).toHaveLength(18);
    fixture.scheduler.advance(1000);
    expect(fixture.offsets(log)).toHaveLength(18);
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([0, 7, 14]);
    expect(log.sizeBytes).toBe(1800);
  });

  test("delays truncations and creations, and all that follows them", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    log.truncateTo(8, fixture.outcomes.done("truncate"));
    fixture.append(log, { payloadBytes: 600, leaderEpoch: 1 });
    const created = fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition: 1 });
    fixture.append(created, {});
    fixture.disk.capacityBytes = 0;
    fixture.settle();
    expect(fixture.outcomes.errorOf("0:8")).toBeNull();
    expect([log.durableEndOffset, log.readableEndOffset, log.sizeBytes]).toEqual([9, 9, 800]);
    expect(fixture.wal.stats().blockedPartitions).toBe(2);
    expect(() => fixture.append(log, {})).toThrow(rejection("diskFull"));
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.scheduler.advance(1000);
    expect(log.readableEndOffset).toBe(9);
    expect(fixture.offsets(log)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8]);
    expect(fixture.offsets(created)).toEqual([0]);
    fixture.append(log, { leaderEpoch: 1 });
    fixture.settle();
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toHaveLength(10);
    expect(fixture.offsets(fixture.log(1))).toEqual([0]);
  });

  test("does not prevent checkpoints, or truncations and deletions that free space", () => {
    const fixture = tenBatches({ options: { ...SMALL, checkpointIntervalMs: 1_000_000 } });
    fixture.create(1);
    fixture.disk.capacityBytes = 0;
    fixture.checkpoint();
    fixture.log().deleteBefore(10, fixture.outcomes.done("deleteBefore"));
    fixture.wal.deletePartition(fixture.log(1), fixture.outcomes.done("delete"));
    fixture.scheduler.advance(10);
    expect(fixture.outcomes.errorOf("deleteBefore")).toBeNull();
    expect(fixture.outcomes.errorOf("delete")).toBeNull();
    expect(
      fixture
        .log()
        .segments()
        .map(({ baseOffset }) => baseOffset),
    ).toEqual([7]);
  });

  test("is relieved by deleting records from the blocked log", () => {
    const fixture = tenBatches();
    const log = fixture.log();
    fixture.disk.capacityBytes = fixture.disk.usedBytes;
    fixture.append(log, { payloadBytes: 39 });
    fixture.settle();
    expect(fixture.wal.diskFull).toBe(true);
    log.deleteBefore(8, fixture.outcomes.done("deleteBefore"));
    fixture.settle();
    expect(log.segments().map(({ baseOffset }) => baseOffset)).toEqual([7]);
    fixture.scheduler.advance(1000);
    expect(fixture.outcomes.errorOf("deleteBefore")).toBeNull();
    expect([log.logStartOffset, log.sizeBytes, fixture.wal.stats().blockedPartitions]).toEqual([8, 400, 0]);
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toEqual([8, 9, 10]);
  });

  test("a lack of file descriptors is also temporary", () => {
    const fixture = tenBatches({ options: { ...SMALL, filesOpenMax: 1 } });
    fixture.checkpoint();
    const log = fixture.log();
    fixture.disk.plant({ on: "open", path: "topic-0", code: "EMFILE", times: 1 });
    expect(() => log.read({ offset: 0, bytesMax: 1 })).toThrow(expect.objectContaining({ retriable: true }));
    expect(log.state).toBe("online");
    expect(fixture.offsets(log)).toHaveLength(10);
  });
});

describe("a lack of file descriptors", () => {
  test.each(["EMFILE", "ENFILE"] as const)("delays a directory sync without failing anything (%s)", (code) => {
    const fixture = tenBatches();
    const lift = fixture.disk.plant({ on: "syncFolder", code });
    for (let count = 0; count < 30; count++) fixture.append(fixture.log(), { payloadBytes: 500 });
    fixture.wal.checkpoint(fixture.outcomes.done("checkpoint"));
    fixture.scheduler.advance(3000);
    expect(fixture.outcomes.errorOf("checkpoint")).toBeUndefined();
    lift();
    fixture.scheduler.advance(3000);
    expect(fixture.outcomes.errorOf("checkpoint")).toBeNull();
    expect([fixture.failures, fixture.faults, fixture.log().state]).toEqual([[], [], "online"]);
    expect(fixture.log().durableEndOffset).toBe(40);
  });
});
