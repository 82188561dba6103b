import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { readFile, withFile } from "../file-io.ts";
import { requireOptions, requireVisitor } from "../input/options.ts";
import { requireDisk, requireFraming } from "../input/ports.ts";
import { WindowReader } from "../journal/window-reader.ts";
import { replacementSuffix, segmentFileName } from "../log/kafka-files.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { BatchFrame, BatchFraming, Disk } from "../ports.ts";
import { IndexCheck } from "./index-check.ts";
import { type SegmentLimits, SegmentWalk, type WalkEvents } from "./segment-walk.ts";
import { corruptInPlace, type StoredLog } from "./wal-directory.ts";

const WINDOW_BYTES = 1024 * 1024;

/** One segment of a log, with the sizes of its indexes. */
export interface SegmentReport {
  readonly file: string;
  readonly baseOffset: number;
  readonly sizeBytes: number;
  /** Number of entries in the index file, or null if the file does not exist. */
  readonly offsetIndexEntries: number | null;
  readonly timeIndexEntries: number | null;
}

/** One batch of a segment, with its location and the result of its verification. */
export interface BatchReport {
  readonly file: string;
  readonly position: number;
  readonly frame: BatchFrame;
  /** Whether the checksum matches. */
  readonly intact: boolean;
  /** Whether a checkpoint covers the batch. If not, recovery rewrites it. */
  readonly vouched: boolean;
  /** The whole batch. Valid during the call only. */
  readonly bytes: Uint8Array;
}

/**
 * A problem found in a log. The severity is one of:
 * - `damage`: required data is missing or corrupt. The log is quarantined when that data is read.
 * - `note`: something that recovery repairs automatically.
 */
export interface LogFinding {
  readonly severity: "damage" | "note";
  readonly file: string;
  /** Bytes from the start of the file. */
  readonly position: number;
  readonly reason: string;
}

/** The point at which to truncate a log so that only intact data remains. */
export interface TruncationPoint {
  /** The log end offset after truncation. */
  readonly offset: number;
  /** Base offset of the segment that contains the point. */
  readonly baseOffset: number;
  /** Byte position in that segment's file. */
  readonly position: number;
}

/** The result of {@link inspectLog}: the log's totals and its first corruption. */
export interface LogReport {
  readonly segments: number;
  /** Number of complete batches, including corrupt ones. */
  readonly batches: number;
  readonly sizeBytes: number;
  /** Offset after the last complete batch, or the base offset of the first segment if there is none. */
  readonly endOffset: number;
  readonly damages: number;
  readonly notes: number;
  /** The point just before the first corruption, or null if there is none. */
  readonly firstDamage: TruncationPoint | null;
}

/** Callbacks that receive the segments, batches and findings of {@link inspectLog}. */
export interface LogVisitor {
  /** Called for each segment. */
  segment?(segment: SegmentReport): void;
  /** Called after any findings for the batch. */
  batch?(batch: BatchReport): void;
  /** Called for each problem that the inspection finds. */
  finding?(finding: LogFinding): void;
}

/** Selects the log that {@link inspectLog} reads. */
export interface InspectLogOptions extends DirectoryOption {
  readonly disk: Disk;
  readonly framing: BatchFraming;
  /** Absolute path of the log directory. */
  readonly directory: string;
  /** The log according to the checkpoint and the journal. Without it, only the directory's contents are used. */
  readonly stored?: StoredLog;
}

/**
 * Reads all batches and both indexes of one log and verifies every checksum, without changing anything. Corruption is
 * reported, not thrown, and the scan continues at the next intact batch.
 *
 * If the log is in use, the last batch may appear truncated and segments may appear or disappear. Retry to confirm.
 *
 * @throws The disk's error if a file cannot be read.
 */
export function inspectLog(inspection: InspectLogOptions, visitor: LogVisitor = {}): LogReport {
  requireOptions("the options of inspectLog", inspection, ["disk", "framing", "directory", "stored"]);
  requireDisk(inspection.disk);
  requireFraming(inspection.framing);
  requireVisitor(visitor, ["segment", "batch", "finding"]);
  return new LogInspector(inspection, visitor).inspect();
}

class LogInspector {
  readonly #init: InspectLogOptions;
  readonly #directory: string;
  readonly #visitor: LogVisitor;
  #segments = 0;
  #batches = 0;
  #sizeBytes = 0;
  #corruptions = 0;
  #notes = 0;
  #firstCorruption: TruncationPoint | null = null;
  /** Expected base offset of the next segment, or null before the first. */
  #offset: number | null = null;
  /** The end of the last batch read. */
  #point: TruncationPoint = { offset: 0, baseOffset: 0, position: 0 };

  constructor(init: InspectLogOptions, visitor: LogVisitor) {
    this.#init = init;
    this.#directory = directoryOf(init);
    this.#visitor = visitor;
  }

