import type { NodeId } from "@chronik/raft-core";
import type { Address } from "../ports.ts";
import { type AccessImage, NO_ACCESS } from "./access.ts";
import { TOPIC_NAME_LENGTH_MAX } from "./apply/topic-name.ts";
import { PersistentMap } from "./persistent-map.ts";
import { IMPLICIT_LEVEL } from "./replay/old-rules.ts";

/** 16 bytes as 32 lower-case hexadecimal digits. */
export type TopicId = string;

/** Pseudo node id for cluster-wide defaults. */
export const ALL_NODES = -1;

/** No leader: the partition is offline. */
export const NO_LEADER = -1;

/**
 * The cluster metadata at one Raft log index. Immutable: applying a command creates a new image that shares the
 * unchanged parts, so images can be compared part by part with `===`.
 */
export interface MetadataImage {
  /** Index of the last Raft entry that went into this image; 0 in the empty one. */
  readonly appliedIndex: number;
  readonly nodes: ReadonlyMap<NodeId, NodeRegistration>;
  readonly topics: PersistentMap<TopicImage>;
  /**
   * The deleted topics whose replicas are kept until the backup has their last records. They are not among
   * {@link topics}, and their names are free. Absent if there are none. See `deleted-topics.ts`.
   */
  readonly deletedTopics?: PersistentMap<TopicImage>;
  readonly topicIdByName: PersistentMap<TopicId>;
  /** Topic names by their normalized metric name (`apply/topic-name.ts`). */
  readonly topicNameByMetricName: PersistentMap<string>;
  /** The first unallocated producer id. */
  readonly nextProducerId: number;
  /** The feature level that all nodes support and the log may use (see `feature-level.ts`). Never decreases. */
  readonly featureLevel: number;
  /**
   * The cluster instance id, which distinguishes clusters that were bootstrapped with the same cluster id. Absent
   * before the first registration; never changes.
   */
  readonly clusterInstanceId?: string;
  /** Desired quorum roles, for the nodes that have one. */
  readonly desiredRoles: ReadonlyMap<NodeId, DesiredRole>;
  /** Dynamic configurations by Kafka name: per node, and cluster-wide under `ALL_NODES` (−1). Has no empty entries. */
  readonly nodeConfigs: ReadonlyMap<NodeId, ReadonlyMap<string, string>>;
  /**
   * The values of the settings that all nodes share, from feature level `safeDefaults` on. Dynamic configurations take
   * precedence. Absent if empty. See `shared-settings.ts`.
   */
  readonly sharedSettings?: ReadonlyMap<string, string>;
  /** The groups that have configurations, by group id. They do not have to exist. */
  readonly groupConfigs: PersistentMap<GroupConfigsImage>;
  /** The configurations of the client metrics subscriptions, by name. Absent if empty, and has no empty entries. */
  readonly clientMetrics?: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** ACLs, credentials, quotas and delegation tokens. */
  readonly access: AccessImage;
  /** Absent if no node awaits an automatic rebalance. See `apply/pending-rebalance.ts`. */
  readonly pendingRebalance?: PendingRebalance;
  /** The highest id that the schema registry has issued or served. Never decreases. See `schema-ids.ts`. */
  readonly highestSchemaId?: number;
  /** The name of the latest restore point. Only the backup service interprets it. */
  readonly backupHead?: string;
  /** What the backup service remembers, by name, and which nodes have one (`backupMarkOf`). Absent if empty. */
  readonly backupNotes?: ReadonlyMap<string, string>;
  /** The settings of the mirror and its promoted topics, which `mirror/settings.ts` interprets. Absent if empty. */
  readonly mirror?: ReadonlyMap<string, string>;
}

export interface PendingRebalance {
  /** The nodes that have joined since the last rebalance or manual reassignment. Never empty. */
  readonly joined: readonly NodeId[];
  /** Whether the controller has started moves. Every reassignment that removes a replica is then one of them. */
  readonly hasStarted: boolean;
}

