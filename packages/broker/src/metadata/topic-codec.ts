import type { CreatePartitions, CreateTopic } from "./command.ts";
import type { chronik } from "./generated/metadata.js";
import type { RestoreGap, TopicDeletion } from "./image.ts";
import { readTopicMirror, writeTopicMirror } from "./mirror-codec.ts";
import { readInteger, readTopicId, sint32, uint32, uint64, writeTopicId } from "./wire.ts";

export function writeCreateTopic(command: CreateTopic): chronik.metadata.v1.CreateTopic.$Properties {
  return {
    name: command.name,
    topicId: writeTopicId(command.topicId),
    partitionCount: sint32(command.partitionCount, "partition count"),
    replicationFactor: sint32(command.replicationFactor, "replication factor"),
    placementSeed: uint32(command.placementSeed, "placement seed"),
    ...(command.replicationFactorMin !== undefined && {
      replicationFactorMin: sint32(command.replicationFactorMin, "minimum replication factor"),
    }),
    ...(command.overRacks ? { overRacks: true } : {}),
    ...(command.internal ? { internal: true } : {}),
    ...(command.restore ? { restore: command.restore } : {}),
    ...(command.mirror && { mirror: writeTopicMirror(command.mirror) }),
    ...(command.firstLeaderEpoch ? { firstLeaderEpoch: uint32(command.firstLeaderEpoch, "leader epoch") } : {}),
    restoreGaps: (command.restoreGaps ?? []).map((gaps) => ({ gaps: gaps.map(writeRestoreGap) })),
    ...writeAssignments(command),
    configs: command.configs.map(({ name, value }) => ({ name, value })),
  };
}

export function readCreateTopic(message: chronik.metadata.v1.CreateTopic.$Properties): CreateTopic {
  return {
    kind: "createTopic",
    name: message.name ?? "",
    topicId: readTopicId(message.topicId),
    partitionCount: message.partitionCount ?? 0,
    replicationFactor: message.replicationFactor ?? 0,
    placementSeed: message.placementSeed ?? 0,
    ...(message.replicationFactorMin ? { replicationFactorMin: message.replicationFactorMin } : {}),
    ...(message.overRacks ? { overRacks: true } : {}),
    ...(message.internal ? { internal: true } : {}),
    ...(message.restore ? { restore: message.restore } : {}),
    ...(message.mirror && { mirror: readTopicMirror(message.mirror) }),
    ...(message.firstLeaderEpoch ? { firstLeaderEpoch: message.firstLeaderEpoch } : {}),
    ...(message.restoreGaps?.length
      ? { restoreGaps: message.restoreGaps.map(({ gaps }) => (gaps ?? []).map(readRestoreGap)) }
      : {}),
    assignments: readAssignments(message),
    configs: (message.configs ?? []).map(({ name, value }) => ({ name: name ?? "", value: value ?? "" })),
  };
}

export function writeRestoreGap(gap: RestoreGap): chronik.metadata.v1.RestoreGap.$Properties {
  return {
    firstOffset: uint64(gap.firstOffset, "first offset"),
    endOffset: uint64(gap.endOffset, "end offset"),
    leaderEpoch: uint32(gap.leaderEpoch, "leader epoch"),
  };
}

export function readRestoreGap(message: chronik.metadata.v1.RestoreGap.$Properties): RestoreGap {
  const { firstOffset, endOffset, leaderEpoch } = message;
  return { firstOffset: readInteger(firstOffset), endOffset: readInteger(endOffset), leaderEpoch: leaderEpoch ?? 0 };
}

export function writeCreatePartitions(command: CreatePartitions): chronik.metadata.v1.CreatePartitions.$Properties {
  return {
    topicId: writeTopicId(command.topicId),
    partitionCount: sint32(command.partitionCount, "partition count"),
    placementSeed: uint32(command.placementSeed, "placement seed"),
    ...(command.overRacks ? { overRacks: true } : {}),
    ...writeAssignments(command),
  };
}

export function readCreatePartitions(message: chronik.metadata.v1.CreatePartitions.$Properties): CreatePartitions {
  return {
    kind: "createPartitions",
    topicId: readTopicId(message.topicId),
    partitionCount: message.partitionCount ?? 0,
    placementSeed: message.placementSeed ?? 0,
    ...(message.overRacks ? { overRacks: true } : {}),
    assignments: readAssignments(message),
  };
}

function writeAssignments({ assignments }: CreateTopic | CreatePartitions): {
  assignments?: chronik.metadata.v1.Assignments.$Properties;
} {
  if (assignments === null) return {};
  const partitions = assignments.map((replicas) => ({ nodeIds: replicas.map((nodeId) => sint32(nodeId, "node id")) }));
  return { assignments: { partitions } };
}

function readAssignments({
  assignments,
}: {
  readonly assignments?: chronik.metadata.v1.Assignments.$Properties | null;
}): readonly (readonly number[])[] | null {
  return assignments ? (assignments.partitions ?? []).map(({ nodeIds }) => nodeIds ?? []) : null;
}

export function writeDeletion({ timeMs, outcomes }: TopicDeletion): chronik.metadata.v1.TopicDeletion.$Properties {
  const idsOf = (wanted: string) =>
    [...outcomes].flatMap(([producerId, result]) => (result === wanted ? uint64(producerId, "producer id") : []));
  return { timeMs: uint64(timeMs, "time"), committedProducerIds: idsOf("commit"), abortedProducerIds: idsOf("abort") };
}

export function readDeletion(message: chronik.metadata.v1.TopicDeletion.$Properties): TopicDeletion {
  const outcomes = new Map<number, "commit" | "abort">();
  for (const producerId of message.committedProducerIds ?? []) outcomes.set(readInteger(producerId), "commit");
  for (const producerId of message.abortedProducerIds ?? []) outcomes.set(readInteger(producerId), "abort");
  return { timeMs: readInteger(message.timeMs), outcomes };
}
