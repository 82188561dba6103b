import { readBatchHeader } from "@chronik/kafka-protocol";
import type { Partition } from "../replica/partition.ts";
import type { IsExpired } from "../replica/retention/retention.ts";

/** What compaction needs to know about the age of records. */
export interface RecordAges {
  /** The wall clock. */
  nowMs(): number;
  /** See `Arrivals.expiry`. */
  expiry(partition: Partition, ageMs: number): IsExpired;
}

/** The part of a log that needs compaction. */
export interface Dirtiness {
  /** Fraction of the compactable bytes that were appended since the last pass. */
  readonly ratio: number;
  /** Exclusive. Always a segment boundary. */
  readonly endOffset: number;
}

/**
 * Returns null if the log need not or must not be compacted now.
 *
 * Records above the high watermark may still be truncated, which would make an older record the latest for its key
 * (KAFKA-13194), and open transactions may still abort. Compaction therefore stops at the last stable offset. It never
 * touches the active segment.
 */
export function dirtinessOf(partition: Partition, ages: RecordAges): Dirtiness | null {
  return dirtinessBelow(partition, partition.replica.log.replaceable.endOffset, ages);
}

/** Whether the log would be due for compaction if a checkpoint covered its most recently sealed segments. */
export function awaitsCheckpoint(partition: Partition, ages: RecordAges): boolean {
  const { log } = partition.replica;
  const sealedEndOffset = log.segments().at(-1)?.baseOffset ?? 0;
  if (sealedEndOffset <= log.replaceable.endOffset) return false;
  return dirtinessBelow(partition, sealedEndOffset, ages) !== null;
}

/** The limit that a backup sets for a new pass. */
export function compactableEndOffset({ isCompactionHeld, logStart }: Partition): number {
  return isCompactionHeld ? 0 : (logStart.pin?.endOffset ?? Number.POSITIVE_INFINITY);
}

function dirtinessBelow(partition: Partition, replaceableEndOffset: number, ages: RecordAges): Dirtiness | null {
  // A follower may have to read its log to find the last stable offset, so do the cheap check first.
  if (dirtinessUpTo(partition, replaceableEndOffset, ages) === null) return null;
  const endOffsetMax = Math.min(partition.lastStableOffset, replaceableEndOffset, compactableEndOffset(partition));
  return dirtinessUpTo(partition, endOffsetMax, ages);
}

function dirtinessUpTo(partition: Partition, endOffsetMax: number, ages: RecordAges): Dirtiness | null {
  const { config, replica, fault } = partition;
  const { compaction } = config;
  if (compaction === null || fault !== null) return null;
  const dirtyFrom = replica.compacted.endOffset;
  // Without `min.compaction.lag.ms`, timestamps are ignored, including those in the future.
  const isOldEnough = compaction.lagMsMin > 0 ? ages.expiry(partition, compaction.lagMsMin) : null;
  let endOffset = -1;
  let cleanBytes = 0;
  let dirtyBytes = 0;
  for (const segment of replica.log.segments()) {
    if (segment.endOffset > endOffsetMax || isOldEnough?.(segment) === false) break;
    if (segment.endOffset <= dirtyFrom) cleanBytes += segment.sizeBytes;
    else dirtyBytes += segment.sizeBytes;
    endOffset = segment.endOffset;
  }
  if (dirtyBytes === 0) return null;
  const ratio = dirtyBytes / (cleanBytes + dirtyBytes);
  const due = ratio > compaction.dirtyRatioMin || isOverdue(partition, ages.nowMs() - compaction.lagMsMax);
  return due ? { ratio, endOffset } : null;
}

/** Whether the first dirty batch is older than `max.compaction.lag.ms` allows. */
function isOverdue({ replica }: Partition, timestampMin: number): boolean {
  if (timestampMin <= 0) return false;
  const offset = Math.max(replica.compacted.endOffset, replica.logStartOffset);
  const first = readBatchHeader(replica.read({ offset, bytesMax: 1 }));
  return first.ok && first.header.maxTimestamp >= 0 && first.header.maxTimestamp < timestampMin;
}