  inspect(): LogReport {
    const { disk, stored } = this.#init;
    const checkpointed = new Map(stored?.vouched.segments.map((state) => [state.baseOffset, state]));
    const onDisk = disk.list(this.#directory).flatMap((name) => /^(\d{20})\.log$/.exec(name)?.[1] ?? []);
    const baseOffsets = [...new Set([...checkpointed.keys(), ...onDisk.map(Number)])].sort((a, b) => a - b);
    const last = baseOffsets.at(-1);
    for (const baseOffset of baseOffsets) {
      const state = checkpointed.get(baseOffset);
      const path = this.#pathOf(baseOffset);
      if (stored && !state && baseOffset < stored.vouched.endOffset) {
        this.#found(
          "note",
          { file: path, position: 0 },
          "the segment is not part of the log; the next startup removes it or sets it aside",
        );
        continue;
      }
      this.#follows(baseOffset, path, stored === undefined || state !== undefined);
      if (disk.exists(path)) this.#segment(baseOffset, path, this.#limits(state, baseOffset === last));
      else if (state?.sizeBytes === 0)
        this.#found("note", { file: path, position: 0 }, "an empty file is missing; the next startup creates it");
      else this.#found("damage", { file: path, position: 0 }, "the file is missing");
    }
    const endOffset = this.#point.offset;
    this.#checkInPlace();
    return {
      segments: this.#segments,
      batches: this.#batches,
      sizeBytes: this.#sizeBytes,
      endOffset,
      damages: this.#corruptions,
      notes: this.#notes,
      firstDamage: this.#firstCorruption,
    };
  }

  /** Recovery rewrites data after the checkpoint, except batches stored only in segments, so those must be intact. */
  #checkInPlace(): void {
    const { disk, stored } = this.#init;
    if (stored === undefined) return;
    for (const { offset, segment, file, position } of corruptInPlace(disk, stored)) {
      this.#point = { offset, baseOffset: segment, position };
      const reason = disk.exists(file)
        ? "the batch does not match the checksum in the journal"
        : "the file is missing, and it held the only copy of these records";
      this.#found("damage", { file, position }, reason);
    }
  }

  /** Returns the segment's path. Until a replacement is finished, the segment still has its temporary name. */
  #pathOf(baseOffset: number): string {
    const { disk, stored } = this.#init;
    const path = `${this.#directory}/${segmentFileName(baseOffset, "log")}`;
    const written = (stored?.vouched.replacements ?? [])
      .filter(({ segments }) => segments.some((segment) => segment.baseOffset === baseOffset))
      .map(({ number }) => `${path}${replacementSuffix(number)}`);
    return written.findLast((candidate) => disk.exists(candidate)) ?? path;
  }

  /**
   * Logs have no gaps, so data after a gap is unusable, unless the gap is past the checkpoint and the journal fills it.
   */
  #follows(baseOffset: number, file: string, checkpointed: boolean): void {
    if (this.#offset !== null && this.#offset < baseOffset && this.#corruptions === 0) {
      const what = `the segment starts at offset ${baseOffset}, but the previous one ends at ${this.#offset}`;
      if (checkpointed) this.#found("damage", { file, position: 0 }, what);
      else this.#found("note", { file, position: 0 }, `${what}; the next startup fills the gap from the journal`);
    }
    this.#point = { offset: baseOffset, baseOffset, position: 0 };
  }

  #segment(baseOffset: number, path: string, limits: SegmentLimits): void {
    const { disk, framing } = this.#init;
    const read = (path: string) => (disk.exists(path) ? readFile(disk, path) : null);
    const indexes = new IndexCheck(read, { directory: this.#directory, baseOffset });
    withFile(disk, path, "read", (file) => {
      const reader = new WindowReader(file, WINDOW_BYTES);
      const { sizeBytes } = reader;
      this.#segments++;
      this.#sizeBytes += sizeBytes;
      const { offsetEntries: offsetIndexEntries, timeEntries: timeIndexEntries } = indexes;
      this.#visitor.segment?.({ file: path, baseOffset, sizeBytes, offsetIndexEntries, timeIndexEntries });
      const events = this.#events(baseOffset, path, indexes);
      const epochOf = (offset: number) => this.#epochOf(offset);
      const walk = new SegmentWalk({ file, reader, framing, limits, events, epochOf }, baseOffset);
      const whole = walk.walk();
      this.#offset = walk.offset;
      for (const { file: index, position, reason } of indexes.finish(whole)) {
        this.#found("note", { file: index, position }, `${reason}; the index is rebuilt when it is next used`);
      }
    });
  }

  #events(baseOffset: number, file: string, indexes: IndexCheck): WalkEvents {
    return {
      batch: (position, frame, batch) => {
        this.#batches++;
        indexes.batch(position, frame);
        this.#visitor.batch?.({ file, position, frame, ...batch });
      },
      corruption: (position, reason) => this.#found("damage", { file, position }, reason),
      note: (position, reason) => this.#found("note", { file, position }, reason),
      reached: ({ offset, position }) => {
        this.#point = { offset, baseOffset, position };
      },
    };
  }

  #limits(state: SegmentState | undefined, last: boolean): SegmentLimits {
    const { stored } = this.#init;
    if (!stored) return { checkpointedOffset: Number.POSITIVE_INFINITY, checkpointedBytes: null, hasTail: last };
    if (!state) return { checkpointedOffset: -1, checkpointedBytes: null, hasTail: true };
    const { endOffset, segments } = stored.vouched;
    const whole = state.endOffset <= endOffset;
    return {
      checkpointedOffset: Math.min(state.endOffset, endOffset),
      checkpointedBytes: whole ? state.sizeBytes : null,
      hasTail: state === segments.at(-1),
    };
  }

  /** The checkpoint has leader epochs only from the log start offset. */
  #epochOf(offset: number): number | null {
    const { stored } = this.#init;
    if (!stored || offset < stored.logStartOffset) return null;
    return stored.vouched.epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch ?? null;
  }

  #found(severity: LogFinding["severity"], location: { file: string; position: number }, reason: string): void {
    if (severity === "damage") {
      this.#corruptions++;
      this.#firstCorruption ??= this.#point;
    } else this.#notes++;
    this.#visitor.finding?.({ severity, ...location, reason });
  }
}
