/**
 * The feature levels. A release adds one if it has commands or fields that an older release would misread, or if it
 * applies a command differently. Each entry is tagged with the lowest level that supports it, and is written only once
 * the cluster is at that level (`MetadataImage.featureLevel`), which requires that every node supports it.
 */
export const LEVELS = {
  first: 1,
  /** Failed replicas, CreatePartitions and preferred leader elections. */
  failedReplicas: 2,
  /** Administration of a running cluster: configurations, reassignments, membership and unclean elections. */
  operations: 3,
  /** A reassignment cannot be canceled or retargeted if that would leave too few in-sync replicas. */
  keepsCopies: 4,
  /** Protection against lost disks, restored directories, full disks, wrong clocks and offline nodes. */
  accidents: 5,
  /** Node id 0, as in Kafka. */
  nodeZero: 6,
  /** Dynamic node configurations. */
  nodeConfigs: 7,
  /** All of Kafka's topic configurations. */
  kafkaConfigs: 8,
  /** Transactions: markers, the coordinator's topic and peer requests. */
  transactions: 9,
  /** ACLs, credentials, quotas and delegation tokens. */
  access: 10,
  /** Several nodes per machine, with machine-aware replica placement. */
  machines: 11,
  /** The consumer group protocol (KIP-848) and its records. */
  consumerGroups: 12,
  /** Protections for recovery and restore, such as a lower bound on the producer ids of a block. */
  safeRecovery: 13,
  /** Group configurations, and groups with members of both protocols. */
  mixedGroups: 14,
  /** Automatic rebalancing onto nodes that have joined, repairs of corrupt replicas, and traffic requests. */
  balancing: 15,
  /** The peer requests of the schema registry, and the topic settings for schema id validation. */
  schemaRegistry: 16,
  /** Share groups (KIP-932): their records, their state topic and its peer requests. */
  shareGroups: 17,
  /** Deletion protection, the record of lost offsets, and the peer requests that repair a batch and report health. */
  safeOperations: 18,
  /** Schedule topics, the share group settings for job queues, and the peer request that checks a reassignment. */
  scheduling: 19,
  /** The record of the highest schema id. */
  schemaIds: 20,
  /** A reassignment that copies nothing removes replicas only after a remaining one has verified its log. */
  verifiedRemovals: 21,
  /** Restore points, topics that are being restored, tiered storage, and the peer requests of the backup. */
  backup: 22,
  /**
   * Losses of records stay open until they are acknowledged, and reassignments can be conditional. Nodes that support
   * this level also take part in the lease to stop, whatever the cluster's level is.
   */
  safeguards: 23,
  /** Sealed segments in the backup, and topics that are restored without copying their tiered records first. */
  sealedSegments: 24,
  /** The configurations that declare and pause a job queue. */
  queues: 25,
  /**
   * Stalled disks, deleted topics that wait for the backup, restores of the groups' progress, client metrics, and job
   * ids that are held until their job has finished.
   */
  recovery: 26,
  /** The safe defaults that all nodes must apply together, such as the settings that the nodes share. */
  safeDefaults: 27,
} as const;

/** The highest feature level that this version supports. Sent in every peer connection handshake. */
export const FEATURE_LEVEL: number = LEVELS.safeDefaults;

/** Assumed for clusters that have never set a level and for nodes that send none. */
export const IMPLICIT_LEVEL: number = LEVELS.failedReplicas;
