import { DamageError } from "../errors.ts";
import type { BatchFrame } from "../ports.ts";
import type { BatchWalk } from "./batch-walk.ts";
import type { PooledFile } from "./file-pool.ts";
import { SEGMENT_FILE_KINDS, type SegmentFileKind } from "./kafka-files.ts";
import { SegmentAge } from "./segment-age.ts";
import type { SegmentContext } from "./segment-context.ts";
import { SegmentIndexes } from "./segment-indexes.ts";
import { type SegmentHome, type SegmentState, segmentPath, stateOfEmpty } from "./segment-state.ts";
import type { TimeEntry } from "./time-index.ts";
import type { LogSettings } from "./types.ts";

/** Where a batch starts, and its header. */
interface Place {
  readonly position: number;
  readonly frame: BatchFrame;
}

/** Relative offsets and positions have four bytes with a sign in Kafka's files. */
const INT32_MAX = 2 ** 31 - 1;
const NO_TIME: TimeEntry = { timestamp: -1, lastOffset: -1 };
const UNVERIFIED = Number.POSITIVE_INFINITY;

/**
 * One segment of a log: the `.log` file and its two indexes.
 *
 * Invariants:
 * - The file holds whole batches from `baseOffset` to `endOffset` without a gap in `[0, sizeBytes)`. What lies beyond is
 *   left over from a write that failed or was cut, and is written over.
 * - An index entry is a hint: it is compared with the batch it points at before it is used. Where it is wrong, or entries are
 *   missing that a power cut took, the indexes are made again from there. So they need no sync.
 * - `maxTimestamp` is no hint: how long records are kept rests on it. It comes from batches that were verified.
 */
