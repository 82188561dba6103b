/** Access to a node's internals, and test doubles for its metadata and its logs. */

// Inspecting and tuning a node

export { INITIAL_VOTERS_WAIT_MS } from "../controller/quorum/cluster-bootstrap.ts";
export type { StorageTuning } from "../node/storage.ts";
export type { NodeAssembly } from "./deprecated-members.ts";
export { inspectNode } from "./inspect-node.ts";
export { readMetrics } from "./read-metrics.ts";

// Cluster metadata

export type { MetadataImage } from "../inspect/deprecated-image.ts";
export type { CommandResult } from "../metadata/command.ts";
export { NO_LEADER, type PartitionImage, type TopicImage } from "../metadata/image.ts";
export { registerNode, TOPIC_ID } from "../metadata/testing/cluster.ts";
export { type MetadataCommand, TestCluster } from "./deprecated-members.ts";
export { storeMetadata } from "./store-metadata.ts";

// The replica logic without the surrounding node, for tests that explore every order of events

export { type Partition, ReplicaManager } from "./deprecated-members.ts";
export { type MemoryBatch, type MemoryLogKey, MemoryPartitionLog } from "./memory-partition-log.ts";

// Deprecated names

export * from "./deprecated.ts";
