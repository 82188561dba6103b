import { describe, expect, test } from "vitest";
import { makeBatch } from "../../test/kafka-batch.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SMALL } from "../../test/wal-rig.ts";
import { BufferPool } from "../buffer-pool.ts";

const KIB = 1024;
const OPTIONS = {
  checkpointIntervalMs: 1e9,
  inPlaceBytesMin: 8 * KIB,
  writeBehindBytes: 64 * KIB,
  journal: { ...SMALL.journal, fileBytes: 256 * KIB, firstFileBytes: 256 * KIB, groupBytesMax: 64 * KIB },
};
/** With its header, a batch of 100 bytes. */
const BATCH = { payloadBytes: 39 };

function start(options = {}, buffers?: BufferPool) {
  const fixture = new WalFixture({ options: { ...OPTIONS, ...options }, buffers });
  fixture.disk.writesLater = true;
  fixture.kill();
  const log = fixture.create();
  const writtenBytes = () => fixture.disk.contents(fixture.file(segmentFile(0))).length;
  return { fixture, log, writtenBytes };
}

describe("write-behind", () => {
  test("serves acknowledged batches from memory, and writes them as soon as the appends pause", () => {
    const { fixture, log, writtenBytes } = start();
    fixture.append(log, BATCH, BATCH, BATCH);
    fixture.settle();
    expect([log.durableEndOffset, fixture.offsets(log), writtenBytes()]).toEqual([3, [0, 1, 2], 0]);
    fixture.scheduler.advance(40);
    expect(writtenBytes()).toBe(300);
  });

  test("writes once a second while appends keep arriving", () => {
    const { fixture, log, writtenBytes } = start({ writeBehindBytes: 1024 * KIB });
    const written = Array.from({ length: 100 }, () => {
      fixture.append(log, BATCH);
      fixture.scheduler.advance(10);
      return writtenBytes();
    });
    expect(written.slice(-2)).toEqual([0, 10_000]);
  });

  test("loses nothing if the process is killed before the flush", () => {
    const { fixture, log } = start();
    fixture.append(log, BATCH, BATCH);
    fixture.settle();
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toEqual([0, 1]);
  });

  test("flushes before a checkpoint", () => {
    const { fixture, log, writtenBytes } = start();
    fixture.append(log, BATCH, BATCH);
    fixture.checkpoint();
    expect(writtenBytes()).toBe(200);
  });

  test.each([
    [47 * KIB, 0],
    [48 * KIB, 48 * KIB],
  ])("of a batch of %i bytes, writes %i at once", (sizeBytes, expected) => {
    const { fixture, log, writtenBytes } = start({ inPlaceBytesMin: 512 * KIB, writeBehindBytes: 32 * KIB * KIB });
    fixture.append(log, { payloadBytes: sizeBytes - 61 });
    fixture.settle();
    expect(writtenBytes()).toBe(expected);
  });

  test.each([
    ["it is switched off", { writeBehindBytes: 0 }, 1e12],
    ["the batch exceeds the budget", { writeBehindBytes: 1024 }, 1e12],
    ["the batch is synced in place", { inPlaceBytesMin: 500 }, 1e12],
    ["the disk is nearly full", {}, 100 * KIB],
  ])("writes synchronously if %s", (_when, options, usableBytes) => {
    const { fixture, log, writtenBytes } = start(options);
    Object.assign(fixture.disk, { volume: () => ({ totalBytes: 1e12, usableBytes }) });
    fixture.append(log, { payloadBytes: 539 });
    fixture.settle();
    expect(writtenBytes()).toBe(600);
  });

  test("keeps the log online if the disk fills up before the flush", () => {
    const { fixture, log, writtenBytes } = start();
    fixture.append(log, BATCH, BATCH);
    fixture.settle();
    fixture.disk.capacityBytes = fixture.disk.usedBytes;
    fixture.scheduler.advance(1000);
    fixture.wal.checkpoint(() => {});
    fixture.append(log, BATCH);
    fixture.settle();
    expect([fixture.wal.diskFull, log.state, fixture.offsets(log)]).toEqual([true, "online", [0, 1, 2]]);
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.scheduler.advance(3000);
    fixture.checkpoint();
    expect([fixture.wal.diskFull, writtenBytes(), fixture.faults]).toEqual([false, 300, []]);
  });

  test("takes the log offline if a flush fails, and recovers its batches from the journal", () => {
    const { fixture, log } = start();
    const heal = fixture.disk.plant({ on: "write", path: ".log", code: "EIO" });
    fixture.append(log, BATCH, BATCH);
    fixture.scheduler.advance(1000);
    fixture.checkpoint();
    expect(log.state).toBe("offline");
    heal();
    fixture.kill();
    expect(fixture.offsets(fixture.log())).toEqual([0, 1]);
  });

  test("closes only after the flush in flight has ended", () => {
    const { fixture, log } = start({ closingCheckpointMsMax: 0 });
    fixture.append(log, { payloadBytes: 4000 });
    let operations = -1;
    fixture.wal.close(() => {
      operations = fixture.disk.operations;
    });
    fixture.scheduler.advance(5000);
    expect([fixture.disk.operations, fixture.disk.openFiles]).toEqual([operations, 0]);
  });
});

