import { sizeOf } from "../file-io.ts";
import { requireIntegerIn, wrongType } from "../input/values.ts";
import { inspectLog, type LogFinding, type TruncationPoint } from "../inspect/log.ts";
import type { StoredLog } from "../inspect/wal-directory.ts";
import { segmentFileName } from "../log/kafka-files.ts";
import { type SegmentState, stateOfEmpty, withBatch } from "../log/segment-state.ts";
import type { BatchFrame, BatchFraming, Disk } from "../ports.ts";

/** A plan for returning a log to service. Logs have no gaps, so only the data before the first corruption is kept. */
export interface TruncationPlan {
  readonly log: StoredLog;
  /** The log's end after truncation. */
  readonly place: TruncationPoint;
  /** The remaining segments. */
  readonly segments: readonly SegmentState[];
  /** The file tails that will be removed, in log order. */
  readonly lost: readonly LostPart[];
  /** Number of offsets from {@link place} to the end of the log. */
  readonly lostOffsets: number;
  /** Number of intact batches among them that were not already deleted. */
  readonly lostIntactBatches: number;
  /** Whether the log once extended an unknown distance past its current end. */
  readonly isEndLost: boolean;
  readonly findings: readonly LogFinding[];
}

/** The part of a file that a truncation removes. */
export interface LostPart {
  readonly file: string;
  readonly position: number;
  readonly sizeBytes: number;
}

/**
 * Determines where a log must be truncated and what will be lost. Changes nothing.
 *
 * @param log The plan is exact if the log is not open and {@link StoredLog.journaled} is false. Otherwise the journaled
 * records are lost too, and are counted only as offsets.
 * @param endOffset Upper bound for the new log end, rounded down to a batch boundary. By default the log ends at the
 * first corruption.
 */
export function planTruncation(
  { disk, framing }: { readonly disk: Disk; readonly framing: BatchFraming },
  log: StoredLog,
  endOffset: number = Number.POSITIVE_INFINITY,
): TruncationPlan {
  if (log?.vouched === undefined) throw wrongType("log", "one of the logs that inspectWal returns", log);
  if (endOffset !== Number.POSITIVE_INFINITY) requireIntegerIn("endOffset", endOffset, 0);
  const findings: LogFinding[] = [];
  const kept = new KeptSegments();
  let lostIntactBatches = 0;
  const vouched = new Set(log.vouched.segments.map(({ baseOffset }) => baseOffset));
  let point: TruncationPoint | null = null;
  inspectLog(
    { disk, framing, directory: log.folder, stored: log },
    {
      segment: ({ baseOffset }) => {
        if (point === null && vouched.has(baseOffset)) kept.begin(baseOffset);
      },
      batch: (batch) => {
        if (!batch.vouched) return;
        if (batch.frame.lastOffset >= endOffset) point ??= kept.end(log);
        if (point === null) kept.add(batch.frame);
        else if (batch.intact && batch.frame.lastOffset >= log.logStartOffset) lostIntactBatches++;
      },
      finding: (finding) => {
        findings.push(finding);
        if (finding.severity === "damage") point ??= kept.end(log);
      },
    },
  );
  const place = point ?? kept.end(log);
  const segments = kept.segments(place);
  const lost = lostParts(disk, log, place);
  const lostOffsets = log.logEndOffset - place.offset;
  return { log, place, segments, lost, lostOffsets, lostIntactBatches, isEndLost: isEndLost(log), findings };
}

/**
 * Whether the corruption that caused the quarantine is outside all segments. Compares file names, since the directory
 * may have moved.
 */
export function isEndLost({ fault, journaled, vouched }: StoredLog): boolean {
  if (fault === null || journaled) return false;
  const { file, position } = fault.place;
  if (/\.(time)?index$/.test(file)) return false;
  return !vouched.segments.some(
    ({ baseOffset, sizeBytes }) => file.endsWith(`/${segmentFileName(baseOffset, "log")}`) && position < sizeBytes,
  );
}

/** Accumulates segment metadata as batches are scanned. */
class KeptSegments {
  readonly #segments: SegmentState[] = [];

  begin(baseOffset: number): void {
    this.#segments.push(stateOfEmpty(baseOffset));
  }

  add(frame: BatchFrame): void {
    this.#segments.push(withBatch(this.#segments.pop()!, frame));
  }

  end(log: StoredLog): TruncationPoint {
    const last = this.#segments.at(-1);
    const first = log.vouched.segments[0]?.baseOffset ?? log.logStartOffset;
    if (!last) return { offset: first, baseOffset: first, position: 0 };
    return { offset: last.endOffset, baseOffset: last.baseOffset, position: last.sizeBytes };
  }

  /** Returns the remaining segments, always at least one. */
  segments(place: TruncationPoint): readonly SegmentState[] {
    if (this.#segments.length === 0) this.begin(place.baseOffset);
    return this.#segments.filter(({ sizeBytes }, at) => at === 0 || sizeBytes > 0);
  }
}

function lostParts(disk: Disk, log: StoredLog, place: TruncationPoint): LostPart[] {
  const parts: LostPart[] = [];
  for (const { baseOffset } of log.vouched.segments) {
    const file = `${log.folder}/${segmentFileName(baseOffset, "log")}`;
    if (baseOffset < place.baseOffset || !disk.exists(file)) continue;
    const position = baseOffset === place.baseOffset ? place.position : 0;
    const sizeBytes = sizeOf(disk, file) - position;
    if (sizeBytes > 0) parts.push({ file, position, sizeBytes });
  }
  return parts;
}
