import type { NodeId } from "@chronik/raft-core";
import type { Address } from "../ports.ts";
import type { AccessChange } from "./access.ts";
import type {
  DesiredRole,
  Endpoint,
  MirrorPosition,
  RestoreGap,
  SealedRecords,
  TopicId,
  TopicMirror,
} from "./image.ts";

/**
 * An entry of the metadata log. Every node applies it with the same deterministic function to the image produced by all
 * earlier commands, so each command is its own compare-and-set and has the same result everywhere.
 */
export type MetadataCommand =
  | RegisterNode
  | FenceNode
  | UnfenceNode
  | CreateTopic
  | DeleteTopic
  | PurgeTopics
  | RecordOutcome
  | CreatePartitions
  | ElectLeaders
  | AlterTopicConfigs
  | AlterNodeConfigs
  | AlterGroupConfigs
  | AlterClientMetrics
  | AlterAccess
  | ChangeIsr
  | ChangeIsrs
  | AllocateProducerIds
  | RecordSchemaId
  | RecordBackup
  | SetBackupNote
  | FinishRestore
  | AdvanceTieredStart
  | SealRecords
  | AcknowledgeLosses
  | FailReplicas
  | SetDiskFull
  | SetDisksStalled
  | RepairReplica
  | SetDesiredRole
  | UnregisterNode
  | SetFeatureLevel
  | AlterReassignments
  | CompleteReassignment
  | OfferReplicas
  | AlterMirror
  | UpdateMirrorTopic
  | StopMirrorTopics
  | RecordMirrorPositions
  | MirrorAccess;

/** Registers a newly started process. Ends the leaderships of the previous incarnation. */
export interface RegisterNode {
  readonly kind: "registerNode";
  readonly nodeId: NodeId;
  readonly incarnation: string;
  /**
   * The `nodeEpoch` of the registration being replaced; 0 for none. Keeps the delayed registration of a dead process
   * from replacing its successor.
   */
  readonly previousNodeEpoch: number;
  readonly directoryId: string;
  readonly endpoints: readonly Endpoint[];
  readonly rack: string | null;
  /** The replicas that were unusable at startup. Replaces the node's previous failed marks. */
  readonly failed: readonly TopicPartitions[];
  /**
   * After a crash, the replicas of topics with `flush.messages`, which may lack acknowledged records.
   */
  readonly unsynced?: readonly UnsyncedReplica[];
  /**
   * The previous incarnation if it shut down cleanly, otherwise null. If it differs from the registered one, that one
   * crashed. Absent in the logs of the first releases.
   */
  readonly stoppedIncarnation?: string | null;
  /** See `NodeRegistration.directoryStarts`. */
  readonly directoryStarts?: number;
  /**
   * Ids that the data directory had before it lost part of the metadata log; its partition logs are intact. Absent if
   * there are none.
   */
  readonly earlierDirectoryIds?: readonly string[];
  /** See `NodeRegistration.minInsyncReplicas`. */
  readonly minInsyncReplicas?: number;
  /**
   * The address at which other nodes reach this one. Absent in the logs of the first releases.
   */
  readonly controller?: Address;
  /** See `NodeRegistration.machine`. */
  readonly machine?: NodeId;
}

/** A replica's log end offset after a crash. */
export interface UnsyncedReplica {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly endOffset: number;
}

/** Some partitions of one topic. */
export interface TopicPartitions {
  readonly topicId: TopicId;
  readonly partitions: readonly number[];
}

/** Fences a node that is unresponsive or shutting down: moves its leaderships and removes it from the ISRs. */
export interface FenceNode {
  readonly kind: "fenceNode";
  readonly nodeId: NodeId;
  /** Fences this registration only. */
  readonly nodeEpoch: number;
}

/** Unfences a node that is alive. */
export interface UnfenceNode {
  readonly kind: "unfenceNode";
  readonly nodeId: NodeId;
  readonly nodeEpoch: number;
}

