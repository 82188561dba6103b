/** Unused rate is saved for this long, so that a late timer loses nothing but an idle period causes no burst. */
const SAVED_MS_MAX = 250;
/** A budget is handed out in portions of at least this much time, which bounds the number of reads and wake-ups. */
const PORTION_MS = 10;

/** A token bucket that can be overdrawn. The debt is repaid before more is available, so any batch size fits. */
export class ByteBudget {
  #bytesPerS = 0;
  #bytes = 0;
  #refilledMs = 0;

  /** The balance at the last {@link refill}. Negative while overdrawn. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Time from the last {@link refill} until a portion is available: 0 if one is, `Infinity` at a rate of 0. */
  get delayMs(): number {
    if (this.#bytesPerS === 0) return Number.POSITIVE_INFINITY;
    return Math.max(0, PORTION_MS - (1000 * this.#bytes) / this.#bytesPerS);
  }

  setRate(bytesPerS: number, nowMs: number): void {
    this.refill(nowMs);
    this.#bytesPerS = bytesPerS;
  }

  refill(nowMs: number): void {
    const earned = (this.#bytesPerS * (nowMs - this.#refilledMs)) / 1000;
    this.#bytes = Math.min(this.#bytes + earned, (this.#bytesPerS * SAVED_MS_MAX) / 1000);
    this.#refilledMs = nowMs;
  }

  /** A negative amount is a refund. */
  take(bytes: number): void {
    this.#bytes -= bytes;
  }
}