export class Segment {
  readonly baseOffset: number;
  readonly file: PooledFile;
  readonly #context: SegmentContext;
  readonly #home: SegmentHome;
  readonly #settings: LogSettings;
  #endOffset: number;
  #sizeBytes: number;
  #max: TimeEntry;
  /** When the last batch was written, by the wall clock, while none has a timestamp: so old are the records then, as in Kafka. */
  #writtenMs: number;
  readonly #indexes: SegmentIndexes;
  readonly #age: SegmentAge;
  /** How often the segment was cut or closed: what was read before the last time may not be there any more. */
  cuts = 0;
  /** What is appended next, and how much of it lies behind the end already. */
  #ahead: { readonly batch: WeakRef<Uint8Array>; readonly endBytes: number } | null = null;
  /** Bytes from here on were written in this life of the process; those before are verified when they are read. */
  #writtenFrom: number;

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
    this.#writtenFrom = state.sizeBytes;
    this.#indexes = new SegmentIndexes(home, state.baseOffset);
    this.#age = new SegmentAge(context.wallClock, () => {
      this.#start();
      return this.#walk.frameAt(0);
    });
  }

  /** Makes an empty segment; no file of it may exist. */
  static create(home: SegmentHome, baseOffset: number): Segment {
    return new Segment(home, stateOfEmpty(baseOffset), home.context.pool.create(segmentPath(home, baseOffset, "log")));
  }

  /** Makes a segment empty whose file is there, and which has no indexes. */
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

  /** Whether bytes at `position` were there before this process, and may have rotted since they were checked. */
  isCold(position: number): boolean {
    return position < this.#writtenFrom;
  }

  /** Before something is concluded from a header: throws a `DamageError` where the batch may have rotted, and has. */
  requireIntact(position: number, frame: BatchFrame): void {
    if (this.isCold(position)) this.#verify(position, frame);
  }

  /** Whether an index entry has room for the offset. */
  canIndex(offset: number): boolean {
    return offset - this.baseOffset <= INT32_MAX;
  }

  /** How many more entries the offset index may have. */
  get indexRoom(): number {
    return this.#indexes.room;
  }

  /** Whether the batch must go to a segment of its own. */
  isFullFor(batch: BatchFrame): boolean {
    if (this.#sizeBytes === 0) return false;
    return !this.hasRoomFor(batch) || this.#age.withMs(batch) > this.#settings.segmentAgeMsMax;
  }

  /** Whether the batch may be in one segment with what is there, however old that is. */
  hasRoomFor(batch: BatchFrame): boolean {
    if (this.#sizeBytes + batch.sizeBytes > Math.min(this.#settings.segmentBytesMax, INT32_MAX)) return false;
    return this.canIndex(batch.lastOffset) && this.indexRoom >= 1;
  }

  /** Whether the batch may come behind one that is not appended yet, as far as their age goes. */
  isYoungFor(batch: BatchFrame, first: BatchFrame): boolean {
    if (this.#sizeBytes > 0) return this.#age.withMs(batch) <= this.#settings.segmentAgeMsMax;
    return first.maxTimestamp < 0 || batch.maxTimestamp - first.maxTimestamp <= this.#settings.segmentAgeMsMax;
  }

  /**
   * Writes so much more of a batch where it will lie once it is appended, all but its header: so no batch starts there until then. False when all of
   * it is there.
   */
  writeAhead(batch: Uint8Array, bytesMax: number): boolean {
    if (this.#ahead?.batch.deref() !== batch) this.#dropAhead();
    const from = this.#ahead?.endBytes ?? this.#context.framing.headerBytes;
    const endBytes = Math.min(batch.length, from + bytesMax);
    this.#ahead ??= { batch: new WeakRef(batch), endBytes: from };
    this.file.writeAhead([batch.subarray(from, endBytes)], this.#sizeBytes + from);
    this.#ahead = { batch: this.#ahead.batch, endBytes };
    return endBytes < batch.length;
  }

  /** Appends the batches `frames[from..to)`, whose bytes are `buffers` one after the other. */
  append(batches: { frames: readonly BatchFrame[]; from: number; to: number }, buffers: readonly Uint8Array[]): void {
    this.#write(buffers);
    if (this.#sizeBytes === 0) this.#age.begin(batches.frames[batches.from]!);
    else this.#age.continue();
    for (let at = batches.from; at < batches.to; at++) this.#appended(batches.frames[at]!);
    if (this.#max.timestamp < 0) this.#writtenMs = this.#context.wallClock.nowMs();
  }

  /**
   * Where the batch that contains `offset` starts, and its header. `offset` must be in `[baseOffset, endOffset)`.
   *
   * @param intactEndOffset Up to where the file holds what it should. Less than all only while a crash is recovered.
   * @throws DamageError where the segment does not hold what it should.
   */
  locate(offset: number, intactEndOffset = this.#endOffset): Place {
    this.#start();
    const entry = this.#indexes.offsets.lookup(offset);
    const indexed = entry && this.#walk.frameAt(entry.position);
    if (entry && indexed?.lastOffset !== entry.lastOffset) {
      this.#indexAnew(intactEndOffset);
      return this.locate(offset, intactEndOffset);
    }
    const from = entry?.position ?? 0;
    const { passed, ...place } = this.#seek(offset, from, indexed ?? this.#frameAt(from));
    if (passed - from > this.#indexes.gapBytesMax) {
      this.#indexFrom(entry ? entry.lastOffset + 1 : this.baseOffset, intactEndOffset);
    }
    return place;
  }

  /** Where to begin to look for the batch with `offset`, by an index entry that nobody has checked. */
  positionBefore(offset: number): number {
    return offset === this.baseOffset ? 0 : (this.#indexes.offsets.lookup(offset)?.position ?? 0);
  }

  /**
   * The first batch at or after `fromOffset` whose largest timestamp is `timestamp` or larger; an earlier one where the index cannot help to find it, and
   * `walkBytesMax` were passed.
   */
  firstBatchAt(timestamp: number, fromOffset: number, walkBytesMax: number): BatchFrame | undefined {
    if (this.#max.timestamp < timestamp || fromOffset >= this.#endOffset) return undefined;
    const before = this.#timeBefore(timestamp) ?? { timestamp: -1, lastOffset: this.baseOffset - 1 };
    const start = Math.max(fromOffset, Math.min(before.lastOffset + 1, this.#endOffset - 1));
    let { position, frame } = this.locate(start);
    // The entry that leads to the batch may be of one before `fromOffset`.
    const isIndexed = start <= before.lastOffset + 1;
    const walkEnd = isIndexed ? Number.POSITIVE_INFINITY : position + walkBytesMax;
    /** The first batch that an entry after `before` should be for. */
    let later: number | null = null;
    let passed = position;
    for (;;) {
      this.requireIntact(position, frame);
      if (frame.maxTimestamp >= timestamp || position >= walkEnd) break;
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
   * Cuts the segment at `offset`, where a batch starts or the segment ends; also what the file has beyond. Looks only at what
   * is kept: what lies beyond may be anything while a crash is recovered.
   */
  truncateTo(offset: number): void {
    this.#ahead = null;
    const position = this.#positionOf(offset);
    this.#indexes.truncate(position, offset);
    this.cuts++;
    this.#sizeBytes = position;
    this.#endOffset = offset;
    this.#writtenFrom = Math.min(this.#writtenFrom, position);
    if (this.file.handle.size() > position) this.file.truncate(position);
    if (this.#max.lastOffset >= offset) this.#indexFrom(offset);
  }

  /**
   * Verifies about the last `tailBytes` of the segment, checksums included.
   *
   * @throws DamageError at the first batch that is not what was written.
   */
  verifyTail(tailBytes: number): void {
    const { offsets } = this.#indexes;
    const entry = offsets.before(this.#sizeBytes - tailBytes);
    this.#start();
    let position = entry?.position ?? 0;
    if (entry && this.#walk.frameAt(position)?.lastOffset !== entry.lastOffset) {
      this.#indexAnew();
      position = offsets.before(this.#sizeBytes - tailBytes)?.position ?? 0;
    }
    let offset: number | undefined;
    while (position < this.#sizeBytes) {
      const frame = this.#frameAt(position, offset);
      this.#verify(position, frame);
      position += frame.sizeBytes;
      offset = frame.lastOffset + 1;
    }
    if (offset !== undefined && offset !== this.#endOffset) {
      throw this.damage(position, `offset ${offset} is where ${this.#endOffset} should be`);
    }
  }

  /** Takes back the last append, of which `before` is the state before. The bytes stay until they are written over. */
  undo(before: SegmentState): void {
    this.#indexes.truncate(before.sizeBytes, before.endOffset);
    this.#sizeBytes = before.sizeBytes;
    this.#endOffset = before.endOffset;
    this.#max = latestOf(before);
  }

  /** Makes the indexes again where they hold something wrong. */
  #indexAnew(endOffset = this.#endOffset): void {
    this.#indexes.clear();
    this.#indexFrom(this.baseOffset, endOffset);
  }

  /**
   * Makes the indexes again where they hold nothing from an offset on. They go on from the batch that is known to be the latest
   * before it: so the largest timestamp of the segment is known, too, when this is done.
   *
   * @throws DamageError where the batches are not what was written.
   */
  #indexFrom(offset: number, endOffset = this.#endOffset): void {
    const { times } = this.#indexes;
    times.truncate(offset);
    const latest = times.last();
    const start = latest && this.#placeOf(latest, endOffset);
    let position = start?.position ?? 0;
    let next = start?.frame.baseOffset ?? this.baseOffset;
    if (start) this.#indexes.truncate(position, next);
    else this.#indexes.clear();
    this.#max = NO_TIME;
    this.#start();
    while (next < endOffset) {
      const frame = this.#frameAt(position, next);
      this.requireIntact(position, frame);
      this.#index(frame, position);
      position += frame.sizeBytes;
      next = frame.lastOffset + 1;
    }
    this.#indexes.store();
  }

  /** Writes what the indexes hold in memory only. */
  storeIndexes(): void {
    this.#indexes.store();
  }

  /** Nothing is appended any more: completes the indexes and gives their memory back. */
  seal(): void {
    this.#dropAhead();
    if (this.#max.timestamp >= 0) this.#indexes.times.appendLarger(this.#max);
    this.#writtenFrom = UNVERIFIED;
    this.#closeIndexes();
  }

  /** The error for something in the file that should not be there. */
  damage(position: number, what: string): DamageError {
    return new DamageError("partitionQuarantined", { file: this.file.path, position }, what);
  }

  close(): void {
    this.#dropAhead();
    this.cuts++;
    this.#closeIndexes();
    this.file.close();
  }

  /** Nobody reads or writes it any more: its files are closed, and wait to be removed. */
  drop(): void {
    this.cuts++;
    this.#indexes.close();
    this.file.close();
  }

  remove(): void {
    this.drop();
    for (const kind of SEGMENT_FILE_KINDS) this.#context.disk.remove(this.#path(kind));
  }

  #write(buffers: readonly Uint8Array[]): void {
    const first = buffers[0]!;
    const { batch, endBytes = 0 } = this.#ahead ?? {};
    if (batch?.deref() !== first) {
      this.#dropAhead();
      return this.file.write(buffers, this.#sizeBytes);
    }
    SIMULATION: globalThis.chronikSometimes?.("most of a batch was written before it is appended");
    this.#ahead = null;
    this.file.write([first.subarray(0, this.#context.framing.headerBytes)], this.#sizeBytes);
    const rest = endBytes < first.length ? [first.subarray(endBytes), ...buffers.slice(1)] : buffers.slice(1);
    if (rest.length > 0) this.file.write(rest, this.#sizeBytes + endBytes);
  }

  /** What was expected is not appended: it must not be taken for something that somebody else has put there. */
  #dropAhead(): void {
    if (this.#ahead === null) return;
    this.#ahead = null;
    this.file.truncate(this.#sizeBytes);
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
    if (frame === null) throw this.damage(position, "no batch starts here");
    if (expectedOffset !== undefined && frame.baseOffset !== expectedOffset) {
      throw this.damage(position, `offset ${frame.baseOffset} is where ${expectedOffset} should be`);
    }
    return frame;
  }

  #verify(position: number, { sizeBytes }: BatchFrame): void {
    const batch = this.#context.allocate(sizeBytes).subarray(0, sizeBytes);
    this.file.handle.read(batch, position);
    if (!this.#context.framing.verify(batch)) throw this.damage(position, "the checksum of the batch does not match");
  }

  /** Goes on to the batch that holds `offset`; `passed` is where the last one before it starts. */
  #seek(offset: number, position: number, frame: BatchFrame): Place & { readonly passed: number } {
    let passed = position;
    while (frame.lastOffset < offset) {
      passed = position;
      position += frame.sizeBytes;
      frame = this.#frameAt(position, frame.lastOffset + 1);
    }
    if (frame.baseOffset > offset)
      throw this.damage(position, `offset ${frame.baseOffset} is where ${offset} should be`);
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

  /** The time index's entry, once the batch it names is seen to be what it says. */
  #timeBefore(timestamp: number): TimeEntry | null {
    const entry = this.#indexes.times.before(timestamp);
    if (entry === null || this.#placeOf(entry)) return entry;
    this.#indexAnew();
    return this.#indexes.times.before(timestamp);
  }

  /** The batch that an entry of the time index is of; null where it is not what the entry says. */
  #placeOf(entry: TimeEntry, endOffset = this.#endOffset): Place | null {
    if (entry.lastOffset < this.baseOffset || entry.lastOffset >= endOffset) return null;
    const place = this.locate(entry.lastOffset, endOffset);
    const { position, frame } = place;
    if (frame.lastOffset === entry.lastOffset && frame.maxTimestamp === entry.timestamp) return place;
    // Where it is the batch that is wrong, an index made from it would lead around the damage.
    this.requireIntact(position, frame);
    return null;
  }

  /** Where a batch with this base offset starts, or would. */
  #positionOf(offset: number): number {
    if (offset === this.baseOffset) return 0;
    if (offset === this.#endOffset) return this.#sizeBytes;
    const { position, frame } = this.locate(offset - 1, offset);
    if (frame.lastOffset === offset - 1) return position + frame.sizeBytes;
    throw this.damage(position, `no batch ends before offset ${offset}`);
  }

  #path(kind: SegmentFileKind): string {
    return segmentPath(this.#home, this.baseOffset, kind);
  }
}

function latestOf({ maxTimestamp: timestamp, maxTimestampOffset: lastOffset }: SegmentState): TimeEntry {
  return lastOffset < 0 ? NO_TIME : { timestamp, lastOffset };
}

/** When its last batch was written; undefined where that is not known: of segments of earlier versions, and where it did not matter. */
function writtenMs({ sizeBytes, maxTimestamp, maxTimestampOffset }: SegmentState): number | undefined {
  if (sizeBytes === 0) return -1;
  return maxTimestampOffset < 0 && maxTimestamp >= 0 ? maxTimestamp : undefined;
}
