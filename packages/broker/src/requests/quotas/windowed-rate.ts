import type { QuotaWindows } from "../../config/index.ts";

interface Sample {
  readonly startMs: number;
  lastMs: number;
  sum: number;
}

/** A rate per second over recent windows, measured as in Kafka so that equal quotas allow equal traffic. */
export class WindowedRate {
  readonly #windows: QuotaWindows;
  /** Oldest first. */
  readonly #samples: Sample[] = [];

  constructor(windows: QuotaWindows) {
    this.#windows = windows;
  }

  add(amount: number, nowMs: number): void {
    const current = this.#samples.at(-1);
    if (current !== undefined && nowMs - current.startMs < this.#windows.sizeMs) {
      current.sum += amount;
      current.lastMs = nowMs;
      return;
    }
    this.#samples.push({ startMs: nowMs, lastMs: nowMs, sum: amount });
    // One more sample than windows, because the oldest may start before the first window.
    if (this.#samples.length > this.#windows.count + 1) this.#samples.shift();
  }

  /**
   * Returns the time until the rate falls to the limit, or 0 if it is not above it.
   *
   * @param more An amount to include without recording it.
   */
  excessMs(limit: number, nowMs: number, more = 0): number {
    this.#forget(nowMs);
    let sum = more;
    for (const sample of this.#samples) sum += sample.sum;
    const spanMs = this.#spanMs(nowMs);
    return Math.max(0, Math.round((sum * 1000) / limit - spanMs));
  }

  perSecond(nowMs: number): number {
    this.#forget(nowMs);
    return (this.#samples.reduce((total, { sum }) => total + sum, 0) * 1000) / this.#spanMs(nowMs);
  }

  /** Whether all samples have expired. */
  isIdle(nowMs: number): boolean {
    this.#forget(nowMs);
    return this.#samples.length === 0;
  }

  #forget(nowMs: number): void {
    const { count, sizeMs } = this.#windows;
    while (this.#samples.length > 0 && nowMs - this.#samples[0]!.lastMs >= count * sizeMs) this.#samples.shift();
  }

  /** All windows but the last count as complete even without samples, so that a first request is not a burst. */
  #spanMs(nowMs: number): number {
    const { count, sizeMs } = this.#windows;
    const elapsedMs = nowMs - (this.#samples[0]?.startMs ?? nowMs);
    const missing = Math.max(0, count - 1 - Math.floor(elapsedMs / sizeMs));
    return Math.max(1, elapsedMs + missing * sizeMs);
  }
}
