import { readAccessChange, writeAccessChange } from "./access-codec.ts";
import type {
  AllocateProducerIds,
  DeleteTopic,
  ElectLeaders,
  FailReplicas,
  FenceNode,
  IsrRequest,
  MetadataCommand,
  OfferedReplica,
  OfferReplicas,
  RegisterNode,
  SeatNode,
  SetDiskFull,
  SetFeatureLevel,
  UnfenceNode,
  UnregisterNode,
  UnsyncedReplica,
} from "./command.ts";
import {
  readAlterNodeConfigs,
  readAlterTopicConfigs,
  writeAlterNodeConfigs,
  writeAlterTopicConfigs,
} from "./config-change-codec.ts";
import { levelOfConfigs } from "./config-level.ts";
import { LEVELS } from "./feature-level.ts";
import type { chronik } from "./generated/metadata.js";
import { readAlterReassignments, writeAlterReassignments } from "./reassignment-codec.ts";
import { readCreatePartitions, readCreateTopic, writeCreatePartitions, writeCreateTopic } from "./topic-codec.ts";
import {
  corrupt,
  present,
  readAddress,
  readDesiredRole,
  readElectionTerms,
  readEndpoints,
  readInteger,
  readLogEnd,
  readMachine,
  readName,
  readNodeId,
  readStarts,
  readTopicId,
  readTopicPartitions,
  uint32,
  uint64,
  writeAddress,
  writeDesiredRole,
  writeElectionTerms,
  writeEndpoints,
  writeLogEnd,
  writeMachine,
  writeNodeId,
  writeStarts,
  writeTopicId,
  writeTopicPartitions,
} from "./wire.ts";

type Wire = chronik.metadata.v1.Proposal.$Properties;

/** The one field of a proposal that holds this command. */
export function writeCommand(command: MetadataCommand): Wire {
  switch (command.kind) {
    case "registerNode":
      return { registerNode: writeRegisterNode(command) };
    case "fenceNode":
      return { fenceNode: writeNodeEpoch(command) };
    case "unfenceNode":
      return { unfenceNode: writeNodeEpoch(command) };
    case "createTopic":
      return { createTopic: writeCreateTopic(command) };
    case "deleteTopic":
      return { deleteTopic: { topicId: writeTopicId(command.topicId) } };
    case "createPartitions":
      return { createPartitions: writeCreatePartitions(command) };
    case "electLeaders":
      return { electLeaders: writeElectLeaders(command) };
    case "offerReplicas":
      return { offerReplicas: { ...writeNodeEpoch(command), replicas: command.replicas.map(writeOfferedReplica) } };
    case "alterTopicConfigs":
      return { alterTopicConfigs: writeAlterTopicConfigs(command) };
    case "alterNodeConfigs":
      return { alterNodeConfigs: writeAlterNodeConfigs(command) };
    case "alterAccess":
      return { alterAccess: { entries: command.changes.map(writeAccessChange) } };
    case "changeIsr":
      return { changeIsr: writeChangeIsr(command) };
    case "changeIsrs":
      return { changeIsrs: { changes: command.changes.map(writeChangeIsr) } };
    case "failReplicas":
      return { failReplicas: { ...writeNodeEpoch(command), failed: writeTopicPartitions(command.failed) } };
    case "setDiskFull":
      return { setDiskFull: { ...writeNodeEpoch(command), diskFull: command.diskFull } };
    case "allocateProducerIds":
      return { allocateProducerIds: writeAllocateProducerIds(command) };
    case "seatNode":
      return { seatNode: writeDesiredRole(command) };
    case "unregisterNode":
      return { unregisterNode: writeNodeEpoch(command) };
    case "setFeatureLevel":
      return { setFeatureLevel: { level: uint32(command.level, "feature level") } };
    case "alterReassignments":
      return { alterReassignments: writeAlterReassignments(command) };
  }
}

