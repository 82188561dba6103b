import {
  decodeRecords,
  encodeBatch,
  encodeEndTxnMarker,
  isControlBatch,
  isTransactionalBatch,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { stampFrame } from "@chronik/kafka-protocol/internal";
import { runs, SEED } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { batchOf, endOffsetOf, hasRemovedTombstones } from "../../partitions/index.ts";
import { type ConvertedBatches, convertBatches } from "./convert-batches.ts";

const MAGIC_POSITION = 16;
const LIMITS = { highWatermark: 2 ** 40, leaderEpoch: 1000 };

/** Encodes a batch whose records have their offsets as timestamps and values. */
function batchAt(
  baseOffset: number,
  deltas: readonly number[],
  fields: Partial<Parameters<typeof encodeBatch>[0]> = {},
) {
  const records = deltas.map((offsetDelta) => {
    const offset = baseOffset + offsetDelta;
    return { offsetDelta, timestamp: offset, key: null, value: Uint8Array.of(offset) };
  });
  return encodeBatch({ baseOffset, records, producerId: 1, producerEpoch: 0, baseSequence: 0, ...fields });
}

function convert(batches: readonly Uint8Array[], offset = 0): ConvertedBatches {
  const records = Uint8Array.from(Buffer.concat(batches));
  return convertBatches({ records, abortedTransactions: [], fetchOffset: offset, logEndOffset: offset, ...LIMITS });
}

it("does not give a corrupt batch a valid checksum, and keeps the batches before it", () => {
  const corrupt = batchAt(1, [0]);
  corrupt[corrupt.length - 2]! ^= 1;
  const { batches, obstacle } = convert([batchAt(0, [0]), corrupt, batchAt(2, [0])]);
  expect(batches.map(({ header }) => header.baseOffset)).toEqual([0]);
  expect(obstacle).toEqual({
    message: "the source has sent a corrupt batch at offset 1 or soon after it",
    isFinal: false,
  });
});

it.each([
  ["a base offset that is too high", [batchAt(0, [0]), batchAt(65, [0]), batchAt(2, [0])], []],
  ["a base offset that is too low", [batchAt(0, [0, 1]), batchAt(0, [0]), batchAt(3, [0])], []],
  ["a base offset beyond the high watermark", [batchAt(0, [0]), batchAt(2 ** 52, [0])], [0]],
  ["a future leader epoch", [batchAt(0, [0]), batchAt(1, [0], { partitionLeaderEpoch: 2 ** 20 })], [0]],
])("does not trust %s, which the checksum does not cover", (_name, given, kept) => {
  const { batches, obstacle } = convert(given);
  expect(batches.map(({ header }) => header.baseOffset)).toEqual(kept);
  expect(obstacle).toMatchObject({ isFinal: false });
});

it("leaves a last batch after a gap to the next fetch, which can check it against its successor", () => {
  expect(convert([batchAt(0, [0]), batchAt(65, [0])])).toMatchObject({ batches: [{}], obstacle: null });
});

it("removes the mark of a source that has removed tombstones, and keeps the timestamps", () => {
  const { bytes } = convert([batchAt(4, [1], { deleteHorizonMs: 0, lastOffsetDelta: 2 })], 4).batches[0]!;
  expect(hasRemovedTombstones(batchOf(bytes).header)).toBe(false);
  expect(verifyBatchCrc(bytes)).toBe(true);
  expect(decodeRecords(bytes).map(({ timestamp }) => timestamp)).toEqual([5]);
});

it.each([0, 1])("names format v%i, even if its message is shorter than a batch header", (magic) => {
  for (const sizeBytes of [26, 100]) {
    const message = new Uint8Array(sizeBytes);
    new DataView(message.buffer).setInt32(8, sizeBytes - 12);
    message[MAGIC_POSITION] = magic;
    const obstacle = { message: expect.stringContaining(`format v${magic}`), isFinal: true };
    expect(convert([message])).toMatchObject({ batches: [], obstacle });
  }
});

it("rejects a batch that overlaps the copy", () => {
  expect(convert([batchAt(0, [0, 1, 2])], 2)).toMatchObject({ batches: [], obstacle: { isFinal: true } });
});

/** One batch of the source's log. Producer 0 has no transactions. */
const step = fc.record({
  producerId: fc.nat(2),
  /** Whether this is the marker of the producer's open transaction, if it has one. */
  ends: fc.boolean(),
  /** The result of the transaction that this batch begins. */
  aborts: fc.boolean(),
  /** The offsets before the batch that compaction has removed. */
  gap: fc.constantFrom(0, 0, 0, 3),
  /** Which of its records compaction has left. */
  kept: fc.array(fc.constantFrom(true, true, true, false), { minLength: 1, maxLength: 3 }),
  raisesEpoch: fc.boolean(),
});

/** Returns the batches of a log, each with the offsets that a `read_committed` consumer receives from it. */
function modelOf(steps: readonly (typeof step extends fc.Arbitrary<infer Step> ? Step : never)[]) {
  const open = new Map<number, boolean>();
  const abortedTransactions: { producerId: number; firstOffset: number }[] = [];
  let [endOffset, leaderEpoch] = [0, 0];
  const log = steps.map(({ producerId, ends, aborts, gap, kept, raisesEpoch }) => {
    const baseOffset = endOffset + gap;
    if (raisesEpoch) leaderEpoch++;
    if (ends && open.has(producerId)) {
      const result = open.get(producerId) ? "abort" : "commit";
      const bytes = encodeEndTxnMarker({ producerId, producerEpoch: 0, coordinatorEpoch: 0, timestamp: 0, result });
      stampFrame(bytes, { baseOffset, lastOffset: baseOffset, leaderEpoch });
      open.delete(producerId);
      endOffset = baseOffset + 1;
      return { bytes, visible: [], endOffset, leaderEpoch, gap, hasHoles: gap > 0 };
    }
    const transactional = producerId > 0;
    if (transactional && !open.has(producerId)) {
      open.set(producerId, aborts);
      if (aborts) abortedTransactions.push({ producerId, firstOffset: baseOffset });
    }
    const deltas = kept.flatMap((isKept, delta) => (isKept ? delta : []));
    const fields = { producerId, transactional, partitionLeaderEpoch: leaderEpoch, lastOffsetDelta: kept.length - 1 };
    const visible = open.get(producerId) ? [] : deltas.map((delta) => baseOffset + delta);
    endOffset = baseOffset + kept.length;
    const hasHoles = gap > 0 || kept.includes(false);
    return { bytes: batchAt(baseOffset, deltas, fields), visible, endOffset, leaderEpoch, gap, hasHoles };
  });
  return { log, abortedTransactions };
}

it("keeps exactly the committed records, in consecutive batches without producers", async () => {
  const property = fc.property(
    fc.array(step, { minLength: 1, maxLength: 20 }),
    fc.nat(),
    fc.nat(60),
    (steps, pick, cutBytes) => {
      const { log, abortedTransactions } = modelOf(steps);
      // The response ends with the first bytes of the batch after these.
      const sent = log.slice(0, pick % (log.length + 1));
      const parts = [
        ...sent.map(({ bytes }) => bytes),
        log[sent.length]?.bytes.subarray(0, cutBytes) ?? new Uint8Array(),
      ];
      const records = Uint8Array.from(Buffer.concat(parts));
      const whole = sent.length > 1 && sent.at(-1)!.gap > 0 ? sent.slice(0, -1) : sent;
      const fetched = { records, abortedTransactions, fetchOffset: 0, logEndOffset: 0, ...LIMITS };
      const { batches, ...rest } = convertBatches(fetched);
      const sourceEpoch = whole.at(-1)?.leaderEpoch ?? -1;
      expect(rest).toEqual({ sourceEpoch, hasHoles: whole.some(({ hasHoles }) => hasHoles), obstacle: null });
      let endOffset = 0;
      const visible = batches.flatMap(({ bytes }) => {
        const { header } = batchOf(bytes);
        expect(header).toMatchObject({ baseOffset: endOffset, producerId: -1 });
        expect([verifyBatchCrc(bytes), isTransactionalBatch(header.attributes), header.recordsCount > 0]).toEqual([
          true,
          false,
          true,
        ]);
        endOffset = endOffsetOf(header);
        if (isControlBatch(header.attributes)) return [];
        return decodeRecords(bytes).map(({ offset, timestamp, value }) => [offset, timestamp, value![0]]);
      });
      expect(endOffset).toBe(whole.at(-1)?.endOffset ?? 0);
      expect(visible).toEqual(whole.flatMap((each) => each.visible).map((offset) => [offset, offset, offset]));
    },
  );
  await fc.assert(property, { numRuns: runs(600), seed: SEED });
});
