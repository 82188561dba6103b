import { assert, CorruptionError, isShortage } from "../errors.ts";
import type { Replacement } from "../frames.ts";
import type { BatchFrame, VerifiedRead } from "../ports.ts";
import { isLargeBatch } from "./append-ahead.ts";
import { CachedTail } from "./cached-tail.ts";
import type { CorruptRange } from "./corrupt-ranges.ts";
import type { WrittenRun } from "./effects.ts";
import type { PooledFile } from "./file-pool.ts";
import { finishReplacement } from "./finish-replacement.ts";
import { RecentWrites } from "./recent-writes.ts";
import { Segment } from "./segment.ts";
import { loadPart, loadVerifiedPart, SegmentPart, type WantedPart } from "./segment-part.ts";
import type { SegmentHome, SegmentState } from "./segment-state.ts";
import { slice } from "./slice.ts";
import { StateSnapshots } from "./state-snapshots.ts";
import type { BatchInfo, ReadRange } from "./types.ts";

/** Number of remembered read positions, which spare sequential readers an index lookup. */
const HINTS_MAX = 8;

/** Maximum read size, except for a single larger batch. Takes about 3 ms, mostly for allocation. */
const READ_BYTES_MAX = 4 * 1024 * 1024;

/** The location of a batch. */
interface BatchLocation {
  readonly offset: number;
  readonly segment: Segment;
  readonly position: number;
}

/** A read range, with a lookup for the expected leader epoch of each offset. */
export interface StoreRange extends ReadRange {
  readonly endOffset: number;
  readonly epochAt: (offset: number) => number;
}

/**
 * The segments in one log's directory. The store is unaware of the journal: `PartitionLog` decides what it does and
 * when.
 *
 * Invariants: there is at least one segment, only the last is appended to, and segments are contiguous.
 */
export class SegmentStore {
  /** Whether directory entries were added or removed since this was last cleared. */
  directoryDirty = true;
  /** Number of segments created since the store was opened. */
  segmentsCreated = 0;
  readonly snapshots: StateSnapshots;
  /** Bytes appended since the last snapshot. Infinity forces a snapshot: after opening, and after a deletion. */
  bytesSinceSnapshot = Number.POSITIVE_INFINITY;
  readonly #home: SegmentHome;
  #segments: Segment[];
  #sizeBytes: number;
  readonly #recent: RecentWrites;
  readonly #tail: CachedTail;
  /** End of the last large batch. Reading one is slow even from cache, so reads below this use another thread. */
  #largeEndOffset = 0;
  #hints: BatchLocation[] = [];
  #nextHint = 0;
  /** Segments removed from the log whose files still exist, by base offset. */
  readonly #dropped = new Map<number, Segment>();
  #newlyDropped: Segment[] = [];

  constructor(home: SegmentHome, segments: readonly Segment[]) {
    assert(segments.length > 0, "a log has at least one segment");
    this.#home = home;
    this.snapshots = new StateSnapshots(home.context.disk, home.directory);
    this.#segments = [...segments];
    this.#sizeBytes = segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
    this.#recent = new RecentWrites(home.context.pageCache, this.endOffset);
    this.#tail = new CachedTail(home.context.tailMemory, this.endOffset);
  }

  get startOffset(): number {
    return this.#segments[0]!.baseOffset;
  }

  get endOffset(): number {
    return this.#active.endOffset;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  get states(): readonly SegmentState[] {
    return this.#segments.map((segment) => segment.state);
  }

  get openSegments(): readonly Segment[] {
    return this.#segments.filter(({ file }) => file.isOpen);
  }

  /** Whether dropped segments still await removal. See {@link takeDropped}. */
  get sweeping(): boolean {
    return this.#dropped.size > 0;
  }

  get dirtyFiles(): readonly PooledFile[] {
    return this.#segments.map((segment) => segment.file).filter((file) => file.dirty);
  }

  /** Returns the dirty files of the segments at or after this base offset. */
  dirtyFilesFrom(baseOffset: number): readonly PooledFile[] {
    const segments = this.#segments.filter((segment) => segment.baseOffset >= baseOffset);
    return segments.map((segment) => segment.file).filter((file) => file.dirty);
  }

