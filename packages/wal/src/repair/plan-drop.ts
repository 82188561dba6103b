import { isDataLoss } from "../errors.ts";
import { sizeOf } from "../file-io.ts";
import { corruptInPlace, type StoredLog } from "../inspect/wal-directory.ts";
import type { CorruptRange } from "../log/corrupt-ranges.ts";
import { segmentFileName } from "../log/kafka-files.ts";
import { LeaderEpochs } from "../log/leader-epochs.ts";
import type { SegmentState } from "../log/segment-state.ts";
import { StateSnapshots } from "../log/state-snapshots.ts";
import type { StateSnapshot } from "../log/types.ts";
import type { BatchFrame, BatchFraming, Disk } from "../ports.ts";
import type { CorruptStoredBatch } from "../recovery/kept-batches.ts";
import { frameAt, isOneBatch, nextIntactBatch, type ScanPosition, type SearchedSegment } from "../scrub/next-batch.ts";
import { ScanReader, verdictOf } from "../scrub/scan.ts";
import type { Task } from "../tasks/index.ts";
import { openSalvaging } from "./open-salvaging.ts";
import { isEndLost } from "./plan-truncation.ts";

const STEP_BYTES = 1024 * 1024;

/** A plan for removing only the corrupt batches of a log. All other records keep their offsets. */
export interface DropPlan {
  readonly log: StoredLog;
  /** The segments that must change, in log order. */
  readonly segments: readonly CorruptSegment[];
  /** The corrupt batches after the checkpoint. They can be dropped only once the log was recovered and closed. */
  readonly unrecovered: readonly CorruptStoredBatch[];
  /** See `TruncationPlan.isEndLost`. */
  readonly isEndLost: boolean;
  /**
   * A file whose intact batches do not end where the segment does, as after a compaction that only a lost journal
   * recorded. Dropping batches cannot repair that.
   */
  readonly rewrittenFile?: string;
}

export interface CorruptSegment {
  readonly file: string;
  /** As the checkpoint describes it. */
  readonly state: SegmentState;
  /** Length of the part of the file that belongs to the segment. It is less than the state's if the file is short. */
  readonly sizeBytes: number;
  /** Empty if an interrupted repair has already rewritten the file. */
  readonly ranges: readonly CorruptRange[];
  /** The largest timestamp of the intact batches, and its offset. Both are −1 if there is none. */
  readonly latest: Pick<SegmentState, "maxTimestamp" | "maxTimestampOffset">;
}

/** Receives the checkpointed part of the log, in order. */
export interface DropVisitor {
  /** The bytes are valid during the call only. */
  batch(bytes: Uint8Array): void;
  /** `smallestBatchBytes` is null unless the boundaries of all batches in the range are known. */
  corrupt(range: CorruptRange & { readonly smallestBatchBytes: number | null }): void;
}

/**
 * Finds the corrupt batches of a log that is not open. Changes nothing.
 *
 * @throws Error if a file cannot be opened.
 */
export function* planDrop(
  { disk, framing }: { readonly disk: Disk; readonly framing: BatchFraming },
  log: StoredLog,
  visitor: DropVisitor,
): Task<DropPlan> {
  const { vouched, logStartOffset } = log;
  const epochs = new LeaderEpochs(vouched.epochs);
  const isIntact = (batch: Uint8Array, { lastOffset, leaderEpoch }: BatchFrame): boolean =>
    framing.verify(batch) && (lastOffset < logStartOffset || leaderEpoch === epochs.at(lastOffset));
  const salvaging = { open: (path: string) => openSalvaging(disk, path), exists: (path: string) => disk.exists(path) };
  const segments: CorruptSegment[] = [];
  let rewrittenFile: string | undefined;
  for (const state of vouched.segments) {
    const file = `${log.folder}/${segmentFileName(state.baseOffset, "log")}`;
    const sizeBytes = disk.exists(file) ? Math.min(sizeOf(disk, file), state.sizeBytes) : 0;
    const reader = new ScanReader(
      { disk: salvaging, path: file, stepBytes: STEP_BYTES, isCurrent: () => true },
      sizeBytes,
    );
    const segment = {
      file,
      state,
      sizeBytes,
      ranges: [],
      latest: { maxTimestamp: -1, maxTimestampOffset: -1 },
      end: { offset: 0, position: 0 },
    };
    const verdict = yield* verdictOf(walk({ reader, framing, endOffset: state.endOffset, isIntact }, segment, visitor));
    if (typeof verdict !== "string") throw new Error(`${file}, byte ${verdict.position}: ${verdict.reason}`);
    if (segment.ranges.length > 0 || sizeBytes < state.sizeBytes) segments.push(segment);
    const isRewritten = segment.end.position < sizeBytes || segment.end.offset > state.endOffset;
    if (!log.journaled && isRewritten) rewrittenFile ??= file;
  }
  return {
    log,
    segments,
    unrecovered: corruptInPlace(disk, log),
    isEndLost: isEndLost(log),
    ...(rewrittenFile && { rewrittenFile }),
  };
}

/** Yields the snapshots of a log that its checkpoint covers, newest first, unless they are unreadable. */
export function* storedSnapshots(disk: Disk, log: StoredLog): Generator<StateSnapshot> {
  const snapshots = new StateSnapshots(disk, log.folder);
  for (const offset of snapshots.offsets.toReversed()) {
    try {
      if (offset <= log.vouched.endOffset) yield snapshots.read(offset);
    } catch (error) {
      if (!isDataLoss(error)) throw error;
    }
  }
}

function* walk(
  searched: SearchedSegment,
  found: {
    readonly state: SegmentState;
    readonly ranges: CorruptRange[];
    latest: CorruptSegment["latest"];
    end: ScanPosition;
  },
  visitor: DropVisitor,
): Task {
  let at: ScanPosition = { offset: found.state.baseOffset, position: 0 };
  while (at.offset < searched.endOffset) {
    const frame = yield* frameAt(searched, at.position);
    const bytes = frame?.baseOffset === at.offset ? yield* searched.reader.read(at.position, frame.sizeBytes) : null;
    if (frame !== null && bytes !== null && searched.isIntact(bytes, frame)) {
      const { maxTimestamp, lastOffset: maxTimestampOffset } = frame;
      if (maxTimestamp > found.latest.maxTimestamp) found.latest = { maxTimestamp, maxTimestampOffset };
      visitor.batch(bytes);
      at = { offset: frame.lastOffset + 1, position: at.position + frame.sizeBytes };
    } else {
      const end = yield* nextIntactBatch(searched, at);
      const range = { ...at, endOffset: end.offset, endPosition: end.position };
      found.ranges.push(range);
      const smallestBatchBytes =
        (yield* smallestBatchIn(searched, range)) ??
        ((yield* isOneBatch(searched, at, end)) ? end.position - at.position : null);
      visitor.corrupt({ ...range, smallestBatchBytes });
      at = end;
    }
  }
  found.end = at;
}

/** Follows the headers through a corrupt range. Returns null unless they cover it exactly. */
function* smallestBatchIn(searched: SearchedSegment, range: CorruptRange): Task<number | null> {
  let { offset, position } = range;
  let smallest: number | null = null;
  while (position < range.endPosition) {
    const frame = yield* frameAt(searched, position);
    if (frame?.baseOffset !== offset) return null;
    smallest = Math.min(smallest ?? frame.sizeBytes, frame.sizeBytes);
    offset = frame.lastOffset + 1;
    position += frame.sizeBytes;
  }
  return position === range.endPosition && offset === range.endOffset ? smallest : null;
}
