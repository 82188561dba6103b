import { isDataLoss } from "../errors.ts";
import type { BatchFrame } from "../ports.ts";
import {
  firstIntactBatch,
  frameAt,
  isOneBatch,
  LOOKAHEAD_BYTES,
  PROOFS_MAX,
  type ResumePolicy,
  type Run,
  type ScanPosition,
  type SearchedSegment,
} from "../scrub/next-batch.ts";
import type { Task } from "../tasks/index.ts";

interface IntactRun extends Run {
  readonly batches: number;
}

interface FoundRuns {
  readonly runs: readonly IntactRun[];
  /** Set if an unreadable part of the file ended the search. It is thrown once the runs before it are listed. */
  readonly readError?: unknown;
}

/**
 * Resumes at every intact batch, unless there is good evidence that it lies inside a record or has a corrupt offset.
 * Operators rescue records from what inspection lists, so if either of two runs may be the real one, both are listed.
 *
 * An instance serves one forward walk of one file.
 */
export class RescuePolicy implements ResumePolicy {
  readonly #offsetLimit: number;
  /** Listed runs of several batches, whose headers confirm each other's offsets. */
  readonly #confirmed = new Set<IntactRun>();
  /** All runs after the first corruption. Found once, so that reads do not multiply with the corrupt places. */
  #found: FoundRuns | undefined;
  /** Index of the first run that the walk has not reached. */
  #next = 0;

  /** @param offsetLimit The walk can only resume below this offset. */
  constructor(offsetLimit: number) {
    this.#offsetLimit = offsetLimit;
  }

  *resume(segment: SearchedSegment, corrupt: ScanPosition): Task<ScanPosition> {
    this.#found ??= yield* intactRuns(segment, corrupt);
    const { runs, readError } = this.#found;
    while (this.#next < runs.length && runs[this.#next]!.start.position < corrupt.position) this.#next++;
    let at = yield* provenSuccessor(segment, corrupt, this.#found, this.#next);
    if (at === null) {
      at = this.#next;
      while (at < runs.length && this.#isRefuted(segment, corrupt, runs, at)) at++;
    }
    const run = runs[at];
    if (run === undefined && readError !== undefined) throw readError;
    if (run !== undefined && run.batches > 1) this.#confirmed.add(run);
    return run?.start ?? endOf(segment);
  }

  #isRefuted(segment: SearchedSegment, corrupt: ScanPosition, runs: readonly IntactRun[], at: number): boolean {
    const run = runs[at]!;
    const { start, end } = run;
    if (start.offset >= this.#offsetLimit || contradictsEnd(segment, run, runs.at(-1)!)) return true;
    if (run.batches > 1) return false;
    // No checksum covers the base offset, so a single batch yields to a longer run that it touches or repeats.
    const before = runs[at - 1];
    const followsSingle = before?.end.position === start.position && before.batches === 1;
    if (start.position === corrupt.position && !followsSingle) return true;
    const after = runs[at + 1];
    if (after?.start.position === end.position && after.batches > 1 && after.start.offset < end.offset) return true;
    if (start.offset >= corrupt.offset || end.position === segment.reader.sizeBytes) return false;
    return [...this.#confirmed].some((each) => each.start.offset <= start.offset && start.offset < each.end.offset);
  }
}

/** Whether a run has offsets that belong to the end of the segment, which is not inside a record. */
function contradictsEnd(segment: SearchedSegment, run: IntactRun, last: IntactRun): boolean {
  const { reader, endOffset, isEndUnknown } = segment;
  if (run.end.position === reader.sizeBytes) return !isEndUnknown && run.end.offset !== endOffset;
  // A torn write can end exactly after a batch inside a record, so without a known end the last run must be longer.
  const isCredible = isEndUnknown ? last.batches > run.batches : last.end.offset === endOffset;
  if (isCredible && last.end.position === reader.sizeBytes) return run.end.offset > last.start.offset;
  return !isEndUnknown && run.end.offset >= endOffset;
}

/**
 * Returns the index of the run at which the checksum proves that the corrupt batch ends, or null. The index after the
 * last run stands for the end of the segment.
 */
function* provenSuccessor(
  segment: SearchedSegment,
  corrupt: ScanPosition,
  { runs, readError }: FoundRuns,
  from: number,
): Task<number | null> {
  const first = runs[from];
  if (first === undefined || first.start.position === corrupt.position) return null;
  const last = readError === undefined ? runs.length : runs.length - 1;
  let proofs = 0;
  for (let at = from; at <= last && proofs < PROOFS_MAX; at++) {
    const start = runs[at]?.start ?? endOf(segment);
    if (start.position > first.start.position + LOOKAHEAD_BYTES) break;
    // A proof reads everything in between, so a distant run is tried only if it contradicts the first.
    if (start.offset <= corrupt.offset || (at > from + 1 && start.offset > first.end.offset)) continue;
    proofs++;
    if (yield* isOneBatch(segment, corrupt, start)) return at;
  }
  return null;
}

/** Returns the runs of intact batches from a corrupt batch on, without those below its offset. */
function* intactRuns(segment: SearchedSegment, corrupt: ScanPosition): Task<FoundRuns> {
  const runs: IntactRun[] = [];
  let position = corrupt.position;
  try {
    while (position < segment.reader.sizeBytes) {
      const frame = yield* intactFrameAt(segment, position);
      if (frame === null) {
        position = (yield* firstIntactBatch(segment, position + 1, corrupt.offset)).position;
        continue;
      }
      const start = { offset: frame.baseOffset, position };
      const end = { offset: frame.lastOffset + 1, position: position + frame.sizeBytes };
      const last = runs.at(-1);
      if (last?.end.position === position && last.end.offset === start.offset) {
        runs[runs.length - 1] = { start: last.start, end, batches: last.batches + 1 };
      } else if (start.offset >= corrupt.offset && start.offset < segment.endOffset) {
        runs.push({ start, end, batches: 1 });
      }
      position = end.position;
    }
  } catch (error) {
    if (!isDataLoss(error)) throw error;
    return { runs, readError: error };
  }
  return { runs };
}

function* intactFrameAt(segment: SearchedSegment, position: number): Task<BatchFrame | null> {
  const frame = yield* frameAt(segment, position);
  if (frame === null || frame.lastOffset < frame.baseOffset) return null;
  return segment.isIntact(yield* segment.reader.read(position, frame.sizeBytes), frame) ? frame : null;
}

function endOf({ endOffset, reader }: SearchedSegment): ScanPosition {
  return { offset: endOffset, position: reader.sizeBytes };
}
