/**
 * The tag of Chronik's own fields, far above those that Apache Kafka assigns. Brokers and clients ignore a tag that they
 * do not know.
 *
 * Clients before 0.5 sent operations in this tag of AlterPartitionReassignments, AlterReplicaLogDirs, DescribeLogDirs
 * and ListOffsets, so it must not be reused in those requests.
 */
export const CHRONIK_TAG = 10_000;
