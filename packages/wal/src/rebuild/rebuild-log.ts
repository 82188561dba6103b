import { sizeOf, withFile } from "../file-io.ts";
import type { Replacement } from "../frames.ts";
import { finishReplacement } from "../log/finish-replacement.ts";
import { isLogFileName, type SegmentFileKind, segmentFileName } from "../log/kafka-files.ts";
import { LeaderEpochs } from "../log/leader-epochs.ts";
import type { LogContents } from "../log/log-owner.ts";
import { type SegmentState, stateOfEmpty, withBatch } from "../log/segment-state.ts";
import type { EpochStart, LogFault } from "../log/types.ts";
import type { BatchFrame, BatchFraming, Disk, WallClock } from "../ports.ts";
import { keepUnknown } from "../recovery/keep-unknown.ts";
import type { ScanPosition } from "../scrub/next-batch.ts";
import type { JournaledBatch } from "./journaled-tail.ts";
import { SegmentReader } from "./segment-reader.ts";

/** The indexes hold positions as signed 32-bit integers. */
const SEGMENT_BYTES_MAX = 2 ** 31 - 1;
/** The log file of a replacement that has not been renamed into place. */
const PENDING_FILE = /^(\d{20}\.log)\.(\d+)\.cleaned$/;

export interface RebuildPorts {
  readonly disk: Disk;
  readonly framing: BatchFraming;
  readonly wallClock: WallClock;
}

/** What the checkpoint and the intact frames of the journal know about a log. */
export interface LogRemains {
  /** The log's directory, which must exist. */
  readonly directory: string;
  readonly stream: number;
  /** A lower bound. */
  readonly logStartOffset: number;
  /** Null without a checkpoint, or if the log was reset since. It is valid only below `endOffset`. */
  readonly checkpointed: {
    readonly segments: readonly SegmentState[];
    readonly epochs: readonly EpochStart[];
    readonly endOffset: number;
  } | null;
  readonly replacements: readonly Replacement[];
  readonly fault: LogFault | null;
  /** In offset order, possibly with gaps. */
  readonly batches: readonly JournaledBatch[];
}

/**
 * Rebuilds a log from its segment files and the journal's batches, which it writes to the files. If offsets are missing
 * before an intact batch or before the checkpointed end, they become a corrupt range and the log has a fault. No intact
 * batch is destroyed: one that cannot be part of the log is left for recovery to set aside. Can be repeated.
 */
export function rebuildLog(ports: RebuildPorts, remains: LogRemains): LogContents {
  const { disk } = ports;
  const { directory, stream, replacements } = remains;
  for (const replacement of replacements) finishReplacement({ context: { disk }, directory }, replacement);
  useBegunReplacements(disk, directory);
  const contents = new LogRebuild(ports, remains).run();
  if (contents.fault !== null) {
    // Recovery would delete these files, which may have the missing records.
    const pending = disk.list(directory).filter((name) => PENDING_FILE.test(name));
    keepUnknown(
      { disk, directory, stream },
      pending.map((name) => ({ name, position: 0 })),
    );
  }
  return contents;
}

/**
 * A replacement whose frame is lost was complete if it has removed its first old segment. That is only likely, so its
 * files take the names that are free and overwrite nothing. Old and new segments fit together in any combination.
 */
function useBegunReplacements(disk: Disk, directory: string): void {
  const pending = new Map<number, { readonly from: string; readonly to: string }[]>();
  for (const name of disk.list(directory)) {
    const [, segment, number] = PENDING_FILE.exec(name) ?? [];
    if (segment === undefined) continue;
    const move = { from: `${directory}/${name}`, to: `${directory}/${segment}` };
    pending.getOrInsert(Number(number), []).push(move);
  }
  for (const [, moves] of [...pending].sort(([left], [right]) => left - right)) {
    if (disk.exists(moves[0]!.to)) continue;
    for (const { from, to } of moves.toReversed()) if (!disk.exists(to)) disk.rename(from, to);
  }
}

/** A place in the file of the segment with this base offset. */
interface Place extends ScanPosition {
  readonly baseOffset: number;
}

/**
 * Follows the offsets from the start of the log. At each, the batch comes from the current file, from a file that starts
 * there, or from the journal. They differ only after a truncation that a power failure kept from reaching the files, or
 * whose frame is lost. The highest leader epoch then wins, which excludes the older history from there on.
 */
class LogRebuild {
  readonly #ports: RebuildPorts;
  readonly #remains: LogRemains;
  /** Base offsets of the files, ascending. */
  readonly #files: ReadonlySet<number>;
  readonly #journaled: ReadonlyMap<number, JournaledBatch>;
  readonly #epochs: LeaderEpochs;
  /** Checkpointed segments that are not read. */
  #unchanged: readonly SegmentState[];
  /** The segments between those and the current one. */
  #sealed: SegmentState[] = [];
  #current: SegmentState;
  /** Null while the current segment has no file. */
  #reader: SegmentReader | null = null;
  #fault: LogFault | null;

