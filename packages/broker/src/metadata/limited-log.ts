import type { TimerHandle } from "@chronik/wal";
import type { Clock, LogFields, Logger, Timers } from "../ports.ts";

/** Maximum number of lines with the same message per window. */
export const LINES_PER_WINDOW_MAX = 10;
export const WINDOW_MS = 10_000;

interface Window {
  readonly startMs: number;
  readonly level: "info" | "warn";
  lines: number;
  /** Set once a line is suppressed; logs the number of suppressed lines. */
  timer: TimerHandle | null;
}

/**
 * Logs at most {@link LINES_PER_WINDOW_MAX} lines of each message in {@link WINDOW_MS}, and then one line that counts
 * the others.
 */
export class LimitedLog {
  readonly #options: { readonly logger: Logger; readonly clock: Clock; readonly timers: Timers };
  readonly #windows = new Map<string, Window>();

  constructor(options: { readonly logger: Logger; readonly clock: Clock; readonly timers: Timers }) {
    this.#options = options;
  }

  /** @param fields Called only if the line is logged. */
  log(level: "info" | "warn", message: string, fields: () => LogFields): void {
    const { logger, clock, timers } = this.#options;
    const nowMs = clock.monotonicMs();
    let window = this.#windows.get(message);
    if (window === undefined || nowMs - window.startMs >= WINDOW_MS) {
      if (window !== undefined) this.#end(message, window);
      window = { startMs: nowMs, level, lines: 0, timer: null };
      this.#windows.set(message, window);
    }
    if (window.lines++ < LINES_PER_WINDOW_MAX) return logger[level](message, fields());
    const open = window;
    open.timer ??= timers.set(open.startMs + WINDOW_MS - nowMs, () => this.#end(message, open));
  }

  /** Logs the pending summaries. */
  stop(): void {
    for (const [message, window] of this.#windows) this.#end(message, window);
  }

  #end(message: string, window: Window): void {
    this.#windows.delete(message);
    if (window.timer === null) return;
    window.timer.cancel();
    this.#options.logger[window.level](`${message}: and ${window.lines - LINES_PER_WINDOW_MAX} more`);
  }
}
