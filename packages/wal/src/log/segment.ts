import { CorruptionError, isDataLoss } from "../errors.ts";
import type { BatchFrame } from "../ports.ts";
import type { BatchWalk } from "./batch-walk.ts";
import { type CorruptRange, CorruptRanges } from "./corrupt-ranges.ts";
import type { PooledFile } from "./file-pool.ts";
import { SEGMENT_FILE_KINDS, type SegmentFileKind } from "./kafka-files.ts";
import { SegmentAge } from "./segment-age.ts";
import type { SegmentContext } from "./segment-context.ts";
import { type IndexedBatch, SegmentIndexes } from "./segment-indexes.ts";
import { latestOf, type SegmentHome, type SegmentState, segmentPath, stateOfEmpty } from "./segment-state.ts";
import { findStartBatch } from "./start-batch.ts";
import { NO_TIME, type TimeEntry } from "./time-index.ts";
import type { BatchAnchor, LogSettings } from "./types.ts";

/** A batch's position and header. */
interface LocatedBatch {
  readonly position: number;
  readonly frame: BatchFrame;
}

/** Relative offsets and positions are signed 32-bit integers in Kafka's files. */
const INT32_MAX = 2 ** 31 - 1;
/** Maximum number of index entries that are checked to find an intact header before corruption. */
const ENTRIES_TRIED_MAX = 64;

/**
 * One segment of a log: the `.log` file and its two indexes.
 *
 * Invariants:
 * - Bytes `[0, sizeBytes)` hold whole, contiguous batches from `baseOffset` to `endOffset`. Anything after that is left
 *   over from a failed or truncated write and is overwritten.
 * - An index entry is only a hint and is checked against its batch before use. Wrong entries, or entries lost in a
 *   power failure, are rebuilt, so the indexes need no sync.
 * - `maxTimestamp` must be exact, because retention depends on it. It comes only from verified batches.
 * - Corruption in deleted batches does not affect the other batches. Alone, it is neither reported nor repaired.
 */
export class Segment {
  readonly baseOffset: number;
  readonly file: PooledFile;
  readonly corrupt = new CorruptRanges();
  readonly #context: SegmentContext;
  readonly #home: SegmentHome;
  readonly #settings: LogSettings;
  #endOffset: number;
  #sizeBytes: number;
  #max: TimeEntry;
  /** Wall time of the last write, while no batch has a timestamp. It then determines the records' age, as in Kafka. */
  #writtenMs: number;
  readonly #indexes: SegmentIndexes;
  readonly #age: SegmentAge;
  /** Incremented on each truncation or close, which invalidates prefetched data. */
  truncations = 0;
  /** The batch being written ahead, and how much of it is already on disk. */
  #ahead: { readonly batch: WeakRef<Uint8Array>; readonly endBytes: number } | null = null;
  /** Whether the indexes were rebuilt without a corrupt range, whose timestamps they then lack. */
  #hasUnindexedRange = false;
  /** The batches that end below this offset are deleted. Only the first segment of a log has any. */
  logStartOffset = 0;
  /** The extent of the deleted batches, once corruption made it necessary. Null if the next batch is corrupt. */
  #deleted: { readonly logStartOffset: number; readonly range: CorruptRange | null } | undefined;

