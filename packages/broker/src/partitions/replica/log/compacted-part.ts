/**
 * Tracks how far this process has compacted a log: below `endOffset`, older records of each key are removed. A
 * truncated or reset range becomes dirty again, even during a pass.
 */
export class CompactedPart {
  /** Whether a pass over the log is in progress. */
  isRunning = false;
  #endOffset = 0;
  /** The highest offset that the running pass may mark as compacted. */
  #claimable = 0;

  /** Exclusive. */
  get endOffset(): number {
    return this.#endOffset;
  }

  begin(endOffset: number): void {
    this.#claimable = endOffset;
  }

  finish(endOffset: number): void {
    this.#endOffset = Math.min(endOffset, this.#claimable);
  }

  truncateTo(offset: number): void {
    this.#endOffset = Math.min(this.#endOffset, offset);
    this.#claimable = Math.min(this.#claimable, offset);
  }
}