/** The lowest feature level that supports all fields of the command. */
export function levelOf(command: MetadataCommand): number {
  switch (command.kind) {
    case "setFeatureLevel":
      return command.level;
    case "allocateProducerIds":
      return command.minProducerId === undefined ? LEVELS.first : LEVELS.safeRecovery;
    case "alterNodeConfigs":
      return LEVELS.nodeConfigs;
    case "alterAccess":
      return LEVELS.access;
    case "setDiskFull":
      return LEVELS.accidents;
    case "alterReassignments":
      return command.grows ? LEVELS.accidents : LEVELS.operations;
    case "changeIsrs":
    case "seatNode":
    case "unregisterNode":
    case "offerReplicas":
      return LEVELS.operations;
    case "createTopic":
      if (command.internal) return LEVELS.transactions;
      if (command.replicationFactorMin !== undefined) return LEVELS.accidents;
      return command.overRacks ? LEVELS.operations : levelOfConfigs(command.configs);
    case "createPartitions":
      return command.overRacks ? LEVELS.operations : LEVELS.failedReplicas;
    case "electLeaders":
      return command.unclean === true ? LEVELS.operations : LEVELS.failedReplicas;
    case "failReplicas":
      return LEVELS.failedReplicas;
    case "alterTopicConfigs":
      return LEVELS.operations;
    case "registerNode":
      if (command.machine !== undefined) return LEVELS.machines;
      // Every other command that names node 0 follows its registration.
      if (command.nodeId === 0) return LEVELS.nodeZero;
      if (command.stoppedIncarnation !== undefined || command.directoryStarts !== undefined) return LEVELS.accidents;
      if (command.earlierDirectoryIds !== undefined) return LEVELS.accidents;
      if (command.minInsyncReplicas !== undefined) return LEVELS.operations;
      if (command.controller !== undefined || command.unsynced !== undefined) return LEVELS.operations;
      return command.failed.length > 0 ? LEVELS.failedReplicas : LEVELS.first;
    default:
      return LEVELS.first;
  }
}

/** Throws {@link MetadataError} `METADATA_CORRUPT` if the command is missing or invalid. */
export function readCommand(message: Wire): MetadataCommand {
  switch (message.command) {
    case "registerNode":
      return readRegisterNode(present(message.registerNode, "registerNode"));
    case "fenceNode":
      return readNodeEpoch("fenceNode", present(message.fenceNode, "fenceNode"));
    case "unfenceNode":
      return readNodeEpoch("unfenceNode", present(message.unfenceNode, "unfenceNode"));
    case "createTopic":
      return readCreateTopic(present(message.createTopic, "createTopic"));
    case "deleteTopic":
      return readDeleteTopic(present(message.deleteTopic, "deleteTopic"));
    case "createPartitions":
      return readCreatePartitions(present(message.createPartitions, "createPartitions"));
    case "electLeaders": {
      const { partitions, unclean } = present(message.electLeaders, "electLeaders");
      return {
        kind: "electLeaders",
        partitions: readTopicPartitions(partitions ?? []),
        ...(unclean === true && { unclean }),
      };
    }
    case "offerReplicas":
      return readOfferReplicas(present(message.offerReplicas, "offerReplicas"));
    case "alterTopicConfigs":
      return readAlterTopicConfigs(present(message.alterTopicConfigs, "alterTopicConfigs"));
    case "alterNodeConfigs":
      return readAlterNodeConfigs(present(message.alterNodeConfigs, "alterNodeConfigs"));
    case "alterAccess": {
      const { entries } = present(message.alterAccess, "alterAccess");
      return { kind: "alterAccess", changes: (entries ?? []).map(readAccessChange) };
    }
    case "changeIsr":
      return { kind: "changeIsr", ...readChangeIsr(present(message.changeIsr, "changeIsr")) };
    case "changeIsrs": {
      const { changes } = present(message.changeIsrs, "changeIsrs");
      return { kind: "changeIsrs", changes: (changes ?? []).map(readChangeIsr) };
    }
    case "failReplicas": {
      const { failed, ...node } = present(message.failReplicas, "failReplicas");
      return { ...readNodeEpoch("failReplicas", node), failed: readTopicPartitions(failed ?? []) };
    }
    case "setDiskFull": {
      const { diskFull, ...node } = present(message.setDiskFull, "setDiskFull");
      return { ...readNodeEpoch("setDiskFull", node), diskFull: diskFull ?? false };
    }
    case "allocateProducerIds":
      return readAllocateProducerIds(present(message.allocateProducerIds, "allocateProducerIds"));
    case "seatNode":
      return readSeatNode(present(message.seatNode, "seatNode"));
    case "unregisterNode":
      return readNodeEpoch("unregisterNode", present(message.unregisterNode, "unregisterNode"));
    case "setFeatureLevel":
      return readSetFeatureLevel(present(message.setFeatureLevel, "setFeatureLevel"));
    case "alterReassignments":
      return readAlterReassignments(present(message.alterReassignments, "alterReassignments"));
    default:
      throw corrupt("a proposal without a command");
  }
}