  constructor(home: SegmentHome, state: SegmentState, file?: PooledFile) {
    const { context } = home;
    this.#context = context;
    this.#home = home;
    this.#settings = home.settings;
    this.baseOffset = state.baseOffset;
    this.file = file ?? context.pool.file(this.#path("log"), "open");
    this.#endOffset = state.endOffset;
    this.#sizeBytes = state.sizeBytes;
    this.#max = latestOf(state);
    this.#writtenMs = writtenMs(state) ?? context.wallClock.nowMs();
    this.#indexes = new SegmentIndexes(home, state.baseOffset);
    this.#age = new SegmentAge(context.wallClock, () => {
      this.#start();
      return this.#walk.frameAt(0);
    });
  }

  /** Creates an empty segment. None of its files may exist. */
  static create(home: SegmentHome, baseOffset: number): Segment {
    return new Segment(home, stateOfEmpty(baseOffset), home.context.pool.create(segmentPath(home, baseOffset, "log")));
  }

  /** Empties an existing segment file that has no indexes. */
  static empty(home: SegmentHome, baseOffset: number): Segment {
    const segment = new Segment(home, stateOfEmpty(baseOffset));
    if (segment.file.handle.size() > 0) segment.file.truncate(0);
    return segment;
  }

  get endOffset(): number {
    return this.#endOffset;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  get state(): SegmentState {
    return {
      baseOffset: this.baseOffset,
      endOffset: this.#endOffset,
      sizeBytes: this.#sizeBytes,
      maxTimestamp: this.#max.timestamp >= 0 ? this.#max.timestamp : this.#writtenMs,
      maxTimestampOffset: this.#max.lastOffset,
    };
  }

  /** Verifies a batch before its header is trusted. Throws a `CorruptionError` on a mismatch. */
  requireIntact(position: number, { sizeBytes }: BatchFrame): void {
    this.requireLength(position, sizeBytes);
    const batch = this.#context.allocate(sizeBytes).subarray(0, sizeBytes);
    this.file.handle.read(batch, position);
    if (!this.#context.framing.verify(batch)) {
      throw this.corruptionAt(position, "the checksum of the batch does not match");
    }
  }

  /** Throws if a batch is known to be shorter. Clients retry, and a wrong length can span the rest of the segment. */
  requireLength(position: number, sizeBytes: number): void {
    const range = this.corrupt.startingAt(position);
    if (range !== undefined && position + sizeBytes > range.endPosition) {
      throw this.corruptionAt(position, "the length of the batch is wrong");
    }
  }

  /** Whether the offset fits an index entry. */
  canIndex(offset: number): boolean {
    return offset - this.baseOffset <= INT32_MAX;
  }

  /** Number of entries that still fit the offset index. */
  get indexEntriesLeft(): number {
    return this.#indexes.entriesLeft;
  }

  /** Whether the batch must start a new segment. */
  isFullFor(batch: BatchFrame): boolean {
    if (this.#sizeBytes === 0) return false;
    return !this.hasSpaceFor(batch) || this.#age.ms() > this.#settings.segmentAgeMsMax;
  }

  /** Whether the batch fits this segment, ignoring age. */
  hasSpaceFor(batch: BatchFrame): boolean {
    if (this.#sizeBytes + batch.sizeBytes > Math.min(this.#settings.segmentBytesMax, INT32_MAX)) return false;
    return this.canIndex(batch.lastOffset) && this.indexEntriesLeft >= 1;
  }

  /**
   * Writes up to `bytesMax` more bytes of a batch at its future position. The header is left out, so that no valid
   * batch starts there before the append. Returns false when complete.
   */
  writeAhead(batch: Uint8Array, bytesMax: number): boolean {
    if (this.#ahead?.batch.deref() !== batch) this.discardAhead();
    const from = this.#ahead?.endBytes ?? this.#context.framing.headerBytes;
    const endBytes = Math.min(batch.length, from + bytesMax);
    this.#ahead ??= { batch: new WeakRef(batch), endBytes: from };
    this.file.writeAhead([batch.subarray(from, endBytes)], this.#sizeBytes + from);
    this.#ahead = { batch: this.#ahead.batch, endBytes };
    return endBytes < batch.length;
  }

  /**
   * Removes bytes written ahead for an append that did not happen, so that they neither take space nor are mistaken for
   * unknown data. Returns false if there are none.
   */
  discardAhead(): boolean {
    if (this.#ahead === null) return false;
    this.file.truncate(this.#sizeBytes);
    this.#ahead = null;
    return true;
  }

  /** Appends the batches `frames[from..to)`, whose bytes are the concatenation of `buffers`. */
  append(batches: { frames: readonly BatchFrame[]; from: number; to: number }, buffers: readonly Uint8Array[]): void {
    this.#write(buffers);
    if (this.#sizeBytes === 0) this.#age.begin();
    for (let at = batches.from; at < batches.to; at++) this.#appended(batches.frames[at]!);
    if (this.#max.timestamp < 0) this.#writtenMs = this.#context.wallClock.nowMs();
  }

  /**
   * Finds the batch that contains `offset`, which must be in `[baseOffset, endOffset)`.
   *
   * @param intactEndOffset End of the valid data. Below the segment end only during crash recovery.
   * @throws CorruptionError if the segment is corrupt.
   */
  locate(offset: number, intactEndOffset = this.#endOffset): LocatedBatch {
    if (this.logStartOffset <= this.baseOffset) return this.#locate(offset, intactEndOffset);
    return this.#despiteDeleted(() => {
      const located = this.#locate(offset, intactEndOffset);
      // The corrupt header of a deleted batch can claim offsets that are not deleted.
      if (located.frame.baseOffset < this.logStartOffset) this.requireIntact(located.position, located.frame);
      return located;
    }, intactEndOffset);
  }

  #locate(offset: number, intactEndOffset: number): LocatedBatch {
    this.#start();
    const entry = this.#indexes.offsets.lookup(offset);
    const corrupt = this.corrupt.before(offset);
    if (corrupt !== undefined && corrupt.endPosition > (entry?.position ?? 0)) {
      const { endPosition: from, endOffset } = corrupt;
      return this.#seek(offset, from, this.#frameAt(from, endOffset));
    }
    const indexed = entry && this.#walk.frameAt(entry.position);
    if (entry && indexed?.lastOffset !== entry.lastOffset) {
      this.#rebuildIndexes(intactEndOffset);
      return this.#locate(offset, intactEndOffset);
    }
    const from = entry?.position ?? 0;
    const { passed, ...located } = this.#seek(offset, from, indexed ?? this.#frameAt(from));
    if (passed - from > this.#indexes.gapBytesMax) {
      this.#indexFrom(entry ? entry.lastOffset + 1 : this.baseOffset, intactEndOffset);
    }
    return located;
  }

  /** Returns a batch from which to scan for `offset`, based on an unverified index entry. */
  anchorBefore(offset: number): BatchAnchor {
    const first = { position: 0, baseOffset: this.baseOffset };
    if (offset === this.baseOffset) return first;
    const entry = this.#indexes.offsets.lookup(offset) ?? first;
    const corrupt = this.corrupt.before(offset);
    if (corrupt === undefined || corrupt.endPosition < entry.position) return entry;
    return { position: corrupt.endPosition, baseOffset: corrupt.endOffset };
  }

  /** Returns the start of a batch at or before both the offset and the position, although the file may be corrupt. */
  batchBefore(offset: number, position: number): { offset: number; position: number } {
    const corrupt = this.corrupt.before(offset, position);
    const first = { offset: corrupt?.endOffset ?? this.baseOffset, position: corrupt?.endPosition ?? 0 };
    try {
      const { offsets } = this.#indexes;
      this.#start();
      let entry = offsets.before(Math.min(position, this.anchorBefore(offset).position));
      for (let tries = 0; entry !== null && entry.position > first.position && tries < ENTRIES_TRIED_MAX; tries++) {
        const frame = this.#walk.frameAt(entry.position);
        if (frame?.lastOffset === entry.lastOffset) return { offset: frame.baseOffset, position: entry.position };
        entry = offsets.before(entry.position - 1);
      }
    } catch (error) {
      // The scan that follows reports it.
      if (!isDataLoss(error)) throw error;
    }
    return first;
  }

  /** Replaces bytes of a corrupt range with intact batches. The file is then dirty. */
  overwrite(range: CorruptRange, batches: Uint8Array, position: number): void {
    this.file.overwrite(batches, position);
    this.corrupt.markOverwritten(range);
    if (!this.#hasUnindexedRange) return;
    // The next lookup finds that entries are missing, and adds them.
    this.#indexes.truncate(range.position, range.offset);
    this.#indexes.store();
  }

  /**
   * Finds the first batch at or after `fromOffset` whose maximum timestamp is at least `timestamp`. Returns an earlier
   * batch if the index does not help and `walkBytesMax` bytes were scanned.
   */
  firstBatchAt(timestamp: number, fromOffset: number, walkBytesMax: number): BatchFrame | undefined {
    if (this.#max.timestamp < timestamp || fromOffset >= this.#endOffset) return undefined;
    const entry = this.#despiteDeleted(() => this.#timeBefore(timestamp));
    const before = entry ?? { timestamp: -1, lastOffset: this.baseOffset - 1 };
    const start = Math.max(fromOffset, Math.min(this.#provenEnd(before), this.#endOffset - 1));
    let { position, frame } = this.locate(start);
    // The relevant index entry may belong to a batch before `fromOffset`.
    const isIndexed = start <= before.lastOffset + 1;
    const walkEnd = position + walkBytesMax;
    /** Position of the first batch that should have an entry after `before`. */
    let later: number | null = null;
    let passed = position;
    for (;;) {
      this.requireIntact(position, frame);
      const isAided = isIndexed && frame.lastOffset >= before.lastOffset;
      if (frame.maxTimestamp >= timestamp || (!isAided && position >= walkEnd)) break;
      if (isIndexed && frame.maxTimestamp > before.timestamp) later ??= position;
      passed = position;
      position += frame.sizeBytes;
      if (position >= this.#sizeBytes) return undefined;
      frame = this.#frameAt(position, frame.lastOffset + 1);
    }
    if (later !== null && passed - later > this.#indexes.gapBytesMax) this.#indexFrom(before.lastOffset + 1);
    return frame;
  }

  /**
   * Truncates the segment and its file to `offset`, a batch boundary. Reads only the data that is kept, because the
   * rest may be garbage during crash recovery.
   */
  truncateTo(offset: number): void {
    this.#ahead = null;
    const position = this.#despiteDeleted(() => this.#positionOf(offset), offset);
    this.#indexes.truncate(position, offset);
    this.truncations++;
    this.#sizeBytes = position;
    this.#endOffset = offset;
    this.logStartOffset = Math.min(this.logStartOffset, offset);
    this.#deleted = undefined;
    this.corrupt.remove(position, Number.POSITIVE_INFINITY);
    if (this.file.handle.size() > position) this.file.truncate(position);
    if (this.#max.lastOffset >= offset) this.#indexFrom(offset);
  }

  /**
   * Verifies approximately the last `tailBytes` of the segment, including checksums, except for deleted batches.
   *
   * @throws CorruptionError at the first corrupt batch.
   */
  verifyTail(tailBytes: number): void {
    if (this.logStartOffset >= this.#endOffset) return;
    const firstEntry = () => this.#indexes.offsets.before(this.#sizeBytes - tailBytes);
    let entry = firstEntry();
    this.#start();
    if (entry && this.#walk.frameAt(entry.position)?.lastOffset !== entry.lastOffset) {
      this.#rebuildIndexes();
      entry = firstEntry();
    }
    let position = entry?.position ?? 0;
    if ((entry?.lastOffset ?? this.baseOffset) < this.logStartOffset) ({ position } = this.locate(this.logStartOffset));
    let offset: number | undefined;
    while (position < this.#sizeBytes) {
      const frame = this.#frameAt(position, offset);
      this.requireIntact(position, frame);
      position += frame.sizeBytes;
      offset = frame.lastOffset + 1;
    }
    if (offset !== undefined && offset !== this.#endOffset) {
      throw this.corruptionAt(position, `found offset ${offset}, expected ${this.#endOffset}`);
    }
  }

  /** Reverts the last append by restoring the state `before`. Its bytes remain until they are overwritten. */
  undo(before: SegmentState): void {
    this.file.discardFrom(before.sizeBytes);
    this.#indexes.truncate(before.sizeBytes, before.endOffset);
    this.#sizeBytes = before.sizeBytes;
    this.#endOffset = before.endOffset;
    this.#max = latestOf(before);
  }

  /** Rebuilds the indexes from scratch. */
  #rebuildIndexes(endOffset = this.#endOffset): void {
    this.#indexes.clear();
    this.#indexFrom(this.baseOffset, endOffset);
  }

  /**
   * Rebuilds the indexes from `offset` on. Starts at the earlier batch with the largest known timestamp, so this also
   * recomputes the segment's maximum timestamp.
   *
   * @throws CorruptionError if a batch is corrupt.
   */
  #indexFrom(offset: number, endOffset = this.#endOffset): void {
    this.#despiteDeleted(() => this.#indexBatches(offset, endOffset), endOffset);
  }

  #indexBatches(offset: number, endOffset: number): void {
    const { times } = this.#indexes;
    times.truncate(offset);
    const latest = times.last();
    const start = latest && this.#batchOf(latest, endOffset);
    let position = start?.position ?? 0;
    let next = start?.frame.baseOffset ?? this.baseOffset;
    if (start) this.#indexes.truncate(position, next);
    else this.#indexes.clear();
    const max = this.#max;
    this.#max = NO_TIME;
    this.#start();
    try {
      while (next < endOffset) {
        const corrupt = this.corrupt.startingAt(position);
        if (corrupt !== undefined) {
          this.#hasUnindexedRange = true;
          if (max.timestamp > this.#max.timestamp && max.lastOffset >= next && max.lastOffset < corrupt.endOffset) {
            this.#max = max;
          }
          position = corrupt.endPosition;
          next = corrupt.endOffset;
          continue;
        }
        const frame = this.#frameAt(position, next);
        this.requireIntact(position, frame);
        this.#index(frame, position);
        position += frame.sizeBytes;
        next = frame.lastOffset + 1;
      }
    } catch (error) {
      // The log may stay in service, and retention must not see the maximum of only some batches.
      this.#max = max;
      throw error;
    }
    this.#indexes.store();
  }

  /** Replaces all index entries with those that a scan of the intact segment has collected. */
  replaceIndexes(batches: readonly IndexedBatch[]): void {
    this.#indexes.clear();
    for (const batch of batches) this.#indexes.append(batch);
    if (this.#max.timestamp >= 0) this.#indexes.times.appendLarger(this.#max);
    this.#indexes.store();
  }

  /** Writes the buffered index entries. */
  storeIndexes(): void {
    this.#indexes.store();
  }

  /** Ends appends: completes the indexes and frees their buffers. */
  seal(): void {
    this.discardAhead();
    if (this.#max.timestamp >= 0) this.#indexes.times.appendLarger(this.#max);
    this.#closeIndexes();
  }

  /** Creates the error for corruption at a position in this file. */
  corruptionAt(position: number, what: string): CorruptionError {
    return new CorruptionError("partitionQuarantined", { file: this.file.path, position }, what);
  }

  close(): void {
    this.discardAhead();
    this.truncations++;
    this.#closeIndexes();
    this.file.close();
  }

  /** Frees the space of a segment whose batches are all deleted. Afterwards, the segment can only be dropped. */
  freeSpace(): void {
    this.file.requireNoFlush();
    this.#ahead = null;
    this.truncations++;
    this.file.truncate(0);
  }

  /** Closes the files of a segment that is about to be removed. */
  drop(): void {
    this.#ahead = null;
    this.truncations++;
    this.#indexes.close();
    this.file.close();
  }

  remove(): void {
    this.drop();
    for (const kind of SEGMENT_FILE_KINDS) this.#context.disk.remove(this.#path(kind));
  }

  /** Runs `work`. If it meets corruption, marks all deleted batches as corrupt, so that walks skip them, and retries. */
  #despiteDeleted<Result>(work: () => Result, intactEndOffset = this.#endOffset): Result {
    const known = this.#deleted?.range;
    const skipped = known && this.corrupt.has(known) ? known : null;
    try {
      return work();
    } catch (error) {
      const range = error instanceof CorruptionError ? this.#deletedRange(intactEndOffset) : null;
      if (range === null || range === skipped) throw error;
      this.corrupt.add(range);
      return work();
    }
  }

  #deletedRange(intactEndOffset: number): CorruptRange | null {
    const { baseOffset, logStartOffset, sizeBytes } = this;
    if (logStartOffset <= baseOffset) return null;
    // During crash recovery, the file may already be truncated. If only deleted batches remain, it is not used.
    const endOffset = intactEndOffset > logStartOffset ? intactEndOffset : this.#endOffset;
    if (this.#deleted?.logStartOffset !== logStartOffset) {
      const trimmed = { file: this.file.handle, framing: this.#context.framing, sizeBytes, endOffset, logStartOffset };
      const end = findStartBatch(trimmed, this.batchBefore(logStartOffset - 1, sizeBytes));
      const range = end && { offset: baseOffset, position: 0, endOffset: end.offset, endPosition: end.position };
      this.#deleted = { logStartOffset, range: range?.endPosition === 0 ? null : range };
    }
    return this.#deleted.range;
  }

  #write(buffers: readonly Uint8Array[]): void {
    const first = buffers[0]!;
    const { batch, endBytes = 0 } = this.#ahead ?? {};
    if (batch?.deref() !== first) {
      this.discardAhead();
      return this.file.write(buffers, this.#sizeBytes);
    }
    SIMULATION: globalThis.chronikSometimes?.("most of a batch was written before it is appended");
    this.#ahead = null;
    this.file.write([first.subarray(0, this.#context.framing.headerBytes)], this.#sizeBytes);
    const rest = endBytes < first.length ? [first.subarray(endBytes), ...buffers.slice(1)] : buffers.slice(1);
    if (rest.length > 0) this.file.write(rest, this.#sizeBytes + endBytes);
  }

  #closeIndexes(): void {
    this.#indexes.store();
    this.#indexes.close();
  }

  get #walk(): BatchWalk {
    return this.#context.walk;
  }

  #start(): void {
    this.#walk.start(this.file, this.#sizeBytes);
  }

  #frameAt(position: number, expectedOffset = position === 0 ? this.baseOffset : undefined): BatchFrame {
    const frame = this.#walk.frameAt(position);
    if (frame === null) throw this.corruptionAt(position, "no batch starts here");
    if (expectedOffset !== undefined && frame.baseOffset !== expectedOffset) {
      throw this.corruptionAt(position, `found offset ${frame.baseOffset}, expected ${expectedOffset}`);
    }
    return frame;
  }

  /** Scans forward to the batch that contains `offset`. `passed` is the position of the preceding batch. */
  #seek(offset: number, position: number, frame: BatchFrame): LocatedBatch & { readonly passed: number } {
    let passed = position;
    while (frame.lastOffset < offset) {
      passed = position;
      position += frame.sizeBytes;
      frame = this.#frameAt(position, frame.lastOffset + 1);
    }
    if (frame.baseOffset > offset) {
      throw this.corruptionAt(position, `found offset ${frame.baseOffset}, expected ${offset}`);
    }
    return { position, frame, passed };
  }

  #appended(frame: BatchFrame): void {
    this.#index(frame, this.#sizeBytes);
    this.#sizeBytes += frame.sizeBytes;
    this.#endOffset = frame.lastOffset + 1;
  }

  #index(frame: BatchFrame, position: number): void {
    const { maxTimestamp: timestamp, lastOffset } = frame;
    if (timestamp > this.#max.timestamp) this.#max = { timestamp, lastOffset };
    this.#indexes.add(frame, position, this.#max);
  }

  /** Returns the last time index entry below `timestamp`, verified against its batch. */
  #timeBefore(timestamp: number): TimeEntry | null {
    const entry = this.#indexes.times.before(timestamp);
    if (entry === null || this.corrupt.containing(entry.lastOffset) || this.#batchOf(entry)) return entry;
    this.#rebuildIndexes();
    return this.#indexes.times.before(timestamp);
  }

  /**
   * Returns the offset up to which the entry proves that no timestamp is larger. Its own offset does not, because a
   * corrupt one can select a later batch with the same timestamp. The previous entry then has a lower one.
   */
  #provenEnd({ timestamp, lastOffset }: TimeEntry): number {
    const previous = this.#indexes.times.before(timestamp)?.lastOffset ?? -1;
    const corrupt = this.corrupt.containing(lastOffset) ?? this.corrupt.before(lastOffset);
    const end = Math.max(this.baseOffset, previous + 1, corrupt?.endOffset ?? 0);
    return Math.min(end, lastOffset + 1);
  }

  /** Returns the batch that a time index entry refers to, or null if they do not match. */
  #batchOf(entry: TimeEntry, endOffset = this.#endOffset): LocatedBatch | null {
    if (entry.lastOffset < this.baseOffset || entry.lastOffset >= endOffset) return null;
    if (this.corrupt.containing(entry.lastOffset) !== undefined) return null;
    const located = this.locate(entry.lastOffset, endOffset);
    const { position, frame } = located;
    if (frame.lastOffset === entry.lastOffset && frame.maxTimestamp === entry.timestamp) return located;
    // If the batch itself is corrupt, an index rebuilt from it would hide the corruption.
    this.requireIntact(position, frame);
    return null;
  }

  /** Returns the position of the batch boundary at `offset`. */
  #positionOf(offset: number): number {
    if (offset === this.baseOffset) return 0;
    if (offset === this.#endOffset) return this.#sizeBytes;
    const deleted = this.#deleted?.range;
    if (offset === deleted?.endOffset) return deleted.endPosition;
    const { position, frame } = this.locate(offset - 1, offset);
    if (frame.lastOffset === offset - 1) return position + frame.sizeBytes;
    throw this.corruptionAt(position, `no batch ends before offset ${offset}`);
  }

  #path(kind: SegmentFileKind): string {
    return segmentPath(this.#home, this.baseOffset, kind);
  }
}

/** Returns the time of the last write. Undefined for segments of earlier versions, and if batches have timestamps. */
function writtenMs({ sizeBytes, maxTimestamp, maxTimestampOffset }: SegmentState): number | undefined {
  if (sizeBytes === 0) return -1;
  return maxTimestampOffset < 0 && maxTimestamp >= 0 ? maxTimestamp : undefined;
}
