/**
 * Tracks the offset up to which the last checkpoint covers a log's current segments. Only segments below it may be
 * replaced, because after a crash they match the checkpoint and journal replay does not touch them.
 */
export class CheckpointCoverage {
  #endOffset: number;
  #notedEndOffset = -1;

  /** @param endOffset The offset at which journal replay began at startup. */
  constructor(endOffset: number) {
    this.#endOffset = endOffset;
  }

  get endOffset(): number {
    return this.#endOffset;
  }

  /** Records the log end offset that a running checkpoint captured. */
  note(logEndOffset: number): void {
    this.#notedEndOffset = logEndOffset;
  }

  /** Called when that checkpoint is durable. */
  confirm(): void {
    this.#endOffset = this.#notedEndOffset;
  }

  /** Called when the log is truncated or reset to `offset`. */
  truncateAt(offset: number): void {
    this.#endOffset = Math.min(this.#endOffset, offset);
    this.#notedEndOffset = Math.min(this.#notedEndOffset, offset);
  }
}
