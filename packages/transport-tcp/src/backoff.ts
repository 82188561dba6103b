import type { Random } from "@chronik/raft-core";

/**
 * Exponential backoff from `delayMsMin` to `delayMsMax`. Up to half of each delay is subtracted at random, so that
 * nodes that disconnected together do not reconnect together.
 */
export class Backoff {
  readonly #delayMsMin: number;
  readonly #delayMsMax: number;
  readonly #random: Random;
  #failures = 0;

  constructor(options: { delayMsMin: number; delayMsMax: number; random: Random }) {
    this.#delayMsMin = options.delayMsMin;
    this.#delayMsMax = options.delayMsMax;
    this.#random = options.random;
  }

  /** Milliseconds to wait, in `[d / 2, d]` for the current `d`. */
  next(): number {
    // Cap the exponent; 2^30 already exceeds any practical delay.
    const factor = 2 ** Math.min(this.#failures, 30);
    this.#failures += 1;
    const delayMs = Math.min(this.#delayMsMax, this.#delayMsMin * factor);
    const floorMs = Math.floor(delayMs / 2);
    return floorMs + this.#random.below(Math.floor(delayMs) - floorMs + 1);
  }

  /** Restarts from the shortest delay. Called when the peer responds. */
  reset(): void {
    this.#failures = 0;
  }
}
