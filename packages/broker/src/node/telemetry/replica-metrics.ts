import { counter, gauge, type Metric, type Sample } from "../../metrics/index.ts";
import type { Partition } from "../../partitions/index.ts";
import type { BrokerStats } from "../broker-stats.ts";
import type { FollowerLag, ReplicaTally } from "./replica-tally.ts";

export interface ReplicaSource {
  readonly stats: BrokerStats;
  /** Undefined while the node has not started. */
  tally(): ReplicaTally | undefined;
  replicas(): readonly Partition[];
  monotonicMs(): number;
}

/** Kafka's replica manager metrics, and the lag of this node's followers. */
export function replicaMetrics({ stats, tally, replicas, monotonicMs }: ReplicaSource): readonly Metric[] {
  const count = (name: string, help: string, read: (tally: ReplicaTally) => number) =>
    gauge(`kafka_server_replicamanager_${name}`, help, () => {
      const known = tally();
      return known && read(known);
    });
  return [
    count("partitioncount", "Replicas on this node", (one) => one.replicas),
    count("leadercount", "Partitions that this node leads", (one) => one.led),
    count(
      "underreplicatedpartitions",
      "Under-replicated partitions that this node leads",
      (one) => one.underReplicated,
    ),
    count(
      "underminisrpartitioncount",
      "Partitions that this node leads whose ISR is below min.insync.replicas, so that acks=all fails",
      (one) => one.underMinIsr,
    ),
    count(
      "atminisrpartitioncount",
      "Partitions that this node leads whose ISR size equals min.insync.replicas",
      (one) => one.atMinIsr,
    ),
    count("offlinereplicacount", "Replicas on this node whose log has failed", (one) => one.offline),
    count(
      "reassigningpartitions",
      "Partitions that this node leads that are being reassigned",
      (one) => one.reassigning,
    ),
    counter("kafka_server_replicamanager_isrshrinks_total", "Number of ISR shrinks", () => stats.isrShrinks),
    counter("kafka_server_replicamanager_isrexpands_total", "Number of ISR expansions", () => stats.isrExpansions),
    gauge(
      "kafka_server_leaderreplication_byte_rate",
      "Bytes per second sent under leader.replication.throttled.rate, averaged over 11 seconds",
      () => stats.throttled.leader.perSecond(monotonicMs()),
    ),
    gauge(
      "kafka_server_followerreplication_byte_rate",
      "Bytes per second received under a follower-side throttle, averaged over 11 seconds",
      () => stats.throttled.follower.perSecond(monotonicMs()),
    ),
    lagMetric(
      "chronik_replication_lag_records",
      "Replication lag of a connected follower in records, summed over the partitions that this node leads",
      tally,
      (lag) => lag.records,
    ),
    lagMetric(
      "chronik_replication_lag_records_max",
      "Largest replication lag of a connected follower on one partition, in records",
      tally,
      (lag) => lag.mostRecords,
    ),
    logMetric(
      "kafka_log_log_size",
      "Size of a replica's log in bytes",
      replicas,
      ({ replica }) => replica.log.sizeBytes,
    ),
    logMetric(
      "kafka_log_log_logstartoffset",
      "Log start offset of a replica",
      replicas,
      ({ startOffset }) => startOffset,
    ),
    logMetric(
      "kafka_log_log_logendoffset",
      "Log end offset of a replica",
      replicas,
      ({ replica }) => replica.logEndOffset,
    ),
  ];
}

function lagMetric(
  name: string,
  help: string,
  tally: () => ReplicaTally | undefined,
  read: (lag: FollowerLag) => number,
): Metric {
  return {
    name,
    type: "gauge",
    help,
    labels: ["follower"],
    *samples() {
      for (const [follower, lag] of tally()?.lags ?? []) yield { labels: { follower }, value: read(lag) };
    },
  };
}

function logMetric(
  name: string,
  help: string,
  replicas: () => readonly Partition[],
  read: (partition: Partition) => number,
): Metric {
  return {
    name,
    type: "gauge",
    help,
    labels: ["topic", "partition"],
    isLarge: true,
    *samples(): Iterable<Sample> {
      for (const partition of replicas()) {
        // The values of a failed log are meaningless.
        if (partition.fault !== null) continue;
        yield { labels: { topic: partition.topic, partition: partition.key.partition }, value: read(partition) };
      }
    },
  };
}
