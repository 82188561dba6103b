import type { CompareProgress } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { CLEAR_LINE, type Screen } from "../balance/progress-bar.ts";
import type { JsonFlag } from "../output.ts";

const REDRAW_MS = 100;

/** Shows the progress of a comparison on one line of a terminal. With `--json`, standard error holds only JSON. */
export class ProgressLine {
  readonly #terminal: Screen | null;
  #drawnMs = Number.NEGATIVE_INFINITY;
  #isVisible = false;

  constructor({ json }: JsonFlag, screen: Screen = process.stderr) {
    this.#terminal = screen.isTTY && !json ? screen : null;
  }

  show({ part, records }: CompareProgress): void {
    if (this.#terminal === null || (records && nodeClock.monotonicMs() - this.#drawnMs < REDRAW_MS)) return;
    this.#drawnMs = nodeClock.monotonicMs();
    const detail = records
      ? `: ${records.completedPartitions} of ${records.partitions} partitions, ${formatBytes(records.bytes)} read`
      : "";
    // A line that wraps could not be redrawn.
    this.#terminal.write(CLEAR_LINE + `comparing ${part}${detail}`.slice(0, (this.#terminal.columns || 80) - 1));
    this.#isVisible = true;
  }

  clear(): void {
    if (this.#isVisible) this.#terminal?.write(CLEAR_LINE);
    this.#isVisible = false;
  }
}
