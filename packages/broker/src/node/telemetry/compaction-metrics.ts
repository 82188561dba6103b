import { counter, gauge, type Metric } from "../../metrics/index.ts";
import type { LogCleaner } from "../../partitions/index.ts";

/** @param stats Returns undefined if the node has no log cleaner, or has not started. */
export function compactionMetrics(stats: () => LogCleaner["stats"] | undefined): readonly Metric[] {
  return [
    counter("chronik_compaction_passes_total", "Completed compactions of a log", () => stats()?.passes),
    counter(
      "chronik_compaction_failures_total",
      "Compactions that failed and are retried, except for those that found a corrupt batch",
      () => stats()?.failures,
    ),
    counter("chronik_compaction_seconds_total", "Duration of completed compactions, with their pauses", () => {
      const known = stats();
      return known && known.durationMs / 1000;
    }),
    gauge(
      "chronik_compaction_pending_logs",
      "Logs that were due for compaction at the last check",
      () => stats()?.pendingLogs,
    ),
    gauge(
      "chronik_compaction_max_dirty_ratio",
      "Largest uncompacted fraction (0 to 1) of a log that was due at the last check",
      () => stats()?.dirtyRatioMax,
    ),
  ];
}
