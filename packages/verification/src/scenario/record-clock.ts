import type { SeededRandom } from "@chronik/wal/testing";
import type { OddTimestamp } from "./fault-plan.ts";

/** The source of the producers' record timestamps. */
export class RecordClock {
  /** The wrong timestamp to use in about half of the requests; null for none. */
  odd: OddTimestamp | null = null;

  stamp(nowMs: number, random: SeededRandom): number {
    if (this.odd === null || random.chance(0.5)) return nowMs;
    switch (this.odd) {
      case "seconds":
        return Math.floor(nowMs / 1000);
      case "microseconds":
        return nowMs * 1000;
      case "nanoseconds":
        return nowMs * 1_000_000;
      case "none":
        return -1;
      case "zero":
        return 0;
    }
  }
}
