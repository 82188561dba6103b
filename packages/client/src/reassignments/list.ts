import { listPartitionReassignments } from "@chronik/kafka-protocol";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { comparePartitions, type TopicPartition } from "../topics/partitions.ts";

/** A move of a partition's replicas. The first replica of `to` is the preferred leader. */
export interface Reassignment extends TopicPartition {
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** Lists the reassignments in progress, sorted by partition. Brokers do not report the original order of `from`. */
export function listReassignments(cluster: Cluster): Promise<Reassignment[]> {
  return withRetries(async () => {
    const body = { topics: null, timeoutMs: RETRY_TIMEOUT_MS };
    const response = await cluster.request("any", listPartitionReassignments, body);
    cluster.checkResponse(listPartitionReassignments, "the reassignments", response);
    const found = response.topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition, replicas, addingReplicas, removingReplicas }) => ({
        topic,
        partition,
        from: replicas.filter((nodeId) => !addingReplicas.includes(nodeId)),
        to: replicas.filter((nodeId) => !removingReplicas.includes(nodeId)),
      })),
    );
    return found.sort(comparePartitions);
  });
}

/** Returns the nodes that receive a copy of the partition. */
export function addedReplicas({ from, to }: Reassignment): number[] {
  return to.filter((nodeId) => !from.includes(nodeId));
}
