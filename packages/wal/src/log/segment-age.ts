import type { BatchFrame, WallClock } from "../ports.ts";

/**
 * Measures a segment's age from its first append. The timestamps of later batches do not count: a load of historical
 * records would roll a segment for every batch, and a constant timestamp would never roll one.
 *
 * After a restart, the timestamp of the first batch stands in for its append, which can cause one early roll.
 */
export class SegmentAge {
  readonly #clock: WallClock;
  readonly #readFirst: () => BatchFrame | null;
  /** Undefined while it is not known. */
  #firstAppendMs: number | undefined;

  /**
   * @param readFirst Reads the first batch of a non-empty segment. Returns null on corruption, which readers report.
   */
  constructor(clock: WallClock, readFirst: () => BatchFrame | null) {
    this.#clock = clock;
    this.#readFirst = readFirst;
  }

  /** Records the first append to an empty segment. */
  begin(): void {
    this.#firstAppendMs = this.#clock.nowMs();
  }

  /** Returns the age of a non-empty segment. If the clock is set back, the age begins again. */
  ms(): number {
    const nowMs = this.#clock.nowMs();
    const firstMs = this.#firstAppendMs ?? this.#readFirst()?.maxTimestamp ?? -1;
    this.#firstAppendMs = firstMs < 0 ? nowMs : Math.min(firstMs, nowMs);
    return nowMs - this.#firstAppendMs;
  }
}