export interface GroupConfigsImage {
  readonly groupId: string;
  /** The group's overrides, by Kafka name. Never empty. */
  readonly configs: ReadonlyMap<string, string>;
}

/**
 * A node's desired role in the metadata quorum. Only the Raft configuration determines the actual role; the leader
 * changes it one step at a time until they match.
 */
export interface DesiredRole {
  readonly nodeId: NodeId;
  /** The role applies to the node with this data directory. */
  readonly directoryId: string;
  /** `removed`: the node has left the cluster and cannot return with this directory. */
  readonly role: "voter" | "learner" | "removed";
}

export interface NodeRegistration {
  readonly nodeId: NodeId;
  /** Identifies one run of the node's process. */
  readonly incarnation: string;
  /** Identifies the data directory. A changed id means that the node has lost its data. */
  readonly directoryId: string;
  /** Index of the Raft entry that registered this incarnation: Kafka's broker epoch (KIP-380, KIP-903). */
  readonly nodeEpoch: number;
  /** A fenced node leads nothing and is in no ISR of more than one. */
  readonly fenced: boolean;
  readonly endpoints: readonly Endpoint[];
  readonly rack: string | null;
  /**
   * Identifies the node's machine by the id of its first node. Absent for that first node, and thus for a node alone on
   * its machine.
   */
  readonly machine?: NodeId;
  /**
   * The node's default `min.insync.replicas`. Absent for older versions, which do not support
   * {@link PartitionImage.elr}; partitions that they lead have no ELR.
   */
  readonly minInsyncReplicas?: number;
  /** The address at which other nodes reach it. Absent if the first release registered it. */
  readonly controller?: Address;
  /**
   * Number of times the data directory had been opened. A later process with no higher count runs on an older copy.
   * Absent if the first release registered it.
   */
  readonly directoryStarts?: number;
  /**
   * Present while the disk is full. The node then leaves the ISRs, and leads only partitions that no other in-sync
   * replica can, so that reads continue.
   */
  readonly diskFull?: true;
  /** Present from when the disk has stalled until it has been healthy for a while. Has the effects of `diskFull`. */
  readonly diskStalled?: true;
}

/** Where clients reach a node on one listener. */
export interface Endpoint {
  readonly listener: string;
  readonly host: string;
  readonly port: number;
}

/** The metadata of one topic: its partitions and configurations. */
export interface TopicImage {
  readonly topicId: TopicId;
  readonly name: string;
  /** By partition number, without gaps. */
  readonly partitions: readonly PartitionImage[];
  /** The topic's own overrides, by Kafka name. */
  readonly configs: ReadonlyMap<string, string>;
  /**
   * Marks a topic created by a coordinator. In the first releases, clients could create topics with names
   * that coordinators now use.
   */
  readonly internal?: true;
  /** Present while the backup service fills the topic, which clients cannot use until then. Describes the source. */
  readonly restore?: string;
  /** Present while the topic is a read-only copy of a topic in another cluster. */
  readonly mirror?: TopicMirror;
  /** Present exactly for the topics in {@link MetadataImage.deletedTopics}. */
  readonly deleted?: TopicDeletion;
}

/** What the metadata knows of a mirror topic. */
export interface TopicMirror {
  /** Zero if `_schemas` is copied through the REST API of the source's registry. */
  readonly sourceTopicId: TopicId;
  /** Whether the topic's own retention applies. Otherwise records are deleted when the source deletes them. */
  readonly keepsRecords?: true;
  /** Present once nothing more can be copied into the topic. */
  readonly stopReason?: string;
  /** By partition, from before its first record is copied. */
  readonly positions: ReadonlyMap<number, MirrorPosition>;
}

/** What the next leader of a mirrored partition must know and cannot read from the log. */
export interface MirrorPosition {
  /** The local epoch of the leader that has recorded it. */
  readonly leaderEpoch: number;
  /** No copied batch has a later leader epoch at the source. */
  readonly sourceEpoch: number;
  /** The same for the batches before `leaderEpoch`; −1 if there are none. */
  readonly previousSourceEpoch: number;
  /** The log lacks no tombstone that the source had at this time. */
  readonly currentAtMs: number;
}

