import type { MarkedRecord } from "./marked-batches.ts";

/** The partitions in which no record at or after the requested time has been read yet. */
export interface PendingSeek {
  readonly timestamp: number;
  readonly partitions: readonly number[];
}

/**
 * Skips the records before the first one at or after a time. A lookup by time can return an earlier offset, because it
 * also matches transaction markers, which carry the time of the commit.
 */
export class TimeSeek {
  readonly #timestamp: number;
  readonly #pending: Set<number>;
  /** By partition: the offset after the last skipped record. */
  readonly skippedTo = new Map<number, number>();

  constructor({ timestamp, partitions }: PendingSeek) {
    this.#timestamp = timestamp;
    this.#pending = new Set(partitions);
  }

  readonly skips = (partition: number, { offset, timestamp }: MarkedRecord): boolean => {
    if (timestamp >= this.#timestamp) this.#pending.delete(partition);
    if (!this.#pending.has(partition)) return false;
    this.skippedTo.set(partition, offset + 1);
    return true;
  };

  /** Returns what the next page still has to skip in the given partitions. */
  pendingIn(unfinished: readonly number[]): PendingSeek | undefined {
    const partitions = unfinished.filter((partition) => this.#pending.has(partition));
    return partitions.length === 0 ? undefined : { timestamp: this.#timestamp, partitions };
  }
}
