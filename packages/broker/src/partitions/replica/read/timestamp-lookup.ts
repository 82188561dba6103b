import { type DecodedRecord, type Decompression, decodeRecords, readBatchHeader } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import type { ReplicaState } from "../log/replica-state.ts";
import { firstBatch, latestBatch, prefetch } from "./latest-batch.ts";

/** A record found by time. */
export interface TimestampedOffset {
  readonly offset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
}

/** The latest remaining record of a partly deleted batch, and the batch's end offset. */
interface LatestOfPartialBatch {
  readonly found: TimestampedOffset | undefined;
  readonly timestamp: number;
  readonly endOffset: number;
}

/**
 * Finds records by timestamp, between the log start offset (which may be inside a batch) and the reader's limit.
 * Decompresses and decodes only the matching batch and a partly deleted first batch. Throws if the log cannot be read
 * or a batch cannot be decoded.
 */
export class TimestampLookup {
  readonly #decompression: Decompression;

  constructor(decompression: Decompression) {
    this.#decompression = decompression;
  }

  /** The first record at or after the timestamp, if any. */
  *first(replica: ReplicaState, timestampMs: number, endOffset: number): Task<TimestampedOffset | undefined> {
    let offset = replica.logStartOffset;
    for (;;) {
      const batch = yield* firstBatch(replica, timestampMs, offset);
      if (batch === undefined || batch.lastOffset >= endOffset) return undefined;
      const records = yield* this.#records(replica, batch.baseOffset);
      const record = records.find(({ timestamp }) => timestamp >= timestampMs);
      if (record !== undefined) return { ...positionOf(record), leaderEpoch: batch.leaderEpoch };
      // The matching record of this batch has been deleted.
      offset = batch.lastOffset + 1;
    }
  }

  /** The first record with the largest timestamp; undefined if none has a timestamp. */
  *latest(replica: ReplicaState, endOffset: number): Task<TimestampedOffset | undefined> {
    const partial = yield* this.#latestOfPartialBatch(replica, endOffset);
    const fromOffset = partial?.endOffset ?? replica.logStartOffset;
    const batch = yield* latestBatch(replica, { fromOffset, endOffset });
    if (batch === undefined || (partial !== undefined && partial.timestamp >= batch.maxTimestamp))
      return partial?.found;
    const record = latestOf(yield* this.#records(replica, batch.baseOffset));
    return record && { ...positionOf(record), leaderEpoch: batch.leaderEpoch };
  }

  /** Scans a partly deleted first batch, whose header may describe a deleted record. */
  *#latestOfPartialBatch(replica: ReplicaState, endOffset: number): Task<LatestOfPartialBatch | undefined> {
    yield* prefetch(replica, { offset: replica.logStartOffset, bytesMax: 1 });
    const { logStartOffset: offset } = replica;
    if (offset >= endOffset) return undefined;
    const first = readBatchHeader(replica.read({ offset, bytesMax: 1, endOffset }));
    if (!first.ok || first.header.baseOffset >= offset) return undefined;
    const { baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch } = first.header;
    const record = latestOf(yield* this.#records(replica, offset));
    const found = record && { ...positionOf(record), leaderEpoch };
    return { found, timestamp: record?.timestamp ?? -1, endOffset: baseOffset + lastOffsetDelta + 1 };
  }

  /** The remaining records of the batch that contains the offset. */
  *#records(replica: ReplicaState, batchOffset: number): Task<readonly DecodedRecord[]> {
    yield* prefetch(replica, { offset: Math.max(batchOffset, replica.logStartOffset), bytesMax: 1 });
    const offset = Math.max(batchOffset, replica.logStartOffset);
    const bytes = replica.read({ offset, bytesMax: 1 });
    if (bytes.length === 0) return [];
    return decodeRecords(bytes, 0, { compression: this.#decompression }).filter((record) => record.offset >= offset);
  }
}

function latestOf(records: readonly DecodedRecord[]): DecodedRecord | undefined {
  return records.reduce<DecodedRecord | undefined>(
    (latest, record) => (record.timestamp > (latest?.timestamp ?? -1) ? record : latest),
    undefined,
  );
}

function positionOf({ offset, timestamp }: DecodedRecord): { offset: number; timestamp: number } {
  return { offset, timestamp };
}
