import { errorCodes } from "@chronik/kafka-protocol";
import type { CreatePartitions } from "../command.ts";
import { checkProtection } from "../deletion-protection.ts";
import type { MetadataImage, TopicImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { checkSchedulePartitions } from "../schedule-topics.ts";
import { checkAssignments, newPartition, PARTITION_COUNT_MAX, type Placement, placeOnNodes } from "./assignments.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import { targetReplicas } from "./reassignment.ts";

/**
 * Appends partitions. They inherit the replica count, and the desired replica count, of the topic's first partition.
 */
export function applyCreatePartitions(image: MetadataImage, command: CreatePartitions): Outcome {
  const topic = image.topics.get(command.topicId);
  if (topic === undefined) return reject(image, errorCodes.UNKNOWN_TOPIC_ID, `no topic with id ${command.topicId}`);
  // The records of a mirror topic keep the partitions that they have at the source.
  const isExempt = topic.mirror !== undefined || followsOldRule(image, "ignoresProtection");
  const denied = isExempt ? null : checkProtection(topic, "grow");
  if (denied !== null) return { image, result: denied };
  const placement =
    checkSchedulePartitions(topic.configs, command.partitionCount) ?? placeReplicas(image, topic, command);
  if ("error" in placement) return reject(image, placement.error, placement.message);
  const first = topic.partitions.length;
  const { replicasWanted } = topic.partitions[0]!;
  const wanted = command.assignments === null && replicasWanted !== undefined ? { replicasWanted } : {};
  const added = placement.assignments.map((replicas, index) =>
    newPartition(image, { partition: first + index, replicas, ...wanted }),
  );
  const grown: TopicImage = { ...topic, partitions: [...topic.partitions, ...added] };
  return accept({ ...image, topics: image.topics.with(topic.topicId, grown) });
}

function placeReplicas(image: MetadataImage, { partitions }: TopicImage, command: CreatePartitions): Placement {
  const { partitionCount, assignments } = command;
  const problem = validateCount(partitions.length, partitionCount);
  if (problem !== null) return { error: errorCodes.INVALID_PARTITIONS, message: problem };
  const added = partitionCount - partitions.length;
  const replicationFactor = targetReplicas(partitions[0]!).length;
  if (assignments === null) return placeOnNodes(image, { ...command, partitionCount: added, replicationFactor });
  if (assignments.length !== added) {
    const message = `the request adds ${added} partitions, but the assignment lists ${assignments.length}`;
    return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message };
  }
  return checkAssignments(image, assignments, { firstPartition: partitions.length, replicationFactor });
}

function validateCount(present: number, wanted: number): string | null {
  if (wanted === present) return `the topic already has ${present} partitions`;
  if (wanted < present) return `the topic has ${present} partitions and cannot be reduced to ${wanted}`;
  return wanted > PARTITION_COUNT_MAX ? `a topic has at most ${PARTITION_COUNT_MAX} partitions, not ${wanted}` : null;
}