function writeRegisterNode(command: RegisterNode): chronik.metadata.v1.RegisterNode.$Properties {
  return {
    nodeId: writeNodeId(command.nodeId),
    incarnation: command.incarnation,
    directoryId: command.directoryId,
    previousNodeEpoch: uint64(command.previousNodeEpoch, "previous node epoch"),
    endpoints: writeEndpoints(command.endpoints),
    ...(command.rack === null ? {} : { rack: command.rack }),
    failed: writeTopicPartitions(command.failed),
    ...(command.unsynced && { unsynced: command.unsynced.map(writeUnsyncedReplica) }),
    ...(command.stoppedIncarnation !== undefined && { stoppedIncarnation: command.stoppedIncarnation ?? "" }),
    ...writeStarts(command),
    ...(command.earlierDirectoryIds && { earlierDirectoryIds: [...command.earlierDirectoryIds] }),
    ...writeElectionTerms(command),
    ...writeAddress(command),
    ...writeMachine(command),
  };
}

function readRegisterNode(message: chronik.metadata.v1.RegisterNode.$Properties): RegisterNode {
  return {
    kind: "registerNode",
    nodeId: readNodeId(message.nodeId),
    incarnation: readName(message.incarnation, "an incarnation"),
    directoryId: readName(message.directoryId, "a directory id"),
    previousNodeEpoch: readInteger(message.previousNodeEpoch),
    endpoints: readEndpoints(message.endpoints ?? []),
    rack: message.rack ?? null,
    failed: readTopicPartitions(message.failed ?? []),
    ...(message.unsynced?.length ? { unsynced: message.unsynced.map(readUnsyncedReplica) } : {}),
    ...(typeof message.stoppedIncarnation === "string" && { stoppedIncarnation: message.stoppedIncarnation || null }),
    ...readStarts(message),
    ...(message.earlierDirectoryIds?.length ? { earlierDirectoryIds: message.earlierDirectoryIds } : {}),
    ...readElectionTerms(message),
    ...readAddress(message),
    ...readMachine(message),
  };
}

function writeUnsyncedReplica(replica: UnsyncedReplica): chronik.metadata.v1.UnsyncedReplica.$Properties {
  return {
    topicId: writeTopicId(replica.topicId),
    partition: uint32(replica.partition, "partition"),
    endOffset: uint64(replica.endOffset, "end offset"),
  };
}

function readUnsyncedReplica(message: chronik.metadata.v1.UnsyncedReplica.$Properties): UnsyncedReplica {
  const { topicId, partition, endOffset } = message;
  return { topicId: readTopicId(topicId), partition: partition ?? 0, endOffset: readInteger(endOffset) };
}

function readSeatNode(message: chronik.metadata.v1.SeatNode.$Properties): SeatNode {
  const { nodeId, directoryId, role } = readDesiredRole(message);
  if (role === "removed") throw corrupt("a SeatNode command with the role 'removed'");
  return { kind: "seatNode", nodeId, directoryId, role };
}

function writeNodeEpoch(
  command: FenceNode | UnfenceNode | FailReplicas | SetDiskFull | OfferReplicas | UnregisterNode,
): chronik.metadata.v1.FenceNode.$Properties {
  return { nodeId: writeNodeId(command.nodeId), nodeEpoch: uint64(command.nodeEpoch, "node epoch") };
}

