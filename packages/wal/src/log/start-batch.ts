import type { BatchFraming, DiskFile } from "../ports.ts";
import { frameAt, nextIntactBatch, type ScanPosition, type SearchedSegment } from "../scrub/next-batch.ts";
import { syncReader } from "../scrub/sync-reader.ts";
import { runSync, type Task } from "../tasks/index.ts";

/** A segment file that begins with deleted batches. */
export interface TrimmedSegment {
  readonly file: DiskFile;
  readonly framing: BatchFraming;
  /** Length of the part of the file that holds batches. */
  readonly sizeBytes: number;
  /** Exclusive. */
  readonly endOffset: number;
  readonly logStartOffset: number;
}

/**
 * Finds the batch that contains the log start offset, even if the deleted batches before it are corrupt. Returns the
 * end of the segment if all batches are deleted, and null if the batch itself is corrupt.
 *
 * @param from The start of that batch or of an earlier one. Everything in between is read synchronously.
 * @throws The disk's error.
 */
export function findStartBatch(trimmed: TrimmedSegment, from: ScanPosition): ScanPosition | null {
  const { framing, endOffset, logStartOffset } = trimmed;
  const reader = syncReader(trimmed.file, trimmed.sizeBytes);
  const segment: SearchedSegment = { reader, framing, endOffset, isIntact: (batch) => framing.verify(batch) };
  return runSync(search(segment, from, logStartOffset));
}

function* search(segment: SearchedSegment, from: ScanPosition, logStartOffset: number): Task<ScanPosition | null> {
  let at = from;
  while (at.offset <= logStartOffset) {
    if (at.offset >= segment.endOffset) return at;
    const frame = yield* frameAt(segment, at.position);
    const isStart = frame?.baseOffset === at.offset && frame.lastOffset >= logStartOffset;
    if (isStart && segment.isIntact(yield* segment.reader.read(at.position, frame.sizeBytes), frame)) return at;
    at = yield* nextIntactBatch(segment, at);
  }
  return null;
}
