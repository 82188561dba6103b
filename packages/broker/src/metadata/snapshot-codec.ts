import { readAccess, writeAccess } from "./access-codec.ts";
import { metricNameOf } from "./apply/topic-name.ts";
import { readConfiguredNode, writeConfiguredNode } from "./config-change-codec.ts";
import { storedTopics } from "./deleted-topics.ts";
import type { chronik } from "./generated/metadata.js";
import {
  type GroupConfigsImage,
  type LogLoss,
  type LossReview,
  type MetadataImage,
  NO_LEADER,
  type NodeRegistration,
  type PartitionImage,
  type TopicImage,
  type UncleanElections,
} from "./image.ts";
import { readTopicMirror, writeTopicMirror } from "./mirror-codec.ts";
import { readDesiredRole, readRegistration, writeDesiredRole, writeRegistration } from "./node-codec.ts";
import { PersistentMap } from "./persistent-map.ts";
import { IMPLICIT_LEVEL } from "./replay/old-rules.ts";
import type { AppliedRequest } from "./request-window.ts";
import { readSealed, writeSealed } from "./sealed-records-codec.ts";
import { readDeletion, readRestoreGap, writeDeletion, writeRestoreGap } from "./topic-codec.ts";
import {
  corrupt,
  decodeStrictly,
  readInteger,
  readLogEnd,
  readName,
  readNodeEpoch,
  readNodeId,
  readTopicId,
  uint32,
  uint64,
  wire,
  writeLogEnd,
  writeNodeEpoch,
  writeNodeId,
  writeTopicId,
} from "./wire.ts";

type WirePartition = chronik.metadata.v1.Partition.$Properties;

/** All replicated state: the image and the request window. */
export interface MetadataSnapshot {
  readonly image: MetadataImage;
  /** In index order. */
  readonly appliedRequests: Iterable<AppliedRequest>;
}

/** @param topicBytes What {@link encodeTopic} returns for a topic. */
export function encodeSnapshot(
  { image, appliedRequests }: MetadataSnapshot,
  topicBytes: (topic: TopicImage) => Uint8Array = (topic) => encodeTopic(topic),
): Uint8Array {
  const before = {
    featureLevel: image.featureLevel,
    appliedIndex: uint64(image.appliedIndex, "applied index"),
    nodes: [...image.nodes.values()].map(writeNode),
  };
  const after = {
    nextProducerId: uint64(image.nextProducerId, "next producer id"),
    appliedProposals: [...appliedRequests].map(writeAppliedRequest),
    ...(image.featureLevel > IMPLICIT_LEVEL && { clusterFeatureLevel: image.featureLevel }),
    desiredRoles: [...image.desiredRoles.values()].map(writeDesiredRole),
    ...(image.clusterInstanceId !== undefined && { clusterInstanceId: image.clusterInstanceId }),
    nodeConfigs: Array.from(image.nodeConfigs, ([nodeId, configs]) => ({
      ...writeConfiguredNode(nodeId),
      configs: writeConfigs(configs),
    })),
    access: writeAccess(image.access),
    ...(image.pendingRebalance && {
      pendingRebalance: { ...image.pendingRebalance, joined: [...image.pendingRebalance.joined] },
    }),
    groupConfigs: Array.from(image.groupConfigs, ([groupId, { configs }]) => ({
      groupId,
      configs: writeConfigs(configs),
    })),
    clientMetrics: Array.from(image.clientMetrics ?? [], ([subscription, configs]) => ({
      subscription,
      configs: writeConfigs(configs),
    })),
    ...(image.highestSchemaId !== undefined && { highestSchemaId: uint32(image.highestSchemaId, "schema id") }),
    ...(image.backupHead && { backupHead: image.backupHead }),
    ...(image.sharedSettings && { sharedSettings: writeConfigs(image.sharedSettings) }),
    ...(image.backupNotes && { backupNotes: writeConfigs(image.backupNotes) }),
    ...(image.mirror && { mirror: writeConfigs(image.mirror) }),
  };
  const topics = [...storedTopics(image)].map(topicBytes);
  const parts = [wire.Snapshot.encode(before).finish(), ...topics, wire.Snapshot.encode(after).finish()];
  // Unknown fields are written verbatim.
  return wire.Snapshot.encode({ $unknowns: parts }).finish();
}

