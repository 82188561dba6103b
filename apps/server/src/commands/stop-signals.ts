import { isatty } from "node:tty";

/**
 * Signals within this time of the first are duplicates: a terminal signals the whole process group, and wrappers
 * forward signals.
 */
export const SAME_REQUEST_MS = 1000;

/** The IPC message with which a parent process requests a clean shutdown. It replaces SIGTERM on Windows. */
export const STOP_MESSAGE = "stop";

export interface StopSignalsOptions {
  /** The process, or a stand-in for tests. */
  readonly source: { on(signal: NodeJS.Signals, listener: (signal: NodeJS.Signals) => void): unknown };
  readonly nowMs: () => number;
  /**
   * Whether the process has a terminal. If so, SIGHUP requests a stop like Ctrl-C; otherwise, as under `nohup` or a
   * service manager, it is ignored. (Node.js resets the disposition that `nohup` sets, so that cannot be used.)
   * Defaults to whether standard input, output or error is a TTY.
   */
  readonly hasTerminal?: boolean;
  /** Called once, for the first stop request. */
  readonly onStop: (signal: NodeJS.Signals) => void;
  /** Called for another request at least a second later. Should exit immediately. */
  readonly onForce: (signal: NodeJS.Signals) => void;
}

/** Handles stop signals, ignoring duplicates: Ctrl-C in `npm start` reaches every process several times. */
export function onStopSignals(options: StopSignalsOptions): void {
  const { source, nowMs, onStop, onForce, hasTerminal = [0, 1, 2].some(isatty) } = options;
  let firstMs: number | undefined;
  const listener = (signal: NodeJS.Signals) => {
    if (firstMs === undefined) {
      firstMs = nowMs();
      onStop(signal);
    } else if (nowMs() - firstMs >= SAME_REQUEST_MS) {
      onForce(signal);
    }
  };
  // SIGBREAK is Ctrl-Break on Windows.
  for (const signal of ["SIGINT", "SIGTERM", "SIGBREAK"] as const) source.on(signal, listener);
  // Without a listener, SIGHUP would kill the process.
  source.on("SIGHUP", hasTerminal ? listener : () => {});
}
