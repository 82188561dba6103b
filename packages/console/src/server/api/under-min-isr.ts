import type { ApiRequest } from "./api-request.ts";
import { type DescribedPartition, type DescribedTopic, isUnderReplicated } from "./described-topic.ts";

/**
 * Returns the partitions that have fewer in-sync replicas than `min.insync.replicas`. Only topics with under-replicated
 * partitions need a lookup, because the minimum is capped at the replica count.
 */
export async function findUnderMinIsr(
  { cluster, facts, minIsr }: Pick<ApiRequest, "cluster" | "facts" | "minIsr">,
  topics: readonly DescribedTopic[],
): Promise<ReadonlySet<DescribedPartition>> {
  const underReplicated = topics.filter(({ partitions }) => partitions.some(isUnderReplicated));
  const names = underReplicated.map(({ name }) => name!);
  const wantedOf = await minIsr.of(cluster, names, facts.minInsyncReplicas);
  const found = underReplicated.flatMap(({ name, partitions }) => {
    const wanted = wantedOf(name!);
    return partitions.filter(({ isrNodes, replicaNodes }) => isrNodes.length < Math.min(wanted, replicaNodes.length));
  });
  return new Set(found);
}
