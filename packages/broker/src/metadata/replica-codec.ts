import type { IsrRequest, OfferedReplica, RepairReplica } from "./command.ts";
import type { chronik } from "./generated/metadata.js";
import {
  readLogEnd,
  readNodeEpoch,
  readNodeId,
  readTopicId,
  uint32,
  writeLogEnd,
  writeNodeEpoch,
  writeNodeId,
  writeTopicId,
} from "./wire.ts";

export function writeChangeIsr(command: IsrRequest): chronik.metadata.v1.ChangeIsr.$Properties {
  return {
    topicId: writeTopicId(command.topicId),
    partition: uint32(command.partition, "partition"),
    leader: writeNodeId(command.leader),
    leaderEpoch: uint32(command.leaderEpoch, "leader epoch"),
    partitionEpoch: uint32(command.partitionEpoch, "partition epoch"),
    isr: command.isr.map(writeNodeEpoch),
  };
}

export function readChangeIsr(message: chronik.metadata.v1.ChangeIsr.$Properties): IsrRequest {
  return {
    topicId: readTopicId(message.topicId),
    partition: message.partition ?? 0,
    leader: readNodeId(message.leader),
    leaderEpoch: message.leaderEpoch ?? 0,
    partitionEpoch: message.partitionEpoch ?? 0,
    isr: (message.isr ?? []).map(readNodeEpoch),
  };
}

export function writeOfferedReplica(offered: OfferedReplica): chronik.metadata.v1.OfferedReplica.$Properties {
  return {
    topicId: writeTopicId(offered.topicId),
    partition: uint32(offered.partition, "partition"),
    leaderEpoch: uint32(offered.leaderEpoch, "leader epoch"),
    ...writeLogEnd(offered),
  };
}

export function readOfferedReplica(message: chronik.metadata.v1.OfferedReplica.$Properties): OfferedReplica {
  return {
    topicId: readTopicId(message.topicId),
    partition: message.partition ?? 0,
    leaderEpoch: message.leaderEpoch ?? 0,
    ...readLogEnd(message),
  };
}

export function writeRepairReplica(command: RepairReplica): chronik.metadata.v1.RepairReplica.$Properties {
  return {
    ...writeNodeEpoch(command),
    topicId: writeTopicId(command.topicId),
    partition: uint32(command.partition, "partition"),
    partitionEpoch: uint32(command.partitionEpoch, "partition epoch"),
    source: writeNodeId(command.source),
  };
}

export function readRepairReplica(message: chronik.metadata.v1.RepairReplica.$Properties): RepairReplica {
  return {
    kind: "repairReplica",
    ...readNodeEpoch(message),
    topicId: readTopicId(message.topicId),
    partition: message.partition ?? 0,
    partitionEpoch: message.partitionEpoch ?? 0,
    source: readNodeId(message.source),
  };
}
