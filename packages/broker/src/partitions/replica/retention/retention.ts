import type { SegmentInfo } from "@chronik/wal";

/** The minimum that a partition retains; `Infinity` for no limit. */
export interface Retention {
  /** Measured from a record's arrival; see `Arrivals.expiry`. */
  readonly ageMs: number;
  readonly sizeBytes: number;
}

/** Whether the records below `endOffset`, whose latest timestamp is `maxTimestamp`, are old enough to be deleted. */
export type IsExpired = (records: { readonly endOffset: number; readonly maxTimestamp: number }) => boolean;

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
 * Finds the whole segments that `retention.ms` and `retention.bytes` allow deleting. The active segment is treated like
 * any other: once all of it is old, the log rolls a new one.
 *
 * @param log The segments, oldest first, and the high watermark: uncommitted records are kept (KAFKA-5634,
 * KAFKA-13194).
 */
export function expiredPart(
  log: { readonly segments: readonly SegmentInfo[]; readonly highWatermark: number },
  retention: Pick<Retention, "sizeBytes">,
  isExpired: IsExpired,
): Expired {
  let remainingBytes = log.segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  let expiredEnd = 0;
  let surplusEnd = 0;
  for (const segment of log.segments) {
    const { endOffset, sizeBytes } = segment;
    if (endOffset > log.highWatermark || sizeBytes === 0) break;
    remainingBytes -= sizeBytes;
    if (remainingBytes >= retention.sizeBytes) surplusEnd = endOffset;
    else if (!isExpired(segment)) break;
    expiredEnd = endOffset;
  }
  return { endOffset: expiredEnd, surplusEndOffset: surplusEnd };
}
