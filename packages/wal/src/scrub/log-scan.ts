import { CorruptionError, isDataLoss, rethrowViolation } from "../errors.ts";
import { splitBatches } from "../log/batches.ts";
import type { CorruptRange } from "../log/corrupt-ranges.ts";
import type { JournaledLog } from "../log/journaled-log.ts";
import type { Segment } from "../log/segment.ts";
import type { Done } from "../log/types.ts";
import type { Task } from "../tasks/index.ts";
import type { ScanPosition } from "./next-batch.ts";
import type { Corruption, FileVerdict } from "./scan.ts";
import { SegmentScan, type SegmentScanOptions } from "./segment-scan.ts";

/** Consecutive corrupt batches in a log that is still in service. If the file is unreadable, the rest of it. */
export interface LogCorruption extends Corruption, CorruptRange {
  /** The range, split at the batch boundaries that are still known. */
  readonly parts: readonly CorruptRange[];
  /** False once the batches are repaired or deleted, or the log is out of service. */
  isCurrent(): boolean;
  /**
   * Overwrites the corrupt bytes with another replica's copy of the batches, and syncs them. A crash can leave the
   * range corrupt, but changes nothing else. Scan the range afterwards: the disk may not have kept the bytes.
   *
   * @param position Where the batches start, if they are only some of the range. The rest stays corrupt.
   * @returns False, without calling `done`, unless the batches are intact and have exactly the offsets, the leader
   * epochs and the size of the range, or fit into it at `position`. Replicas differ in size if they were
   * compacted differently.
   * @throws The disk's error. The log stays in service.
   */
  overwrite(batches: Uint8Array, done: Done, position?: number): boolean;
  /** Takes the log out of service. */
  quarantine(): void;
}

/** `changed` means that no corruption was found, but that a part of the log changed before it was verified. */
export type LogVerdict = "intact" | "changed" | LogCorruption;

export interface LogScanOptions extends SegmentScanOptions {
  /** Where an earlier scan stopped. It may be outdated or wrong. Default: the log start. */
  readonly from?: ScanPosition;
  /** The scan ends with the segment that contains this offset. Default: the log end when the scan starts. */
  readonly toOffset?: number;
}

/** Verifies a log up to its first corruption. It never takes the log out of service. */
export function* scanLog(log: JournaledLog, options: LogScanOptions): Task<LogVerdict> {
  const endOffset = Math.min(log.readableEndOffset, (options.toOffset ?? Number.POSITIVE_INFINITY) + 1);
  let verdict: LogVerdict = "intact";
  let { from } = options;
  let offset = Math.max(from?.offset ?? 0, log.logStartOffset);
  while (offset < endOffset) {
    const segment = log.state === "online" ? log.store?.segmentOf(offset) : undefined;
    // The rest was truncated, or is still in memory on its way to the files.
    if (segment === undefined) return "changed";
    if (segment.endOffset <= offset) return verdict;
    const segmentEndOffset = segment.endOffset;
    const scan = new SegmentScan(log, segment, options);
    const isResumed = from !== undefined && from.offset > segment.baseOffset && from.position > 0;
    const found = yield* measured(log, scan, yield* scan.run(isResumed ? from : undefined));
    if (typeof found !== "string") {
      if (found.isCurrent()) return found;
      // Deleted records are never read again.
      from = { offset: found.endOffset, position: found.endPosition };
      offset = Math.max(found.endOffset, log.logStartOffset);
      continue;
    }
    if (found === "changed" && log.logStartOffset < segmentEndOffset) verdict = "changed";
    from = undefined;
    offset = Math.max(segmentEndOffset, log.logStartOffset);
  }
  return log.state === "online" ? verdict : "changed";
}

/**
 * Verifies only the batches around a place in a segment.
 *
 * @param suspect The offset that could not be read, and the byte position at which the problem was noticed.
 */
