import { encodeProducerSnapshot, errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { type ProducerBatch, ProducerStates } from "./producer-state.ts";

function batch(fields: Partial<ProducerBatch>): ProducerBatch {
  return {
    producerId: 7,
    producerEpoch: 0,
    baseSequence: 0,
    recordCount: 10,
    baseOffset: 0,
    maxTimestamp: -1,
    ...fields,
  };
}

function withBatches(...batches: Partial<ProducerBatch>[]): ProducerStates {
  const states = new ProducerStates();
  for (const fields of batches) states.appended(batch(fields));
  return states;
}

const outOfOrder = { kind: "refused", error: errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER };

describe("ProducerStates", () => {
  it("accepts the next sequence, returns the offset of an exact duplicate, and rejects a gap", () => {
    const states = withBatches({ baseOffset: 100 });
    expect(states.check(batch({ baseSequence: 10 }))).toEqual({ kind: "append" });
    expect(states.check(batch({ baseSequence: 0 }))).toEqual({ kind: "duplicate", baseOffset: 100 });
    expect(states.check(batch({ baseSequence: 11 }))).toEqual(outOfOrder);
  });

  it("does not treat a batch with only the same first or last sequence as a duplicate", () => {
    const states = withBatches({ baseOffset: 100 });
    expect(states.check(batch({ recordCount: 9 }))).toEqual(outOfOrder);
    expect(states.check(batch({ baseSequence: 1, recordCount: 9 }))).toEqual(outOfOrder);
  });

  it("remembers the last five batches and no more", () => {
    const states = withBatches(...[0, 1, 2, 3, 4, 5].map((i) => ({ baseSequence: i * 10, baseOffset: i * 10 })));
    expect(states.check(batch({ baseSequence: 10 }))).toEqual({ kind: "duplicate", baseOffset: 10 });
    expect(states.check(batch({ baseSequence: 0 }))).toEqual(outOfOrder);
  });

  it("fences an old epoch and lets a new one start at 0 only", () => {
    const states = withBatches({ producerEpoch: 3 });
    expect(states.check(batch({ producerEpoch: 2, baseSequence: 10 }))).toEqual({
      kind: "refused",
      error: errorCodes.INVALID_PRODUCER_EPOCH,
    });
    expect(states.check(batch({ producerEpoch: 4, baseSequence: 10 }))).toEqual(outOfOrder);
    expect(states.check(batch({ producerEpoch: 4 }))).toEqual({ kind: "append" });
    states.appended(batch({ producerEpoch: 4, baseOffset: 50 }));
    expect(states.check(batch({ producerEpoch: 4 }))).toEqual({ kind: "duplicate", baseOffset: 50 });
    expect(states.check(batch({ producerEpoch: 4, baseSequence: 10 }))).toEqual({ kind: "append" });
  });

  it("wraps from 2^31 − 1 to 0", () => {
    const states = withBatches({ baseSequence: 2 ** 31 - 5, recordCount: 10, baseOffset: 1 });
    expect(states.check(batch({ baseSequence: 5 }))).toEqual({ kind: "append" });
    expect(states.check(batch({ baseSequence: 2 ** 31 - 5 }))).toEqual({ kind: "duplicate", baseOffset: 1 });
  });

  it("reports an unknown producer as such", () => {
    expect(new ProducerStates().check(batch({}))).toEqual({ kind: "unknownProducer" });
  });

  it("does not know the sequence of a producer of which it has only a marker, unless that began an epoch", () => {
    const states = new ProducerStates();
    const marker = { producerId: 7, coordinatorEpoch: 0, result: "commit", offset: 50, timestamp: 0 } as const;
    states.ended({ ...marker, producerEpoch: 1 });
    expect(states.check(batch({ producerEpoch: 1, baseSequence: 10 }))).toEqual({ kind: "unknownProducer" });
    expect(states.check(batch({}))).toEqual({ kind: "refused", error: errorCodes.INVALID_PRODUCER_EPOCH });
    states.ended({ ...marker, producerEpoch: 2, offset: 51 });
    expect(states.check(batch({ producerEpoch: 2, baseSequence: 10 }))).toEqual(outOfOrder);
  });

  it("round-trips a snapshot with five batches per producer, across the sequence wraparound", () => {
    const last = 2 ** 31 - 1;
    const states = withBatches(
      { baseSequence: last - 14, baseOffset: 100, producerEpoch: 3, maxTimestamp: 5 },
      { baseSequence: last - 4, baseOffset: 110, producerEpoch: 3 },
      { baseSequence: 6 - 1, baseOffset: 120, producerEpoch: 3 },
      { producerId: 8, baseOffset: 130 },
    );
    const restored = new ProducerStates();
    restored.appended(batch({ producerId: 99 }));
    expect(restored.restore({ endOffset: 140, bytes: states.encode() })).toBe(true);
    expect(restored.producerCount).toBe(2);
    expect(restored.encode()).toEqual(states.encode());
    for (const baseSequence of [last - 14, last - 4, 5]) {
      const again = batch({ producerEpoch: 3, baseSequence });
      expect(restored.check(again)).toEqual(states.check(again));
      expect(restored.check(again).kind).toBe("duplicate");
    }
  });

  it("round-trips a snapshot with transactions and with producers known only from markers", () => {
    const states = withBatches(
      { isTransactional: true, maxTimestamp: 5 },
      { producerId: 8, baseOffset: 10, isTransactional: true },
    );
    const end = { producerEpoch: 1, coordinatorEpoch: 4, timestamp: 6 };
    states.ended({ ...end, producerId: 8, result: "abort", offset: 20 });
    states.ended({ ...end, producerId: 9, result: "commit", offset: 21 });
    const restored = new ProducerStates();
    expect(restored.restore({ endOffset: 22, bytes: states.encode() })).toBe(true);
    expect(restored.active()).toEqual(states.active());
    expect(states.active()).toEqual([
      {
        producerId: 7,
        producerEpoch: 0,
        lastSequence: 9,
        lastTimestamp: 5,
        coordinatorEpoch: -1,
        currentTxnStartOffset: 0,
      },
      {
        producerId: 8,
        producerEpoch: 1,
        lastSequence: -1,
        lastTimestamp: 6,
        coordinatorEpoch: 4,
        currentTxnStartOffset: -1,
      },
      {
        producerId: 9,
        producerEpoch: 1,
        lastSequence: -1,
        lastTimestamp: 6,
        coordinatorEpoch: 4,
        currentTxnStartOffset: -1,
      },
    ]);
    expect(restored.transactions.aborted(0, 22)).toEqual([{ producerId: 8, firstOffset: 10, lastOffset: 20 }]);
    expect(restored.transactions.firstUnstableOffset).toBe(0);
    const corrupt = states.encode();
    corrupt[corrupt.length - 1]! ^= 1;
    expect(new ProducerStates().restore({ endOffset: 22, bytes: corrupt })).toBe(false);
  });

  it("expires producers by log timestamps, except those with an open transaction", () => {
    const states = withBatches(
      { producerId: 1, maxTimestamp: 100 },
      { producerId: 2, maxTimestamp: 500 },
      { producerId: 3, maxTimestamp: 100, isTransactional: true },
    );
    states.loaded();
    const left = (nowMs: number) => {
      states.forgetIdle({ nowMs, idleMsMax: 1000 });
      return states.active().map(({ producerId }) => producerId);
    };
    expect([left(1099), left(1100), left(1499), left(1500)]).toEqual([[1, 2, 3], [2, 3], [2, 3], [3]]);
    expect(states.check(batch({ producerId: 1 }))).toEqual({ kind: "unknownProducer" });
    const end = { producerId: 3, producerEpoch: 0, coordinatorEpoch: 1, result: "commit", offset: 40 } as const;
    states.ended({ ...end, timestamp: 2000 });
    // It was written later than its timestamp indicates.
    expect([left(2999), left(3000), left(3999)]).toEqual([[3], [3], []]);
  });

  it("trusts the timestamp of an open transaction only if it was loaded at startup", () => {
    const states = withBatches({ maxTimestamp: 1, isTransactional: true });
    expect(states.idleInTransaction(9000)).toEqual([]);
    states.forgetIdle({ nowMs: 5000, idleMsMax: 1000 });
    expect([5000, 5001].map((sinceMs) => states.idleInTransaction(sinceMs).length)).toEqual([0, 1]);
    states.loaded();
    expect([1, 2].map((sinceMs) => states.idleInTransaction(sinceMs).length)).toEqual([0, 1]);
  });

  it("does not forget a producer that writes old records", () => {
    const states = withBatches({ maxTimestamp: 1 });
    for (let nowMs = 10_000, baseSequence = 10; nowMs < 15_000; nowMs += 500, baseSequence += 10) {
      states.forgetIdle({ nowMs, idleMsMax: 1000 });
      expect(states.check(batch({ baseSequence }))).toEqual({ kind: "append" });
      states.appended(batch({ baseSequence, maxTimestamp: 1 }));
    }
    for (const nowMs of [15_000, 16_000]) states.forgetIdle({ nowMs, idleMsMax: 1000 });
    expect(states.producerCount).toBe(0);
  });

  it("reads snapshots from versions without transactions", () => {
    const entry = { producerId: 7, producerEpoch: 3, lastSequence: 9, lastOffset: 109, offsetDelta: 9, timestamp: 5 };
    const restored = new ProducerStates();
    expect(restored.restore({ endOffset: 110, bytes: encodeProducerSnapshot([entry], 1) })).toBe(true);
    expect(restored.check(batch({ producerEpoch: 3 }))).toEqual({ kind: "duplicate", baseOffset: 100 });
    expect(restored.encode()).toEqual(encodeProducerSnapshot([entry], 1));
  });

  it("ignores a snapshot that is corrupt or extends beyond its end offset", () => {
    const states = withBatches({ baseOffset: 100 });
    const bytes = states.encode();
    const restored = withBatches({ producerId: 99 });
    expect(restored.restore({ endOffset: 109, bytes })).toBe(false);
    expect(restored.restore({ endOffset: 110, bytes: bytes.subarray(1) })).toBe(false);
    bytes[10]! ^= 1;
    expect(restored.restore({ endOffset: 110, bytes })).toBe(false);
    expect(restored.encode()).toEqual(withBatches({ producerId: 99 }).encode());
  });
});
