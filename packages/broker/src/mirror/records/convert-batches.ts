/**
 * Turns the batches of a `read_committed` fetch into batches for the local log. Committed records keep their offsets,
 * timestamps and compression, and lose their producers. Markers of no producer cover all other offsets. Empty batches
 * would be smaller, but any batch can be the last of a mirror, and KafkaJS does not advance past a last empty batch.
 */
import { isControlBatch, NO_PRODUCER_ID, NO_TIMESTAMP, readBatchHeader, verifyBatchCrc } from "@chronik/kafka-protocol";
import { AbortedTransactions, removeDeleteHorizon, removeProducer } from "@chronik/kafka-protocol/internal";
import {
  type Batch,
  batchOf,
  endOffsetOf,
  hasRemovedTombstones,
  neutralMarker,
  OFFSETS_PER_BATCH_MAX,
} from "../../partitions/index.ts";

export interface FetchedRecords {
  /** They are modified. */
  readonly records: Uint8Array;
  readonly abortedTransactions: ConstructorParameters<typeof AbortedTransactions>[0];
  /** The offset that was requested. It is beyond the log end if the source's log starts there. */
  readonly fetchOffset: number;
  readonly logEndOffset: number;
  /** The source's values. No intact batch exceeds them. */
  readonly highWatermark: number;
  readonly leaderEpoch: number;
}

export interface ConvertedBatches {
  /** Consecutive, from the log end on. */
  readonly batches: readonly Batch[];
  /** The highest leader epoch that the source has given them; −1 if there are none. */
  readonly sourceEpoch: number;
  /** Whether compaction may have removed records between the fetch offset and the end of the batches. */
  readonly hasHoles: boolean;
  /** Why the batch after these cannot be copied. A retry may resolve it unless it is final. */
  readonly obstacle: { readonly message: string; readonly isFinal: boolean } | null;
}

export function convertBatches(fetched: FetchedRecords): ConvertedBatches {
  const { records, abortedTransactions, fetchOffset, logEndOffset, highWatermark, leaderEpoch } = fetched;
  const aborted = new AbortedTransactions(abortedTransactions);
  const batches: Batch[] = [];
  let [sourceEpoch, hasHoles] = [-1, false];
  let obstacle: ConvertedBatches["obstacle"] = null;
  // The offsets between `covered` and `read` get placeholders.
  let [covered, read, timestamp] = [logEndOffset, fetchOffset, NO_TIMESTAMP];
  for (let position = 0; obstacle === null;) {
    const result = readBatchHeader(records, position);
    if (!result.ok && result.problem !== "TRUNCATED") obstacle = unreadable(records[position + 16]!, read);
    // A response may end with a part of a batch.
    if (!result.ok || result.header.sizeBytes > records.length - position) break;
    const { header } = result;
    const bytes = records.subarray(position, position + header.sizeBytes);
    position += header.sizeBytes;
    // Removing the producer computes a new checksum, which would turn corruption into valid records. The checksum
    // covers neither the base offset nor the leader epoch. A batch may also have been committed after Kafka read the
    // high watermark, and is then accepted by the next fetch.
    if (!verifyBatchCrc(bytes) || endOffsetOf(header) > highWatermark || header.partitionLeaderEpoch > leaderEpoch) {
      obstacle = corrupt(read);
      break;
    }
    // The base offset of this batch or of an earlier one is wrong, so none can be trusted.
    if (read > fetchOffset && (header.recordsCount > 0 ? header.baseOffset : endOffsetOf(header) - 1) < read) {
      return { batches: [], sourceEpoch: -1, hasHoles: false, obstacle: corrupt(fetchOffset) };
    }
    // After a gap, only the next batch can show that the base offset is too high. The next fetch may return both.
    if (header.baseOffset > read && read > fetchOffset && !hasBatchAt(records, position)) break;
    const isMarker = isControlBatch(header.attributes);
    const isKept = !aborted.has(header) && !isMarker && header.recordsCount > 0;
    if (endOffsetOf(header) <= read) continue;
    // Only the first batch of the source's log can begin before the offset at which it is read.
    if (isKept && header.baseOffset < covered) {
      obstacle = { message: `the source has a batch that overlaps the copied offset ${read - 1}`, isFinal: true };
      break;
    }
    hasHoles ||= header.baseOffset > read || (!isMarker && header.recordsCount <= header.lastOffsetDelta);
    sourceEpoch = Math.max(sourceEpoch, header.partitionLeaderEpoch);
    read = endOffsetOf(header);
    if (!isKept) {
      // `last-batch.ts` recognizes the last replaced batch by it.
      timestamp = header.maxTimestamp;
      continue;
    }
    if (covered < header.baseOffset) batches.push(...placeholders(covered, header.baseOffset, timestamp));
    if (header.producerId !== NO_PRODUCER_ID) removeProducer(bytes);
    // The mark of the source's compaction would make the followers here rebuild their logs (`removed-tombstones.ts`).
    if (hasRemovedTombstones(header)) removeDeleteHorizon(bytes);
    batches.push({ header, bytes });
    [covered, timestamp] = [read, NO_TIMESTAMP];
  }
  if (read > fetchOffset) batches.push(...placeholders(covered, read, timestamp));
  return { batches, sourceEpoch, hasHoles, obstacle };
}

/** Returns batches without records for consumers, which cover a range of offsets. */
export function placeholders(baseOffset: number, endOffset: number, timestamp: number = NO_TIMESTAMP): Batch[] {
  const batches: Batch[] = [];
  for (let offset = baseOffset; offset < endOffset; offset += OFFSETS_PER_BATCH_MAX) {
    const lastOffset = Math.min(endOffset, offset + OFFSETS_PER_BATCH_MAX) - 1;
    batches.push(batchOf(neutralMarker({ baseOffset: offset, lastOffset, leaderEpoch: 0 }, timestamp)));
  }
  return batches;
}

function hasBatchAt(records: Uint8Array, position: number): boolean {
  const result = readBatchHeader(records, position);
  return result.ok && result.header.sizeBytes <= records.length - position;
}

function unreadable(magic: number, offset: number): ConvertedBatches["obstacle"] {
  if (magic > 1) return corrupt(offset);
  const message = `the records at offset ${offset} have format v${magic}, from before Kafka 0.11, which is not supported`;
  return { message, isFinal: true };
}

function corrupt(offset: number): ConvertedBatches["obstacle"] {
  return { message: `the source has sent a corrupt batch at offset ${offset} or soon after it`, isFinal: false };
}
