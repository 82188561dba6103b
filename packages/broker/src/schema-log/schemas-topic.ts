/** What the schema registry requires of its topic. */
import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import type { TopicImage } from "../metadata/index.ts";
import { SCHEMAS_TOPIC, topicNamed } from "../metadata/index.ts";
import { type PartitionConfig, type PartitionServices, partitionConfig } from "../partitions/index.ts";

/** Returns why the topic's partitions cannot hold the log, or null if they can. */
export function checkPartitionCount({ partitions }: TopicImage): string | null {
  if (partitions.length === 1) return null;
  return (
    `topic ${SCHEMAS_TOPIC} has ${partitions.length} partitions, but the schema registry needs exactly one; ` +
    `set ${DELETION_PROTECTION}=false on it, and then ` +
    "delete the topic if it holds no schemas, or else recreate it with one partition and copy its records back"
  );
}

/** Returns why the topic's configuration could lose schemas, or null if it cannot. */
export function checkConfig({ retention, scheduleTarget }: PartitionConfig): string | null {
  if (scheduleTarget !== undefined) return `topic ${SCHEMAS_TOPIC} is a schedule topic; delete it`;
  if (retention === null || Math.min(retention.ageMs, retention.sizeBytes) === Number.POSITIVE_INFINITY) return null;
  return `topic ${SCHEMAS_TOPIC} must not delete records by age or size; set cleanup.policy=compact on it`;
}

/** Returns why appends are rejected until an operator acts, or null. */
export function findTopicProblem({ config, image }: Pick<PartitionServices, "config" | "image">): string | null {
  const topic = topicNamed(image(), SCHEMAS_TOPIC);
  if (topic === undefined) return null;
  return checkPartitionCount(topic) ?? checkConfig(partitionConfig(config, topic));
}
