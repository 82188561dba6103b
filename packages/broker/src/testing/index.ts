/** A node's metrics and tuning, and test doubles for its metadata and its logs. */

// Measuring and tuning a node

export { INITIAL_VOTERS_WAIT_MS } from "../controller/quorum/cluster-bootstrap.ts";
export type { StorageTuning } from "../node/storage.ts";
export { readMetrics } from "./read-metrics.ts";

// Cluster metadata

export type { CommandResult, MetadataCommand } from "../metadata/command.ts";
export { type MetadataImage, NO_LEADER, type PartitionImage, type TopicImage } from "../metadata/image.ts";
export { registerNode, TestCluster, TOPIC_ID } from "../metadata/testing/cluster.ts";
export { storeMetadata } from "./store-metadata.ts";

// The replica logic without the surrounding node, for tests that explore every order of events

export { ReplicaManager } from "../partitions/replica/lifecycle/replica-manager.ts";
export type { Partition } from "../partitions/replica/partition.ts";
export { type MemoryBatch, type MemoryLogKey, MemoryPartitionLog } from "./memory-partition-log.ts";
