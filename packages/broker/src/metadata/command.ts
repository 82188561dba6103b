import type { NodeId } from "@chronik/raft-core";
import type { Address } from "../ports.ts";
import type { AccessChange } from "./access.ts";
import type { Endpoint, Seat, TopicId } from "./image.ts";

/**
 * What the metadata log holds. A command is applied by the same deterministic function on every node, against the image
 * that all commands before it made: it is its own compare-and-set, and its result is the same everywhere.
 */
export type MetadataCommand =
  | RegisterNode
  | FenceNode
  | UnfenceNode
  | CreateTopic
  | DeleteTopic
  | CreatePartitions
  | ElectLeaders
  | AlterTopicConfigs
  | AlterNodeConfigs
  | AlterAccess
  | ChangeIsr
  | ChangeIsrs
  | AllocateProducerIds
  | FailReplicas
  | SetDiskFull
  | SeatNode
  | UnregisterNode
  | SetFeatureLevel
  | AlterReassignments
  | OfferReplicas;

/** A process has started on this node. Ends the leaderships of the incarnation before it. */
export interface RegisterNode {
  readonly kind: "registerNode";
  readonly nodeId: NodeId;
  readonly incarnation: string;
  /**
   * The `nodeEpoch` of the registration that this one takes the place of, as far as the process has seen; 0 for none. A
   * process that died before its registration was applied must not replace the one that came after it.
   */
  readonly previousNodeEpoch: number;
  readonly directoryId: string;
  readonly endpoints: readonly Endpoint[];
  readonly rack: string | null;
  /** The replicas that the node found unusable when it started: marked as failed, and no others of this node. */
  readonly failed: readonly TopicPartitions[];
  /**
   * The replicas of topics with `flush.messages`, where the process before did not stop in order: they may lack what it has acknowledged.
   * Never before feature level 3, when there are no such topics.
   */
  readonly unsynced?: readonly UnsyncedReplica[];
  /**
   * The process life that closed the data folder in order, if that was the last one to use it; else null. Where it is not the one that was
   * registered last, that one has crashed. Absent before feature level 5.
   */
  readonly stoppedIncarnation?: string | null;
  /** See `NodeRegistration.directoryStarts`. */
  readonly directoryStarts?: number;
  /**
   * What the data folder was called before it forgot a part of the metadata log: all logs of partitions are there still. Absent where it never did, and
   * before feature level 5.
   */
  readonly earlierDirectoryIds?: readonly string[];
  /** See `NodeRegistration.minInsyncReplicas`. */
  readonly minInsyncReplicas?: number;
  /** Where other nodes reach this one. From feature level 3 on; the same process registers again to say it. */
  readonly controller?: Address;
  /** See `NodeRegistration.machine`. From feature level `machines` on. */
  readonly machine?: NodeId;
}

/** A replica that was found to end here after a crash. */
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

/** The node is silent, or asks to be relieved because it shuts down. Moves all that it leads, and takes it out of every ISR. */
export interface FenceNode {
  readonly kind: "fenceNode";
  readonly nodeId: NodeId;
  /** Fences this registration only. */
  readonly nodeEpoch: number;
}

/** The node is alive after all. */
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
  /** Where the spread over the nodes starts; drawn by the proposer. */
  readonly placementSeed: number;
  /**
   * With fewer nodes than `replicationFactor` the topic begins with one replica on each, but not with fewer replicas than this, and gets the
   * others as nodes come. Absent: it begins with all of them, or not at all. From feature level `accidents` on.
   */
  readonly replicationFactorMin?: number;
  /** The replicas of a partition go to different racks, as far as there are any. Absent: racks do not count. */
  readonly overRacks?: true;
  /** Coordinators make it for themselves. From feature level `transactions` on; absent for any other topic. */
  readonly internal?: true;
  /** … or the replicas of each partition, by partition number. */
  readonly assignments: readonly (readonly NodeId[])[] | null;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

export interface DeleteTopic {
  readonly kind: "deleteTopic";
  readonly topicId: TopicId;
}

/** More partitions for a topic (KIP-195). Those that are there stay as they are. */
export interface CreatePartitions {
  readonly kind: "createPartitions";
  readonly topicId: TopicId;
  /** How many the topic is to have then. */
  readonly partitionCount: number;
  readonly placementSeed: number;
  readonly overRacks?: true;
  /** The replicas of each new partition; null where they are to be spread over the nodes. */
  readonly assignments: readonly (readonly NodeId[])[] | null;
}

/** Leadership of these partitions goes to their preferred leaders, where those are in sync (KIP-460). */
export interface ElectLeaders {
  readonly kind: "electLeaders";
  readonly partitions: readonly TopicPartitions[];
  /**
   * Instead: where nobody can lead, the live replica whose log goes furthest is to, though it may lack what was acknowledged. The replicas
   * have to say how far their logs go first, with {@link OfferReplicas}.
   */
  readonly unclean?: true;
}

/** How far the node's logs go of partitions that nobody can lead without loss. Elects once all live replicas have said it. */
export interface OfferReplicas {
  readonly kind: "offerReplicas";
  readonly nodeId: NodeId;
  /** Of this registration only. */
  readonly nodeEpoch: number;
  readonly replicas: readonly OfferedReplica[];
}

export interface OfferedReplica {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Since when nobody leads it: from then on the log has not changed. */
  readonly leaderEpoch: number;
  /** See `ReplicaOffer`. */
  readonly lastEpoch: number;
  readonly endOffset: number;
}

/** Other configurations for a topic. Either all changes are made or none. */
export interface AlterTopicConfigs {
  readonly kind: "alterTopicConfigs";
  readonly topicId: TopicId;
  /** Whether to begin with none, instead of with what the topic has set. */
  readonly replace: boolean;
  /** One after the other. */
  readonly changes: readonly ConfigChange[];
}

