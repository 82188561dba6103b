import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { FilePool } from "../log/file-pool.ts";
import { SegmentIndexes } from "../log/segment-indexes.ts";
import { latestOf, type SegmentState, stateOfEmpty, withBatch } from "../log/segment-state.ts";
import { DEFAULT_LOG_SETTINGS } from "../log/types.ts";
import type { BatchFrame, Disk } from "../ports.ts";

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
  #state: SegmentState;

  /** @param location The log directory. It must exist and contain no indexes for this segment. */
  constructor(location: DirectoryOption & { readonly disk: Disk }, baseOffset: number) {
    const { disk } = location;
    const directory = directoryOf(location);
    const pool = new FilePool(disk, FILES_OPEN_MAX, Number.POSITIVE_INFINITY);
    this.baseOffset = baseOffset;
    this.#state = stateOfEmpty(baseOffset);
    this.#indexes = new SegmentIndexes(
      { context: { disk, pool }, directory, settings: DEFAULT_LOG_SETTINGS },
      baseOffset,
    );
  }

  get endOffset(): number {
    return this.#state.endOffset;
  }

  get sizeBytes(): number {
    return this.#state.sizeBytes;
  }

  /** Adds the next batch of the file. */
  add(frame: BatchFrame): void {
    const position = this.#state.sizeBytes;
    this.#state = withBatch(this.#state, frame);
    this.#indexes.add(frame, position, latestOf(this.#state));
  }

  /**
   * Writes the indexes.
   *
   * @param writtenMs When the last batch was written. Used as the age of records without timestamps.
   */
  finish(writtenMs: number): SegmentState {
    const state = this.#state;
    if (state.maxTimestamp >= 0) this.#indexes.times.appendLarger(latestOf(state));
    this.#indexes.store();
    this.#indexes.close();
    return state.maxTimestamp >= 0 || state.sizeBytes === 0 ? state : { ...state, maxTimestamp: writtenMs };
  }
}
