import type { CorruptRange } from "../log/corrupt-ranges.ts";
import type { BatchFrame, BatchFraming } from "../ports.ts";
import type { Task } from "../tasks/index.ts";
import type { ScanReader } from "./scan.ts";

/** Number of positions that are tried for one read. */
const SEARCH_BYTES = 64 * 1024;
const UNCONFIRMED_BYTES_MAX = 2 * 1024 * 1024;
/** A larger range is not read into memory to test whether it is one batch. */
const ONE_BATCH_BYTES_MAX = 128 * 1024 * 1024;
/** How far a batch is followed to see whether it lies inside a record. */
export const LOOKAHEAD_BYTES = 16 * 1024 * 1024;
/** How many possible ends of a corrupt batch are tested with its checksum, apart from the last. */
export const PROOFS_MAX = 16;
/** Maximum number of parts of a corrupt range. Each attempt to repair it can request a copy of every part. */
const PARTS_MAX = 256;

/** The start of a batch in its segment. */
export interface ScanPosition {
  readonly offset: number;
  /** Bytes from the start of the segment file. */
  readonly position: number;
}

/** Consecutive batches. */
export interface Run {
  readonly start: ScanPosition;
  readonly end: ScanPosition;
}

/** A segment file that may be corrupt. */
export interface SearchedSegment {
  /** Its size is that of the part that holds batches. The bytes that it returns must stay valid. */
  readonly reader: Pick<ScanReader, "sizeBytes" | "read">;
  readonly framing: BatchFraming;
  /** Exclusive. */
  readonly endOffset: number;
  /** Whether `endOffset` is only an upper bound. Any batch may then be the last. */
  readonly isEndUnknown?: boolean;
  /** Whether the checksum and the leader epoch of a batch are correct. */
  isIntact(batch: Uint8Array, frame: BatchFrame): boolean;
}

/** Decides which intact batches count as part of the log if no chain of headers leads to them. */
export interface ResumePolicy {
  /**
   * Returns the start of the first such batch, or the end of the segment.
   *
   * @param from Where the chain of headers ends.
   * @param isCorrupt Whether the batch at `from` is known to be corrupt.
   */
  resume(segment: SearchedSegment, from: ScanPosition, isCorrupt: boolean): Task<ScanPosition>;
}

/** Skips every doubtful batch, because clients are served what a repair keeps. Needs a known end of the segment. */
const REPAIR_POLICY: ResumePolicy = {
  *resume(segment, from, isCorrupt) {
    const offsetMin = from.offset + Number(isCorrupt);
    const first = yield* search(segment, from.position + Number(isCorrupt), offsetMin, from);
    return first.position === from.position ? first : yield* outsideRecords(segment, from, first, offsetMin);
  },
};

/** Returns the start of the first intact batch after a corrupt one, or the end of the segment. */
export function* nextIntactBatch(
  segment: SearchedSegment,
  corrupt: ScanPosition,
  policy: ResumePolicy = REPAIR_POLICY,
): Task<ScanPosition> {
  const { reader } = segment;
  let from = corrupt;
  // A header that agrees with the next one counts as intact, whatever has happened to the records.
  for (;;) {
    const frame = yield* frameAt(segment, from.position);
    if (frame?.baseOffset !== from.offset) break;
    const isFollowed = yield* isContinued(segment, from.position, frame);
    // The next header may be corrupt instead of this one. A length that nothing confirms is read only if it is small.
    const isChecked = from !== corrupt && (isFollowed || frame.sizeBytes <= UNCONFIRMED_BYTES_MAX);
    if (isChecked && segment.isIntact(yield* reader.read(from.position, frame.sizeBytes), frame)) return from;
    if (!isFollowed) break;
    const proven = from === corrupt ? yield* endWithOtherLength(segment, from, frame) : null;
    if (proven !== null) return proven;
    from = { offset: frame.lastOffset + 1, position: from.position + frame.sizeBytes };
    if (from.position === reader.sizeBytes) return from;
  }
  return yield* policy.resume(segment, from, from === corrupt);
}

/** Whether an intact batch with a plausible offset follows a corrupt one, even one that may lie inside a record. */
export function* hasLaterBatch(segment: SearchedSegment, corrupt: ScanPosition): Task<boolean> {
  const found = yield* firstIntactBatch(segment, corrupt.position + 1, corrupt.offset);
  return found.position < segment.reader.sizeBytes;
}

