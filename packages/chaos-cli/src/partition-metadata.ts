import type { metadata, ResponseOf } from "@chronik/kafka-protocol";
import type { PartitionMetadata } from "./metadata.ts";

type Partitions = ResponseOf<typeof metadata>["topics"][number]["partitions"];

/** Converts the partitions of a Metadata response, and orders them by index. */
export function toPartitionMetadata(partitions: Partitions): PartitionMetadata[] {
  return partitions
    .map((partition) => ({
      errorCode: partition.errorCode,
      partition: partition.partitionIndex,
      leader: partition.leaderId,
      leaderEpoch: partition.leaderEpoch,
      replicas: partition.replicaNodes,
      isr: partition.isrNodes,
    }))
    .sort((a, b) => a.partition - b.partition);
}

/** Whether the partition has a leader, and all its replicas are in sync. */
export function isInSync({ leader, isr, replicas }: PartitionMetadata): boolean {
  return leader >= 0 && isr.length === replicas.length;
}
