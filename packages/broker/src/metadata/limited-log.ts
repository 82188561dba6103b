import type { TimerHandle } from "@chronik/wal";
import type { Clock, LogFields, Logger, Timers } from "../ports.ts";

export const LINES_PER_WINDOW_MAX = 10;
export const WINDOW_MS = 10_000;

export interface LimitedLogOptions {
  readonly logger: Logger;
  readonly clock: Pick<Clock, "monotonicMs">;
  /** Without timers, the summary of a window is logged with the first line after it. */
  readonly timers?: Timers;
  /** Whether all messages count against one limit. Required if a client can influence the text of a message. */
  readonly isShared?: boolean;
}

interface Window {
  readonly startMs: number;
  readonly level: "info" | "warn";
  lines: number;
  /** Set once a line is suppressed; logs the summary. */
  timer: TimerHandle | undefined;
}

/**
 * Logs at most {@link LINES_PER_WINDOW_MAX} lines of each message in {@link WINDOW_MS}, and then one line that counts
 * the others, so that neither a burst of changes nor a client can flood the log.
 */
export class LimitedLog {
  readonly #options: LimitedLogOptions;
  readonly #windows = new Map<string, Window>();

  constructor(options: LimitedLogOptions) {
    this.#options = options;
  }

  /** @param fields Called only if the line is logged. */
  log(level: "info" | "warn", message: string, fields: () => LogFields): void {
    const { logger, clock, timers, isShared } = this.#options;
    const key = isShared ? "" : message;
    const nowMs = clock.monotonicMs();
    let window = this.#windows.get(key);
    if (window === undefined || nowMs - window.startMs >= WINDOW_MS) {
      if (window !== undefined) this.#end(key, window);
      window = { startMs: nowMs, level, lines: 0, timer: undefined };
      this.#windows.set(key, window);
    }
    if (window.lines++ < LINES_PER_WINDOW_MAX) return logger[level](message, fields());
    const open = window;
    open.timer ??= timers?.set(open.startMs + WINDOW_MS - nowMs, () => this.#end(key, open));
  }

  warn(message: string, fields: LogFields): void {
    this.log("warn", message, () => fields);
  }

  /** Logs the pending summaries. */
  stop(): void {
    for (const [key, window] of this.#windows) this.#end(key, window);
  }

  #end(key: string, { level, lines, timer }: Window): void {
    const { logger, isShared } = this.#options;
    this.#windows.delete(key);
    timer?.cancel();
    const leftOut = lines - LINES_PER_WINDOW_MAX;
    if (leftOut <= 0) return;
    if (isShared) logger[level]("similar warnings were suppressed", { leftOut });
    else logger[level](`${key}: and ${leftOut} more`);
  }
}
