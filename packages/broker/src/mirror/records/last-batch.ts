/**
 * Compares the last copied batch with the source's. Leader epochs reveal most losses, but a source that was restored
 * from a disk snapshot, or a clone of it, uses the same epochs again for other records.
 */
import {
  type BatchHeader,
  hasDeleteHorizon,
  isControlBatch,
  NO_TIMESTAMP,
  readBatchHeader,
} from "@chronik/kafka-protocol";
import { type LoadedPart, WalError } from "@chronik/wal";
import { type Task, wait } from "@chronik/wal/internal";
import { endOffsetOf, type Partition } from "../../partitions/index.ts";

/** Returns null if the log is empty, or if its last batch cannot be read, which the log itself reports. */
export function* readLastHeader(partition: Partition): Task<BatchHeader | null> {
  const { replica } = partition;
  if (replica.logEndOffset <= replica.logStartOffset) return null;
  const range = { offset: replica.logEndOffset - 1, bytesMax: 1, staysOnline: true };
  const loaded = replica.isRecent(range.offset)
    ? null
    : yield* wait<LoadedPart | null>((done) => replica.readAhead(range, done));
  if (partition.leadingEpoch === undefined) return null;
  try {
    const result = readBatchHeader(replica.read({ ...range, ...(loaded && { loaded }) }));
    return result.ok ? result.header : null;
  } catch (error) {
    if (error instanceof WalError) return null;
    throw error;
  }
}

/** Returns whether the source's batch at the last offset of a copied one is another batch, as far as headers tell. */
export function differs(copied: BatchHeader, source: BatchHeader): boolean {
  // Compaction on either side changes a header, and the placeholder of a gap stands for no batch.
  const isWhole = ({ attributes, recordsCount, lastOffsetDelta }: BatchHeader) =>
    isControlBatch(attributes) ? recordsCount > 0 : recordsCount > lastOffsetDelta;
  if (!isWhole(copied) || !isWhole(source) || source.baseOffset >= endOffsetOf(copied)) return false;
  const isPlaceholder = isControlBatch(copied.attributes);
  if (isPlaceholder && copied.maxTimestamp === NO_TIMESTAMP) return false;
  if (copied.maxTimestamp !== source.maxTimestamp) return true;
  if (isPlaceholder) return false;
  // The first compaction of a tombstone encodes the batch's timestamps again (KIP-534).
  const isRewritten = hasDeleteHorizon(copied.attributes) || hasDeleteHorizon(source.attributes);
  return copied.baseOffset !== source.baseOffset || (!isRewritten && copied.sizeBytes !== source.sizeBytes);
}
