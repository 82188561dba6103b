import { describe, expect, test } from "vitest";
import { emptyBatch, makeBatch } from "../../test/kafka-batch.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { BufferPool } from "../buffer-pool.ts";
import type { PartitionLog } from "./partition-log.ts";

const BATCH_BYTES = 161;

function start(options = {}) {
  const fixture = new WalFixture({ options: { writeBehindBytes: 0, ...options }, onCorruptRead: () => {} });
  const log = fixture.create();
  return { fixture, log };
}

const shared = (log: PartitionLog, offset: number, bytesMax = 1) => log.read({ offset, bytesMax, isShared: true });

/** Appends batches one at a time, each of which a reader fetches at once. */
function follow(fixture: WalFixture, log: PartitionLog, count: number) {
  for (let left = count; left > 0; left--) {
    fixture.append(log, { payloadBytes: 100 });
    fixture.settle();
    shared(log, log.logEndOffset - 1);
  }
}

/** A read of the file allocates its result, so two readers get the same buffer only from the cache. */
function isCached(log: PartitionLog, offset: number) {
  const first = shared(log, offset);
  return shared(log, offset).buffer === first.buffer;
}

describe("the cached tail", () => {
  test("returns what the file has, for every range", () => {
    const { fixture, log } = start();
    follow(fixture, log, 1);
    const uncached = start({ tailBytes: 0 });
    follow(uncached.fixture, uncached.log, 1);
    for (const each of [{ fixture, log }, uncached]) {
      each.fixture.append(each.log, { records: 3 }, { payloadBytes: 300 }, { records: 2 });
      each.fixture.settle();
      follow(each.fixture, each.log, 1);
    }
    expect([isCached(log, 4), isCached(uncached.log, 4)]).toEqual([true, false]);
    for (let offset = 0; offset <= 8; offset++) {
      for (let endOffset = offset; endOffset <= 9; endOffset++) {
        expect(log.sizeBetween(offset, endOffset)).toBe(uncached.log.sizeBetween(offset, endOffset));
        for (const bytesMax of [0, 81, 441, 442, 443, 10_000]) {
          const range = { offset, endOffset, bytesMax };
          expect(log.read({ ...range, isShared: true })).toEqual(log.read(range));
        }
      }
    }
  });

  test("keeps the appended bytes although the caller reuses its buffer and the file rots", () => {
    const { fixture, log } = start();
    follow(fixture, log, 1);
    const batch = makeBatch({ baseOffset: 1, fill: 7 });
    const original = batch.bytes.slice();
    log.appendAsLeader([batch], () => batch.bytes.fill(0));
    fixture.settle();
    fixture.disk.rot(fixture.file(segmentFile(0)), BATCH_BYTES + 70);
    expect(shared(log, 1)).toEqual(original);
    expect(() => log.read({ offset: 1, bytesMax: 1 })).toThrow("checksum");
  });

  test("with a pool, no appended or read bytes change when their buffers are released", () => {
    const buffers = new BufferPool({ bytesMin: 1 });
    const fixture = new WalFixture({ options: { writeBehindBytes: 0, tailBytes: 4000 }, buffers });
    const log = fixture.create();
    follow(fixture, log, 1);
    const batch = makeBatch({ baseOffset: 1, fill: 7 });
    const [producer, consumer] = [buffers.owner(), buffers.owner()];
    const bytes = producer.allocate(batch.bytes.length);
    bytes.set(batch.bytes);
    log.appendAsLeader([{ ...batch, bytes }], () => {});
    producer.release();
    expect(bytes).toEqual(batch.bytes);
    fixture.settle();
    const [borrowed, copied] = [log.read({ offset: 1, bytesMax: 1, isShared: true, owner: consumer }), shared(log, 1)];
    expect([buffers.isReused(borrowed), buffers.isReused(copied)]).toEqual([true, false]);
    follow(fixture, log, 20);
    expect([borrowed, copied, log.read({ offset: 1, bytesMax: 1 })]).toEqual([batch.bytes, batch.bytes, batch.bytes]);
    consumer.release();
    for (const released of [bytes, borrowed]) expect(released).not.toEqual(batch.bytes);
  });

  test("starts when a reader has caught up, and stops when it has gone", () => {
    const { fixture, log } = start();
    fixture.append(log, {}, {});
    fixture.settle();
    shared(log, 0);
    follow(fixture, log, 2);
    expect([isCached(log, 2), isCached(log, 3)]).toEqual([false, true]);
    for (let count = 0; count < 20; count++) {
      fixture.append(log, {});
      fixture.settle();
    }
    expect([isCached(log, 3), isCached(log, 23)]).toEqual([false, false]);
  });

  test("does not start for a reader whose batches would have been evicted", () => {
    const { fixture, log } = start({ tailBytes: 4000 });
    const busy = fixture.create(1);
    fixture.append(log, {});
    fixture.settle();
    follow(fixture, busy, 20);
    shared(log, 0);
    fixture.append(log, {});
    fixture.settle();
    expect(isCached(log, 1)).toBe(false);
  });

  test("shares the batches of one append, but does not let a small read keep them in memory", () => {
    const { fixture, log } = start();
    follow(fixture, log, 1);
    fixture.append(log, {}, {}, {}, {});
    fixture.settle();
    const whole = shared(log, 1, 1000);
    expect(shared(log, 2, 1000).buffer).toBe(whole.buffer);
    expect(shared(log, 4).buffer.byteLength).toBe(whole.length / 4);
  });

  test("evicts the oldest batches of all logs, and leaves the bytes of earlier reads unchanged", () => {
    const { fixture, log } = start({ tailBytes: 4 * (BATCH_BYTES + 256) });
    follow(fixture, log, 4);
    const held = shared(log, 1);
    follow(fixture, fixture.create(1), 3);
    expect([1, 2, 3].map((offset) => isCached(log, offset))).toEqual([false, true, true]);
    expect(held).toEqual(log.read({ offset: 1, bytesMax: 1 }));
  });

  test("has no gap after an append that is too large for it", () => {
    const { fixture, log } = start({ tailBytes: 4000 });
    follow(fixture, log, 2);
    fixture.append(log, { payloadBytes: 1000 });
    fixture.settle();
    follow(fixture, log, 1);
    expect(shared(log, 1, 10_000)).toEqual(log.read({ offset: 1, bytesMax: 10_000 }));
    expect([isCached(log, 2), isCached(log, 3)]).toEqual([false, true]);
  });

  test.each([
    ["a truncation", (log: PartitionLog) => log.truncateTo(5, () => {})],
    ["a reset", (log: PartitionLog) => log.resetTo(5, () => {})],
    [
      "a compaction",
      (log: PartitionLog) => {
        const replacement = log.replaceable.begin({ baseOffset: 4, endOffset: 8 });
        replacement.append(emptyBatch({ baseOffset: 4, lastOffset: 7, leaderEpoch: 0 }));
        replacement.commit(() => {});
      },
    ],
  ])("does not outlive %s", (_name, change) => {
    const { fixture, log } = start({ log: { segmentBytesMax: 700 } });
    follow(fixture, log, 10);
    fixture.checkpoint();
    const before = shared(log, 5);
    expect(isCached(log, 5)).toBe(true);
    change(log);
    fixture.settle();
    fixture.append(log, { leaderEpoch: 1, payloadBytes: 10 });
    fixture.settle();
    expect(shared(log, 5)).not.toEqual(before);
    expect(shared(log, 5)).toEqual(log.read({ offset: 5, bytesMax: 1 }));
  });
});