export function* scanSuspect(log: JournaledLog, suspect: ScanPosition, options: SegmentScanOptions): Task<LogVerdict> {
  const segment = log.state === "online" ? log.store?.segmentOf(suspect.offset) : undefined;
  if (segment === undefined || suspect.offset < segment.baseOffset || suspect.offset >= segment.endOffset) {
    return "changed";
  }
  const scan = new SegmentScan(log, segment, options);
  return yield* measured(log, scan, yield* scan.runAround(suspect));
}

function* measured(log: JournaledLog, scan: SegmentScan, found: FileVerdict): Task<LogVerdict> {
  if (typeof found === "string") return found;
  const { segment } = scan;
  let { reason } = found;
  try {
    if (scan.restore()) return "changed";
  } catch (error) {
    rethrowViolation(error);
    reason += `, and cannot be restored from the open file: ${(error as Error).message}`;
  }
  const range = yield* scan.corruptRange();
  if (range === null) return "changed";
  const parts = yield* scan.partsOf(range);
  if (!scan.isCurrent) return "changed";
  const isCurrent = (): boolean =>
    log.state === "online" &&
    log.store?.segmentOf(range.offset) === segment &&
    segment.corrupt.has(range) &&
    range.endOffset > log.logStartOffset;
  return {
    ...found,
    ...range,
    reason,
    isCurrent,
    parts,
    overwrite: (batches, done, position) => {
      if (position === undefined && batches.length !== range.endPosition - range.position) return false;
      const write = { segment, range, batches, position: position ?? range.position };
      if (!isCurrent() || !fits(log, write)) return false;
      overwrite(log, write, done);
      return true;
    },
    quarantine: () => void log.fail(new CorruptionError("partitionQuarantined", found, found.reason)),
  };
}

interface Overwrite {
  readonly segment: Segment;
  readonly range: CorruptRange;
  readonly batches: Uint8Array;
  readonly position: number;
}

/**
 * Two batches with the same offsets and leader epoch have the same records, except for compaction (KIP-101). A copy
 * from a replica that has compacted less can therefore bring back records that this one had removed.
 */
function fits(log: JournaledLog, { segment, range, batches, position: start }: Overwrite): boolean {
  const { framing } = log.home.context;
  const frames = splitBatches(framing, batches) ?? [];
  if (frames.length === 0 || range.endOffset > log.readableEndOffset) return false;
  let offset = frames[0]!.baseOffset;
  if (!isRemainder(offset - range.offset, start - range.position)) return false;
  if (!isRemainder(range.endOffset - frames.at(-1)!.lastOffset - 1, range.endPosition - start - batches.length)) {
    return false;
  }
  let position = 0;
  for (const { baseOffset, lastOffset, leaderEpoch, sizeBytes } of frames) {
    if (baseOffset !== offset || leaderEpoch !== log.epochAt(lastOffset)) return false;
    const batch = batches.subarray(position, position + sizeBytes);
    const corrupt = () => readCorrupt(segment, start + position, sizeBytes);
    if (!framing.verify(batch) || framing.isCopyOf?.(batch, corrupt) === false) return false;
    offset = lastOffset + 1;
    position += sizeBytes;
  }
  return true;
}

/** Whether what stays corrupt on one side of a copy has both offsets and bytes, or neither. */
function isRemainder(offsets: number, sizeBytes: number): boolean {
  return offsets === 0 ? sizeBytes === 0 : offsets > 0 && sizeBytes > 0;
}

function readCorrupt({ file }: Segment, position: number, sizeBytes: number): Uint8Array {
  const bytes = new Uint8Array(sizeBytes);
  try {
    file.handle.read(bytes, position);
  } catch (error) {
    if (!isDataLoss(error)) throw error;
  }
  return bytes;
}

function overwrite(log: JournaledLog, { segment, range, batches, position }: Overwrite, done: Done): void {
  log.store!.overwrite(segment, range, batches, position);
  segment.file.datasync((error) => {
    // As for an append, the kernel may have discarded other unsynced bytes of the file.
    if (error !== null) log.fail(error);
    log.home.context.defer(() => done(error));
  });
}