test("a segment replacement waits for a sync after each step", () => {
  const { fixture, log } = start({ writebackBytes: 8 * 150, log: { segmentBytesMax: 300 } });
  fixture.append(log, BATCH, BATCH, BATCH, BATCH);
  fixture.checkpoint();
  const replacement = log.replaceable.begin({ baseOffset: 0, endOffset: 3 });
  const waits = [0, 1, 2].map((baseOffset) => {
    replacement.append(makeBatch({ ...BATCH, baseOffset, leaderEpoch: 0 }).bytes);
    const mustWait = replacement.throttle(fixture.outcomes.done("resumed"));
    fixture.settle();
    return mustWait;
  });
  expect([waits, fixture.outcomes.errorOf("resumed")]).toEqual([[false, true, false], null]);
});

describe("large appends in reused buffers", () => {
  function startWithPool(options = {}) {
    const buffers = new BufferPool({ bytesMin: 1 });
    const { fixture, log, writtenBytes } = start({ writeBehindBytes: 1024 * KIB, ...options }, buffers);
    const appended: Uint8Array[] = [];
    /** Releases the buffer at once, which poisons it unless the log has borrowed it. */
    const append = (sizeBytes: number) => {
      const baseOffset = log.logEndOffset;
      const batch = makeBatch({ baseOffset, leaderEpoch: 0, fill: baseOffset, payloadBytes: sizeBytes - 61 });
      const owner = buffers.owner();
      const bytes = owner.allocate(sizeBytes);
      bytes.set(batch.bytes);
      appended.push(batch.bytes);
      log.appendAsLeader([{ ...batch, bytes }], fixture.outcomes.done(`${baseOffset}`));
      owner.release();
      // A read writes the appends that have gathered.
      return log.read({ offset: 0, bytesMax: 1e9 });
    };
    return { fixture, log, writtenBytes, buffers, append, expected: () => Buffer.concat(appended) };
  }

  test("are written on another thread, between small ones, and are readable meanwhile", () => {
    const { fixture, writtenBytes, buffers, append, expected } = startWithPool();
    for (const sizeBytes of [100, 10 * KIB, 100, 1500, 9 * KIB, 20 * KIB, 100]) {
      const read = append(sizeBytes);
      expect(expected().equals(read)).toBe(true);
    }
    expect(writtenBytes()).toBe(0);
    fixture.settle();
    expect(expected().equals(fixture.disk.contents(fixture.file(segmentFile(0))))).toBe(true);
    expect(buffers.freeBytes).toBeGreaterThan(40 * KIB);
  });

  test("are written synchronously once their buffers exceed the budget", () => {
    const { writtenBytes, append } = startWithPool({ writeBehindBytes: 32 * KIB });
    append(20 * KIB);
    expect(writtenBytes()).toBe(0);
    append(20 * KIB);
    expect(writtenBytes()).toBe(40 * KIB);
  });

  test.each([1, 2, 3, 4, 5])("survive a power failure after they are acknowledged (seed %i)", (seed) => {
    const { fixture, log, append, expected } = startWithPool();
    for (let count = 0; count < 4; count++) {
      append(10 * KIB);
      append(100);
      fixture.settle();
    }
    expect(log.durableEndOffset).toBe(8);
    fixture.cutPower(seed);
    expect(expected().equals(fixture.log().read({ offset: 0, bytesMax: 1e9 }))).toBe(true);
  });
});
