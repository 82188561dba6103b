import { IndexCheck, type IndexMismatch } from "../inspect/index-check.ts";
import type { CorruptRange } from "../log/corrupt-ranges.ts";
import type { JournaledLog } from "../log/journaled-log.ts";
import { OFFSET_ENTRY_BYTES } from "../log/offset-index.ts";
import type { Segment } from "../log/segment.ts";
import type { IndexedBatch } from "../log/segment-indexes.ts";
import { segmentPath } from "../log/segment-state.ts";
import { TIME_ENTRY_BYTES, type TimeEntry } from "../log/time-index.ts";
import type { BatchFrame } from "../ports.ts";
import type { Task } from "../tasks/index.ts";
import { nextIntactBatch, type ScanPosition, type SearchedSegment, splitRange } from "./next-batch.ts";
import { restoreDeleted } from "./restore-deleted.ts";
import { confirmedVerdictOf, type FileVerdict, type ScannedFile, ScanReader, verdictOf } from "./scan.ts";

/** A batch length of more than this many steps is checked against the next header before memory is allocated. */
const TRUSTED_STEPS_MAX = 16;

export interface SegmentScanOptions {
  /** Maximum size of one read. */
  readonly stepBytes: number;
  /** Called before each batch is verified. */
  readonly onProgress?: (offset: number, position: number) => void;
  /** Called after a segment's indexes were rebuilt because of this entry. */
  readonly onIndexRebuilt?: (mismatch: IndexMismatch) => void;
  /** Called after a segment that was deleted while it was open has been written again. */
  readonly onRestored?: (file: string) => void;
  /** Whether to read through the page cache, as a fetch does. The cache and the disk can differ. Default: false. */
  readonly isCached?: boolean;
}

/**
 * Verifies the batches of one segment, and rebuilds its indexes if they disagree with them. The checksum leaves out
 * four header fields. The framing rejects a wrong magic byte, a wrong length fails the checksum, and the base offset
 * and the leader epoch are compared with what the log knows.
 */
export class SegmentScan {
  readonly segment: Segment;
  /** The batch that is being verified, or that is corrupt. */
  #at: ScanPosition;
  readonly #log: JournaledLog;
  readonly #truncations: number;
  readonly #options: SegmentScanOptions;
  #mismatch: IndexMismatch | undefined;

  constructor(log: JournaledLog, segment: Segment, options: SegmentScanOptions) {
    this.#log = log;
    this.segment = segment;
    this.#truncations = segment.truncations;
    this.#options = options;
    this.#at = { offset: segment.baseOffset, position: 0 };
  }

