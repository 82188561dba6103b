import type { NodeId } from "@chronik/raft-core";
import type { Address } from "../ports.ts";
import { type AccessImage, NO_ACCESS } from "./access.ts";
import { TOPIC_NAME_LENGTH_MAX } from "./apply/topic-name.ts";
import { UNSAID_LEVEL } from "./feature-level.ts";
import { PersistentMap } from "./persistent-map.ts";

/** 16 bytes as 32 lower-case hexadecimal digits. */
export type TopicId = string;

/** In place of a node id: what all nodes have by default. */
export const ALL_NODES = -1;

/** No leader: the partition is offline. */
export const NO_LEADER = -1;

/**
 * The cluster's metadata as of one index of the Raft log. Immutable: an applied command makes a new image that shares what
 * did not change, so that two images can be compared part by part with `===`.
 */
export interface MetadataImage {
  /** Index of the last Raft entry that went into this image; 0 in the empty one. */
  readonly appliedIndex: number;
  readonly nodes: ReadonlyMap<NodeId, NodeRegistration>;
  readonly topics: PersistentMap<TopicImage>;
  readonly topicIdByName: PersistentMap<TopicId>;
  /** Names of topics, by what metrics make of them (`apply/topic-name.ts`). */
  readonly topicNameByMetricName: PersistentMap<string>;
  /** The first producer id that no block has been given out for. */
  readonly nextProducerId: number;
  /** What the log may hold, since all nodes can read it (see feature-level.ts). Never falls. */
  readonly featureLevel: number;
  /**
   * Names this cluster apart from every other one that was founded under the same cluster id. Absent before feature level 5, and before the
   * first node has registered; never changes.
   */
  readonly birth?: string;
  /** What was asked for nodes in the metadata quorum. Nodes of which nobody asked anything are not in it. */
  readonly seats: ReadonlyMap<NodeId, Seat>;
  /**
   * What was set for nodes while they run, by Kafka's names: for one node, and under {@link ALL_NODES} for all that do not set it. Those with nothing are
   * not in it.
   */
  readonly nodeConfigs: ReadonlyMap<NodeId, ReadonlyMap<string, string>>;
  /** ACLs, credentials, quotas and delegation tokens. */
  readonly access: AccessImage;
}

/**
 * What a node is to be in the metadata quorum. What it is there, Raft's own configuration says, and that alone counts; the leader
 * changes it, one change at a time, until it is as wished.
 */
export interface Seat {
  readonly nodeId: NodeId;
  /** The wish is for the node with this data folder. */
  readonly directoryId: string;
  /** `removed`: it has left the cluster, and does not come back with this folder. */
  readonly role: "voter" | "learner" | "removed";
}

export interface NodeRegistration {
  readonly nodeId: NodeId;
  /** Names one process life of the node. */
  readonly incarnation: string;
  /** Names the data folder; another one means that what the node held is gone. */
  readonly directoryId: string;
  /** Index of the Raft entry that registered this incarnation: Kafka's broker epoch (KIP-380, KIP-903). */
  readonly nodeEpoch: number;
  /** A fenced node leads nothing and is in no ISR of more than one. */
  readonly fenced: boolean;
  readonly endpoints: readonly Endpoint[];
  readonly rack: string | null;
  /** The first node of the machine that this one runs on, as the machine's name. Absent on that one itself, and so where there is no other. */
  readonly machine?: NodeId;
  /**
   * What `min.insync.replicas` is where this node leads a topic that does not set it. Absent where a version registered the node that
   * does not keep {@link PartitionImage.elr}: while it leads, nobody does.
   */
  readonly minInsyncReplicas?: number;
  /** Where other nodes reach it; absent where it did not say, before feature level 3. */
  readonly controller?: Address;
  /** How often the data folder had been opened then. A process that says no more than this has an older copy of it. Absent before feature level 5. */
  readonly directoryStarts?: number;
  /**
   * Present while its disk has no room for more records. It is in no ISR of more than one then, and so leads only what nobody else in sync
   * can: reads go on there.
   */
  readonly diskFull?: true;
}

/** Where clients reach a node on one listener. */
export interface Endpoint {
  readonly listener: string;
  readonly host: string;
  readonly port: number;
}

