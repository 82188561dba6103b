import type { NodeId } from "@chronik/raft-core";
import { type MetadataImage, NO_LEADER, type PartitionImage } from "../../metadata/index.ts";
import { gauge, type Metric } from "../../metrics/index.ts";
import type { Partition } from "../../partitions/index.ts";

export interface ExporterSource {
  readonly self: NodeId;
  image(): MetadataImage;
  isController(): boolean;
  replicas(): readonly Partition[];
}

/**
 * The broker and topic metrics of kafka_exporter. Each series comes from one node, so that sums over the nodes are
 * right. A partition's series come from its leader, which spreads the cost, and all others from the controller.
 */
export function exporterMetrics(source: ExporterSource): readonly Metric[] {
  const { self, image, isController, replicas } = source;
  const liveNodes = () => [...image().nodes.values()].filter(({ fenced }) => !fenced);
  const state = (name: string, help: string, read: (partition: PartitionImage) => number): Metric => ({
    ...perPartition(`kafka_topic_partition_${name}`, help),
    *samples() {
      const includesOffline = isController();
      for (const { name: topic, partitions } of image().topics.values()) {
        for (const each of partitions) {
          const isReported = each.leader === NO_LEADER ? includesOffline : each.leader === self;
          if (isReported) yield { labels: { topic, partition: each.partition }, value: read(each) };
        }
      }
    },
  });
  return [
    gauge("kafka_brokers", "Unfenced nodes (controller only)", () => (isController() ? liveNodes().length : undefined)),
    {
      name: "kafka_broker_info",
      type: "gauge",
      help: "1 for each unfenced node, with the address of its first listener (controller only)",
      labels: ["id", "address"],
      *samples() {
        if (!isController()) return;
        for (const { nodeId: id, endpoints } of liveNodes()) {
          const [first] = endpoints;
          yield { labels: { id, address: first === undefined ? "" : `${first.host}:${first.port}` }, value: 1 };
        }
      },
    },
    {
      name: "kafka_topic_partitions",
      type: "gauge",
      help: "Partitions of a topic (controller only)",
      labels: ["topic"],
      *samples() {
        if (!isController()) return;
        for (const { name, partitions } of image().topics.values()) {
          yield { labels: { topic: name }, value: partitions.length };
        }
      },
    },
    leaderMetric(
      "kafka_topic_partition_current_offset",
      "High watermark of a partition",
      replicas,
      (led) => led.highWatermark,
    ),
    leaderMetric(
      "kafka_topic_partition_oldest_offset",
      "First offset of a partition",
      replicas,
      (led) => led.startOffset,
    ),
    state("leader", "Node id of a partition's leader; -1 for none", ({ leader }) => leader),
    state("leader_is_preferred", "1 if the preferred replica leads a partition", ({ leader, replicas: all }) =>
      Number(leader === all[0]),
    ),
    state("replicas", "Replicas of a partition", (each) => each.replicas.length),
    state("in_sync_replica", "In-sync replicas of a partition", ({ isr }) => isr.length),
    state("under_replicated_partition", "1 if a replica of a partition is not in sync, also during a move", (each) =>
      Number(each.isr.length < each.replicas.length),
    ),
  ];
}

/** A gauge with a sample for each partition that this node leads. */
export function leaderMetric(
  name: string,
  help: string,
  replicas: () => readonly Partition[],
  read: (partition: Partition) => number,
): Metric {
  return {
    ...perPartition(name, help),
    *samples() {
      for (const each of replicas()) {
        if (each.leadingEpoch === undefined) continue;
        yield { labels: { topic: each.topic, partition: each.key.partition }, value: read(each) };
      }
    },
  };
}

function perPartition(name: string, help: string): Omit<Metric, "samples"> {
  return { name, type: "gauge", help, labels: ["topic", "partition"], isLarge: true };
}
