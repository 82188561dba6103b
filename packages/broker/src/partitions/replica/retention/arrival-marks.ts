import type { EpochStart } from "@chronik/wal";

/** Tiered records expire late by at most this fraction of their age. */
const TIERED_ERROR = 1 / 32;

/**
 * States that the records below `offset`, in leader epochs up to `epoch`, had arrived at `atMs`.
 *
 * That is a fact about the partition and not about one log. It stays true on another replica, and after compaction or
 * tiering. Records that reuse the offsets after a truncation have a later epoch. Dropping a mark is always safe.
 */
export interface ArrivalMark {
  readonly offset: number;
  readonly epoch: number;
  /** Running time. −Infinity for records from before the upgrade, whose timestamps alone determine their age. */
  readonly atMs: number;
}

/** The current state of a replica. */
export interface MarkedLog {
  /** The partition's first offset. It is below `logStartOffset` if the first records are tiered. */
  readonly startOffset: number;
  readonly logStartOffset: number;
  /** Ascending. The last is the log end offset. */
  readonly segmentEnds: readonly number[];
  readonly epochs: readonly EpochStart[];
}

/** Returns the end of the records that a mark covers in a log with these epochs. */
export function coveredEnd({ offset, epoch }: ArrivalMark, epochs: readonly EpochStart[]): number {
  return Math.min(offset, epochs.find((later) => later.epoch > epoch)?.startOffset ?? offset);
}

/**
 * Returns the marks that retention needs, oldest first: the first that covers each segment, those for records that the
 * replica has yet to copy, and enough for the tiered records, whose number thus grows only with the logarithm of their
 * age.
 */
export function neededMarks(all: readonly ArrivalMark[], log: MarkedLog, nowMs: number): ArrivalMark[] {
  const { startOffset, logStartOffset, segmentEnds, epochs } = log;
  const marks: ArrivalMark[] = [];
  for (const mark of all.toSorted((one, other) => one.atMs - other.atMs || other.offset - one.offset)) {
    const offset = coveredEnd(mark, epochs);
    if (offset > (marks.at(-1)?.offset ?? 0)) marks.push(offset === mark.offset ? mark : { ...mark, offset });
  }
  const kept: ArrivalMark[] = [];
  let segment = 0;
  for (const [at, mark] of marks.entries()) {
    const next = marks[at + 1];
    const firstUncovered = segment;
    while (segment < segmentEnds.length && segmentEnds[segment]! <= mark.offset) segment++;
    if (next === undefined || segment > firstUncovered || segment === segmentEnds.length) kept.push(mark);
    else if (mark.offset > startOffset && mark.offset <= logStartOffset) {
      const gapMs = next.atMs - (kept.at(-1)?.atMs ?? Number.NEGATIVE_INFINITY);
      if (gapMs > (nowMs - next.atMs) * TIERED_ERROR) kept.push(mark);
    }
  }
  return kept;
}
