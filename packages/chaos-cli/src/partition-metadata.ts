/** A partition as reported in a Metadata response. */
export interface PartitionMetadata {
  readonly partition: number;
  /** Kafka error code: 0 on success, 5 while there is no leader. */
  readonly errorCode: number;
  /** Node id; −1 for none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** A partition of a Metadata response. Spelled out, because the published types cannot refer to bundled packages. */
interface ResponsePartition {
  readonly errorCode: number;
  readonly partitionIndex: number;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly replicaNodes: readonly number[];
  readonly isrNodes: readonly number[];
}

/** Converts the partitions of a Metadata response, and orders them by index. */
export function toPartitionMetadata(partitions: readonly ResponsePartition[]): PartitionMetadata[] {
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