/** Splits a range into its batches for as long as each header agrees with the next. The rest is the last part. */
export function* splitRange(segment: SearchedSegment, range: CorruptRange): Task<CorruptRange[]> {
  const parts: CorruptRange[] = [];
  let rest = range;
  while (parts.length + 1 < PARTS_MAX) {
    const frame = yield* frameAt(segment, rest.position);
    if (frame?.baseOffset !== rest.offset) break;
    const offset = frame.lastOffset + 1;
    const position = rest.position + frame.sizeBytes;
    if (offset >= range.endOffset || position >= range.endPosition) break;
    if (!(yield* isContinued(segment, rest.position, frame))) break;
    parts.push({ ...rest, endOffset: offset, endPosition: position });
    rest = { ...rest, offset, position };
  }
  return [...parts, rest];
}

/** A length with a flipped bit can end at a batch inside a record. Returns the end that the checksum proves instead. */
export function* endWithOtherLength(
  segment: SearchedSegment,
  start: ScanPosition,
  frame: BatchFrame,
): Task<ScanPosition | null> {
  const offset = frame.lastOffset + 1;
  for (let bit = 1; bit <= ONE_BATCH_BYTES_MAX; bit *= 2) {
    for (const sizeBytes of [frame.sizeBytes + bit, frame.sizeBytes - bit]) {
      if (sizeBytes <= 0) continue;
      // The header at the real end may be corrupt too, and a length that has grown would then hide intact batches.
      const isCheap = sizeBytes < frame.sizeBytes && sizeBytes <= UNCONFIRMED_BYTES_MAX;
      if (!isCheap && !(yield* isContinued(segment, start.position, { ...frame, sizeBytes }))) continue;
      const end = { offset, position: start.position + sizeBytes };
      if (yield* isOneBatch(segment, start, end)) return end;
    }
  }
  return null;
}

/**
 * A record of a corrupt batch may hold consecutive batches, such as an archived segment. Their run of headers ends
 * inside that batch, and so does a real run at further corruption. A checksum can prove where a corrupt batch ends.
 * Without that proof, runs whose offsets contradict each other all count as corrupt, because any of them may be foreign.
 *
 * Nested batches can still pass as the partition's own if a corrupt length ends exactly at one of them, if the outer
 * batch exceeds {@link LOOKAHEAD_BYTES}, or if more than its length and offsets are corrupt.
 */
function* outsideRecords(
  segment: SearchedSegment,
  corrupt: ScanPosition,
  first: ScanPosition,
  offsetMin: number,
): Task<ScanPosition> {
  if (yield* isOneBatch(segment, corrupt, first)) return first;
  const limit = Math.min(first.position + LOOKAHEAD_BYTES, segment.reader.sizeBytes);
  const end = yield* endOfRun(segment, first, limit);
  if (end.position >= limit) return first;
  const second = yield* search(segment, end.position + 1, offsetMin, corrupt);
  if (yield* isOneBatch(segment, corrupt, second)) return second;
  const starts = uncontradicted([{ start: first, end }, ...(yield* runsFrom(segment, second, limit, offsetMin))]);
  const tried = starts.filter((start, index) => start !== first && (index < PROOFS_MAX || index === starts.length - 1));
  for (const start of tried) if (yield* isOneBatch(segment, corrupt, start)) return start;
  if (starts[0] === first) return first;
  for (const start of tried) if (yield* isOneBatch(segment, end, start)) return first;
  return starts[0]!;
}

/** Returns the runs up to `limit`. After final corruption, the end of the segment is an empty run. */
function* runsFrom(segment: SearchedSegment, from: ScanPosition, limit: number, offsetMin: number): Task<Run[]> {
  const runs: Run[] = [];
  let start = from;
  for (;;) {
    const end = yield* endOfRun(segment, start, limit);
    runs.push({ start, end });
    if (end.position >= limit) break;
    start = yield* search(segment, end.position + 1, offsetMin);
  }
  return runs;
}