  /**
   * Appends batches, whose bytes are the concatenation of `buffers`, and returns their locations. Appends nothing if it
   * throws.
   */
  append(frames: readonly BatchFrame[], buffers: readonly Uint8Array[]): readonly WrittenRun[] {
    const runs: WrittenRun[] = [];
    this.#home.context.pool.admit(this.#active.file);
    const count = this.#segments.length;
    const before = this.#active.state;
    try {
      let from = 0;
      let position = 0;
      while (from < frames.length) {
        if (this.#active.isFullFor(frames[from]!)) this.#roll(frames[from]!.baseOffset);
        const { to, sizeBytes } = this.#fitting(frames, from);
        const whole = from === 0 && to === frames.length;
        runs.push({ segment: this.#active.baseOffset, position: this.#active.sizeBytes, count: to - from });
        this.#active.append({ frames, from, to }, whole ? buffers : slice(buffers, position, position + sizeBytes));
        this.#recent.append(frames[from]!.baseOffset, sizeBytes);
        if (to === from + 1 && isLargeBatch(this.#home.context, sizeBytes)) this.#largeEndOffset = this.endOffset;
        this.#sizeBytes += sizeBytes;
        this.bytesSinceSnapshot += sizeBytes;
        position += sizeBytes;
        from = to;
      }
      this.#tail.append(frames, buffers);
    } catch (error) {
      for (const segment of this.#segments.splice(count)) this.#drop(segment);
      this.#sizeBytes += before.sizeBytes - this.#active.sizeBytes;
      this.#active.undo(before);
      throw error;
    }
    return runs;
  }

  /** Calls `work` on a later turn, when an append will not block on the device. */
  whenIdle(work: () => void): void {
    this.#active.file.whenIdle(this.#home.context.defer, work);
  }

  /** Writes up to `bytesMax` more bytes of the next batch at its future position. Returns false when complete. */
  writeAhead(batch: Uint8Array, bytesMax: number): boolean {
    const frame = this.#home.context.framing.frame(batch, 0);
    if (frame === null) return false;
    this.#home.context.pool.admit(this.#active.file);
    const { endOffset: baseOffset } = this;
    // Its offsets may not be stamped yet.
    const lastOffset = baseOffset + frame.lastOffset - frame.baseOffset;
    if (this.#active.isFullFor({ ...frame, baseOffset, lastOffset })) this.#roll(baseOffset);
    return this.#active.writeAhead(batch, bytesMax);
  }

  /** See `Segment.discardAhead`. */
  discardAhead(): boolean {
    return this.#active.discardAhead();
  }

  /** The base offset of the batch that contains `offset`. */
  batchStart(offset: number): number {
    const segment = this.segmentOf(offset);
    const { position, frame } = segment.locate(offset);
    segment.requireIntact(position, frame);
    return frame.baseOffset;
  }

  /** See `PartitionLog.isRecent`. */
  isRecent(offset: number): boolean {
    return offset >= this.#recent.startOffset && offset >= this.#largeEndOffset;
  }

  /** See `PartitionLog.readAhead`. `range.offset` must be below the end of the store. */
  readAhead(range: StoreRange, done: (part: SegmentPart | null) => void): void {
    const wanted = this.#wantedPart(range);
    if (wanted === null) this.#home.context.defer(() => done(null));
    else loadPart(this.#home.context, wanted, done);
  }

  /** See `PartitionLog.loadRecent`. `range.offset` must be below the end of the store. */
  loadRecent(range: StoreRange, done: (part: SegmentPart | null) => void): boolean {
    const { context } = this.#home;
    if (context.verifyingReader === undefined || (range.isShared && this.#tail.has(range.offset))) return false;
    const wanted = this.#wantedPart(range);
    return wanted !== null && loadVerifiedPart(context, wanted, done);
  }

  #wantedPart({ offset, bytesMax, owner }: StoreRange): WantedPart | null {
    const hint = this.#hintAt(offset);
    const segment = hint?.segment ?? this.segmentOf(offset);
    // A prefetch would trust the length in the header.
    if (segment.corrupt.containing(offset) !== undefined) return null;
    const from = hint ? { position: hint.position, baseOffset: offset } : segment.anchorBefore(offset);
    return { segment, offset, from, sizeBytes: Math.min(bytesMax, READ_BYTES_MAX), owner };
  }

  /** Reads whole batches from one segment. See `ReplicaLog.read`. `range.offset` must be below the end of the store. */
  read(range: StoreRange): Uint8Array {
    const { loaded } = range;
    const bytesMax = Math.min(range.bytesMax, READ_BYTES_MAX);
    const cached = range.isShared ? this.#tail.read(range.offset, range.endOffset, bytesMax, range.owner) : null;
    if (cached !== null) return cached;
    if (loaded instanceof SegmentPart && loaded.isValidFor(range.offset, this.segmentOf(range.offset))) {
      try {
        return this.#readLoaded(range, loaded);
      } catch (error) {
        // The caller owns these bytes and may have changed them, so only the file can show that the log is corrupt.
        if (!(error instanceof CorruptionError)) throw error;
      }
    }
    const { segment, position } = this.#locate(range.offset);
    const memory = range.owner ?? this.#home.context;
    let target = memory.allocate(Math.min(bytesMax, segment.sizeBytes - position));
    let sizeBytes = this.readInto(range, target);
    if (sizeBytes < 0) {
      target = memory.allocate(-sizeBytes);
      sizeBytes = this.readInto(range, target);
    }
    return target.subarray(0, sizeBytes);
  }

  /**
   * Reads into the caller's buffer. Returns the bytes read, or the negated size of the first batch if it does not fit.
   */
  readInto(range: StoreRange, target: Uint8Array): number {
    const { walk } = this.#home.context;
    const { segment, position, offset: baseOffset } = this.#locate(range.offset);
    walk.start(segment.file, segment.sizeBytes);
    const first = walk.frameAt(position);
    if (first?.baseOffset !== baseOffset || first.lastOffset < range.offset) {
      throw segment.corruptionAt(position, `the batch with offset ${range.offset} should start here`);
    }
    if (first.lastOffset >= range.endOffset) {
      segment.requireIntact(position, first);
      return 0;
    }
    segment.requireLength(position, first.sizeBytes);
    if (first.sizeBytes > target.length) return -first.sizeBytes;
    const bytesMax = Math.max(Math.min(range.bytesMax, READ_BYTES_MAX), first.sizeBytes);
    const wanted = Math.min(bytesMax, target.length, segment.sizeBytes - position);
    const read = segment.file.handle.read(target.subarray(0, wanted), position);
    if (read < wanted) throw segment.corruptionAt(position + read, "the file ends here");
    return this.#wholeBatches(
      range,
      { segment, position, offset: baseOffset },
      { bytes: target, verifiedBytes: 0 },
      wanted,
    );
  }

  #readLoaded(range: StoreRange, part: SegmentPart): Uint8Array {
    const { segment, position, first, bytes } = part;
    if (first.lastOffset >= range.endOffset) {
      segment.requireIntact(position, first);
      return bytes.subarray(0, 0);
    }
    const bytesMax = Math.max(Math.min(range.bytesMax, READ_BYTES_MAX), first.sizeBytes);
    const wanted = Math.min(bytesMax, bytes.length);
    const location = { segment, position, offset: first.baseOffset };
    return bytes.subarray(0, this.#wholeBatches(range, location, part, wanted));
  }

  /**
   * Verifies the bytes read at `location`, which start with a whole batch. Returns the length of the whole batches
   * below the end of the range and before any corruption. Throws if the first batch is corrupt.
   */
  #wholeBatches(range: StoreRange, location: BatchLocation, read: VerifiedRead, wanted: number): number {
    const { bytes: target, verifiedBytes } = read;
    const { framing } = this.#home.context;
    const { segment, position } = location;
    let end = 0;
    let { offset } = location;
    let problem: string | null = null;
    while (problem === null && end + framing.headerBytes <= wanted) {
      const frame = framing.frame(target, end);
      if (frame?.baseOffset !== offset) problem = `offset ${offset} should start here`;
      else if (frame.lastOffset >= range.endOffset || end + frame.sizeBytes > wanted) break;
      else if (end + frame.sizeBytes > verifiedBytes && !framing.verify(target.subarray(end, end + frame.sizeBytes))) {
        problem = `the checksum of the batch with offset ${offset} does not match`;
      } else if (frame.leaderEpoch !== range.epochAt(frame.lastOffset)) {
        // Kafka's checksum excludes the epoch, because leaders stamp it.
        problem = `the batch with offset ${offset} has unexpected leader epoch ${frame.leaderEpoch}`;
      } else {
        end += frame.sizeBytes;
        offset = frame.lastOffset + 1;
      }
    }
    if (problem !== null && end === 0) throw segment.corruptionAt(position, problem);
    this.#hint({ offset, segment, position: position + end });
    if (range.isShared && offset >= range.endOffset) this.#tail.readerCaughtUp(range.offset);
    return end;
  }

  /** See `LogCorruption.overwrite`. */
  overwrite(segment: Segment, range: CorruptRange, batches: Uint8Array, position: number): void {
    this.#forgetReads();
    segment.overwrite(range, batches, position);
  }

  /** Returns the segment that is stored in this file, if any. */
  segmentIn(path: string): Segment | undefined {
    return this.#segments.find(({ file }) => file.path === path);
  }

  /** See `PartitionLog.sizeBetween`. */
  sizeBetween(offset: number, endOffset: number): number {
    const segment = this.segmentOf(offset);
    if (segment !== this.#active || endOffset > segment.endOffset) return Number.POSITIVE_INFINITY;
    const cached = this.#tail.sizeBetween(offset, endOffset);
    if (cached !== null) return cached;
    const end = endOffset === segment.endOffset ? segment.sizeBytes : this.#locate(endOffset).position;
    return end - this.#locate(offset).position;
  }

  /** See `PartitionLog.offsetForTimestamp`. */
  firstBatchAt(timestamp: number, fromOffset: number, walkBytesMax: number): BatchInfo | undefined {
    for (const segment of this.#segments) {
      const frame = segment.firstBatchAt(timestamp, Math.max(fromOffset, segment.baseOffset), walkBytesMax);
      if (frame === undefined) continue;
      const { baseOffset, lastOffset, leaderEpoch, maxTimestamp } = frame;
      return { baseOffset, lastOffset, leaderEpoch, maxTimestamp };
    }
    return undefined;
  }

  /** Truncates the log to `offset`, which must be a batch boundary. */
  truncateTo(offset: number): void {
    if (offset < this.startOffset) return this.reset(offset);
    this.#home.context.pool.admit(this.#active.file);
    this.segmentOf(offset).file.requireNoFlush();
    this.#removeSnapshotsAbove(offset);
    this.#recent.truncateAt(offset);
    this.#forgetReads();
    while (this.#active.baseOffset > offset) this.#drop(this.#segments.pop()!);
    const last = this.#active;
    if (last.endOffset <= offset) return;
    const before = last.sizeBytes;
    last.truncateTo(offset);
    this.#sizeBytes -= before - last.sizeBytes;
  }

  /** Drops everything and starts again at `offset`. */
  reset(offset: number): void {
    this.#removeSnapshotsAbove(-1);
    this.#recent.truncateAt(offset);
    this.#forgetReads();
    for (const segment of this.#segments) this.#drop(segment);
    this.#segments = [this.#create(offset)];
    this.#sizeBytes = 0;
    this.directoryDirty = true;
  }

  /**
   * Removes the segments that end at or before `offset`. Starts a new segment if none would remain, or keeps the last
   * one if there is no space for that.
   */
  deleteBefore(offset: number): void {
    const next = this.#isActiveBefore(offset) ? this.#nextSegment() : null;
    if (next) this.#segments.push(next);
    this.#deleteSealedBefore(offset);
  }

  /**
   * Like {@link deleteBefore}, but empties the last segment's file if that is the only way to get space for the next.
   * A crash in between is harmless: the journal has a durable deletion of everything that the last checkpoint lists, so
   * recovery starts the log over without reading that file.
   *
   * @throws The disk's error if the next segment still cannot be created. The call must then be repeated before the
   * store is appended to, truncated or checkpointed.
   */
  forceDeleteBefore(offset: number): void {
    this.deleteBefore(offset);
    if (!this.#isActiveBefore(offset)) return;
    this.#home.context.pool.admit(this.#active.file);
    this.#forgetReads();
    this.#active.freeSpace();
    this.#segments.push(this.#create(this.endOffset));
    this.directoryDirty = true;
    this.#deleteSealedBefore(offset);
  }

  /** Whether the active segment has batches, all of which are below `offset`. */
  #isActiveBefore(offset: number): boolean {
    return offset >= this.endOffset && this.#active.sizeBytes > 0;
  }

  #deleteSealedBefore(offset: number): void {
    while (this.#segments.length > 1 && this.#segments[0]!.endOffset <= offset) {
      this.#forgetReads();
      this.#drop(this.#segments.shift()!);
      // State derived from the deleted segments can no longer be rebuilt, so force a snapshot.
      this.bytesSinceSnapshot = Number.POSITIVE_INFINITY;
    }
    const first = this.#segments[0]!;
    first.logStartOffset = Math.max(first.logStartOffset, Math.min(offset, first.endOffset));
    if (this.snapshots.removeBelow(this.startOffset)) this.directoryDirty = true;
  }

  /** Seals the active segment and starts an empty one. The active segment must not be empty. */
  roll(): void {
    this.#roll(this.endOffset);
  }

  /** Swaps in replacement segments for those with the same offsets. */
  replace(replacement: Replacement): void {
    const { segments: states } = replacement;
    const from = this.#segments.findIndex(({ baseOffset }) => baseOffset === states[0]!.baseOffset);
    const to = this.#segments.findIndex(({ endOffset }) => endOffset === states.at(-1)!.endOffset) + 1;
    assert(from >= 0 && to > from && to < this.#segments.length, "whole segments are replaced, and never the last");
    this.#forgetReads();
    for (const segment of this.#segments.slice(from, to)) this.#drop(segment);
    // These file names are reused immediately.
    for (const { baseOffset } of states) this.#removeNow(baseOffset);
    finishReplacement(this.#home, replacement);
    const { logStartOffset } = this.#segments[0]!;
    this.#segments.splice(from, to - from, ...states.map((state) => new Segment(this.#home, state)));
    this.#segments[0]!.logStartOffset = logStartOffset;
    for (const { sizeBytes } of states) this.#sizeBytes += sizeBytes;
  }

  /**
   * Returns the segments dropped since the last call. The caller removes their files gradually with
   * {@link removeDropped}, since removing thousands takes seconds. Until then, a checkpoint must not record them as
   * gone.
   */
  takeDropped(): readonly Segment[] {
    return this.#newlyDropped.splice(0);
  }

  /** Removes a dropped segment's files, unless a new segment has reused their names. */
  removeDropped(segment: Segment): void {
    if (this.#dropped.get(segment.baseOffset) === segment) this.#removeNow(segment.baseOffset);
  }

  /** Removes the files of all dropped segments synchronously, for startup and shutdown. */
  sweepNow(): void {
    this.#newlyDropped = [];
    for (const baseOffset of [...this.#dropped.keys()]) this.#removeNow(baseOffset);
  }

  /** Removes obsolete snapshots up to a checkpointed offset. */
  pruneSnapshots(coveredEndOffset: number): void {
    const sealed = this.#segments.slice(0, -1).map(({ endOffset }) => endOffset);
    if (this.snapshots.prune(coveredEndOffset, sealed)) this.directoryDirty = true;
  }

  /** Snapshots past `offset` describe data that is, or soon will be, no longer in the log. */
  #removeSnapshotsAbove(offset: number): void {
    if (!this.snapshots.removeAbove(offset)) return;
    this.directoryDirty = true;
    this.bytesSinceSnapshot = Number.POSITIVE_INFINITY;
  }

  storeIndexes(): void {
    this.#active.storeIndexes();
  }

  /** Writes the buffered data of all segments synchronously. */
  flushNow(): void {
    for (const file of this.dirtyFiles) file.flushNow();
  }

  /**
   * Discards buffered data, and leaves dropped segments on disk. The next startup replays the former and removes the
   * latter, or the whole directory is removed.
   */
  close(): void {
    this.#forgetReads();
    for (const segment of this.#segments) segment.close();
    this.#dropped.clear();
  }

  /** Syncs and closes the files, for a log that no checkpoint will sync later. */
  settleNow(): void {
    this.sweepNow();
    for (const file of this.dirtyFiles) file.handle.datasyncNow();
    this.close();
    this.#home.context.disk.syncFolderNow(this.#home.directory);
  }

  get #active(): Segment {
    return this.#segments[this.#segments.length - 1]!;
  }

  #roll(baseOffset: number): void {
    SIMULATION: globalThis.chronikSometimes?.("a segment is full");
    this.#active.seal();
    this.#segments.push(this.#create(baseOffset));
    this.directoryDirty = true;
  }

  /** Returns null if there is no space for a new segment, in which case the last one must stay. */
  #nextSegment(): Segment | null {
    try {
      const next = this.#create(this.endOffset);
      this.directoryDirty = true;
      return next;
    } catch (error) {
      if (isShortage(error)) return null;
      throw error;
    }
  }

  /** Determines how many batches, starting at `from`, fit the active segment. The first always does. */
  #fitting(frames: readonly BatchFrame[], from: number): { to: number; sizeBytes: number } {
    const { segmentBytesMax, indexIntervalBytes } = this.#home.settings;
    const active = this.#active;
    const indexEntriesAtMost = (batches: number, bytes: number) =>
      Math.min(batches, 1 + Math.floor(bytes / (indexIntervalBytes + 1)));
    let sizeBytes = 0;
    let to = from;
    for (; to < frames.length; to++) {
      const frame = frames[to]!;
      const fits =
        active.sizeBytes + sizeBytes + frame.sizeBytes <= segmentBytesMax &&
        active.canIndex(frame.lastOffset) &&
        indexEntriesAtMost(to + 1 - from, sizeBytes + frame.sizeBytes) <= active.indexEntriesLeft;
      if (to > from && !fits) break;
      sizeBytes += frame.sizeBytes;
    }
    return { to, sizeBytes };
  }

  #drop(segment: Segment): void {
    this.#sizeBytes -= segment.sizeBytes;
    segment.drop();
    this.#dropped.set(segment.baseOffset, segment);
    this.#newlyDropped.push(segment);
  }

  #create(baseOffset: number): Segment {
    this.#removeNow(baseOffset);
    this.segmentsCreated++;
    return Segment.create(this.#home, baseOffset);
  }

  #removeNow(baseOffset: number): void {
    const dropped = this.#dropped.get(baseOffset);
    if (dropped === undefined) return;
    dropped.remove();
    this.#dropped.delete(baseOffset);
    this.directoryDirty = true;
  }

  #locate(offset: number): BatchLocation {
    const hint = this.#hintAt(offset);
    if (hint !== undefined) return hint;
    const segment = this.segmentOf(offset);
    const { position, frame } = segment.locate(offset);
    return { offset: frame.baseOffset, segment, position };
  }

  #hintAt(offset: number): BatchLocation | undefined {
    for (const hint of this.#hints) {
      if (hint.offset === offset && hint.position < hint.segment.sizeBytes) return hint;
    }
    return undefined;
  }

  #hint(hint: BatchLocation): void {
    this.#hints[this.#nextHint] = hint;
    this.#nextHint = (this.#nextHint + 1) % HINTS_MAX;
  }

  /** Must precede every change of the segments other than an append. */
  #forgetReads(): void {
    this.#tail.clear();
    this.#hints = [];
    this.#nextHint = 0;
  }

  /** Returns the segment that contains `offset`, or the nearest one. */
  segmentOf(offset: number): Segment {
    let low = 0;
    let high = this.#segments.length - 1;
    if (offset >= this.#segments[high]!.baseOffset) return this.#segments[high]!;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.#segments[middle]!.baseOffset <= offset) low = middle;
      else high = middle - 1;
    }
    return this.#segments[low]!;
  }
}
