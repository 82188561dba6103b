import type { QuotaWindows } from "../../config/index.ts";

/** A token bucket that allows bursts and refills at the quota rate (KIP-599). */
export class TokenBucket {
  readonly #seconds: number;
  /** Number of tokens missing from a full bucket. */
  #taken = 0;
  #takenAtMs = 0;
  #limit = 1;

  constructor({ count, sizeMs }: QuotaWindows) {
    this.#seconds = (count * sizeMs) / 1000;
  }

  take(amount: number, limit: number, nowMs: number): void {
    this.#refill(nowMs);
    this.#limit = limit;
    this.#taken += amount;
  }

  /** Returns the time until the bucket is no longer overdrawn, or 0. */
  excessMs(limit: number, nowMs: number): number {
    this.#refill(nowMs);
    this.#limit = limit;
    return Math.max(0, Math.round((this.#taken / limit - this.#seconds) * 1000));
  }

  isIdle(nowMs: number): boolean {
    this.#refill(nowMs);
    return this.#taken === 0;
  }

  #refill(nowMs: number): void {
    this.#taken = Math.max(0, this.#taken - ((nowMs - this.#takenAtMs) / 1000) * this.#limit);
    this.#takenAtMs = nowMs;
  }
}
