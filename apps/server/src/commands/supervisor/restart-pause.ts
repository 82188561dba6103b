export interface RestartPauseOptions {
  /** The delay before the first restart. Doubles with each further restart. */
  readonly minMs: number;
  readonly maxMs: number;
  /** The delay resets to the minimum after a node has run this long. */
  readonly stableMs: number;
}

export const RESTART_PAUSE: RestartPauseOptions = { minMs: 1000, maxMs: 60_000, stableMs: 120_000 };

/** Exponential backoff for restarting a node that exited unexpectedly. */
export class RestartPause {
  readonly #options: RestartPauseOptions;
  #nextMs: number;

  constructor(options: RestartPauseOptions) {
    this.#options = options;
    this.#nextMs = options.minMs;
  }

  /** @param ranMs How long the node ran before it exited. */
  after(ranMs: number): number {
    const { minMs, maxMs, stableMs } = this.#options;
    const pauseMs = ranMs >= stableMs ? minMs : this.#nextMs;
    this.#nextMs = Math.min(2 * pauseMs, maxMs);
    return pauseMs;
  }
}
