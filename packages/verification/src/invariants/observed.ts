import type { Entry, HardState, Role } from "@chronik/raft-core";
import type { PartitionLog } from "@chronik/wal";

/**
 * The invariants' read-only view of a node. These are live objects rather than copies, because they are inspected after
 * every step. A real node's components satisfy these types, and tests supply fakes.
 */
export interface ObservedNode {
  readonly loop: { basicStatus(): ObservedRaft };
  readonly raftLog: ObservedRaftLog;
  readonly metadata: { readonly image: ObservedImage; readonly pendingProposalCount: number };
  readonly replicas: ObservedReplicas & { readonly withDeleted?: ObservedReplicas };
  readonly wal: { partitions(): Iterable<PartitionLog>; stats(): { readonly journalPendingBytes: number } };
}

interface ObservedReplicas {
  all(): Iterable<ObservedReplica>;
}

/** Includes the replicas of the deleted topics that wait for the backup, which must stay as safe as any other. */
export function storedReplicas({ replicas }: ObservedNode): Iterable<ObservedReplica> {
  return (replicas.withDeleted ?? replicas).all();
}

/** Returns the topics by id, including the deleted ones that wait for the backup. */
export function storedTopics({
  topics,
  deletedTopics,
}: Pick<ObservedImage, "topics" | "deletedTopics">): ObservedImage["topics"] {
  return deletedTopics === undefined ? topics : new Map([...topics, ...deletedTopics]);
}

export interface ObservedRaft {
  readonly role: Role;
  readonly term: number;
  readonly commit: number;
  readonly lastIndex: number;
  readonly durableIndex: number;
}

/** A subset of raft-core's `LogReader`. */
export interface ObservedRaftLog {
  hardState(): HardState;
  firstIndex(): number;
  lastIndex(): number;
  term(index: number): number | undefined;
  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[];
}

export interface ObservedImage {
  readonly appliedIndex: number;
  readonly nodes: ReadonlyMap<number, ObservedRegistration>;
  readonly topics: ReadonlyMap<string, ObservedTopic>;
  readonly deletedTopics?: ReadonlyMap<string, ObservedTopic>;
  readonly nextProducerId: number;
}

export interface ObservedRegistration {
  readonly nodeEpoch: number;
  readonly fenced: boolean;
  readonly diskFull?: true;
  readonly diskStalled?: true;
  readonly directoryId: string;
}

export interface ObservedTopic {
  readonly topicId: string;
  readonly name: string;
  readonly partitions: readonly ObservedPartition[];
  readonly configs: ReadonlyMap<string, string>;
  readonly deleted?: { readonly timeMs: number };
}

/** A partition's metadata. */
export interface ObservedPartition {
  readonly partition: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** −1 if there is no leader. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /** Set if the partition is tiered. */
  readonly tieredStartOffset?: number;
  readonly sealed?: { readonly endOffset: number };
  /** Replicas whose logs cannot be used. */
  readonly failed?: readonly number[];
  /** Set during a reassignment. */
  readonly reassignment?: { readonly adding: readonly number[]; readonly removing: readonly number[] };
  /** Eligible leader replicas. */
  readonly elr?: readonly number[];
  /** ISR and ELR members that may have lost data. They can lead only after their logs are compared. */
  readonly unproven?: readonly number[];
  /** Whether an unclean election was requested, and the leader epoch of the last one. */
  readonly unclean?: {
    readonly requested: boolean;
    readonly last: { readonly leaderEpoch: number; readonly endOffset: number } | null;
  };
}

/** Direct access to a node's disk, bypassing its process. */
export interface ObservedDisk {
  /** Lists a directory. Returns no names if it does not exist. */
  list(directory: string): string[];
  contents(path: string): Uint8Array;
  /** See `SimDisk.contentsBeforeRot`. */
  contentsBeforeRot(path: string): Uint8Array;
}

/** A disk that appears empty. */
export const UNSEEN_DISK: ObservedDisk = {
  list: () => [],
  contents: () => new Uint8Array(0),
  contentsBeforeRot: () => new Uint8Array(0),
};

interface NamedLog {
  readonly topic: string;
  readonly partition: number;
  /** The WAL's logs have this if their usual name was taken, as by a deleted topic that waits for the backup. */
  readonly folderName?: string | undefined;
}

/** Returns the directory of a log. */
export function directoryOf({ topic, partition, folderName }: NamedLog): string {
  return `/data/${folderName ?? `${topic}-${partition}`}`;
}

/** One replica of a partition on a node. */
export interface ObservedReplica {
  readonly key: PartitionKey;
  readonly topic: string;
  readonly highWatermark: number;
  /** Reading it loads the producer state, which is a side effect unless `capture` shows that it is loaded. */
  readonly lastStableOffset: number;
  /** Undefined if the replica is not the leader. */
  readonly leadingEpoch: number | undefined;
  readonly isr: readonly number[];
  readonly image: ObservedPartition;
  /** The invariants intercept it, and never call it. */
  resolveInDoubt?(producerId: number, outcome: "commit" | "abort" | "ongoing" | "unknown"): void;
  readonly config: {
    readonly minInsyncReplicas: number;
    /** Retention limits; null for unlimited retention. */
    readonly retention: { readonly ageMs: number; readonly sizeBytes: number } | null;
    /** Set if the topic is tiered. */
    readonly localRetention?: unknown;
  };
  readonly replica: {
    readonly logEndOffset: number;
    /** The durable end offset, or a higher one if the topic allows early acknowledgments. */
    readonly ackableEndOffset: number;
    readonly log: PartitionLog;
    /** Returns the producer state in Kafka's snapshot format, or null while it is not loaded. */
    capture(): { readonly bytes: Uint8Array } | null;
    /** Whether it waits for the producers of its tiered or deleted batches. It then has no state to capture. */
    readonly lacksEarlierProducers?: boolean;
    activeProducers?(): readonly { readonly producerId: number }[] | null;
    /** The invariants intercept it, and never call it. */
    forgetIdleProducers?(limits: { readonly nowMs: number; readonly idleMsMax: number }): unknown;
  };
}

export interface PartitionKey {
  readonly topicId: string;
  readonly partition: number;
}

export function nameOf(node: number, { topic, key }: ObservedReplica): string {
  return `${topic}-${key.partition} on node ${node}`;
}

export function keyOf({ topicId, partition }: PartitionKey): string {
  return `${topicId}-${partition}`;
}