  constructor(ports: RebuildPorts, remains: LogRemains) {
    this.#ports = ports;
    this.#remains = remains;
    const { directory, logStartOffset, checkpointed, batches } = remains;
    const names = ports.disk.list(directory).filter(isLogFileName);
    const files = names.map((name) => Number.parseInt(name, 10));
    this.#files = new Set(files);
    const live = batches.filter(({ frame }) => frame.lastOffset >= logStartOffset);
    this.#journaled = new Map(live.map((batch) => [batch.frame.baseOffset, batch]));
    this.#fault = remains.fault;
    this.#unchanged = this.#unchangedSegments(files);
    // Retention may have deleted the first files since the known log start.
    const starts = [files[0], live[0]?.frame.baseOffset].filter((offset) => offset !== undefined);
    const first =
      this.#unchanged.at(-1)?.endOffset ??
      files.findLast((baseOffset) => baseOffset <= logStartOffset) ??
      (starts.length > 0 ? Math.min(...starts) : logStartOffset);
    this.#current = stateOfEmpty(first);
    this.#epochs = new LeaderEpochs(this.#unchanged.length > 0 ? checkpointed!.epochs : []);
    this.#epochs.truncateEnd(first);
  }

  run(): LogContents {
    try {
      this.#reopen();
      while (this.#takeBatch() || this.#skipGap()) {}
    } finally {
      this.#reader?.close();
    }
    const { checkpointed, logStartOffset: knownStart, directory } = this.#remains;
    if (this.#current.endOffset < knownStart) this.#startOver(knownStart);
    if (this.#current.endOffset < (checkpointed?.endOffset ?? 0)) this.#lacksRecordsUpTo(checkpointed!.endOffset);
    const scanned = [...this.#sealed, this.#current].map((state) => this.#settle(state));
    this.#ports.disk.syncFolderNow(directory);
    const segments = [...this.#unchanged, ...scanned];
    const logStartOffset = Math.max(knownStart, segments[0]!.baseOffset);
    const logEndOffset = this.#current.endOffset;
    // A log whose records are all deleted still has its last epoch.
    const epochs = this.#epochs.last < 0 ? new LeaderEpochs(checkpointed?.epochs) : this.#epochs;
    if (epochs !== this.#epochs) epochs.truncateEnd(logEndOffset + 1);
    epochs.truncateStart(logStartOffset);
    return { logStartOffset, logEndOffset, epochs: epochs.entries, segments, fault: this.#fault };
  }

  /** Returns the first sealed segments of the checkpoint, for as long as the files have their names and sizes. */
  #unchangedSegments(files: readonly number[]): readonly SegmentState[] {
    const { checkpointed, logStartOffset, fault } = this.#remains;
    if (checkpointed === null || fault !== null) return [];
    const start = Math.max(logStartOffset, files[0] ?? 0);
    const sealed = checkpointed.segments.slice(0, -1).filter(({ endOffset }) => endOffset > start);
    const first = files.indexOf(sealed[0]?.baseOffset ?? -1);
    const changed = sealed.findIndex(({ baseOffset, endOffset, sizeBytes }, at) => {
      const isInPlace = first >= 0 && files[first + at] === baseOffset && files[first + at + 1] === endOffset;
      return !isInPlace || endOffset > checkpointed.endOffset || this.#sizeOf(baseOffset) !== sizeBytes;
    });
    return changed < 0 ? sealed : sealed.slice(0, changed);
  }

  /** Returns false if no intact batch continues the log. */
  #takeBatch(): boolean {
    const { baseOffset, endOffset: offset, sizeBytes: position } = this.#current;
    const hasOwnFile = offset > baseOffset && this.#files.has(offset);
    const here = this.#reader?.batchAt({ offset, position }) ?? null;
    const next = hasOwnFile ? this.#inFile(offset, (reader) => reader.batchAt({ offset, position: 0 })) : null;
    const journaled = this.#journaled.get(offset);
    let frame: BatchFrame | null = null;
    for (const each of [here, next, journaled?.frame]) {
      if (each && each.leaderEpoch >= this.#epochs.last && each.leaderEpoch > (frame?.leaderEpoch ?? -Infinity)) {
        frame = each;
      }
    }
    if (frame === null) return false;
    const rolls = frame !== here && (hasOwnFile || position + frame.sizeBytes > SEGMENT_BYTES_MAX);
    if (rolls) {
      this.#seal();
      this.#reopen();
    }
    if (frame === journaled?.frame) this.#write(journaled.bytes, { overwrites: (rolls ? next : here) !== null });
    this.#epochs.assign(frame.leaderEpoch, offset);
    this.#current = withBatch(this.#current, frame);
    return true;
  }

  /** Continues at the next intact batch. Returns false if there is none. */
  #skipGap(): boolean {
    const next = this.#nextIntact();
    if (next === null) return false;
    const isDeleted = next.offset <= this.#remains.logStartOffset;
    if (next.baseOffset !== this.#current.baseOffset) {
      if (isDeleted) this.#startOver(next.baseOffset);
      else {
        if (next.baseOffset > this.#current.endOffset) this.#lacksRecordsUpTo(next.baseOffset);
        this.#seal();
      }
      this.#reopen();
    }
    if (!isDeleted && next.offset > this.#current.endOffset) this.#noteFault(next.offset);
    this.#current = { ...this.#current, endOffset: next.offset, sizeBytes: next.position };
    return true;
  }

  #nextIntact(): Place | null {
    const { baseOffset: currentBase, endOffset: offset, sizeBytes: position } = this.#current;
    const continues = (leaderEpoch: number) => leaderEpoch >= this.#epochs.last;
    const journaled = this.#remains.batches.find(({ frame }) => {
      return frame.baseOffset > offset && this.#journaled.has(frame.baseOffset) && continues(frame.leaderEpoch);
    })?.frame.baseOffset;
    const limit = journaled ?? Number.POSITIVE_INFINITY;
    for (const baseOffset of new Set([currentBase, ...this.#files])) {
      if (baseOffset !== currentBase && (baseOffset < offset || baseOffset > limit)) continue;
      const found =
        baseOffset === currentBase
          ? this.#reader?.search({ offset, position })
          : this.#inFile(baseOffset, (reader) => reader.search({ offset: baseOffset, position: 0 }));
      if (found && found.offset <= limit && continues(found.leaderEpoch)) return { ...found, baseOffset };
    }
    return journaled === undefined ? null : { baseOffset: journaled, offset: journaled, position: 0 };
  }

  /** Ends the current segment with a corrupt range, which must have at least one byte. */
  #lacksRecordsUpTo(endOffset: number): void {
    this.#noteFault(endOffset);
    const { baseOffset, sizeBytes } = this.#current;
    this.#current = { ...this.#current, endOffset, sizeBytes: Math.max(sizeBytes + 1, this.#sizeOf(baseOffset)) };
  }

  #noteFault(nextOffset: number): void {
    const { baseOffset, endOffset, sizeBytes: position } = this.#current;
    const firstOffset = Math.max(endOffset, this.#remains.logStartOffset);
    const reason = `neither the segments nor the journal have offsets ${firstOffset} to ${nextOffset - 1}`;
    this.#fault ??= { place: { file: this.#path(baseOffset), position }, reason };
  }

  /** Leaves out all segments so far, whose records are deleted. */
  #startOver(baseOffset: number): void {
    this.#unchanged = [];
    this.#sealed = [];
    this.#current = stateOfEmpty(baseOffset);
  }

  #seal(): void {
    const { baseOffset, endOffset, sizeBytes } = this.#current;
    if (this.#sizeOf(baseOffset) > sizeBytes) this.#cut();
    this.#sealed.push(this.#current);
    this.#current = stateOfEmpty(endOffset);
  }

  #write(bytes: Uint8Array, { overwrites }: { readonly overwrites: boolean }): void {
    const { disk } = this.#ports;
    const { baseOffset, sizeBytes } = this.#current;
    if (overwrites) {
      this.#cut();
      this.#reopen();
    }
    const path = this.#path(baseOffset);
    withFile(disk, path, disk.exists(path) ? "open" : "create", (file) => file.write([bytes], sizeBytes));
  }

  /** Truncates the current file after the segment's batches, once a stray directory has a copy of it. */
  #cut(): void {
    const { disk } = this.#ports;
    const { directory, stream } = this.#remains;
    const { baseOffset, sizeBytes } = this.#current;
    keepUnknown({ disk, directory, stream }, [{ name: segmentFileName(baseOffset, "log"), position: 1 }]);
    withFile(disk, this.#path(baseOffset), "open", (file) => file.truncate(sizeBytes));
  }

  /** Makes a segment durable, and removes its indexes, which are rebuilt when they are needed. */
  #settle(state: SegmentState): SegmentState {
    const { disk, wallClock } = this.#ports;
    const { baseOffset, sizeBytes, maxTimestampOffset } = state;
    for (const kind of ["index", "timeindex"] as const) disk.remove(this.#path(baseOffset, kind));
    if (this.#sizeOf(baseOffset) > 0) withFile(disk, this.#path(baseOffset), "open", (file) => file.datasyncNow());
    // Without timestamps, the age counts from the last write, whose time is lost.
    return sizeBytes > 0 && maxTimestampOffset < 0 ? { ...state, maxTimestamp: wallClock.nowMs() } : state;
  }

  #reopen(): void {
    this.#reader?.close();
    this.#reader = null;
    const path = this.#path(this.#current.baseOffset);
    if (this.#ports.disk.exists(path)) this.#reader = new SegmentReader(this.#ports, path);
  }

  #inFile<Result>(baseOffset: number, use: (reader: SegmentReader) => Result): Result {
    const reader = new SegmentReader(this.#ports, this.#path(baseOffset));
    try {
      return use(reader);
    } finally {
      reader.close();
    }
  }

  #sizeOf(baseOffset: number): number {
    const { disk } = this.#ports;
    return disk.exists(this.#path(baseOffset)) ? sizeOf(disk, this.#path(baseOffset)) : 0;
  }

  #path(baseOffset: number, kind: SegmentFileKind = "log"): string {
    return `${this.#remains.directory}/${segmentFileName(baseOffset, kind)}`;
  }
}