export interface TopicImage {
  readonly topicId: TopicId;
  readonly name: string;
  /** By partition number, without gaps. */
  readonly partitions: readonly PartitionImage[];
  /** Only what was set for this topic, by Kafka's names. */
  readonly configs: ReadonlyMap<string, string>;
  /**
   * Present where coordinators made it for themselves, from feature level 9 on. Before, clients could have a topic of their own by the name of one
   * that coordinators need now.
   */
  readonly internal?: true;
}

export interface PartitionImage {
  readonly partition: number;
  /** The first is the preferred leader. During a reassignment those of the target come first, then those that are to go. */
  readonly replicas: readonly NodeId[];
  /** In-sync replicas, a subset of `replicas` in the same order. Never empty. */
  readonly isr: readonly NodeId[];
  /** {@link NO_LEADER} while no member of the ISR may lead. */
  readonly leader: NodeId;
  /** Grows by one with every change of leader, also to nobody and back to the same node. */
  readonly leaderEpoch: number;
  /** Grows by one with every change of anything here: what a change is compared against (KIP-497). */
  readonly partitionEpoch: number;
  /**
   * Present while the partition is offline because its only in-sync replica came back with another data folder: the one
   * folder that holds everything acknowledged. Only a registration with this `directoryId` may lead. It is
   * `NO_COMPLETE_DIRECTORY` if that replica's log has failed and an unclean election was started.
   */
  readonly awaitsDirectoryId?: string;
  /**
   * Replicas, in the order of `replicas`, whose node has said that it cannot use its log. None of them leads, and none is in an
   * ISR of more than one. A mark goes when the replica joins the ISR again, or when its node registers without saying so. Absent
   * where there are none.
   */
  readonly failed?: readonly NodeId[];
  /** Present while replicas are being reassigned. */
  readonly reassignment?: ReassignmentImage;
  /**
   * Eligible leader replicas (KIP-966), in the order of `replicas`: outside of the ISR, and yet they hold all that is committed, since
   * the high watermark has stood still from before they left. Only while the ISR is smaller than `min.insync.replicas`; absent where
   * there are none.
   */
  readonly elr?: readonly NodeId[];
  /**
   * Those of the ISR and the ELR, in the order of `replicas`, whose node started again after a crash, and whose log nobody has compared with
   * another since: it may lack the end of what the replica acknowledged. Absent where there are none. See `apply/unproven-replicas.ts`.
   */
  readonly unproven?: readonly NodeId[];
  /** Elections of leaders that may lack what was acknowledged; absent where none is asked for, and none was held. */
  readonly unclean?: UncleanElections;
  /**
   * How many replicas it is to have as soon as there are nodes for them (`cluster/controller/replica-growth.ts`): as many as the defaults said when
   * it was made, or as somebody has reassigned it to since. Absent where neither has happened since feature level `accidents`.
   */
  readonly replicasWanted?: number;
}

/** What a reassignment under way changes (KIP-455). One of the lists may be empty. Both are subsets of the replicas, in their order. */
export interface ReassignmentImage {
  /** Replicas that there were none of before. */
  readonly adding: readonly NodeId[];
  /** Replicas that go once all others are in sync. */
  readonly removing: readonly NodeId[];
}

/** Of one partition. See `apply/unclean-election.ts`. */
export interface UncleanElections {
  /** Somebody has asked for one, and it is not decided. */
  readonly requested: boolean;
  /** What live replicas have said of their logs, in the order of `replicas`, while one is wanted. */
  readonly offers: readonly ReplicaOffer[];
  /** The last one; null where there was none. */
  readonly last: {
    /** The one that it began. */
    readonly leaderEpoch: number;
    /** Where the leader's log ended: whatever was acknowledged beyond is lost. */
    readonly endOffset: number;
  } | null;
}

/** How far a replica's log goes. */
export interface ReplicaOffer {
  readonly nodeId: NodeId;
  /** Of the process that says so: a later one may have less. */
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
  featureLevel: UNSAID_LEVEL,
  seats: new Map(),
  nodeConfigs: new Map(),
  access: NO_ACCESS,
};

export function topicNamed(image: MetadataImage, name: string): TopicImage | undefined {
  // A request may ask for a name of 32 KB thousands of times, and to look for it takes a step for each character.
  if (name.length > TOPIC_NAME_LENGTH_MAX) return undefined;
  const topicId = image.topicIdByName.get(name);
  return topicId === undefined ? undefined : image.topics.get(topicId);
}

/** Whether no other node is registered. */
export function isOnlyNode({ nodes }: MetadataImage, self: NodeId): boolean {
  return nodes.size === 0 || (nodes.size === 1 && nodes.has(self));
}