/** A topic as a field of the snapshot. */
export function encodeTopic(
  topic: TopicImage,
  partitionBytes: (partition: PartitionImage) => Uint8Array = encodePartition,
): Uint8Array {
  const { topicId, name, partitions, configs, internal, restore, mirror, deleted } = topic;
  const before = wire.Topic.encode({ topicId: writeTopicId(topicId), name }).finish();
  const marks = {
    ...(internal && { internal }),
    ...(restore && { restore }),
    ...(mirror && { mirror: writeTopicMirror(mirror) }),
    ...(deleted && { deleted: writeDeletion(deleted) }),
  };
  const after = wire.Topic.encode({ configs: writeConfigs(configs), ...marks }).finish();
  return wire.Snapshot.encode({ topics: [{ $unknowns: [before, ...partitions.map(partitionBytes), after] }] }).finish();
}

/** A partition as a field of its topic. */
export function encodePartition(partition: PartitionImage): Uint8Array {
  return wire.Topic.encode({ partitions: [writePartition(partition)] }).finish();
}

/** Throws {@link MetadataError} `METADATA_UNSUPPORTED` or `METADATA_CORRUPT`. */
export function decodeSnapshot(bytes: Uint8Array): MetadataSnapshot {
  return decodeStrictly(
    "metadata snapshot",
    bytes,
    (reader) => wire.Snapshot.decode(reader),
    (message) => {
      const stored = message.topics.map(readTopic);
      const topics = stored.filter((topic) => topic.deleted === undefined);
      const deleted = stored.filter((topic) => topic.deleted !== undefined);
      return {
        image: {
          appliedIndex: readInteger(message.appliedIndex),
          nodes: new Map(message.nodes.map(readNode).map((node) => [node.nodeId, node])),
          topics: PersistentMap.of(topics.map((topic) => [topic.topicId, topic])),
          ...(deleted.length > 0 && {
            deletedTopics: PersistentMap.of(deleted.map((topic) => [topic.topicId, topic])),
          }),
          topicIdByName: PersistentMap.of(topics.map((topic) => [topic.name, topic.topicId])),
          topicNameByMetricName: PersistentMap.of(topics.map(({ name }) => [metricNameOf(name), name])),
          nextProducerId: readInteger(message.nextProducerId),
          featureLevel: message.clusterFeatureLevel || IMPLICIT_LEVEL,
          desiredRoles: new Map(message.desiredRoles.map(readDesiredRole).map((desired) => [desired.nodeId, desired])),
          ...(message.clusterInstanceId && { clusterInstanceId: message.clusterInstanceId }),
          nodeConfigs: new Map(
            message.nodeConfigs.map((node) => [readConfiguredNode(node), readConfigs(node.configs)]),
          ),
          groupConfigs: PersistentMap.of(
            message.groupConfigs.map(readGroupConfigs).map((group) => [group.groupId, group]),
          ),
          ...(message.clientMetrics.length > 0 && {
            clientMetrics: new Map(
              message.clientMetrics.map(({ subscription, configs }) => [subscription ?? "", readConfigs(configs)]),
            ),
          }),
          access: readAccess(message.access),
          ...(message.highestSchemaId > 0 && { highestSchemaId: message.highestSchemaId }),
          ...(message.backupHead && { backupHead: message.backupHead }),
          ...(message.sharedSettings.length > 0 && { sharedSettings: readConfigs(message.sharedSettings) }),
          ...(message.backupNotes.length > 0 && { backupNotes: readConfigs(message.backupNotes) }),
          ...(message.mirror.length > 0 && { mirror: readConfigs(message.mirror) }),
          ...(message.pendingRebalance && {
            pendingRebalance: {
              joined: message.pendingRebalance.joined ?? [],
              hasStarted: message.pendingRebalance.hasStarted ?? false,
            },
          }),
        },
        appliedRequests: message.appliedProposals.map(readAppliedRequest),
      };
    },
  );
}

function writeNode(node: NodeRegistration): chronik.metadata.v1.Node.$Properties {
  return {
    ...writeRegistration(node),
    nodeEpoch: uint64(node.nodeEpoch, "node epoch"),
    fenced: node.fenced,
    ...(node.diskFull && { diskFull: true }),
    ...(node.diskStalled && { diskStalled: true }),
  };
}

