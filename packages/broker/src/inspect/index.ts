/** Operations on the data directory of a stopped node. */

// Inspection

export { type RaftEntries, type RaftFrame, RaftFrameReader } from "@chronik/wal/internal";
export { storedControllers, storedDirectoryIds, storedNodes } from "./stored-nodes.ts";
export { type StoredReplicas, storedReplicas } from "./stored-replicas.ts";

// Quorum recovery

export { planRecovery, type RecoveryPlan, type RecoveryTarget, recoverQuorum } from "./quorum-recovery.ts";

// Import from Apache Kafka

export { AdoptedMetadata, type AdoptedTopic, type AdoptingNode, type DroppedConfig } from "./adopted-metadata.ts";
export { AdoptedProducers, type OpenTransaction } from "./adopted-producers.ts";
