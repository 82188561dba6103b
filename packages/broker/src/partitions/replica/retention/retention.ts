import type { SegmentInfo } from "@chronik/wal";

/** The minimum that a partition retains; `Infinity` for no limit. */
export interface Retention {
  /** Measured from a record's timestamp. */
  readonly ageMs: number;
  readonly sizeBytes: number;
}

/** The first offset that retention must keep, whatever its age. */
export interface RetentionLimit {
  readonly offset: number;
  /** Called if retention would have deleted that offset. */
  readonly onReached?: () => void;
}

/** Returns the offset before which retention may delete, given the end of what has expired. */
export function withinLimit(expiredOffset: number, limit: RetentionLimit | undefined): number {
  if (limit === undefined || expiredOffset <= limit.offset) return expiredOffset;
  limit.onReached?.();
  return limit.offset;
}

/** The deletable prefix of a log. */
export interface Expired {
  /** The end offset of the last deletable segment; 0 for none. */
  readonly endOffset: number;
  /** The end offset of the last segment that is deletable by size; 0 for none. */
  readonly surplusEndOffset: number;
}

/**
 * Finds the whole segments that `retention.ms` and `retention.bytes` allow deleting. A segment's age is that of its
 * latest timestamp. One without timestamps reports its last write time, or else has the age of the next segment with
 * timestamps. The active segment is treated like any other: once all of it is old, the log rolls a new one.
 *
 * @param log The segments, oldest first, and the high watermark: uncommitted records are kept (KAFKA-5634,
 * KAFKA-13194).
 * @param nowMs −Infinity if nothing may expire by age.
 */
export function expiredPart(
  log: { readonly segments: readonly SegmentInfo[]; readonly highWatermark: number },
  retention: Retention,
  nowMs: number,
): Expired {
  let remainingBytes = log.segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  let expiredEnd = 0;
  let surplusEnd = 0;
  for (const { endOffset, sizeBytes, maxTimestamp } of log.segments) {
    if (endOffset > log.highWatermark || sizeBytes === 0) break;
    remainingBytes -= sizeBytes;
    if (remainingBytes >= retention.sizeBytes) surplusEnd = endOffset;
    else {
      if (maxTimestamp < 0) continue;
      if (nowMs - maxTimestamp <= retention.ageMs) break;
    }
    expiredEnd = endOffset;
  }
  return { endOffset: expiredEnd, surplusEndOffset: surplusEnd };
}
