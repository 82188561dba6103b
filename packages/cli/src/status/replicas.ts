import { type Cluster, comparePartitions, keyOf, readMinInSync, type TopicPartition } from "@chronik/client";
import type { MetadataResponse } from "@chronik/kafka-protocol";
import type { PartitionsStatus } from "./cluster-status.ts";

/** A partition and its replicas, by node id. */
export interface ReplicatedPartition extends TopicPartition {
  /** Whether the topic is internal. */
  readonly isInternal: boolean;
  /** Null if the partition is offline. */
  readonly leader: number | null;
  readonly replicas: readonly number[];
  readonly inSync: readonly number[];
}

/** Returns all partitions, sorted by topic and number. */
export function partitionsOf({ topics }: MetadataResponse): ReplicatedPartition[] {
  const partitions = topics.flatMap(({ name, isInternal, partitions: own }) =>
    own.map(({ partitionIndex: partition, leaderId, replicaNodes: replicas, isrNodes: inSync }) => {
      return { topic: name!, isInternal, partition, leader: leaderId < 0 ? null : leaderId, replicas, inSync };
    }),
  );
  return partitions.sort(comparePartitions);
}

/** Finds the offline and under-replicated partitions. Fetches `min.insync.replicas` only for affected topics. */
export async function classifyPartitions(
  cluster: Cluster,
  partitions: readonly ReplicatedPartition[],
): Promise<PartitionsStatus> {
  const offline = partitions.filter(({ leader }) => leader === null);
  const underReplicated = partitions.filter(isUnderReplicated);
  const needed = new Map(await readMinInSync(cluster, [...new Set(underReplicated.map(({ topic }) => topic))]));
  const below = underReplicated.filter(({ topic, replicas, inSync }) => {
    // The minimum is capped at the replica count. A client that may not read the setting still sees under-replication.
    return inSync.length < Math.min(needed.get(topic) ?? 1, replicas.length);
  });
  return {
    total: partitions.length,
    offline: worstFirst(offline),
    belowMinInSync: worstFirst(below),
    underReplicated: worstFirst(underReplicated),
  };
}

/** Whether the partition has a leader and an out-of-sync replica. */
export function isUnderReplicated({ leader, replicas, inSync }: ReplicatedPartition): boolean {
  return leader !== null && inSync.length < replicas.length;
}

function worstFirst(partitions: readonly ReplicatedPartition[]): string[] {
  return [...partitions]
    .sort((a, b) => a.inSync.length - b.inSync.length || Number(a.isInternal) - Number(b.isInternal))
    .map(keyOf);
}
