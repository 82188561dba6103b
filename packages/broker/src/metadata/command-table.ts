/**
 * The definition of every metadata command: its feature level, its encoding and its effect on the image. The table is
 * typed over {@link MetadataCommand} and over the `command` field of `proto/metadata.proto`, whose alternatives are
 * named after the kinds. A kind that is missing from any of the three does not compile.
 */
import { readAccessChange, writeAccessChange } from "./access-codec.ts";
import { applyAcknowledgeLosses } from "./apply/acknowledge-losses.ts";
import { applyAllocateProducerIds } from "./apply/allocate-producer-ids.ts";
import { applyAlterAccess } from "./apply/alter-access.ts";
import { applyAlterClientMetrics } from "./apply/alter-client-metrics.ts";
import { applyAlterGroupConfigs } from "./apply/alter-group-configs.ts";
import { applyAlterNodeConfigs } from "./apply/alter-node-configs.ts";
import { applyAlterReassignments } from "./apply/alter-reassignments.ts";
import { applyAlterTopicConfigs } from "./apply/alter-topic-configs.ts";
import { applyFinishRestore, applyRecordBackup, applySetBackupNote } from "./apply/backup.ts";
import { applyChangeIsr, applyChangeIsrs } from "./apply/change-isr.ts";
import { applyCompleteReassignment } from "./apply/complete-reassignment.ts";
import { applyCreatePartitions } from "./apply/create-partitions.ts";
import { applyCreateTopic } from "./apply/create-topic.ts";
import { applyDeleteTopic, applyPurgeTopics, applyRecordOutcome } from "./apply/delete-topic.ts";
import { applyElectLeaders } from "./apply/elect-leaders.ts";
import { applyFailReplicas } from "./apply/fail-replicas.ts";
import { applyFenceNode } from "./apply/fence-node.ts";
import { applyOfferReplicas } from "./apply/offer-replicas.ts";
import type { Outcome } from "./apply/outcome.ts";
import { applyRegisterNode } from "./apply/register-node.ts";
import { applyRepairReplica } from "./apply/repair-replica.ts";
import type { MetadataRules } from "./apply/rules.ts";
import { applySetDesiredRole } from "./apply/set-desired-role.ts";
import { applySetDiskFull } from "./apply/set-disk-full.ts";
import { applySetDisksStalled } from "./apply/set-disks-stalled.ts";
import { applySetFeatureLevel } from "./apply/set-feature-level.ts";
import { applyUnfenceNode } from "./apply/unfence-node.ts";
import { applyUnregisterNode } from "./apply/unregister-node.ts";
import type { MetadataCommand } from "./command.ts";
import {
  readAlterClientMetrics,
  readAlterGroupConfigs,
  readAlterNodeConfigs,
  readAlterTopicConfigs,
  writeAlterClientMetrics,
  writeAlterGroupConfigs,
  writeAlterNodeConfigs,
  writeAlterTopicConfigs,
} from "./config-change-codec.ts";
import { LEVELS } from "./feature-level.ts";
import type { chronik } from "./generated/metadata.js";
import type { MetadataImage } from "./image.ts";
import {
  applyAlterMirror,
  applyMirrorAccess,
  applyRecordMirrorPositions,
  applyStopMirrorTopics,
  applyUpdateMirrorTopic,
  mirrorViolation,
} from "./mirror.ts";
import {
  readAlterMirror,
  readPosition,
  readUpdateMirrorTopic,
  writeAlterMirror,
  writePosition,
  writeUpdateMirrorTopic,
} from "./mirror-codec.ts";
import { readRegisterNode, readSetDesiredRole, writeDesiredRole, writeRegisterNode } from "./node-codec.ts";
import {
  readAlterReassignments,
  readCompleteReassignment,
  writeAlterReassignments,
  writeCompleteReassignment,
} from "./reassignment-codec.ts";
import { IMPLICIT_LEVEL } from "./replay/old-rules.ts";
import {
  readChangeIsr,
  readOfferedReplica,
  readRepairReplica,
  writeChangeIsr,
  writeOfferedReplica,
  writeRepairReplica,
} from "./replica-codec.ts";
import { applyRecordSchemaId } from "./schema-ids.ts";
import { applySealRecords } from "./sealed-records.ts";
import { readSealRecords, writeSealRecords } from "./sealed-records-codec.ts";
import { applyAdvanceTieredStart } from "./tiered-storage.ts";
import { readCreatePartitions, readCreateTopic, writeCreatePartitions, writeCreateTopic } from "./topic-codec.ts";
import {
  corrupt,
  readInteger,
  readNodeEpoch,
  readTopicId,
  readTopicPartitions,
  uint32,
  uint64,
  writeNodeEpoch,
  writeTopicId,
  writeTopicPartitions,
} from "./wire.ts";

