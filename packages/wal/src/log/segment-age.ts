import type { BatchFrame, WallClock } from "../ports.ts";

/**
 * Computes a segment's age as Kafka does: from the timestamps of its first batch and the incoming one, so restarts have
 * no effect. If the first batch has no timestamp, uses the wall time since this process first appended to it.
 */
export class SegmentAge {
  readonly #clock: WallClock;
  readonly #readFirst: () => BatchFrame | null;
  /** Undefined while it is not known. */
  #firstTimestamp: number | undefined;
  #firstAppendMs: number | null = null;

  /**
   * @param readFirst Reads the first batch of a non-empty segment. Returns null on corruption, which readers report.
   */
  constructor(clock: WallClock, readFirst: () => BatchFrame | null) {
    this.#clock = clock;
    this.#readFirst = readFirst;
  }

  /** Records the first append to an empty segment. */
  begin(first: BatchFrame): void {
    this.#firstTimestamp = first.maxTimestamp;
    this.#firstAppendMs = this.#clock.nowMs();
  }

  /** Records an append to a non-empty segment. */
  continue(): void {
    this.#firstAppendMs ??= this.#clock.nowMs();
  }

  /** Returns the age that a non-empty segment would have with `batch` appended. */
  withMs(batch: BatchFrame): number {
    this.#firstTimestamp ??= this.#readFirst()?.maxTimestamp ?? -1;
    if (this.#firstTimestamp >= 0) return batch.maxTimestamp - this.#firstTimestamp;
    return this.#firstAppendMs === null ? 0 : this.#clock.nowMs() - this.#firstAppendMs;
  }
}
