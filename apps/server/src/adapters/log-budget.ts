import type { LogFields, Logger } from "@chronik/broker";

/** Rate limit for log messages that an unauthenticated client can trigger. */
const LINES_PER_WINDOW_MAX = 10;
const WINDOW_MS = 10_000;

/**
 * Limits the number of warnings per time window, so that clients cannot flood the log. Reports how many were
 * suppressed.
 */
export class LogBudget {
  readonly #logger: Logger;
  readonly #nowMs: () => number;
  #windowStartMs = Number.NEGATIVE_INFINITY;
  #lines = 0;

  constructor(options: { logger: Logger; nowMs: () => number }) {
    this.#logger = options.logger;
    this.#nowMs = options.nowMs;
  }

  warn(message: string, fields?: LogFields): void {
    const nowMs = this.#nowMs();
    if (nowMs - this.#windowStartMs >= WINDOW_MS) {
      const leftOut = this.#lines - LINES_PER_WINDOW_MAX;
      if (leftOut > 0) this.#logger.warn("similar warnings were suppressed", { leftOut });
      this.#windowStartMs = nowMs;
      this.#lines = 0;
    }
    if (this.#lines++ < LINES_PER_WINDOW_MAX) this.#logger.warn(message, fields);
  }
}
