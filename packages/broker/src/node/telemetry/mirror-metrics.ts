import { gauge, type Metric } from "../../metrics/index.ts";
import type { MirrorSummary } from "../../mirror/index.ts";

/** @param summary Returns undefined if the cluster has no mirror. */
export function mirrorMetrics(summary: () => MirrorSummary | undefined): readonly Metric[] {
  const lag = (unit: string, help: string, read: (lag: MirrorSummary["lags"][number]) => number): Metric => ({
    name: `chronik_mirror_lag_${unit}`,
    type: "gauge",
    help: `${help}, in the partitions that this node leads; +Inf if unknown`,
    labels: ["topic"],
    samples: () =>
      summary()?.lags.map((each) => ({ labels: { topic: each.topic }, value: orInfinity(read(each)) })) ?? [],
  });
  return [
    lag("seconds", "Maximum age of the source's records that the mirror lacks", ({ lagMs }) => lagMs / 1000),
    lag("offsets", "Offsets that the source had at the last contact and the mirror lacks", (each) => each.lagOffsets),
    {
      name: "chronik_mirror_copied_bytes_total",
      type: "counter",
      help: "Bytes of record batches that this node has fetched from the source",
      labels: ["topic"],
      samples: () => Array.from(summary()?.copiedBytes ?? [], ([topic, value]) => ({ labels: { topic }, value })),
    },
    gauge(
      "chronik_mirror_failing_partitions",
      "Partitions that this node leads and has been unable to copy for 5 seconds or more",
      () => summary()?.failingPartitionCount,
    ),
    gauge(
      "chronik_mirror_stopped_topics",
      "Read-only topics that are no longer copied (controller only)",
      () => summary()?.cluster?.stoppedTopicCount,
    ),
    gauge(
      "chronik_mirror_late_write_topics",
      "Promoted topics of which the source has records that this cluster lacks (controller only)",
      () => summary()?.cluster?.lateTopicCount,
    ),
    gauge(
      "chronik_mirror_group_offsets_age_seconds",
      "Time since the source had the group offsets that were last copied; +Inf if unknown (controller only)",
      () => {
        const ageMs = summary()?.cluster?.offsetsAgeMs;
        return ageMs === undefined ? undefined : orInfinity(ageMs / 1000);
      },
    ),
  ];
}

/** An unknown lag must exceed every threshold of an alert, also in a sum or a maximum. A gap or NaN would not. */
function orInfinity(value: number): number {
  return value < 0 ? Number.POSITIVE_INFINITY : value;
}