function readNode(message: chronik.metadata.v1.Node.$Properties): NodeRegistration {
  return {
    ...readRegistration(message),
    nodeEpoch: readInteger(message.nodeEpoch),
    fenced: message.fenced ?? false,
    ...(message.diskFull && { diskFull: true }),
    ...(message.diskStalled && { diskStalled: true }),
  };
}

function readTopic(message: chronik.metadata.v1.Topic.$Properties): TopicImage {
  return {
    topicId: readTopicId(message.topicId),
    name: readName(message.name, "a topic name"),
    partitions: (message.partitions ?? []).map(readPartition),
    configs: readConfigs(message.configs),
    ...(message.internal && { internal: true }),
    ...(message.restore && { restore: message.restore }),
    ...(message.mirror && { mirror: readTopicMirror(message.mirror) }),
    ...(message.deleted && { deleted: readDeletion(message.deleted) }),
  };
}

function readGroupConfigs({ groupId, configs }: chronik.metadata.v1.GroupConfigs.$Properties): GroupConfigsImage {
  return { groupId: groupId ?? "", configs: readConfigs(configs) };
}

function writeConfigs(configs: ReadonlyMap<string, string>): chronik.metadata.v1.Config.$Properties[] {
  return Array.from(configs, ([name, value]) => ({ name, value }));
}

function readConfigs(
  configs: readonly chronik.metadata.v1.Config.$Properties[] | null | undefined,
): ReadonlyMap<string, string> {
  return new Map((configs ?? []).map(({ name, value }) => [name ?? "", value ?? ""]));
}

function writePartition(partition: PartitionImage): WirePartition {
  const { awaitsDirectoryId, failed = [], elr = [], unclean, reassignment } = partition;
  const { unproven = [], replicasWanted, leaderSinceEpoch, losses = [], lossReview, tieredStartOffset } = partition;
  return {
    replicas: partition.replicas.map(writeNodeId),
    isr: partition.isr.map(writeNodeId),
    leader: partition.leader === NO_LEADER ? 0 : writeNodeId(partition.leader),
    leaderEpoch: uint32(partition.leaderEpoch, "leader epoch"),
    ...(leaderSinceEpoch === undefined ? {} : { leaderSinceEpoch: uint32(leaderSinceEpoch, "leader epoch") }),
    partitionEpoch: uint32(partition.partitionEpoch, "partition epoch"),
    ...(awaitsDirectoryId === undefined ? {} : { awaitsDirectoryId }),
    failed: failed.map(writeNodeId),
    adding: (reassignment?.adding ?? []).map(writeNodeId),
    removing: (reassignment?.removing ?? []).map(writeNodeId),
    ...(reassignment?.needsVerification && { needsVerification: true }),
    eligibleLeaderReplicas: elr.map(writeNodeId),
    ...(unclean === undefined ? {} : { uncleanElection: writeUnclean(unclean) }),
    unproven: unproven.map(writeNodeId),
    ...(replicasWanted === undefined ? {} : { replicasWanted: uint32(replicasWanted, "replicas wanted") }),
    ...(tieredStartOffset === undefined ? {} : { tieredStartOffset: uint64(tieredStartOffset, "start offset") }),
    ...(partition.sealed && { sealed: writeSealed(partition.sealed) }),
    ...(lossReview && { lossReview: writeLossReview(lossReview) }),
    ...(partition.restoreGaps && { restoreGaps: partition.restoreGaps.map(writeRestoreGap) }),
    losses: losses.map(({ leaderEpoch, endOffset, returned }) => ({
      leaderEpoch: uint32(leaderEpoch, "leader epoch"),
      endOffset: uint64(endOffset, "end offset"),
      ...(returned && {
        returnedEndOffset: uint64(returned.endOffset, "end offset"),
        returnedLastEpoch: uint32(returned.lastEpoch, "leader epoch"),
      }),
    })),
  };
}

