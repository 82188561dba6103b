import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { FilePool } from "../log/file-pool.ts";
import { SegmentIndexes } from "../log/segment-indexes.ts";
import type { SegmentState } from "../log/segment-state.ts";
import type { TimeEntry } from "../log/time-index.ts";
import { DEFAULT_LOG_SETTINGS } from "../log/types.ts";
import type { BatchFrame, Disk } from "../ports.ts";

const NO_TIME: TimeEntry = { timestamp: -1, lastOffset: -1 };
/** Both indexes of one segment. */
const FILES_OPEN_MAX = 2;

/**
 * Builds the indexes and the checkpoint state for a segment file that this node did not write.
 *
 * The batches must be contiguous, starting at the base offset.
 */
export class SegmentSurvey {
  readonly baseOffset: number;
  readonly #indexes: SegmentIndexes;
  #endOffset: number;
  #sizeBytes = 0;
  #latest = NO_TIME;

  /** @param location The log directory. It must exist and contain no indexes for this segment. */
  constructor(location: DirectoryOption & { readonly disk: Disk }, baseOffset: number) {
    const { disk } = location;
    const directory = directoryOf(location);
    const pool = new FilePool(disk, FILES_OPEN_MAX, Number.POSITIVE_INFINITY);
    this.baseOffset = baseOffset;
    this.#endOffset = baseOffset;
    this.#indexes = new SegmentIndexes(
      { context: { disk, pool }, directory, settings: DEFAULT_LOG_SETTINGS },
      baseOffset,
    );
  }

  get endOffset(): number {
    return this.#endOffset;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Adds the next batch of the file. */
  add(frame: BatchFrame): void {
    const { maxTimestamp: timestamp, lastOffset, sizeBytes } = frame;
    if (timestamp > this.#latest.timestamp) this.#latest = { timestamp, lastOffset };
    this.#indexes.add(frame, this.#sizeBytes, this.#latest);
    this.#sizeBytes += sizeBytes;
    this.#endOffset = lastOffset + 1;
  }

  /**
   * Writes the indexes.
   *
   * @param writtenMs When the last batch was written. Used as the age of records without timestamps.
   */
  finish(writtenMs: number): SegmentState {
    if (this.#latest.timestamp >= 0) this.#indexes.times.appendLarger(this.#latest);
    this.#indexes.store();
    this.#indexes.close();
    const { timestamp, lastOffset } = this.#latest;
    return {
      baseOffset: this.baseOffset,
      endOffset: this.#endOffset,
      sizeBytes: this.#sizeBytes,
      maxTimestamp: timestamp >= 0 || this.#sizeBytes === 0 ? timestamp : writtenMs,
      maxTimestampOffset: lastOffset,
    };
  }
}
