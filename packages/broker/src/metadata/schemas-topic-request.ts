import { SCHEMAS_TOPIC } from "./internal-topics.ts";
import type { TopicRequest } from "./topic-request.ts";

const MIB = 1024 * 1024;

/** Holds a schema of 4 MiB even if JSON escaping turns each of its bytes into six. */
export const SCHEMA_BATCH_BYTES_MAX = 32 * MIB;

/** Sets every configuration for which a node's default could lose or reject a schema. */
export function schemasTopicRequest(desiredReplicationFactor: number): TopicRequest {
  const configs = {
    "cleanup.policy": "compact",
    // A registry reads only on demand, so it could miss a tombstone that expires.
    "delete.retention.ms": "9223372036854775807",
    "flush.messages": "1",
    "max.message.bytes": String(SCHEMA_BATCH_BYTES_MAX),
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
