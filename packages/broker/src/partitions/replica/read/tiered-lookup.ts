/** Extends {@link TimestampLookup} to the records of a tiered partition that precede its local log. */
import { type Decompression, decodeRecords, readBatchHeader } from "@chronik/kafka-protocol";
import type { ReadRange } from "@chronik/wal";
import type { Partition } from "../partition.ts";
import { type BatchSearch, RemoteTierError } from "./remote-tier.ts";
import { type TimestampedOffset, TimestampLookup } from "./timestamp-lookup.ts";

/** Like `Portions`. The caller calls a yielded function, and continues when that calls back. */
export type TieredPortions<Result> = Generator<ReadRange | ((resume: () => void) => void) | undefined, Result>;

type Found = TimestampedOffset | undefined;

/** Throws `RemoteTierError` if the tier cannot be read, and otherwise what {@link TimestampLookup} throws. */
export class TieredLookup {
  readonly #local: TimestampLookup;
  readonly #decompression: Decompression;

  constructor(decompression: Decompression) {
    this.#local = new TimestampLookup(decompression);
    this.#decompression = decompression;
  }

  /** The first record at or after the timestamp, if any. */
  *first(partition: Partition, timestampMs: number, endOffset: number): TieredPortions<Found> {
    const { replica } = partition;
    for (let fromOffset = partition.startOffset; ; ) {
      const localOffset = replica.logStartOffset;
      const remote = yield* this.#remote(partition, { fromOffset, endOffset: localOffset, timestampMs });
      if (remote !== undefined) return remote.offset < endOffset ? remote : undefined;
      const local = yield* this.#local.first(replica, timestampMs, endOffset);
      // Otherwise records have left the log during the search.
      if (replica.logStartOffset === localOffset || partition.startOffset === replica.logStartOffset) return local;
      fromOffset = Math.max(localOffset, partition.startOffset);
    }
  }

  /** The first record with the largest timestamp; undefined if none has a timestamp. */
  *latest(partition: Partition, endOffset: number): TieredPortions<Found> {
    const local = yield* this.#local.latest(partition.replica, endOffset);
    const range = { fromOffset: partition.startOffset, endOffset: partition.replica.logStartOffset };
    return (yield* this.#remote(partition, { ...range, timestampMs: local?.timestamp ?? 0, isLatest: true })) ?? local;
  }

  *#remote(partition: Partition, search: BatchSearch): TieredPortions<Found> {
    let found: Found;
    for (let { fromOffset, timestampMs } = search; fromOffset < search.endOffset; ) {
      const next = { ...search, fromOffset, timestampMs };
      const batch = yield* fromTier<Uint8Array | null>((done) => partition.tier.findBatch(partition, next, done));
      const read = readBatchHeader(batch ?? new Uint8Array());
      if (!read.ok) break;
      const { baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch, maxTimestamp } = read.header;
      for (const { offset, timestamp } of decodeRecords(batch!, 0, { compression: this.#decompression })) {
        if (offset < fromOffset || timestamp < timestampMs) continue;
        found = { offset, timestamp, leaderEpoch };
        if (!search.isLatest || timestamp === maxTimestamp) return found;
        timestampMs = timestamp + 1;
      }
      // The matching record of this batch has been deleted.
      fromOffset = baseOffset + lastOffsetDelta + 1;
    }
    return found;
  }
}

/** Waits for a call of the tier. */
export function* fromTier<Value>(call: (done: (result: Value | Error) => void) => void): TieredPortions<Value> {
  let result!: Value | Error;
  yield (resume) =>
    call((given) => {
      result = given;
      resume();
    });
  if (result instanceof Error) throw new RemoteTierError(result.message);
  return result;
}
