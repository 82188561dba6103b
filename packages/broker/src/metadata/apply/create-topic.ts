import { errorCodes } from "@chronik/kafka-protocol";
import { rememberEarlyAcks } from "../acknowledged-early.ts";
import type { CreateTopic } from "../command.ts";
import { storedTopic } from "../deleted-topics.ts";
import type { MetadataImage, PartitionImage, TopicImage } from "../image.ts";
import { checkSchedulePartitions } from "../schedule-topics.ts";
import { tieringChangeProblem } from "../tiered-storage.ts";
import {
  checkAssignments,
  newPartition,
  PARTITION_COUNT_MAX,
  type Placement,
  placeOnNodes,
  type Rejection,
} from "./assignments.ts";
import { countMachines } from "./machines.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import type { MetadataRules } from "./rules.ts";
import { metricNameOf, validateTopicName } from "./topic-name.ts";

/** Creates a topic. It is empty, so all live replicas are in sync; the first one leads. */
export function applyCreateTopic(image: MetadataImage, command: CreateTopic, rules: MetadataRules): Outcome {
  const rejected = validateCommand(image, command, rules);
  if (rejected !== null) return reject(image, rejected.error, rejected.message);
  const placement = placeReplicas(image, command);
  if ("error" in placement) return reject(image, placement.error, placement.message);

  const configs = new Map(command.configs.map(({ name, value }) => [name, value]));
  rememberEarlyAcks(image, configs);
  const topic: TopicImage = {
    topicId: command.topicId,
    name: command.name,
    partitions: placement.assignments.map((replicas, partition) => ({
      ...newPartition(image, { partition, replicas, ...replicasWanted(command) }),
      leaderEpoch: command.firstLeaderEpoch ?? 0,
      ...(command.restoreGaps?.[partition]?.length ? { restoreGaps: command.restoreGaps[partition] } : {}),
    })),
    configs,
    ...(command.internal && { internal: true }),
    ...(command.restore && { restore: command.restore }),
    ...(command.mirror && { mirror: command.mirror }),
  };
  return accept({
    ...image,
    topics: image.topics.with(topic.topicId, topic),
    topicIdByName: image.topicIdByName.with(topic.name, topic.topicId),
    topicNameByMetricName: image.topicNameByMetricName.with(metricNameOf(topic.name), topic.name),
  });
}

function validateCommand(image: MetadataImage, command: CreateTopic, rules: MetadataRules): Rejection | null {
  const invalidName = validateTopicName(command.name);
  if (invalidName !== null) return { error: errorCodes.INVALID_TOPIC_EXCEPTION, message: invalidName };
  if (image.topicIdByName.has(command.name)) {
    return { error: errorCodes.TOPIC_ALREADY_EXISTS, message: `topic ${command.name} exists` };
  }
  const colliding = image.topicNameByMetricName.get(metricNameOf(command.name));
  if (colliding !== undefined) {
    const message = `topic ${command.name} collides with topic ${colliding}: the names differ only in '.' and '_'`;
    return { error: errorCodes.INVALID_TOPIC_EXCEPTION, message };
  }
  if (!/^[0-9a-f]{32}$/.test(command.topicId) || storedTopic(image, command.topicId) !== undefined) {
    return { error: errorCodes.INVALID_REQUEST, message: `topic id ${command.topicId} is malformed or taken` };
  }
  if (command.mirror !== undefined && image.mirror === undefined) {
    return { error: errorCodes.INVALID_UPDATE_VERSION, message: "the mirror has ended in the meantime" };
  }
  const invalidConfig = rules.validateTopicConfigs(command.configs, image.featureLevel);
  if (invalidConfig !== null) return { error: errorCodes.INVALID_CONFIG, message: invalidConfig };
  const configs = new Map(command.configs.map(({ name, value }) => [name, value ?? ""]));
  const untierable = tieringChangeProblem({ ...command, configs: new Map() }, configs);
  if (untierable !== null) return { error: errorCodes.INVALID_CONFIG, message: untierable };
  return checkSchedulePartitions(configs, command.assignments?.length ?? command.partitionCount);
}

function placeReplicas(image: MetadataImage, command: CreateTopic): Placement {
  const { assignments, partitionCount } = command;
  if (assignments === null) {
    if (!isPartitionCount(partitionCount))
      return { error: errorCodes.INVALID_PARTITIONS, message: invalidCountMessage(partitionCount) };
    return placeOnNodes(image, { ...command, replicationFactor: initialReplicaCount(image, command) });
  }
  if (!isPartitionCount(assignments.length)) {
    return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message: invalidCountMessage(assignments.length) };
  }
  return checkAssignments(image, assignments, { firstPartition: 0, replicationFactor: assignments[0]!.length });
}

/** The replication factor, or the number of machines if that is lower but at least `replicationFactorMin`. */
function initialReplicaCount(
  { nodes }: MetadataImage,
  { replicationFactor, replicationFactorMin }: CreateTopic,
): number {
  const machines = countMachines(nodes.values());
  const isShort = machines < replicationFactor;
  return isShort && machines >= (replicationFactorMin ?? replicationFactor) ? machines : replicationFactor;
}

function replicasWanted(command: CreateTopic): Pick<PartitionImage, "replicasWanted"> {
  if (command.replicationFactorMin === undefined || command.assignments !== null) return {};
  return { replicasWanted: command.replicationFactor };
}

function isPartitionCount(count: number): boolean {
  return Number.isSafeInteger(count) && count > 0 && count <= PARTITION_COUNT_MAX;
}

function invalidCountMessage(partitionCount: number): string {
  return `a topic has between 1 and ${PARTITION_COUNT_MAX} partitions, not ${partitionCount}`;
}