  /** Whether the log still has this segment, and has not truncated it. */
  get isCurrent(): boolean {
    const log = this.#log;
    const segment = this.segment;
    if (log.state !== "online" || segment.truncations !== this.#truncations) return false;
    return log.store?.segmentOf(segment.baseOffset) === segment;
  }

  /** @param from Where an earlier scan stopped. It may be wrong. The indexes are checked only without it. */
  *run(from?: ScanPosition): Task<FileVerdict> {
    const first = yield* verdictOf(from === undefined ? this.#whole(null) : this.#batches(from, () => {}));
    if (first === "changed" || (first === "intact" && this.#mismatch === undefined)) return first;
    // Only a second scan is conclusive: a read can go wrong once, and a reader may have rebuilt an index.
    const known = from === undefined ? undefined : this.segment.corrupt.before(this.#at.offset);
    if (known !== undefined) return yield* verdictOf(this.#batches(endOf(known), () => {}));
    if (first !== "intact") {
      // Starting over for each corrupt batch would take quadratic time.
      const near = this.segment.batchBefore(this.#at.offset, this.#at.position);
      const confirmed = near.position > 0 ? yield* verdictOf(this.#batches(near, () => {})) : "intact";
      if (confirmed !== "intact") return confirmed;
    }
    const entries: IndexedBatch[] = [];
    const second = yield* verdictOf(this.#whole(entries));
    if (second === "intact" && this.#mismatch !== undefined) {
      SIMULATION: globalThis.chronikSometimes?.("the scrubber rebuilds an index");
      this.segment.replaceIndexes(entries);
      this.#options.onIndexRebuilt?.(this.#mismatch);
    }
    return second;
  }

  /** Verifies the batches from an indexed one before the place up to the place. */
  *runAround({ offset, position }: ScanPosition): Task<FileVerdict> {
    const from = this.segment.batchBefore(offset, position);
    return yield* confirmedVerdictOf(() => this.#batches(from, () => {}, { offset, position }));
  }

  /** See {@link restoreDeleted}. */
  restore(): boolean {
    if (!this.isCurrent || !restoreDeleted(this.#log, this.segment)) return false;
    this.#options.onRestored?.(this.segment.file.path);
    return true;
  }

  /** Determines how far the corruption extends that the scan has found. Returns null if the segment has changed. */
  *corruptRange(): Task<CorruptRange | null> {
    const { segment } = this;
    const start = this.#at;
    const known = segment.corrupt.startingAt(start.position);
    if (known !== undefined && !segment.corrupt.wasOverwritten(known)) return known;
    const { sizeBytes, endOffset } = segment;
    const searched = this.#searched();
    // The rest of an unreadable file counts as corrupt.
    let end: ScanPosition = { offset: endOffset, position: sizeBytes };
    yield* verdictOf(
      (function* () {
        end = yield* nextIntactBatch(searched, start);
      })(),
    );
    if (!this.isCurrent) return null;
    if (known?.endPosition === end.position && segment.corrupt.has(known)) return known;
    const range = { ...start, endOffset: end.offset, endPosition: end.position };
    segment.corrupt.add(range);
    return range;
  }

  /** See {@link splitRange}. An unreadable range is one part. */
  *partsOf(range: CorruptRange): Task<readonly CorruptRange[]> {
    const searched = this.#searched();
    let parts = [range];
    yield* verdictOf(
      (function* () {
        parts = yield* splitRange(searched, range);
      })(),
    );
    return parts;
  }

  #searched(): SearchedSegment {
    return {
      reader: this.#reader(this.segment.sizeBytes),
      framing: this.#log.home.context.framing,
      endOffset: this.segment.endOffset,
      isIntact: (batch, frame) => this.#problemOf(batch, frame) === null,
    };
  }

  /** @param entries If given, receives the entries that the indexes should have. */
  *#whole(entries: IndexedBatch[] | null): Task {
    const { home } = this.#log;
    const { baseOffset } = this.segment;
    this.#mismatch = undefined;
    // The indexes are read first, so that they refer only to batches that the scan will see.
    const files = new Map<string, Uint8Array>();
    yield* this.#loadIndex(files, segmentPath(home, baseOffset, "index"), OFFSET_ENTRY_BYTES);
    yield* this.#loadIndex(files, segmentPath(home, baseOffset, "timeindex"), TIME_ENTRY_BYTES);
    const check = new IndexCheck((path) => files.get(path) ?? null, { directory: home.directory, baseOffset });
    let latest: TimeEntry = { timestamp: -1, lastOffset: -1 };
    yield* this.#batches({ offset: baseOffset, position: 0 }, (position, frame) => {
      check.batch(position, frame);
      if (entries === null) return;
      const { lastOffset, maxTimestamp: timestamp } = frame;
      if (timestamp > latest.timestamp) latest = { timestamp, lastOffset };
      const isDue = position - (entries.at(-1)?.position ?? 0) > home.settings.indexIntervalBytes;
      if (isDue) entries.push({ lastOffset, position, latest });
    });
    this.#mismatch ??= check.finish(true)[0];
  }

  /** An index may be missing or incomplete, because indexes are never synced. */
  *#loadIndex(files: Map<string, Uint8Array>, path: string, entryBytes: number): Task {
    const file = this.#file(path);
    if (!file.disk.exists(path)) return;
    const verdict = yield* verdictOf(
      (function* () {
        const reader = new ScanReader(file);
        files.set(path, yield* reader.read(0, reader.sizeBytes - (reader.sizeBytes % entryBytes)));
      })(),
    );
    if (typeof verdict !== "string") this.#mismatch ??= verdict;
  }

  /** @param last The scan ends once it has passed both this offset and this position. Default: the segment's end. */
  *#batches(from: ScanPosition, onBatch: (position: number, frame: BatchFrame) => void, last?: ScanPosition): Task {
    const { framing } = this.#log.home.context;
    const { sizeBytes, endOffset, corrupt } = this.segment;
    const reader: ScanReader = this.#reader(sizeBytes);
    let { offset, position } = from;
    this.#at = from;
    while (position < sizeBytes) {
      if (last !== undefined && offset > last.offset && position > last.position) return;
      this.#options.onProgress?.(offset, position);
      const frame = framing.frame(yield* reader.read(position, framing.headerBytes), 0);
      if (frame === null) reader.corrupt(position, "no batch starts here");
      if (frame.baseOffset !== offset) reader.corrupt(position, `found offset ${frame.baseOffset}, expected ${offset}`);
      const end = position + frame.sizeBytes;
      if (frame.sizeBytes > TRUSTED_STEPS_MAX * this.#options.stepBytes && end + framing.headerBytes <= sizeBytes) {
        const next = framing.frame(yield* this.#reader(sizeBytes).read(end, framing.headerBytes), 0);
        if (next?.baseOffset !== frame.lastOffset + 1) reader.corrupt(position, `no batch follows offset ${offset}`);
      }
      const problem = this.#problemOf(yield* reader.read(position, frame.sizeBytes), frame);
      if (problem !== null) reader.corrupt(position, problem);
      onBatch(position, frame);
      if (corrupt.startingAt(position) !== undefined) corrupt.remove(position, end);
      position = end;
      offset = frame.lastOffset + 1;
      this.#at = { offset, position };
    }
    if (offset !== endOffset) reader.corrupt(position, `found offset ${offset}, expected ${endOffset}`);
    // A scan that resumes at the end reads nothing, so no read has noticed a change.
    if (!this.isCurrent) reader.corrupt(position, "the segment has changed");
  }

  #problemOf(batch: Uint8Array, { baseOffset, lastOffset, leaderEpoch }: BatchFrame): string | null {
    const log = this.#log;
    if (!log.home.context.framing.verify(batch)) {
      return `the checksum of the batch with offset ${baseOffset} does not match`;
    }
    // The epochs of deleted records are unknown, and a truncation changes the epochs before it reaches the file.
    const isEpochKnown = lastOffset >= log.logStartOffset && lastOffset < log.readableEndOffset;
    if (!isEpochKnown || leaderEpoch === log.epochAt(lastOffset)) return null;
    return `the batch with offset ${baseOffset} has unexpected leader epoch ${leaderEpoch}`;
  }

  #reader(sizeBytes: number): ScanReader {
    const { file } = this.segment;
    const { disk } = this.#log.home.context;
    // A file that is open for writing stays readable after it was deleted.
    const unsynced = () => ((file.dirty || this.#options.isCached) && disk.exists(file.path) ? file.handle : null);
    return new ScanReader({ ...this.#file(file.path), unsynced }, sizeBytes);
  }

  #file(path: string): ScannedFile {
    const { stepBytes } = this.#options;
    return { disk: this.#log.home.context.disk, path, stepBytes, isCurrent: () => this.isCurrent };
  }
}

function endOf({ endOffset, endPosition }: CorruptRange): ScanPosition {
  return { offset: endOffset, position: endPosition };
}
