import type { BatchFrame, BatchFraming } from "../ports.ts";
import type { Scan, ScanReader } from "./scan.ts";

/** Number of positions that are tried for one read. */
const SEARCH_BYTES = 64 * 1024;
const UNCONFIRMED_BYTES_MAX = 2 * 1024 * 1024;
/** A larger range is not read into memory to test whether it is one batch. */
const ONE_BATCH_BYTES_MAX = 128 * 1024 * 1024;
/** How far a batch is followed to see whether it lies inside a record, and across how many interruptions. */
const LOOKAHEAD_BYTES = 16 * 1024 * 1024;
const LOOKAHEAD_RUNS = 16;

/** The start of a batch in its segment. */
export interface ScanPosition {
  readonly offset: number;
  /** Bytes from the start of the segment file. */
  readonly position: number;
}

/** A segment file that may be corrupt. */
export interface SearchedSegment {
  /** Its size is that of the part that holds batches. */
  readonly reader: Pick<ScanReader, "sizeBytes" | "read">;
  readonly framing: BatchFraming;
  /** Exclusive. */
  readonly endOffset: number;
  /** Whether the checksum and the leader epoch of a batch are correct. */
  isIntact(batch: Uint8Array, frame: BatchFrame): boolean;
}

/** Returns the start of the first intact batch after a corrupt one, or the end of the segment. */
export function* nextIntactBatch(segment: SearchedSegment, corrupt: ScanPosition): Scan<ScanPosition> {
  const { reader } = segment;
  let from = corrupt;
  // A header that agrees with the next one is intact, whatever has happened to the records.
  for (;;) {
    const frame = yield* frameAt(segment, from.position);
    if (frame?.baseOffset !== from.offset) break;
    const isFollowed = yield* isContinued(segment, from.position, frame);
    // The next header may be corrupt instead of this one. A length that nothing confirms is read only if it is small.
    const isChecked = from !== corrupt && (isFollowed || frame.sizeBytes <= UNCONFIRMED_BYTES_MAX);
    if (isChecked && segment.isIntact(yield* reader.read(from.position, frame.sizeBytes), frame)) return from;
    if (!isFollowed) break;
    from = { offset: frame.lastOffset + 1, position: from.position + frame.sizeBytes };
    if (from.position === reader.sizeBytes) return from;
  }
  const offsetMin = from === corrupt ? from.offset + 1 : from.offset;
  const first = yield* search(segment, from.position + Number(from === corrupt), offsetMin);
  return first.position === from.position ? first : yield* outsideRecords(segment, from, first, offsetMin);
}

/**
 * A record of the corrupt batch may hold consecutive batches, such as an archived segment. Their run of headers ends
 * inside that batch. It differs from a real run that ends at further corruption in two ways: the checksum may prove
 * where the corrupt batch ends, and the run after a real one begins at a higher offset than that one has reached.
 */
function* outsideRecords(
  segment: SearchedSegment,
  corrupt: ScanPosition,
  first: ScanPosition,
  offsetMin: number,
): Scan<ScanPosition> {
  const limit = Math.min(first.position + LOOKAHEAD_BYTES, segment.reader.sizeBytes);
  let best = { start: first, endOffset: Number.POSITIVE_INFINITY };
  for (let run = first, count = 0; count < LOOKAHEAD_RUNS; count++) {
    if (yield* isOneBatch(segment, corrupt, run)) return run;
    const end = yield* endOfRun(segment, run, limit);
    if (run.offset <= best.endOffset) best = { start: run, endOffset: end.offset };
    if (end.position >= limit) break;
    run = yield* search(segment, end.position + 1, offsetMin);
  }
  return best.start;
}

/** Follows consecutive headers, at most until `limit`. */
function* endOfRun(segment: SearchedSegment, start: ScanPosition, limit: number): Scan<ScanPosition> {
  let at = start;
  while (at.position < limit) {
    const frame = yield* frameAt(segment, at.position);
    if (frame?.baseOffset !== at.offset) break;
    // The length and the last offset of a header that nothing follows may be corrupt.
    if (!(yield* isContinued(segment, at.position, frame))) {
      const isSmall = frame.sizeBytes <= UNCONFIRMED_BYTES_MAX;
      if (!isSmall || !segment.isIntact(yield* segment.reader.read(at.position, frame.sizeBytes), frame)) break;
    }
    at = { offset: frame.lastOffset + 1, position: at.position + frame.sizeBytes };
  }
  return at;
}

/** Whether the checksum proves that the bytes are one batch, whatever its header says about its extent. */
export function* isOneBatch(segment: SearchedSegment, start: ScanPosition, end: ScanPosition): Scan<boolean> {
  const { reader, framing } = segment;
  const sizeBytes = end.position - start.position;
  if (framing.stamp === undefined || sizeBytes < framing.headerBytes || sizeBytes > ONE_BATCH_BYTES_MAX) return false;
  const batch = new Uint8Array(yield* reader.read(start.position, sizeBytes));
  framing.stamp(batch, { baseOffset: start.offset, lastOffset: end.offset - 1, leaderEpoch: 0 });
  return framing.verify(batch);
}

/** Returns the first intact batch from a position on that another one follows, or the end of the segment. */
function* search(segment: SearchedSegment, from: number, offsetMin: number): Scan<ScanPosition> {
  const { reader, framing, endOffset } = segment;
  for (let start = from; start + framing.headerBytes <= reader.sizeBytes; start += SEARCH_BYTES) {
    const bytes = yield* reader.read(start, Math.min(SEARCH_BYTES + framing.headerBytes, reader.sizeBytes - start));
    for (let at = 0; at < SEARCH_BYTES && at + framing.headerBytes <= bytes.length; at++) {
      const frame = framing.frame(bytes, at);
      if (frame === null || frame.baseOffset < offsetMin || frame.lastOffset >= endOffset) continue;
      const position = start + at;
      // A record's value may be a batch itself. The next header exposes that, and a wrong base offset.
      if (!(yield* isContinued(segment, position, frame))) continue;
      if (segment.isIntact(yield* reader.read(position, frame.sizeBytes), frame)) {
        return { offset: frame.baseOffset, position };
      }
    }
  }
  return { offset: endOffset, position: reader.sizeBytes };
}

/** Returns null unless a header is at the position and its batch fits the segment. */
export function* frameAt({ reader, framing }: SearchedSegment, position: number): Scan<BatchFrame | null> {
  if (position + framing.headerBytes > reader.sizeBytes) return null;
  const frame = framing.frame(yield* reader.read(position, framing.headerBytes), 0);
  return frame !== null && position + frame.sizeBytes <= reader.sizeBytes ? frame : null;
}

/** Whether the batch is followed by the header of its successor, or ends the segment. */
function* isContinued(segment: SearchedSegment, position: number, frame: BatchFrame): Scan<boolean> {
  const end = position + frame.sizeBytes;
  if (end >= segment.reader.sizeBytes) {
    return end === segment.reader.sizeBytes && frame.lastOffset + 1 === segment.endOffset;
  }
  const { reader, framing } = segment;
  if (end + framing.headerBytes > reader.sizeBytes) return false;
  return framing.frame(yield* reader.read(end, framing.headerBytes), 0)?.baseOffset === frame.lastOffset + 1;
}