export interface CreateTopic {
  readonly kind: "createTopic";
  readonly name: string;
  readonly topicId: TopicId;
  /** Either both of these, with `assignments` null … */
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** Seeds the replica placement; chosen randomly by the proposer. */
  readonly placementSeed: number;
  /**
   * With fewer nodes than `replicationFactor`, the topic starts with one replica per node, but at least this many, and
   * gains the rest as nodes join. If absent, all replicas are required.
   */
  readonly replicationFactorMin?: number;
  /** Spreads each partition's replicas over racks. If absent, racks are ignored. */
  readonly overRacks?: true;
  /** Marks a topic that a coordinator creates for itself. */
  readonly internal?: true;
  /** See `TopicImage.restore`. */
  readonly restore?: string;
  /** See `TopicImage.mirror`. Requires feature level `safeDefaults`. */
  readonly mirror?: TopicMirror;
  /**
   * Lets a restored topic serve batches with the original's epochs, which clients compare with the leader's. Default: 0.
   */
  readonly firstLeaderEpoch?: number;
  /** By partition, see `PartitionImage.restoreGaps`. Requires feature level `safeDefaults`. */
  readonly restoreGaps?: readonly (readonly RestoreGap[])[];
  /** … or the replicas of each partition, by partition number. */
  readonly assignments: readonly (readonly NodeId[])[] | null;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

export interface DeleteTopic {
  readonly kind: "deleteTopic";
  readonly topicId: TopicId;
  /** The time of the deletion, if the replicas are to be kept for the backup. */
  readonly timeMs?: number;
}

/** Removes the replicas of deleted topics. See `deleted-topics.ts`. */
export interface PurgeTopics {
  readonly kind: "purgeTopics";
  readonly topicIds: readonly TopicId[];
}

/** Records the end of a transaction in deleted topics, in place of its markers. */
export interface RecordOutcome {
  readonly kind: "recordOutcome";
  readonly topicIds: readonly TopicId[];
  readonly producerId: number;
  readonly result: "commit" | "abort";
}

/** Adds partitions to a topic (KIP-195). */
export interface CreatePartitions {
  readonly kind: "createPartitions";
  readonly topicId: TopicId;
  /** The new total. */
  readonly partitionCount: number;
  readonly placementSeed: number;
  readonly overRacks?: true;
  /** The replicas of each new partition; null for automatic placement. */
  readonly assignments: readonly (readonly NodeId[])[] | null;
}

/** Elects the preferred leaders of these partitions if they are in sync (KIP-460). */
export interface ElectLeaders {
  readonly kind: "electLeaders";
  readonly partitions: readonly TopicPartitions[];
  /**
   * Requests an unclean election instead: the live replica with the longest log leads an offline partition, although it
   * may lack acknowledged records. The replicas first send {@link OfferReplicas}.
   */
  readonly unclean?: true;
}

/**
 * Reports the node's log ends for partitions that have no complete leader. The last missing offer triggers the
 * election.
 */
export interface OfferReplicas {
  readonly kind: "offerReplicas";
  readonly nodeId: NodeId;
  /** Applies to this registration only. */
  readonly nodeEpoch: number;
  readonly replicas: readonly OfferedReplica[];
}

export interface OfferedReplica {
  readonly topicId: TopicId;
  readonly partition: number;
  /** The epoch in which the partition has no leader. The log cannot change within it. */
  readonly leaderEpoch: number;
  /** See `ReplicaOffer`. */
  readonly lastEpoch: number;
  readonly endOffset: number;
}

/** Changes a topic's configurations atomically. */
export interface AlterTopicConfigs {
  readonly kind: "alterTopicConfigs";
  readonly topicId: TopicId;
  /** Whether to discard the existing configurations first. */
  readonly replace: boolean;
  /** Applied in order. */
  readonly changes: readonly ConfigChange[];
  /** The proposer's defaults of the retention settings, which deletion protection needs. Never empty. */
  readonly inherited?: CreateTopic["configs"];
}

/** Indexed by Kafka's operation codes (KIP-339), which the log uses too. */
export const CONFIG_OPERATIONS = ["set", "delete", "append", "subtract"] as const;

export interface ConfigChange {
  readonly name: string;
  /** `append` and `subtract` modify a list: the topic's own value, or else Kafka's default. */
  readonly operation: (typeof CONFIG_OPERATIONS)[number];
  /** Empty with `delete`. */
  readonly value: string;
}

/** Changes ACLs, credentials, quotas or delegation tokens. */
export interface AlterAccess {
  readonly kind: "alterAccess";
  /** Applied in order, atomically. */
  readonly changes: readonly AccessChange[];
  /** The command is rejected if one of these SCRAM users exists. Not empty. */
  readonly newUsers?: readonly string[];
}

/** Atomically changes the dynamic configurations of one node, or the cluster-wide defaults (KIP-226). */
export interface AlterNodeConfigs {
  readonly kind: "alterNodeConfigs";
  /** `ALL_NODES` for the cluster-wide defaults. */
  readonly nodeId: NodeId;
  /** Whether to discard the existing configurations first. */
  readonly replace: boolean;
  /** Applied in order. */
  readonly changes: readonly NodeConfigChange[];
}

/** Atomically changes the configurations of one group (KIP-848). */
export interface AlterGroupConfigs extends Pick<AlterNodeConfigs, "replace" | "changes"> {
  readonly kind: "alterGroupConfigs";
  readonly groupId: string;
  /** Skips a `set` of a configuration that has a value. */
  readonly keepsValues?: true;
}

/** Atomically changes a client metrics subscription (KIP-714), which exists while it has configurations. */
export interface AlterClientMetrics extends Pick<AlterTopicConfigs, "replace" | "changes"> {
  readonly kind: "alterClientMetrics";
  readonly subscription: string;
}

export interface NodeConfigChange extends ConfigChange {
  /**
   * The default that append and subtract start from; absent for non-lists. Part of the command because versions may
   * disagree.
   */
  readonly listDefault?: string;
}

/** A leader's request to change its partition's ISR (AlterPartition, KIP-497, with the broker epochs of KIP-903). */
export interface ChangeIsr extends IsrRequest {
  readonly kind: "changeIsr";
}

/** One leader's ISR changes for several partitions, each decided independently; see {@link CommandResult.refused}. */
export interface ChangeIsrs {
  readonly kind: "changeIsrs";
  readonly changes: readonly IsrRequest[];
}

export interface IsrRequest {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leader: NodeId;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly { readonly nodeId: NodeId; readonly nodeEpoch: number }[];
}

/**
 * Marks the node's logs of these partitions as unusable. Moves their leadership and shrinks their ISRs, as fencing
 * does. Always bumps the leader epoch, which voids the replica's acknowledgments.
 */
export interface FailReplicas {
  readonly kind: "failReplicas";
  readonly nodeId: NodeId;
  /** Applies to this registration only. */
  readonly nodeEpoch: number;
  readonly failed: readonly TopicPartitions[];
}

/** Like {@link FailReplicas} for one log that is corrupt but still in service. `source` becomes the leader. */
export interface RepairReplica {
  readonly kind: "repairReplica";
  readonly nodeId: NodeId;
  /** Applies to this registration only. */
  readonly nodeEpoch: number;
  readonly topicId: TopicId;
  readonly partition: number;
  /** Applies in this partition epoch only. */
  readonly partitionEpoch: number;
  /** An in-sync replica that has verified its log. */
  readonly source: NodeId;
}

/**
 * Sets or clears the node's full-disk flag. A full node keeps its data but cannot write, so it leaves the ISRs and
 * nodes with free space lead instead.
 */
export interface SetDiskFull {
  readonly kind: "setDiskFull";
  readonly nodeId: NodeId;
  /** Applies to this registration only. */
  readonly nodeEpoch: number;
  readonly diskFull: boolean;
}

/**
 * Sets or clears the stalled-disk flag, which has the effects of a full disk. Nodes that stall together are listed
 * together, or a partition could move from one of them to another.
 */
export interface SetDisksStalled {
  readonly kind: "setDisksStalled";
  /** A node that has registered again or has been fenced is skipped. */
  readonly nodes: readonly { readonly nodeId: NodeId; readonly nodeEpoch: number }[];
  readonly diskStalled: boolean;
}

/** Starts or cancels reassignments (KIP-455), each decided independently; see {@link CommandResult.refused}. */
export interface AlterReassignments {
  readonly kind: "alterReassignments";
  readonly reassignments: readonly Reassignment[];
  /** Rejects targets that would change the replication factor (KIP-860). */
  readonly keepsReplicationFactor: boolean;
  /**
   * Marks automatic growth of a partition that was created with too few nodes. Applies only if the replicas have not
   * changed in the meantime.
   */
  readonly grows?: true;
  /**
   * Marks a step of the automatic rebalance for these joined nodes, and applies only while that is pending. A step
   * without reassignments completes it. Never empty.
   */
  readonly rebalancesFor?: readonly NodeId[];
}

export interface Reassignment {
  readonly topicId: TopicId;
  readonly partition: number;
  /**
   * The target replicas, preferred leader first. Null cancels the ongoing reassignment and drops the replicas it added.
   */
  readonly target: readonly NodeId[] | null;
  /** The change applies only while this move is in progress. */
  readonly expected?: Move;
}

export interface Move {
  /** The original replicas, in any order. */
  readonly from: readonly NodeId[];
  /** The target replicas, preferred leader first. */
  readonly to: readonly NodeId[];
}

/** Completes a reassignment that awaits verification. A remaining replica proposes it once its log is verified. */
export interface CompleteReassignment {
  readonly kind: "completeReassignment";
  readonly topicId: TopicId;
  readonly partition: number;
  /** Applies in this epoch only, because the proposer may lose its log or its place in the target afterward. */
  readonly partitionEpoch: number;
}

/** Records the highest id that a schema registry has found in `_schemas`. */
export interface RecordSchemaId {
  readonly kind: "recordSchemaId";
  /** The result of `schemaHistoryOf` for the log that the registry has read. */
  readonly history: string;
  readonly highestId: number;
}

/** Commits a restore point. */
export interface RecordBackup {
  readonly kind: "recordBackup";
  /** Applies only if this is the current head; empty for none. */
  readonly previous: string;
  readonly head: string;
  /** Whether the point has replaced the sealed records that are not tiered. */
  readonly isFull?: true;
}

/** Changes an entry of `MetadataImage.backupNotes`. An empty value stands for an absent entry. */
export interface SetBackupNote {
  readonly kind: "setBackupNote";
  readonly name: string;
  /** Applies only if this is the current value. */
  readonly previous: string;
  readonly value: string;
}

/** Replaces the sealed records of a partition. See `sealed-records.ts`. */
export interface SealRecords {
  readonly kind: "sealRecords";
  readonly topicId: TopicId;
  readonly partition: number;
  /** Applies in this epoch only, because another leader's offsets may refer to other records. */
  readonly leaderEpoch: number;
  /** Applies only if this is the current version; 0 for none. */
  readonly previousVersion: number;
  readonly sealed: SealedRecords;
  /** Sets the start of a partition that is being restored. */
  readonly tieredStartOffset?: number;
  /** The first offset whose record the change gives up as lost. */
  readonly gapOffset?: number;
}

/** Sets or raises the first offset of a tiered partition. See `tiered-storage.ts`. */
export interface AdvanceTieredStart {
  readonly kind: "advanceTieredStart";
  readonly topicId: TopicId;
  readonly partition: number;
  /** Applies in this epoch only, because another leader's offsets may refer to other records. */
  readonly leaderEpoch: number;
  readonly offset: number;
}

/** Records that an operator has seen the losses of these partitions. See `log-losses.ts`. */
export interface AcknowledgeLosses {
  readonly kind: "acknowledgeLosses";
  readonly losses: readonly {
    readonly topicId: TopicId;
    readonly partition: number;
    /** The epoch of the partition's last loss. The command does not apply to a partition that has had a later one. */
    readonly leaderEpoch: number;
  }[];
}

/** Opens a restored topic to clients. */
export interface FinishRestore {
  readonly kind: "finishRestore";
  readonly topicId: TopicId;
}

/** Changes the entries of `MetadataImage.mirror`, and makes topics writable. */
export interface AlterMirror {
  readonly kind: "alterMirror";
  /** Applies only if this is the current value of the entry `settings`; empty for none. */
  readonly expected: string;
  /** Whether to discard the existing entries first, and to treat the copied ACLs and quotas as this cluster's own. */
  readonly replace: boolean;
  /** An empty value removes an entry. */
  readonly entries: CreateTopic["configs"];
  readonly promoted: readonly TopicId[];
  /** Raises the highest schema id by this much, because the source may have issued ids that were not copied. */
  readonly skippedSchemaIds: number;
}

/** Gives a mirror topic the partitions and the configurations of its source. */
export interface UpdateMirrorTopic {
  readonly kind: "updateMirrorTopic";
  readonly topicId: TopicId;
  readonly partitionCount: number;
  readonly placementSeed: number;
  readonly overRacks?: true;
  readonly configs: CreateTopic["configs"];
  readonly keepsRecords: boolean;
}

/** Stops mirror topics for good. A topic that has already stopped keeps its reason. */
export interface StopMirrorTopics {
  readonly kind: "stopMirrorTopics";
  readonly topicIds: readonly TopicId[];
  readonly reason: string;
}

/** Each position applies only in its leader epoch, because another leader's log may have other records. */
export interface RecordMirrorPositions {
  readonly kind: "recordMirrorPositions";
  readonly positions: readonly (MirrorPosition & { readonly topicId: TopicId; readonly partition: number })[];
}

/** Changes ACLs and quotas atomically, and remembers that they are the source's. An empty value stands for the key. */
export interface MirrorAccess {
  readonly kind: "mirrorAccess";
  /** See {@link AlterMirror.expected}. */
  readonly expected: string;
  readonly changes: readonly AccessChange[];
}

export interface AllocateProducerIds {
  readonly kind: "allocateProducerIds";
  readonly count: number;
  /** The block starts at this id or later (`producer-id-floor.ts`). */
  readonly minProducerId?: number;
}

/**
 * Allows the log to use this feature level. Proposed once every node supports it. Irreversible: a node that does not
 * support it stops at this command.
 */
export interface SetFeatureLevel {
  readonly kind: "setFeatureLevel";
  readonly level: number;
}

/** Sets the desired quorum role of a node with this data directory. See {@link DesiredRole}. */
export interface SetDesiredRole {
  readonly kind: "setDesiredRole";
  readonly nodeId: NodeId;
  readonly directoryId: string;
  readonly role: Exclude<DesiredRole["role"], "removed">;
}

/** Permanently removes a node from the cluster. Rejected while it has replicas. */
export interface UnregisterNode {
  readonly kind: "unregisterNode";
  readonly nodeId: NodeId;
  /** Applies to this registration only. */
  readonly nodeEpoch: number;
}

/** The result of a command. `error` is a Kafka error code; 0 is success. */
export interface CommandResult {
  readonly error: number;
  /** Human-readable reason; null on success. */
  readonly message: string | null;
  /** First id of the block, after the command `allocateProducerIds`. */
  readonly firstProducerId?: number;
  /** The partitions that the command `alterReassignments` or `changeIsrs` rejected, with reasons. */
  readonly refused?: readonly PartitionRejection[];
}

export interface PartitionRejection {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly error: number;
  readonly message: string;
}

/** Groups partitions by topic. */
export function byTopic(
  partitions: Iterable<{ readonly topicId: TopicId; readonly partition: number }>,
): readonly TopicPartitions[] {
  const topics = new Map<TopicId, number[]>();
  for (const { topicId, partition } of partitions) {
    topics.getOrInsert(topicId, []).push(partition);
  }
  return Array.from(topics, ([topicId, partitions]) => ({ topicId, partitions }));
}
