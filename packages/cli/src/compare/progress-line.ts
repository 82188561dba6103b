import type { CompareProgress } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { TransientLine } from "../transient-line.ts";

const REDRAW_MS = 100;

/** Shows the progress of a comparison on one line of a terminal. */
export class ProgressLine extends TransientLine {
  #drawnMs = Number.NEGATIVE_INFINITY;

  update({ part, records }: CompareProgress): void {
    if (records && nodeClock.monotonicMs() - this.#drawnMs < REDRAW_MS) return;
    this.#drawnMs = nodeClock.monotonicMs();
    const detail = records
      ? `: ${records.completedPartitions} of ${records.partitions} partitions, ${formatBytes(records.bytes)} read`
      : "";
    this.show(`comparing ${part}${detail}`);
  }
}