/** Returns the starts of the last run and of those that leave room for a corrupt batch between them and all others. */
function uncontradicted(runs: readonly Run[]): ScanPosition[] {
  const laterMin = runs.map(() => Number.POSITIVE_INFINITY);
  for (let at = runs.length - 2; at >= 0; at--) laterMin[at] = Math.min(laterMin[at + 1]!, runs[at + 1]!.start.offset);
  const starts: ScanPosition[] = [];
  let earlierMax = -1;
  for (const [at, { start, end }] of runs.entries()) {
    if (at === runs.length - 1 || (earlierMax < start.offset && end.offset < laterMin[at]!)) starts.push(start);
    earlierMax = Math.max(earlierMax, end.offset);
  }
  return starts;
}

/** Follows consecutive headers, at most until `limit`. */
function* endOfRun(segment: SearchedSegment, start: ScanPosition, limit: number): Task<ScanPosition> {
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
export function* isOneBatch(segment: SearchedSegment, start: ScanPosition, end: ScanPosition): Task<boolean> {
  const { reader, framing } = segment;
  const sizeBytes = end.position - start.position;
  if (framing.stamp === undefined || sizeBytes < framing.headerBytes || sizeBytes > ONE_BATCH_BYTES_MAX) return false;
  const batch = new Uint8Array(yield* reader.read(start.position, sizeBytes));
  framing.stamp(batch, { baseOffset: start.offset, lastOffset: end.offset - 1, leaderEpoch: 0 });
  return framing.verify(batch);
}

/**
 * Returns the first intact batch from a position on that another one follows, or the end of the segment. A batch needs
 * no successor if the checksum proves that the batch at `corrupt` ends directly before it.
 */
function search(segment: SearchedSegment, from: number, offsetMin: number, corrupt?: ScanPosition): Task<ScanPosition> {
  let proofs = 0;
  return firstIntactBatch(segment, from, offsetMin, function* (candidate, frame) {
    // A record's value may be a batch itself. The next header exposes that, and a wrong base offset.
    if (yield* isContinued(segment, candidate.position, frame)) return true;
    if (corrupt === undefined || proofs === PROOFS_MAX || frame.sizeBytes > UNCONFIRMED_BYTES_MAX) return false;
    proofs++;
    return yield* isOneBatch(segment, corrupt, candidate);
  });
}

/** Tries every position from `from` on. Returns the first eligible, intact batch, or the end of the segment. */
export function* firstIntactBatch(
  segment: SearchedSegment,
  from: number,
  offsetMin: number,
  isEligible?: (candidate: ScanPosition, frame: BatchFrame) => Task<boolean>,
): Task<ScanPosition> {
  const { reader, framing, endOffset } = segment;
  for (let start = from; start + framing.headerBytes <= reader.sizeBytes; start += SEARCH_BYTES) {
    const bytes = yield* reader.read(start, Math.min(SEARCH_BYTES + framing.headerBytes, reader.sizeBytes - start));
    for (let at = 0; at < SEARCH_BYTES && at + framing.headerBytes <= bytes.length; at++) {
      const frame = framing.frame(bytes, at);
      if (frame === null || frame.baseOffset < offsetMin || frame.lastOffset >= endOffset) continue;
      const position = start + at;
      if (position + frame.sizeBytes > reader.sizeBytes) continue;
      const candidate = { offset: frame.baseOffset, position };
      if (isEligible !== undefined && !(yield* isEligible(candidate, frame))) continue;
      if (segment.isIntact(yield* reader.read(position, frame.sizeBytes), frame)) return candidate;
    }
  }
  return { offset: endOffset, position: reader.sizeBytes };
}

/** Returns null unless a header is at the position and its batch fits the segment. */
export function* frameAt({ reader, framing }: SearchedSegment, position: number): Task<BatchFrame | null> {
  if (position + framing.headerBytes > reader.sizeBytes) return null;
  const frame = framing.frame(yield* reader.read(position, framing.headerBytes), 0);
  return frame !== null && position + frame.sizeBytes <= reader.sizeBytes ? frame : null;
}

/** Whether the batch is followed by the header of its successor, or ends the segment. */
function* isContinued(segment: SearchedSegment, position: number, frame: BatchFrame): Task<boolean> {
  const end = position + frame.sizeBytes;
  if (end >= segment.reader.sizeBytes) {
    return end === segment.reader.sizeBytes && (segment.isEndUnknown || frame.lastOffset + 1 === segment.endOffset);
  }
  const { reader, framing } = segment;
  if (end + framing.headerBytes > reader.sizeBytes) return false;
  return framing.frame(yield* reader.read(end, framing.headerBytes), 0)?.baseOffset === frame.lastOffset + 1;
}
