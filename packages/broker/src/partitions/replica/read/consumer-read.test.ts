import { encodeBatch, readBatches } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { emptyBatch } from "../log/batch-framing.ts";
import { abortedAmong, readForConsumer } from "./consumer-read.ts";

const record = { timestamp: 1, key: Uint8Array.of(1), value: Uint8Array.of(2) };
const empty = (baseOffset: number, lastOffset: number) => emptyBatch({ baseOffset, lastOffset, leaderEpoch: 0 });

/** Reads from a log that returns one batch at a time. */
function baseOffsets(batches: readonly Uint8Array[], offset: number): number[] {
  const headers = batches.map((bytes) => ({ bytes, header: [...readBatches(bytes)][0]!.header }));
  const read = (range: { offset: number }) =>
    headers.find(({ header }) => header.baseOffset + header.lastOffsetDelta >= range.offset)?.bytes ??
    new Uint8Array(0);
  const bytes = readForConsumer({ read }, { offset, bytesMax: 1, endOffset: 100 });
  return [...readBatches(bytes)].map(({ header }) => header.baseOffset);
}

it("skips any number of empty batches", () => {
  const log = [empty(0, 9), empty(10, 19), encodeBatch({ baseOffset: 20, records: [record] }), empty(21, 99)];
  expect([0, 5, 10, 20].map((offset) => baseOffsets(log, offset))).toEqual([[20], [20], [20], [20]]);
});

it("returns the last empty batch if nothing follows, so that the consumer advances", () => {
  expect(baseOffsets([empty(0, 9), empty(10, 99)], 0)).toEqual([10]);
  expect(baseOffsets([], 0)).toEqual([]);
});

it("lists an aborted transaction only if the batches contain its records", () => {
  const batch = (baseOffset: number, records = [record]) =>
    encodeBatch({
      baseOffset,
      producerId: 7,
      producerEpoch: 0,
      baseSequence: baseOffset,
      transactional: true,
      records,
    });
  const transaction = (firstOffset: number) => ({ producerId: 7, firstOffset, lastOffset: firstOffset + 5 });
  const aborted = [10, 20, 30, 40].map(transaction);
  const abortedTransactions = () => aborted;
  // Only a batch header remains of the first transaction, and nothing of the second.
  const batches = Buffer.concat([batch(12, []), batch(16), batch(26), batch(32), batch(33), batch(41, [])]);
  expect(abortedAmong({ abortedTransactions }, batches)).toEqual([transaction(30)]);
  expect(abortedAmong({ abortedTransactions }, empty(0, 9))).toEqual([]);
});

it("starts interleaved aborted transactions at their first batches in the response", () => {
  const batch = (baseOffset: number, producerId: number) =>
    encodeBatch({ baseOffset, producerId, producerEpoch: 0, baseSequence: 0, transactional: true, records: [record] });
  const abortedTransactions = () =>
    [7, 8].map((producerId) => ({ producerId, firstOffset: producerId, lastOffset: 50 }));
  expect(abortedAmong({ abortedTransactions }, Buffer.concat([batch(20, 8), batch(21, 7), batch(22, 8)]))).toEqual([
    { producerId: 8, firstOffset: 20, lastOffset: 50 },
    { producerId: 7, firstOffset: 21, lastOffset: 50 },
  ]);
});