function readPartition(message: WirePartition, partition: number): PartitionImage {
  if (!message.replicas?.length || !message.isr?.length) throw corrupt("a partition without replicas");
  const adding = (message.adding ?? []).map(readNodeId);
  const removing = (message.removing ?? []).map(readNodeId);
  const reassignment = { adding, removing, ...(message.needsVerification && { needsVerification: true as const }) };
  return {
    partition,
    replicas: message.replicas.map(readNodeId),
    isr: message.isr.map(readNodeId),
    leader: message.leader ? readNodeId(message.leader) : NO_LEADER,
    leaderEpoch: message.leaderEpoch ?? 0,
    ...(typeof message.leaderSinceEpoch === "number" ? { leaderSinceEpoch: message.leaderSinceEpoch } : {}),
    partitionEpoch: message.partitionEpoch ?? 0,
    ...(message.awaitsDirectoryId ? { awaitsDirectoryId: message.awaitsDirectoryId } : {}),
    ...(message.failed?.length ? { failed: message.failed.map(readNodeId) } : {}),
    ...(adding.length + removing.length > 0 ? { reassignment } : {}),
    ...(message.eligibleLeaderReplicas?.length ? { elr: message.eligibleLeaderReplicas.map(readNodeId) } : {}),
    ...(message.uncleanElection ? { unclean: readUnclean(message.uncleanElection) } : {}),
    ...(message.unproven?.length ? { unproven: message.unproven.map(readNodeId) } : {}),
    ...(message.replicasWanted ? { replicasWanted: message.replicasWanted } : {}),
    ...(typeof message.tieredStartOffset === "number" && { tieredStartOffset: readInteger(message.tieredStartOffset) }),
    ...(message.sealed && { sealed: readSealed(message.sealed) }),
    ...(message.losses?.length ? { losses: message.losses.map(readLoss) } : {}),
    ...(message.lossReview && { lossReview: readLossReview(message.lossReview) }),
    ...(message.restoreGaps?.length ? { restoreGaps: message.restoreGaps.map(readRestoreGap) } : {}),
  };
}

function readLoss(message: chronik.metadata.v1.LogLoss.$Properties): LogLoss {
  const { leaderEpoch, endOffset, returnedEndOffset, returnedLastEpoch } = message;
  const loss = { leaderEpoch: leaderEpoch ?? 0, endOffset: readInteger(endOffset) };
  if (typeof returnedLastEpoch !== "number") return loss;
  return { ...loss, returned: { lastEpoch: returnedLastEpoch, endOffset: readInteger(returnedEndOffset) } };
}

function writeLossReview({ acknowledgedEpoch, isOpen, gap }: LossReview): chronik.metadata.v1.LossReview.$Properties {
  return {
    isOpen,
    ...(acknowledgedEpoch >= 0 && { acknowledgedEpoch: uint32(acknowledgedEpoch, "leader epoch") }),
    ...(gap && { gapOffset: uint64(gap.firstOffset, "offset"), gapEpoch: uint32(gap.leaderEpoch, "leader epoch") }),
  };
}

function readLossReview(message: chronik.metadata.v1.LossReview.$Properties): LossReview {
  const { acknowledgedEpoch, isOpen, gapOffset, gapEpoch } = message;
  const gap = typeof gapEpoch === "number" && { gap: { leaderEpoch: gapEpoch, firstOffset: readInteger(gapOffset) } };
  return { acknowledgedEpoch: acknowledgedEpoch ?? -1, isOpen: isOpen ?? false, ...gap };
}

function writeUnclean({ requested, offers, last }: UncleanElections): chronik.metadata.v1.UncleanElection.$Properties {
  return {
    requested,
    offers: offers.map((offer) => ({ ...writeNodeEpoch(offer), ...writeLogEnd(offer) })),
    ...(last === null
      ? {}
      : { leaderEpoch: uint32(last.leaderEpoch, "leader epoch"), endOffset: uint64(last.endOffset, "end offset") }),
  };
}

function readUnclean(message: chronik.metadata.v1.UncleanElection.$Properties): UncleanElections {
  const { requested, offers, leaderEpoch, endOffset } = message;
  return {
    requested: requested ?? false,
    offers: (offers ?? []).map((offer) => ({ ...readNodeEpoch(offer), ...readLogEnd(offer) })),
    last: typeof leaderEpoch === "number" ? { leaderEpoch, endOffset: readInteger(endOffset) } : null,
  };
}

function writeAppliedRequest({ requestId, index }: AppliedRequest): chronik.metadata.v1.AppliedProposal.$Properties {
  return { ...requestId, proposer: writeNodeId(requestId.proposer), index };
}

function readAppliedRequest(message: chronik.metadata.v1.AppliedProposal.$Properties): AppliedRequest {
  return {
    requestId: {
      proposer: readNodeId(message.proposer),
      incarnation: readName(message.incarnation, "the incarnation of a proposer"),
      sequence: readInteger(message.sequence),
    },
    index: readInteger(message.index),
  };
}