/** What a deleted topic keeps besides its partitions. */
export interface TopicDeletion {
  /** No two deleted topics of the same name have the same time. */
  readonly timeMs: number;
  /**
   * By producer id, how the first transaction ended that included the topic's name after the deletion. The logs accept
   * no more markers, so this decides the transactions that are open in them.
   */
  readonly outcomes: ReadonlyMap<number, "commit" | "abort">;
}

/** The metadata of one partition: its replicas, ISR, leader and epochs. */
export interface PartitionImage {
  readonly partition: number;
  /** The first is the preferred leader. During a reassignment, the target replicas precede those being removed. */
  readonly replicas: readonly NodeId[];
  /** In-sync replicas, a subset of `replicas` in the same order. Never empty. */
  readonly isr: readonly NodeId[];
  /** {@link NO_LEADER} while no member of the ISR may lead. */
  readonly leader: NodeId;
  /** Incremented on every leader change, including to no leader and to the same node. */
  readonly leaderEpoch: number;
  /**
   * The first epoch of the leader's uninterrupted leadership. Absent unless the epoch has been bumped under this leader.
   */
  readonly leaderSinceEpoch?: number;
  /** Incremented on every change to the partition; the version for compare-and-set (KIP-497). */
  readonly partitionEpoch: number;
  /**
   * Present while the partition is offline because its only in-sync replica returned with another data directory. Holds
   * the id of the directory that has all acknowledged records; only a registration with that id may lead. It is
   * `NO_COMPLETE_DIRECTORY` if that replica's log has failed and an unclean election was started.
   */
  readonly awaitsDirectoryId?: string;
  /**
   * Replicas whose node has reported an unusable log, in replica order. They never lead and are in no ISR of more than
   * one. The mark is cleared when the replica rejoins the ISR or its node registers without it. Absent if empty.
   */
  readonly failed?: readonly NodeId[];
  /** Present while replicas are being reassigned. */
  readonly reassignment?: ReassignmentImage;
  /**
   * Eligible leader replicas (KIP-966), in replica order: outside the ISR, but with all committed records, because the
   * high watermark has not advanced since they left. Only while the ISR is smaller than `min.insync.replicas`; absent
   * if empty.
   */
  readonly elr?: readonly NodeId[];
  /**
   * ISR and ELR members, in replica order, whose node crashed and whose log has not been compared with another since.
   * They may lack acknowledged records. Absent if empty. See `apply/unproven-replicas.ts`.
   */
  readonly unproven?: readonly NodeId[];
  /** Unclean election state; absent if none is pending and none was ever held. */
  readonly unclean?: UncleanElections;
  /**
   * Where the log has lost committed records, with increasing epochs and offsets. Absent if that has not happened, or
   * only before 0.3. See `log-losses.ts`.
   */
  readonly losses?: readonly LogLoss[];
  /** Absent if no loss has been recorded or acknowledged since 0.4. */
  readonly lossReview?: LossReview;
  /**
   * The replica count to grow to once there are enough nodes (`controller/duties/replica-growth.ts`): the default at
   * creation, or the size of the last manual reassignment. Absent if it has neither.
   */
  readonly replicasWanted?: number;
  /** The first offset of a tiered partition, once its logs may start later. See `tiered-storage.ts`. */
  readonly tieredStartOffset?: number;
  /** Absent until the backup has sealed records of the partition. */
  readonly sealed?: SealedRecords;
  /** Where restores have continued the log, oldest first. Absent unless one has since feature level `safeDefaults`. */
  readonly restoreGaps?: readonly RestoreGap[];
}

/** The offsets that a restore has skipped, because clients may know them from the log that it replaces (ADR 68). */
export interface RestoreGap {
  readonly firstOffset: number;
  /** Exclusive. It equals the first offset if nothing was skipped. */
  readonly endOffset: number;
  /** The first epoch after the restore. Those of the replaced log are lower. */
  readonly leaderEpoch: number;
}

