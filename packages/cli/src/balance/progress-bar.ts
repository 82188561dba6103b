import { nodeClock } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import type { JsonFlag, Output } from "../output.ts";

export interface Progress {
  readonly moves: number;
  readonly completedMoves: number;
  readonly bytes: number;
  readonly copiedBytes: number;
}

export interface Screen {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

const BAR_WIDTH = 24;
/** Minimum interval between lines when there is no terminal. */
const LINE_INTERVAL_MS = 5000;
export const CLEAR_LINE = "\r\x1b[K";

/** Shows progress as a bar that is redrawn in a terminal, and otherwise as an occasional line. */
export class ProgressBar {
  readonly #output: Output;
  readonly #json: boolean;
  readonly #terminal: Screen | null;
  #lineMs = Number.NEGATIVE_INFINITY;

  constructor(output: Output, { json }: JsonFlag, screen: Screen = process.stdout) {
    this.#output = output;
    this.#json = json === true;
    this.#terminal = screen.isTTY && !json ? screen : null;
  }

  show(progress: Progress): void {
    const { moves, completedMoves, bytes, copiedBytes } = progress;
    const copied = bytes > 0 ? `${formatBytes(copiedBytes)} of ${formatBytes(bytes)}` : "nothing to copy";
    const text = `${completedMoves} of ${moves} moves, ${copied}`;
    if (this.#terminal !== null) {
      const share = bytes > 0 ? copiedBytes / bytes : completedMoves / moves;
      const bar = "#".repeat(Math.floor(share * BAR_WIDTH)).padEnd(BAR_WIDTH, "-");
      const line = `[${bar}] ${Math.floor(share * 100)}%  ${text}`;
      // A line that wraps could not be redrawn.
      this.#terminal.write(CLEAR_LINE + line.slice(0, (this.#terminal.columns || 80) - 1));
    } else if (nodeClock.monotonicMs() - this.#lineMs >= LINE_INTERVAL_MS) {
      this.#lineMs = nodeClock.monotonicMs();
      if (this.#json) this.#output.json({ result: "progress", ...progress });
      else this.#output.line(`progress: ${text}`);
      this.#output.flush?.();
    }
  }

  /** Removes the bar, so that other text can be printed. */
  clear(): void {
    this.#terminal?.write(CLEAR_LINE);
  }
}
