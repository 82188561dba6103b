import { encodeBatch, encodeEndTxnMarker } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { FetchedRecords } from "./fetched-records.ts";
import { recordBytes } from "./record-text.ts";

const NO_EPOCH = { producerEpoch: 0, partitionLeaderEpoch: 0 };

const batch = (baseOffset: number, value: string, producerId = -1) =>
  encodeBatch({
    ...NO_EPOCH,
    baseOffset,
    producerId,
    transactional: producerId >= 0,
    records: [{ timestamp: 0, key: null, value: recordBytes(value, 0) }],
  });

const marker = (baseOffset: number, producerId: number, result: "commit" | "abort") =>
  encodeEndTxnMarker({ ...NO_EPOCH, baseOffset, producerId, result, coordinatorEpoch: 0, timestamp: 0 });

function reading(readCommitted: boolean, options: { lastStableOffset?: number; from?: number } = {}) {
  const { lastStableOffset = 9, from = 0 } = options;
  const reports: string[] = [];
  const fetched = new FetchedRecords(readCommitted, (name) => reports.push(name));
  const parts = [
    batch(0, "a", 1),
    batch(1, "b", 2),
    batch(2, "c"),
    marker(3, 1, "abort"),
    batch(4, "d", 1),
    marker(5, 2, "commit"),
    marker(6, 1, "commit"),
  ];
  const records = Uint8Array.from(parts.flatMap((part) => [...part]));
  const abortedTransactions = readCommitted ? [{ producerId: 1, firstOffset: 0 }] : null;
  const response = { partitionIndex: 0, highWatermark: 9, lastStableOffset, abortedTransactions, records };
  const { records: found, nextOffset } = fetched.decode(response, from);
  return { values: found.map(({ value }) => value).join(""), nextOffset, reports };
}

describe("FetchedRecords", () => {
  it("omits markers but advances past their offsets", () => {
    expect(reading(false)).toEqual({ values: "abcd", nextOffset: 7, reports: [] });
  });

  it("omits aborted records for read_committed, from the first offset to the producer's next marker", () => {
    expect(reading(true)).toEqual({ values: "bcd", nextOffset: 7, reports: [] });
  });

  it("reports an empty batch unless it is alone in the response", () => {
    const reportsOf = (...batches: Uint8Array[]) => {
      const reports: string[] = [];
      const fetched = new FetchedRecords(false, (name) => reports.push(name));
      const records = Buffer.concat(batches);
      const response = { partitionIndex: 0, highWatermark: 9, lastStableOffset: 9, abortedTransactions: null, records };
      fetched.checkEmptyBatches(response, fetched.decode(response, 0));
      return reports;
    };
    const empty = encodeBatch({ baseOffset: 1, lastOffsetDelta: 0, records: [] });
    expect([reportsOf(empty), reportsOf(batch(0, "a"), empty)]).toEqual([[], ["needless-empty-batch"]]);
  });

  it("ends at the last stable offset for read_committed", () => {
    expect(reading(true, { lastStableOffset: 6 }).reports).toEqual(["read-above-last-stable-offset"]);
    expect(reading(false, { lastStableOffset: 6 }).reports).toEqual([]);
  });
});
