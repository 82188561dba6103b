import type { AlterMirror, UpdateMirrorTopic } from "./command.ts";
import type { chronik } from "./generated/metadata.js";
import type { MirrorPosition, TopicMirror } from "./image.ts";
import { readInteger, readTopicId, sint32, uint32, uint64, writeTopicId } from "./wire.ts";

type WireConfigs = readonly chronik.metadata.v1.Config.$Properties[] | null | undefined;
type WirePosition = chronik.metadata.v1.MirrorPosition.$Properties;

export function writeTopicMirror(mirror: TopicMirror): chronik.metadata.v1.TopicMirror.$Properties {
  return {
    ...mirror,
    sourceTopicId: writeTopicId(mirror.sourceTopicId),
    positions: Array.from(mirror.positions, ([partition, position]) => writePosition({ ...position, partition })),
  };
}

export function readTopicMirror(message: chronik.metadata.v1.TopicMirror.$Properties): TopicMirror {
  return {
    sourceTopicId: readTopicId(message.sourceTopicId),
    ...(message.keepsRecords && { keepsRecords: true }),
    ...(typeof message.stopReason === "string" && { stopReason: message.stopReason }),
    positions: new Map((message.positions ?? []).map((each) => [each.partition ?? 0, readPosition(each)])),
  };
}

export function writePosition(position: MirrorPosition & { readonly partition: number }): WirePosition {
  return {
    partition: uint32(position.partition, "partition"),
    leaderEpoch: uint32(position.leaderEpoch, "leader epoch"),
    sourceEpoch: sint32(position.sourceEpoch, "leader epoch"),
    previousSourceEpoch: sint32(position.previousSourceEpoch, "leader epoch"),
    currentAtMs: uint64(position.currentAtMs, "time"),
  };
}

export function readPosition(message: WirePosition): MirrorPosition {
  return {
    leaderEpoch: message.leaderEpoch ?? 0,
    sourceEpoch: message.sourceEpoch ?? 0,
    previousSourceEpoch: message.previousSourceEpoch ?? 0,
    currentAtMs: readInteger(message.currentAtMs),
  };
}

export function writeAlterMirror(command: AlterMirror): chronik.metadata.v1.AlterMirror.$Properties {
  return {
    expected: command.expected,
    replace: command.replace,
    entries: [...command.entries],
    promoted: command.promoted.map(writeTopicId),
    skippedSchemaIds: uint32(command.skippedSchemaIds, "number of schema ids"),
  };
}

export function readAlterMirror(message: chronik.metadata.v1.AlterMirror.$Properties): AlterMirror {
  return {
    kind: "alterMirror",
    expected: message.expected ?? "",
    replace: message.replace ?? false,
    entries: readConfigs(message.entries),
    promoted: (message.promoted ?? []).map(readTopicId),
    skippedSchemaIds: message.skippedSchemaIds ?? 0,
  };
}

export function writeUpdateMirrorTopic(command: UpdateMirrorTopic): chronik.metadata.v1.UpdateMirrorTopic.$Properties {
  return {
    topicId: writeTopicId(command.topicId),
    partitionCount: sint32(command.partitionCount, "partition count"),
    placementSeed: uint32(command.placementSeed, "placement seed"),
    ...(command.overRacks && { overRacks: true }),
    configs: [...command.configs],
    keepsRecords: command.keepsRecords,
  };
}

export function readUpdateMirrorTopic(message: chronik.metadata.v1.UpdateMirrorTopic.$Properties): UpdateMirrorTopic {
  return {
    kind: "updateMirrorTopic",
    topicId: readTopicId(message.topicId),
    partitionCount: message.partitionCount ?? 0,
    placementSeed: message.placementSeed ?? 0,
    ...(message.overRacks && { overRacks: true }),
    configs: readConfigs(message.configs),
    keepsRecords: message.keepsRecords ?? false,
  };
}

function readConfigs(configs: WireConfigs): AlterMirror["entries"] {
  return (configs ?? []).map(({ name, value }) => ({ name: name ?? "", value: value ?? "" }));
}
