import {
  type Availability,
  type Cluster,
  isBelowMinInSync,
  isUnderReplicated,
  keyOf,
  type ReplicatedPartition,
  readMinInSync,
} from "@chronik/client";
import type { PartitionsStatus } from "./cluster-status.ts";

/** Fetches `min.insync.replicas` only for affected topics. It counts as 1 if the client may not read the setting. */
export async function readMinimums(
  cluster: Cluster,
  partitions: readonly ReplicatedPartition[],
): Promise<Availability["minInSync"]> {
  const topics = new Set(partitions.filter(isUnderReplicated).map(({ topic }) => topic));
  const minimums = new Map(await readMinInSync(cluster, [...topics]));
  return (topic) => minimums.get(topic) ?? 1;
}

/** Finds the offline and under-replicated partitions. */
export function classifyPartitions(
  partitions: readonly ReplicatedPartition[],
  minInSync: Availability["minInSync"],
): PartitionsStatus {
  return {
    total: partitions.length,
    offline: worstFirst(partitions.filter(({ leader }) => leader === null)),
    belowMinInSync: worstFirst(partitions.filter((partition) => isBelowMinInSync(partition, minInSync))),
    underReplicated: worstFirst(partitions.filter(isUnderReplicated)),
  };
}

function worstFirst(partitions: readonly ReplicatedPartition[]): string[] {
  return [...partitions]
    .sort((a, b) => a.inSync.length - b.inSync.length || Number(a.isInternal) - Number(b.isInternal))
    .map(keyOf);
}
