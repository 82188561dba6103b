/** The public types of the comparison. */
import type { SimulationOptions, SimulationSummary } from "../service/types.ts";

export interface ComparisonOptions extends Omit<SimulationOptions, "check"> {
  /** Tables, topics, columns and fields that may differ, such as `audit`, `outbox.attempts` or `events.value.host`. */
  readonly ignore?: readonly string[];
  /** Called with a line of text before each run, and with notes on what is compared. */
  readonly onProgress?: (line: string, kind: "run" | "note") => void;
}

export interface ComparisonSummary extends SimulationSummary {
  /** The topics in which runs with faults had repeated records. This is at-least-once delivery, not a failure. */
  readonly repeated: readonly { readonly topic: string; readonly seeds: readonly number[] }[];
  /** The tables, topics and fields that were not compared, because they are generated or vary without faults. */
  readonly ignored: readonly string[];
  /** The seeds that prove nothing, because too many requests failed, or serial ids that the input names shifted. */
  readonly inconclusive: readonly number[];
  /** Messages about data that varies without being an id or a time, inconclusive seeds, and new 4xx statuses. */
  readonly warnings: readonly string[];
}
