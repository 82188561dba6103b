import type { Overview } from "../../api.ts";
import type { TimelineSeries } from "../../timeline/timeline.ts";
import { CounterMemory, type Counts, NO_RATES, NOTHING } from "./counter-memory.ts";

/** Adds up the traffic of all nodes from periodic readings of their counters. */
export class ClusterThroughput {
  readonly #memory: CounterMemory;
  /** The traffic since the first reading. Unlike the nodes' counters, it never decreases. */
  readonly #total = { ...NOTHING };
  #previous: ReadonlyMap<number, Counts | null> = new Map();
  current: Overview["clusterThroughput"] = { rates: NO_RATES, missingNodes: [] };

  /** @param nowMs Monotonic time. */
  constructor(nowMs: number) {
    this.#memory = new CounterMemory(nowMs);
  }

  /** @param readings By node id; null for a node that did not respond. */
  add(readings: ReadonlyMap<number, Counts | null>, time: { readonly atMs: number; readonly nowMs: number }): void {
    for (const [node, counts] of readings) {
      // Without the previous reading, the counters cover an unknown period.
      const before = this.#previous.get(node);
      if (!counts || !before) continue;
      const hasRestarted = counts.bytesIn < before.bytesIn || counts.bytesOut < before.bytesOut;
      for (const name of ["recordsIn", "bytesIn", "bytesOut"] as const) {
        this.#total[name] += counts[name] - (hasRestarted ? 0 : before[name]);
      }
    }
    this.#previous = readings;
    this.#memory.add(this.#total, time);
    const missingNodes = [...readings.keys()].filter((node) => readings.get(node) === null).sort((a, b) => a - b);
    this.current = { rates: this.#memory.ratesAt(time.nowMs, this.#total), missingNodes };
  }

  between(fromMs: number, toMs: number): TimelineSeries[] {
    return this.#memory.between(fromMs, toMs, null).filter(({ unit }) => unit !== "ms");
  }
}
