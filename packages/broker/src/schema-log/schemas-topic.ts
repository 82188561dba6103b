/** The topic in which the schema registry stores its state. */
import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import type { TopicImage, TopicRequest } from "../metadata/index.ts";
import { SCHEMAS_TOPIC } from "../metadata/index.ts";
import type { PartitionConfig } from "../partitions/index.ts";

const MIB = 1024 * 1024;

/** Holds a schema of 4 MiB even if JSON escaping turns each of its bytes into six. */
export const BATCH_BYTES_MAX = 32 * MIB;

/** Sets every configuration for which a node's default could lose or reject a schema. */
export function schemasTopicRequest(desiredReplicationFactor: number): TopicRequest {
  const configs = {
    "cleanup.policy": "compact",
    // A registry reads only on demand, so it could miss a tombstone that expires.
    "delete.retention.ms": "9223372036854775807",
    "flush.messages": "1",
    "max.message.bytes": String(BATCH_BYTES_MAX),
    "segment.bytes": String(100 * MIB),
    "unclean.leader.election.enable": "false",
  };
  return {
    name: SCHEMAS_TOPIC,
    partitionCount: 1,
    replicationFactor: -1,
    desiredReplicationFactor,
    assignments: null,
    configs: Object.entries(configs).map(([name, value]) => ({ name, value })),
  };
}

/** Returns why the topic's partitions cannot hold the log, or null if they can. */
export function checkPartitionCount({ partitions }: TopicImage): string | null {
  if (partitions.length === 1) return null;
  return (
    `topic ${SCHEMAS_TOPIC} has ${partitions.length} partitions, but the schema registry needs exactly one; ` +
    `set ${DELETION_PROTECTION}=false on it, and then ` +
    "delete the topic if it holds no schemas, or else recreate it with one partition and copy its records back"
  );
}

/** Returns why the topic's cleanup policy could lose schemas, or null if it cannot. */
export function checkCleanupPolicy({ compaction, retention }: PartitionConfig): string | null {
  if (compaction !== null && retention === null) return null;
  return (
    `topic ${SCHEMAS_TOPIC} must be compacted and must not delete records by age or size; ` +
    "set cleanup.policy=compact on it"
  );
}
