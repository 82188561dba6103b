import { assemblyOf, type BrokerNode } from "../node/broker-node.ts";
import { type NodeAssembly, withDeprecatedParts } from "./deprecated.ts";

export { INITIAL_VOTERS_WAIT_MS } from "../controller/quorum/cluster-bootstrap.ts";
export type { MetadataImage, PartitionImage, TopicImage } from "../metadata/image.ts";
export type { StorageTuning } from "../node/storage.ts";
export type { Partition } from "../partitions/replica/partition.ts";
export type { MetadataCommand } from "./deprecated.ts";
export { type MemoryBatch, type MemoryLogKey, MemoryPartitionLog } from "./memory-partition-log.ts";
export { readMetrics } from "./read-metrics.ts";
export * from "./replicas.ts";
export { storeMetadata } from "./store-metadata.ts";
export type { NodeAssembly };

/**
 * Returns a node's internals for read-only inspection: its Raft loop and log, metadata image, partitions, groups and
 * write-ahead log. Null before `recover`. The objects stay the same for the lifetime of the node.
 */
export function inspectNode(node: BrokerNode): NodeAssembly | null {
  const assembly = assemblyOf(node);
  return assembly && withDeprecatedParts(assembly);
}
export { FOUNDERS_WAIT_MS } from "./deprecated.ts";
