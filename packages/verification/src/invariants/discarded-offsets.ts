/** A range of offsets whose committed records were discarded. */
interface Range {
  readonly fromOffset: number;
  toOffset: number;
}

/**
 * Tracks the committed records that unclean elections have discarded in one partition. Other records may now have those
 * offsets.
 */
export class DiscardedOffsets {
  /** Leader epoch of the last unclean election; −1 before the first. */
  epoch = -1;
  /** Whether no leader has been observed since, so that the extent of the loss is unknown. */
  isOpen = false;
  /** Highest offset that was ever committed. */
  everEndOffset = 0;
  readonly #ranges: Range[] = [];

  /** Records a high watermark. `isPast` means that its replica does not know about the last unclean election. */
  committed(endOffset: number, isPast: boolean): void {
    this.everEndOffset = Math.max(this.everEndOffset, endOffset);
    const last = this.#ranges.at(-1);
    if (isPast && last !== undefined) last.toOffset = Math.max(last.toOffset, endOffset);
  }

  /** Records an unclean election. */
  begin(epoch: number): void {
    this.epoch = epoch;
    this.isOpen = true;
  }

  /** Records that the new leader has the committed records only up to `fromOffset`. */
  settle(fromOffset: number): void {
    this.isOpen = false;
    this.#ranges.push({ fromOffset, toOffset: Math.max(fromOffset, this.everEndOffset) });
  }

  has(offset: number): boolean {
    return this.#ranges.some(({ fromOffset, toOffset }) => offset >= fromOffset && offset < toOffset);
  }
}
