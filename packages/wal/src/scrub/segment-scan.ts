import { IndexCheck, type IndexMismatch } from "../inspect/index-check.ts";
import type { JournaledLog } from "../log/journaled-log.ts";
import { OFFSET_ENTRY_BYTES } from "../log/offset-index.ts";
import type { Segment } from "../log/segment.ts";
import type { IndexedBatch } from "../log/segment-indexes.ts";
import { segmentPath } from "../log/segment-state.ts";
import { TIME_ENTRY_BYTES, type TimeEntry } from "../log/time-index.ts";
import type { BatchFrame } from "../ports.ts";
import { type FileVerdict, type Scan, type ScannedFile, ScanReader, verdictOf } from "./scan.ts";

/** A batch length of more than this many steps is checked against the next header before memory is allocated. */
const TRUSTED_STEPS_MAX = 16;

/** The start of a batch in its segment. */
export interface ScanPosition {
  readonly offset: number;
  /** Bytes from the start of the segment file. */
  readonly position: number;
}

export interface SegmentScanOptions {
  /** Maximum size of one read. */
  readonly stepBytes: number;
  /** Called before each batch is verified. */
  readonly onProgress?: (offset: number, position: number) => void;
  /** Called after a segment's indexes were rebuilt because of this entry. */
  readonly onIndexRebuilt: (mismatch: IndexMismatch) => void;
}

/**
 * Verifies the batches of one segment, and rebuilds its indexes if they disagree with them. The checksum leaves out
 * four header fields. The framing rejects a wrong magic byte, a wrong length fails the checksum, and the base offset
 * and the leader epoch are compared with what the log knows.
 */
export class SegmentScan {
  /** The offset of the batch that is being verified, or that is corrupt. */
  offset: number;
  readonly #log: JournaledLog;
  readonly #segment: Segment;
  readonly #truncations: number;
  readonly #options: SegmentScanOptions;
  #mismatch: IndexMismatch | undefined;

  constructor(log: JournaledLog, segment: Segment, options: SegmentScanOptions) {
    this.#log = log;
    this.#segment = segment;
    this.#truncations = segment.truncations;
    this.#options = options;
    this.offset = segment.baseOffset;
  }

  /** Whether the log still has this segment, and has not truncated it. */
  get isCurrent(): boolean {
    const log = this.#log;
    const segment = this.#segment;
    if (log.state !== "online" || segment.truncations !== this.#truncations) return false;
    return log.store?.segmentOf(segment.baseOffset) === segment;
  }

  /** @param from Where an earlier scan stopped. It may be wrong. The indexes are checked only without it. */
  *run(from?: ScanPosition): Scan<FileVerdict> {
    const first = yield* verdictOf(from === undefined ? this.#whole(null) : this.#batches(from, () => {}));
    if (first === "changed" || (first === "intact" && this.#mismatch === undefined)) return first;
    // Only a second scan from the start is conclusive: a read can go wrong once, and a reader may have rebuilt an index.
    const entries: IndexedBatch[] = [];
    const second = yield* verdictOf(this.#whole(entries));
    if (second === "intact" && this.#mismatch !== undefined) {
      SIMULATION: globalThis.chronikSometimes?.("the scrubber rebuilds an index");
      this.#segment.replaceIndexes(entries);
      this.#options.onIndexRebuilt(this.#mismatch);
    }
    return second;
  }

  /** @param entries If given, receives the entries that the indexes should have. */
  *#whole(entries: IndexedBatch[] | null): Scan<void> {
    const { home } = this.#log;
    const { baseOffset } = this.#segment;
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
  *#loadIndex(files: Map<string, Uint8Array>, path: string, entryBytes: number): Scan<void> {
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

  *#batches(from: ScanPosition, onBatch: (position: number, frame: BatchFrame) => void): Scan<void> {
    const log = this.#log;
    const { framing } = log.home.context;
    const { file: pooled, sizeBytes, endOffset } = this.#segment;
    const file = { ...this.#file(pooled.path), unsynced: () => (pooled.dirty ? pooled.handle : null) };
    const reader: ScanReader = new ScanReader(file, sizeBytes);
    let { position } = from;
    this.offset = from.offset;
    while (position < sizeBytes) {
      const { offset } = this;
      this.#options.onProgress?.(offset, position);
      const frame = framing.frame(yield* reader.read(position, framing.headerBytes), 0);
      if (frame === null) reader.corrupt(position, "no batch starts here");
      if (frame.baseOffset !== offset) reader.corrupt(position, `found offset ${frame.baseOffset}, expected ${offset}`);
      const end = position + frame.sizeBytes;
      if (frame.sizeBytes > TRUSTED_STEPS_MAX * file.stepBytes && end + framing.headerBytes <= sizeBytes) {
        const next = framing.frame(yield* new ScanReader(file, sizeBytes).read(end, framing.headerBytes), 0);
        if (next?.baseOffset !== frame.lastOffset + 1) reader.corrupt(position, `no batch follows offset ${offset}`);
      }
      const problem = this.#problemOf(yield* reader.read(position, frame.sizeBytes), frame);
      if (problem !== null) reader.corrupt(position, problem);
      onBatch(position, frame);
      position = end;
      this.offset = frame.lastOffset + 1;
    }
    if (this.offset !== endOffset) reader.corrupt(position, `found offset ${this.offset}, expected ${endOffset}`);
    // A scan that resumes at the end reads nothing, so no read has noticed a change.
    if (!this.isCurrent) reader.corrupt(position, "the segment has changed");
  }

  #problemOf(batch: Uint8Array, { baseOffset, lastOffset, leaderEpoch }: BatchFrame): string | null {
    const log = this.#log;
    // Deleted records are never read again.
    if (lastOffset < log.logStartOffset) return null;
    if (!log.home.context.framing.verify(batch)) {
      return `the checksum of the batch with offset ${baseOffset} does not match`;
    }
    // A truncation changes the epochs before it reaches the file.
    if (lastOffset >= log.readableEndOffset || leaderEpoch === log.epochAt(lastOffset)) return null;
    return `the batch with offset ${baseOffset} has unexpected leader epoch ${leaderEpoch}`;
  }

  #file(path: string): ScannedFile {
    const { stepBytes } = this.#options;
    return { disk: this.#log.home.context.disk, path, stepBytes, isCurrent: () => this.isCurrent };
  }
}
