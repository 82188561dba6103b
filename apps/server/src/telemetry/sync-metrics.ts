import type { Metric, Sample } from "@chronik/broker";
import type { DurationHistogram } from "@chronik/broker/internal";

const QUANTILES: readonly (readonly [label: string, share: number])[] = [
  ["0.50", 0.5],
  ["0.95", 0.95],
  ["0.99", 0.99],
  ["0.999", 0.999],
];

/** Disk sync latency, both under Kafka's metric name and as a histogram that can be aggregated across nodes. */
export function syncMetrics(times: DurationHistogram): readonly Metric[] {
  return [
    {
      name: "kafka_log_logflushstats_logflushrateandtimems",
      type: "summary",
      help: "Disk sync (fdatasync) latency in milliseconds over the last few minutes",
      labels: ["quantile"],
      *samples(): Iterable<Sample> {
        for (const [quantile, share] of QUANTILES) {
          const value = times.quantile(share);
          if (value !== undefined) yield { labels: { quantile }, value };
        }
        yield { suffix: "_count", labels: {}, value: times.count };
      },
    },
    {
      name: "chronik_fsync_duration_seconds",
      type: "histogram",
      help: "Disk sync (fdatasync) latency in seconds",
      samples: () => times.samples({}),
    },
  ];
}