function readNodeEpoch<Kind extends MetadataCommand["kind"]>(
  kind: Kind,
  message: chronik.metadata.v1.FenceNode.$Properties,
): { kind: Kind; nodeId: number; nodeEpoch: number } {
  return { kind, nodeId: readNodeId(message.nodeId), nodeEpoch: readInteger(message.nodeEpoch) };
}

function writeElectLeaders({ partitions, unclean }: ElectLeaders): chronik.metadata.v1.ElectLeaders.$Properties {
  return { partitions: writeTopicPartitions(partitions), ...(unclean === true && { unclean }) };
}

function writeOfferedReplica(offered: OfferedReplica): chronik.metadata.v1.OfferedReplica.$Properties {
  return {
    topicId: writeTopicId(offered.topicId),
    partition: uint32(offered.partition, "partition"),
    leaderEpoch: uint32(offered.leaderEpoch, "leader epoch"),
    ...writeLogEnd(offered),
  };
}

function readOfferReplicas(message: chronik.metadata.v1.OfferReplicas.$Properties): OfferReplicas {
  const replicas = (message.replicas ?? []).map((offered) => ({
    topicId: readTopicId(offered.topicId),
    partition: offered.partition ?? 0,
    leaderEpoch: offered.leaderEpoch ?? 0,
    ...readLogEnd(offered),
  }));
  const { nodeId, nodeEpoch } = message;
  return { kind: "offerReplicas", nodeId: readNodeId(nodeId), nodeEpoch: readInteger(nodeEpoch), replicas };
}

function readDeleteTopic(message: chronik.metadata.v1.DeleteTopic.$Properties): DeleteTopic {
  return { kind: "deleteTopic", topicId: readTopicId(message.topicId) };
}

function writeChangeIsr(command: IsrRequest): chronik.metadata.v1.ChangeIsr.$Properties {
  return {
    topicId: writeTopicId(command.topicId),
    partition: uint32(command.partition, "partition"),
    leader: writeNodeId(command.leader),
    leaderEpoch: uint32(command.leaderEpoch, "leader epoch"),
    partitionEpoch: uint32(command.partitionEpoch, "partition epoch"),
    isr: command.isr.map(({ nodeId, nodeEpoch }) => ({
      nodeId: writeNodeId(nodeId),
      nodeEpoch: uint64(nodeEpoch, "node epoch"),
    })),
  };
}

function readChangeIsr(message: chronik.metadata.v1.ChangeIsr.$Properties): IsrRequest {
  return {
    topicId: readTopicId(message.topicId),
    partition: message.partition ?? 0,
    leader: readNodeId(message.leader),
    leaderEpoch: message.leaderEpoch ?? 0,
    partitionEpoch: message.partitionEpoch ?? 0,
    isr: (message.isr ?? []).map((member) => ({
      nodeId: readNodeId(member.nodeId),
      nodeEpoch: readInteger(member.nodeEpoch),
    })),
  };
}

function writeAllocateProducerIds(command: AllocateProducerIds): chronik.metadata.v1.AllocateProducerIds.$Properties {
  const { count, minProducerId } = command;
  return {
    count: uint32(count, "count"),
    ...(minProducerId !== undefined && { minProducerId: uint64(minProducerId, "minimum producer id") }),
  };
}

function readAllocateProducerIds(message: chronik.metadata.v1.AllocateProducerIds.$Properties): AllocateProducerIds {
  const minProducerId = message.minProducerId ?? null;
  return {
    kind: "allocateProducerIds",
    count: message.count ?? 0,
    ...(minProducerId !== null && { minProducerId: readInteger(minProducerId) }),
  };
}

function readSetFeatureLevel(message: chronik.metadata.v1.SetFeatureLevel.$Properties): SetFeatureLevel {
  const level = message.level ?? 0;
  if (level < LEVELS.operations) throw corrupt(`the invalid feature level ${level}`);
  return { kind: "setFeatureLevel", level };
}
