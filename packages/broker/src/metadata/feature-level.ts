/**
 * The feature levels, by what came with each. A new one comes with every release that has commands or fields which an older one
 * would misread, or that makes something else of the same command. What is written bears the lowest level that knows all of it; and it is written only once the cluster has agreed on that
 * level (`MetadataImage.featureLevel`), which it does when every node can read it.
 */
export const LEVELS = {
  first: 1,
  /** Failed replicas, more partitions for a topic, elections of preferred leaders. */
  failedReplicas: 2,
  /** What operators do to a running cluster: configurations, reassignments, members, elections by force. */
  operations: 3,
  /** A reassignment is not cancelled, nor turned elsewhere, where that would leave too few replicas in sync. */
  keepsCopies: 4,
  /** What keeps records safe from accidents: lost disks, restored folders, full disks, wrong clocks, nodes that are down. */
  accidents: 5,
  /** A node can have the id 0, as with Kafka. */
  nodeZero: 6,
  /** Configurations of nodes that change while they run. */
  nodeConfigs: 7,
  /** Whatever Kafka lets a topic be told. */
  kafkaConfigs: 8,
  /** Transactions: their markers in logs, their coordinators' topic, and what nodes ask each other for them. */
  transactions: 9,
  /** ACLs, credentials, quotas and delegation tokens. */
  access: 10,
  /** Several nodes on one machine, which gets one replica of a partition as long as there are others. */
  machines: 11,
  /** Groups of the consumer protocol (KIP-848), in records of their own. */
  consumerGroups: 12,
  /** Protections for recovery and restore, such as a lower bound on the producer ids of a block. */
  safeRecovery: 13,
} as const;

/** The highest feature level that this version can read. Its node tells it to the others on every connection. */
export const FEATURE_LEVEL: number = LEVELS.safeRecovery;

/** Of clusters that have never agreed on one, and of nodes that do not say theirs: the last versions before there were agreements. */
export const UNSAID_LEVEL: number = LEVELS.failedReplicas;