export type CommandKind = MetadataCommand["kind"];
export type CommandOf<Kind extends CommandKind> = Extract<MetadataCommand, { readonly kind: Kind }>;
type MessageOf<Kind extends CommandKind> = NonNullable<chronik.metadata.v1.Proposal.$Properties[Kind]>;

interface CommandDefinition<Kind extends CommandKind> {
  /** Returns the lowest feature level that supports all fields of the command. Default: `LEVELS.oldest`. */
  readonly level?: (command: CommandOf<Kind>) => number;
  readonly write: (command: CommandOf<Kind>) => MessageOf<Kind>;
  /** Throws `METADATA_CORRUPT` if the message is invalid. */
  readonly read: (message: MessageOf<Kind>) => CommandOf<Kind>;
  /** Must be pure, deterministic and total; see `applyCommand`. */
  readonly apply: (image: MetadataImage, command: CommandOf<Kind>, rules: MetadataRules, entryIndex: number) => Outcome;
}

const COMMANDS: { readonly [Kind in CommandKind]: CommandDefinition<Kind> } = {
  registerNode: {
    write: writeRegisterNode,
    read: readRegisterNode,
    apply: (image, command, _rules, entryIndex) => applyRegisterNode(image, command, entryIndex),
  },
  fenceNode: {
    write: writeNodeEpoch,
    read: (message) => ({ kind: "fenceNode", ...readNodeEpoch(message) }),
    apply: applyFenceNode,
  },
  unfenceNode: {
    write: writeNodeEpoch,
    read: (message) => ({ kind: "unfenceNode", ...readNodeEpoch(message) }),
    apply: applyUnfenceNode,
  },
  unregisterNode: {
    write: writeNodeEpoch,
    read: (message) => ({ kind: "unregisterNode", ...readNodeEpoch(message) }),
    apply: applyUnregisterNode,
  },
  setDesiredRole: {
    write: writeDesiredRole,
    read: readSetDesiredRole,
    apply: applySetDesiredRole,
  },
  setDiskFull: {
    write: (command) => ({ ...writeNodeEpoch(command), diskFull: command.diskFull }),
    read: (message) => ({ kind: "setDiskFull", ...readNodeEpoch(message), diskFull: message.diskFull ?? false }),
    apply: applySetDiskFull,
  },
  setDisksStalled: {
    write: ({ nodes, diskStalled }) => ({ nodes: nodes.map(writeNodeEpoch), diskStalled }),
    read: ({ nodes, diskStalled }) => ({
      kind: "setDisksStalled",
      nodes: (nodes ?? []).map(readNodeEpoch),
      diskStalled: diskStalled ?? false,
    }),
    apply: applySetDisksStalled,
  },
  createTopic: {
    level: ({ restoreGaps, mirror }) => ((restoreGaps ?? mirror) === undefined ? LEVELS.oldest : LEVELS.safeDefaults),
    write: writeCreateTopic,
    read: readCreateTopic,
    apply: applyCreateTopic,
  },
  deleteTopic: {
    write: ({ topicId, timeMs }) => ({
      topicId: writeTopicId(topicId),
      ...(timeMs !== undefined && { timeMs: uint64(timeMs, "time") }),
    }),
    read: ({ topicId, timeMs }) => ({
      kind: "deleteTopic",
      topicId: readTopicId(topicId),
      ...(typeof timeMs === "number" && { timeMs: readInteger(timeMs) }),
    }),
    apply: applyDeleteTopic,
  },
  purgeTopics: {
    write: ({ topicIds }) => ({ topicIds: topicIds.map(writeTopicId) }),
    read: ({ topicIds }) => ({ kind: "purgeTopics", topicIds: (topicIds ?? []).map(readTopicId) }),
    apply: applyPurgeTopics,
  },
  recordOutcome: {
    write: ({ topicIds, producerId, result }) => ({
      topicIds: topicIds.map(writeTopicId),
      producerId: uint64(producerId, "producer id"),
      isCommitted: result === "commit",
    }),
    read: ({ topicIds, producerId, isCommitted }) => ({
      kind: "recordOutcome",
      topicIds: (topicIds ?? []).map(readTopicId),
      producerId: readInteger(producerId),
      result: isCommitted ? "commit" : "abort",
    }),
    apply: applyRecordOutcome,
  },
  createPartitions: {
    write: writeCreatePartitions,
    read: readCreatePartitions,
    apply(image, command) {
      const topic = image.topics.get(command.topicId);
      return topic?.mirror ? { image, result: mirrorViolation(topic.name) } : applyCreatePartitions(image, command);
    },
  },
  alterReassignments: {
    write: writeAlterReassignments,
    read: readAlterReassignments,
    apply: applyAlterReassignments,
  },
  completeReassignment: {
    write: writeCompleteReassignment,
    read: readCompleteReassignment,
    apply: applyCompleteReassignment,
  },
  electLeaders: {
    write: ({ partitions, unclean }) => ({ partitions: writeTopicPartitions(partitions), ...(unclean && { unclean }) }),
    read: ({ partitions, unclean }) => ({
      kind: "electLeaders",
      partitions: readTopicPartitions(partitions ?? []),
      ...(unclean === true && { unclean }),
    }),
    apply: applyElectLeaders,
  },
  changeIsr: {
    write: writeChangeIsr,
    read: (message) => ({ kind: "changeIsr", ...readChangeIsr(message) }),
    apply: applyChangeIsr,
  },
  changeIsrs: {
    write: ({ changes }) => ({ changes: changes.map(writeChangeIsr) }),
    read: ({ changes }) => ({ kind: "changeIsrs", changes: (changes ?? []).map(readChangeIsr) }),
    apply: applyChangeIsrs,
  },
  failReplicas: {
    write: (command) => ({ ...writeNodeEpoch(command), failed: writeTopicPartitions(command.failed) }),
    read: ({ failed, ...node }) => ({
      kind: "failReplicas",
      ...readNodeEpoch(node),
      failed: readTopicPartitions(failed ?? []),
    }),
    apply: applyFailReplicas,
  },
  repairReplica: {
    write: writeRepairReplica,
    read: readRepairReplica,
    apply: applyRepairReplica,
  },
  offerReplicas: {
    write: (command) => ({ ...writeNodeEpoch(command), replicas: command.replicas.map(writeOfferedReplica) }),
    read: ({ replicas, ...node }) => ({
      kind: "offerReplicas",
      ...readNodeEpoch(node),
      replicas: (replicas ?? []).map(readOfferedReplica),
    }),
    apply: applyOfferReplicas,
  },
  alterTopicConfigs: {
    write: writeAlterTopicConfigs,
    read: readAlterTopicConfigs,
    apply: applyAlterTopicConfigs,
  },
  alterNodeConfigs: {
    write: writeAlterNodeConfigs,
    read: readAlterNodeConfigs,
    apply: applyAlterNodeConfigs,
  },
  alterGroupConfigs: {
    write: writeAlterGroupConfigs,
    read: readAlterGroupConfigs,
    apply: applyAlterGroupConfigs,
  },
  alterClientMetrics: {
    write: writeAlterClientMetrics,
    read: readAlterClientMetrics,
    apply: applyAlterClientMetrics,
  },
  alterAccess: {
    level: ({ newUsers }) => (newUsers === undefined ? LEVELS.oldest : LEVELS.safeDefaults),
    write: ({ changes, newUsers = [] }) => ({ entries: changes.map(writeAccessChange), newUsers: [...newUsers] }),
    read: ({ entries, newUsers }) => ({
      kind: "alterAccess",
      changes: (entries ?? []).map(readAccessChange),
      ...(newUsers?.length && { newUsers }),
    }),
    apply: applyAlterAccess,
  },
  allocateProducerIds: {
    write: ({ count, minProducerId }) => ({
      count: uint32(count, "count"),
      ...(minProducerId !== undefined && { minProducerId: uint64(minProducerId, "minimum producer id") }),
    }),
    read: ({ count, minProducerId }) => ({
      kind: "allocateProducerIds",
      count: count ?? 0,
      ...(typeof minProducerId === "number" && { minProducerId: readInteger(minProducerId) }),
    }),
    apply: applyAllocateProducerIds,
  },
  recordSchemaId: {
    write: ({ history, highestId }) => ({ history, highestId: uint32(highestId, "schema id") }),
    read: ({ history, highestId }) => ({
      kind: "recordSchemaId",
      history: history ?? "",
      highestId: highestId ?? 0,
    }),
    apply: applyRecordSchemaId,
  },
  sealRecords: {
    write: writeSealRecords,
    read: readSealRecords,
    apply: applySealRecords,
  },
  recordBackup: {
    write: ({ previous, head, isFull }) => ({ previous, head, ...(isFull && { isFull }) }),
    read: ({ previous, head, isFull }) => ({
      kind: "recordBackup",
      previous: previous ?? "",
      head: head ?? "",
      ...(isFull && { isFull }),
    }),
    apply: applyRecordBackup,
  },
  setBackupNote: {
    write: ({ name, previous, value }) => ({ name, previous, value }),
    read: ({ name, previous, value }) => ({
      kind: "setBackupNote",
      name: name ?? "",
      previous: previous ?? "",
      value: value ?? "",
    }),
    apply: applySetBackupNote,
  },
  finishRestore: {
    write: ({ topicId }) => ({ topicId: writeTopicId(topicId) }),
    read: ({ topicId }) => ({ kind: "finishRestore", topicId: readTopicId(topicId) }),
    apply: applyFinishRestore,
  },
  alterMirror: {
    level: () => LEVELS.safeDefaults,
    write: writeAlterMirror,
    read: readAlterMirror,
    apply: applyAlterMirror,
  },
  updateMirrorTopic: {
    level: () => LEVELS.safeDefaults,
    write: writeUpdateMirrorTopic,
    read: readUpdateMirrorTopic,
    apply: applyUpdateMirrorTopic,
  },
  stopMirrorTopics: {
    level: () => LEVELS.safeDefaults,
    write: ({ topicIds, reason }) => ({ topicIds: topicIds.map(writeTopicId), reason }),
    read: ({ topicIds, reason }) => ({
      kind: "stopMirrorTopics",
      topicIds: (topicIds ?? []).map(readTopicId),
      reason: reason ?? "",
    }),
    apply: applyStopMirrorTopics,
  },
  recordMirrorPositions: {
    level: () => LEVELS.safeDefaults,
    write: ({ positions }) => ({
      positions: positions.map((each) => ({ ...writePosition(each), topicId: writeTopicId(each.topicId) })),
    }),
    read: ({ positions }) => ({
      kind: "recordMirrorPositions",
      positions: (positions ?? []).map((each) => ({
        ...readPosition(each),
        topicId: readTopicId(each.topicId),
        partition: each.partition ?? 0,
      })),
    }),
    apply: applyRecordMirrorPositions,
  },
  mirrorAccess: {
    level: () => LEVELS.safeDefaults,
    write: ({ expected, changes }) => ({ expected, entries: changes.map(writeAccessChange) }),
    read: ({ expected, entries }) => ({
      kind: "mirrorAccess",
      expected: expected ?? "",
      changes: (entries ?? []).map(readAccessChange),
    }),
    apply: applyMirrorAccess,
  },
  advanceTieredStart: {
    write: ({ topicId, partition, leaderEpoch, offset }) => ({
      topicId: writeTopicId(topicId),
      partition: uint32(partition, "partition"),
      leaderEpoch: uint32(leaderEpoch, "leader epoch"),
      offset: uint64(offset, "offset"),
    }),
    read: ({ topicId, partition, leaderEpoch, offset }) => ({
      kind: "advanceTieredStart",
      topicId: readTopicId(topicId),
      partition: partition ?? 0,
      leaderEpoch: leaderEpoch ?? 0,
      offset: readInteger(offset),
    }),
    apply: applyAdvanceTieredStart,
  },
  acknowledgeLosses: {
    write: ({ losses }) => ({
      losses: losses.map(({ topicId, partition, leaderEpoch }) => ({
        topicId: writeTopicId(topicId),
        partition: uint32(partition, "partition"),
        leaderEpoch: uint32(leaderEpoch, "leader epoch"),
      })),
    }),
    read: ({ losses }) => ({
      kind: "acknowledgeLosses",
      losses: (losses ?? []).map(({ topicId, partition, leaderEpoch }) => ({
        topicId: readTopicId(topicId),
        partition: partition ?? 0,
        leaderEpoch: leaderEpoch ?? 0,
      })),
    }),
    apply: applyAcknowledgeLosses,
  },
  setFeatureLevel: {
    level: ({ level }) => level,
    write: ({ level }) => ({ level: uint32(level, "feature level") }),
    read: (message) => {
      const level = message.level ?? 0;
      if (level <= IMPLICIT_LEVEL) throw corrupt(`the invalid feature level ${level}`);
      return { kind: "setFeatureLevel", level };
    },
    apply: applySetFeatureLevel,
  },
};

/** Returns the definition of a kind. Its functions must be called only with a command or message of that kind. */
export function definitionOf<Kind extends CommandKind>(kind: Kind): CommandDefinition<Kind> {
  return COMMANDS[kind];
}

/** Returns the lowest feature level that supports all fields of the command. */
export function levelOf(command: MetadataCommand): number {
  return definitionOf(command.kind).level?.(command) ?? LEVELS.oldest;
}