/** The prefix of a partition that the backup has stored in segments. See `sealed-records.ts`. */
export interface SealedRecords {
  /** Increases with every change. */
  readonly version: number;
  /** The offset after the last sealed record; 0 if there is none. */
  readonly endOffset: number;
  /** The leader epoch of that record; −1 if it is not known. */
  readonly lastEpoch: number;
  /** Where the records are. Only the backup service interprets it. It may be empty if there are none. */
  readonly index: string;
}

/** An ongoing reassignment (KIP-455). Both lists are subsets of the replicas, in replica order; one may be empty. */
export interface ReassignmentImage {
  /** New replicas. */
  readonly adding: readonly NodeId[];
  /** Replicas to remove once all others are in sync. */
  readonly removing: readonly NodeId[];
  /** Whether one of the others must also have verified its log. See `apply/reassignment.ts`. */
  readonly needsVerification?: true;
}

/** A partition's unclean election state. See `apply/unclean-election.ts`. */
export interface UncleanElections {
  /** Whether a requested election is pending. */
  readonly requested: boolean;
  /** The log offers of live replicas for the pending election, in replica order. */
  readonly offers: readonly ReplicaOffer[];
  /** The last unclean election, or null. */
  readonly last: {
    /** The epoch that it started. */
    readonly leaderEpoch: number;
    /** The new leader's log end offset. Acknowledged records beyond it are lost. */
    readonly endOffset: number;
  } | null;
}

/** A point at which a log may have lost committed records. */
export interface LogLoss {
  /** The first epoch without the records. */
  readonly leaderEpoch: number;
  /** The first offset that may hold another record than before. */
  readonly endOffset: number;
  /** The end of the elected log, if it has brought back records that an earlier loss had discarded. */
  readonly returned?: { readonly lastEpoch: number; readonly endOffset: number };
}

/** Which of a partition's losses an operator has acknowledged. */
export interface LossReview {
  /** The leader epoch of the last acknowledged loss, or −1. Earlier losses are acknowledged too. */
  readonly acknowledgedEpoch: number;
  /** Whether a later loss has been recorded since 0.4. */
  readonly isOpen: boolean;
  /**
   * Present until the gaps that a repair has recorded in the tiered records are acknowledged. `leaderEpoch` identifies
   * the last of them, and `firstOffset` is where the lowest begins.
   */
  readonly gap?: { readonly leaderEpoch: number; readonly firstOffset: number };
}

/** The end of a replica's log. */
export interface ReplicaOffer {
  readonly nodeId: NodeId;
  /** The epoch of the reporting process; a later process may have a shorter log. */
  readonly nodeEpoch: number;
  /** The leader epoch of the last batch; −1 in an empty log. */
  readonly lastEpoch: number;
  readonly endOffset: number;
}

export const EMPTY_IMAGE: MetadataImage = {
  appliedIndex: 0,
  nodes: new Map(),
  topics: PersistentMap.of(),
  topicIdByName: PersistentMap.of(),
  topicNameByMetricName: PersistentMap.of(),
  nextProducerId: 0,
  featureLevel: IMPLICIT_LEVEL,
  desiredRoles: new Map(),
  nodeConfigs: new Map(),
  groupConfigs: PersistentMap.of(),
  access: NO_ACCESS,
};

export function topicNamed(image: MetadataImage, name: string): TopicImage | undefined {
  // A request can repeat a 32 KB name thousands of times, and hashing costs time per character.
  if (name.length > TOPIC_NAME_LENGTH_MAX) return undefined;
  const topicId = image.topicIdByName.get(name);
  return topicId === undefined ? undefined : image.topics.get(topicId);
}

/** Whether no other node is registered. */
export function isOnlyNode({ nodes }: MetadataImage, self: NodeId): boolean {
  return nodes.size === 0 || (nodes.size === 1 && nodes.has(self));
}
