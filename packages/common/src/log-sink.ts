/** In order of increasing severity. */
export const LOG_LEVELS = ["debug", "info", "warn", "error"] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** Accepts whole lines. Never throws. */
export interface LogSink {
  write(line: string): void;
}
