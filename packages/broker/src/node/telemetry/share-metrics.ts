import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { ShareGroupSummary } from "../../groups/index.ts";
import { counter, gauge, type Metric, type Sample } from "../../metrics/index.ts";
import type { DeliveryCounters, ShareSubsystem } from "../../share/index.ts";
import { shareLag, withoutLostRecords } from "../../share/index.ts";
import type { GroupSource } from "./group-metrics.ts";
import type { TopicDeliveries } from "./share-delivery-tally.ts";

export interface ShareSource extends GroupSource {
  /** Undefined while the node has not started. */
  shareGroups(): ShareSubsystem | undefined;
  deliveries(): Iterable<TopicDeliveries>;
}

const STATES = ["Empty", "Stable"] as const;
const ACKNOWLEDGEMENTS = { accept: "accepted", release: "released", reject: "rejected" } as const;

/**
 * The metrics of share groups. Each node reports its own part: members as a group coordinator, lag as a share
 * coordinator, and deliveries as a partition leader.
 */
export function shareMetrics(source: ShareSource): readonly Metric[] {
  const summaries = (): Iterable<ShareGroupSummary> => source.groups()?.shareGroups.summaries() ?? [];
  const deliveries = (name: string, help: string, field: keyof DeliveryCounters) =>
    metric(`${name}_total`, help, ["group", "topic"], function* () {
      for (const { labels, counters } of source.deliveries()) yield { labels, value: counters[field] };
    });
  return [
    metric("groups", "Share groups that this node coordinates", ["state"], function* () {
      const states = Array.from(summaries(), ({ state }) => state);
      for (const state of STATES) yield { labels: { state }, value: states.filter((one) => one === state).length };
    }),
    metric("members", "Members of a share group", ["group"], function* () {
      for (const { groupId: group, memberCount } of summaries()) yield { labels: { group }, value: memberCount };
    }),
    metric("lag", "Records that a share group has not finished; each node reports a part", ["group", "topic"], () =>
      lags(source),
    ),
    gauge("chronik_share_sessions", "Share sessions on this node", () => source.shareGroups()?.delivery.sessionCount),
    metric("in_flight_records", "Records that members have acquired", ["group", "topic"], function* () {
      for (const { labels, inFlightCount } of source.deliveries()) yield { labels, value: inFlightCount };
    }),
    deliveries("delivered_records", "Deliveries of records to a share group, including repeated ones", "acquired"),
    deliveries("redelivered_records", "Deliveries of records after their first", "redelivered"),
    metric(
      "acknowledged_records_total",
      "Records that were accepted, released or rejected",
      ["group", "topic", "type"],
      function* () {
        for (const { labels, counters } of source.deliveries()) {
          for (const [type, field] of Object.entries(ACKNOWLEDGEMENTS)) {
            yield { labels: { ...labels, type }, value: counters[field] };
          }
        }
      },
    ),
    deliveries("expired_locks", "Records whose acquisition lock expired", "lockExpired"),
    deliveries(
      "dead_lettered_records",
      "Dead letters that the broker wrote; chronik_share_dead_letters also counts those of queue workers",
      "deadLettered",
    ),
    counter(
      "chronik_share_dead_letter_failures_total",
      "Failed attempts to write dead letters, which are retried",
      () => source.shareGroups()?.deadLetters.failureCount,
    ),
    counter(
      "chronik_share_dead_letter_omitted_copies_total",
      "Dead letters without their record's key and value, which were too large",
      () => source.shareGroups()?.deadLetters.omittedCopyCount,
    ),
  ];
}

function metric(name: string, help: string, labels: readonly string[], samples: Metric["samples"]): Metric {
  return { name: `chronik_share_${name}`, type: name.endsWith("_total") ? "counter" : "gauge", help, labels, samples };
}

function* lags(source: ShareSource): Iterable<Sample> {
  const sums = new Map<string, { labels: Sample["labels"]; value: number }>();
  for (const { key, state } of source.shareGroups()?.coordinator.storedStates() ?? []) {
    const { name: topic, partitions } = source.image().topics.get(key.topicId) ?? {};
    if (topic === undefined || state.startOffset < 0) continue;
    const id = `${topic} ${key.groupId}`;
    const sum = sums.getOrInsertComputed(id, () => ({ labels: { group: key.groupId, topic }, value: 0 }));
    const log = source.offsets(key.topicId, key.partition);
    const gaps = partitions?.[key.partition]?.restoreGaps;
    const lag = shareLag(withoutLostRecords(state, key, source.image()), log?.highWatermark, gaps);
    // Without members, nothing advances the start offset past the records that retention has deleted.
    sum.value += lag < 0 ? Number.NaN : Math.min(lag, countOffsets(gaps, log!.logStartOffset ?? 0, log!.highWatermark));
  }
  // Omit an incomplete sum, which would understate the lag.
  for (const sum of sums.values()) if (!Number.isNaN(sum.value)) yield sum;
}