/** By Kafka's numbers (KIP-339), which are those of the log too. */
export const CONFIG_OPERATIONS = ["set", "delete", "append", "subtract"] as const;

export interface ConfigChange {
  readonly name: string;
  /** `append` and `subtract` add to a list and take from it: the topic's own, or else that of Kafka's default. */
  readonly operation: (typeof CONFIG_OPERATIONS)[number];
  /** Empty with `delete`. */
  readonly value: string;
}

/** Other ACLs, credentials, quotas or delegation tokens. */
export interface AlterAccess {
  readonly kind: "alterAccess";
  /** One after the other; all of them, or none. */
  readonly changes: readonly AccessChange[];
}

/** Other configurations for one node, or for all that do not set them, while they run (KIP-226). Either all changes are made or none. */
export interface AlterNodeConfigs {
  readonly kind: "alterNodeConfigs";
  /** `ALL_NODES` for what all have by default. */
  readonly nodeId: NodeId;
  /** Whether to begin with none, instead of with what is set. */
  readonly replace: boolean;
  /** One after the other. */
  readonly changes: readonly NodeConfigChange[];
}

export interface NodeConfigChange extends ConfigChange {
  /** What is added to or taken from where nothing is set; absent for what is no list. Said here, since versions may differ about it. */
  readonly listDefault?: string;
}

/** A leader's wish to change the ISR of its partition (AlterPartition, KIP-497, with the broker epochs of KIP-903). */
export interface ChangeIsr extends IsrWish {
  readonly kind: "changeIsr";
}

/** The wishes of one leader for many partitions. Each is decided for itself: {@link CommandResult.refused}. */
export interface ChangeIsrs {
  readonly kind: "changeIsrs";
  readonly changes: readonly IsrWish[];
}

export interface IsrWish {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leader: NodeId;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly { readonly nodeId: NodeId; readonly nodeEpoch: number }[];
}

/**
 * The node cannot use its logs of these partitions. Moves what it leads of them and takes it out of their ISRs, as fencing does;
 * and ends their leader epochs in any case, so that nothing the replica has acknowledged counts from then on.
 */
export interface FailReplicas {
  readonly kind: "failReplicas";
  readonly nodeId: NodeId;
  /** Of this registration only. */
  readonly nodeEpoch: number;
  readonly failed: readonly TopicPartitions[];
}

/**
 * The node's disk is full: it can neither lead nor follow what is written, though it has all that it had. Others that have room lead instead, and
 * it leaves their ISRs. Or it has room again, and may come back.
 */
export interface SetDiskFull {
  readonly kind: "setDiskFull";
  readonly nodeId: NodeId;
  /** Of this registration only. */
  readonly nodeEpoch: number;
  readonly diskFull: boolean;
}

/** Moves replicas, or ends moves that are under way (KIP-455). Each partition is decided for itself: {@link CommandResult.refused}. */
export interface AlterReassignments {
  readonly kind: "alterReassignments";
  readonly reassignments: readonly Reassignment[];
  /** Refuses what would change how many replicas a partition has (KIP-860). */
  readonly keepsReplicationFactor: boolean;
  /**
   * Nobody has asked for it: replicas are added that there were no nodes for before, and only where nobody has changed the partition's replicas
   * meanwhile. From feature level `accidents` on.
   */
  readonly grows?: true;
}

export interface Reassignment {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Where the replicas are to be, the preferred leader first; null ends the reassignment under way and takes back what it added. */
  readonly target: readonly NodeId[] | null;
}

export interface AllocateProducerIds {
  readonly kind: "allocateProducerIds";
  readonly count: number;
  /** The block starts at this id or later (`producer-id-floor.ts`). Requires the feature level `safeRecovery`. */
  readonly minProducerId?: number;
}

/**
 * From now on the log may hold what needs this feature level. Proposed when every node can read it, and there is no way back: a node
 * that cannot, stops at this command.
 */
export interface SetFeatureLevel {
  readonly kind: "setFeatureLevel";
  readonly level: number;
}

/** Somebody wants a node, with this data folder, to be a voter of the metadata quorum, or none. See {@link Seat}. */
export interface SeatNode {
  readonly kind: "seatNode";
  readonly nodeId: NodeId;
  readonly directoryId: string;
  readonly role: Exclude<Seat["role"], "removed">;
}

/** The node leaves the cluster for good. Refused while it has replicas. */
export interface UnregisterNode {
  readonly kind: "unregisterNode";
  readonly nodeId: NodeId;
  /** Of this registration only. */
  readonly nodeEpoch: number;
}

/** What a command came to. `error` is a Kafka error code; 0 is success. */
export interface CommandResult {
  readonly error: number;
  /** For people; null on success. */
  readonly message: string | null;
  /** First id of the block, after {@link AllocateProducerIds}. */
  readonly firstProducerId?: number;
  /** The partitions that {@link AlterReassignments} or {@link ChangeIsrs} has left as they were, and why. */
  readonly refused?: readonly PartitionRefusal[];
}

export interface PartitionRefusal {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly error: number;
  readonly message: string;
}

/** Partitions, those of each topic together. */
export function byTopic(
  partitions: Iterable<{ readonly topicId: TopicId; readonly partition: number }>,
): readonly TopicPartitions[] {
  const topics = new Map<TopicId, number[]>();
  for (const { topicId, partition } of partitions) {
    const known = topics.get(topicId);
    if (known === undefined) topics.set(topicId, [partition]);
    else known.push(partition);
  }
  return Array.from(topics, ([topicId, partitions]) => ({ topicId, partitions }));
}
