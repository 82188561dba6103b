import { counter, gauge, type Metric } from "../../metrics/index.ts";
import type { Scrubber } from "../../partitions/index.ts";

/** @param scrubber Returns undefined if the node has none, or has not started. */
export function scrubberMetrics(scrubber: () => Scrubber | undefined): readonly Metric[] {
  const total = (name: keyof Scrubber["totals"]) => () => scrubber()?.totals[name];
  return [
    counter("chronik_scrubber_read_bytes_total", "Bytes that the scrubber has read", total("readBytes")),
    counter("chronik_scrubber_passes_total", "Completed passes of the scrubber over all data", total("passes")),
    counter(
      "chronik_scrubber_corruptions_total",
      "Times the scrubber found a corrupt log, journal or checkpoint",
      total("corruptions"),
    ),
    counter("chronik_scrubber_repairs_total", "Repairs that the scrubber has started", total("repairs")),
    gauge(
      "chronik_scrubber_unrepaired_logs",
      "Partition logs and journals that are known to be corrupt and are still in use",
      () => scrubber()?.unrepaired,
    ),
  ];
}
