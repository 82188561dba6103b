import type { HandlerOptions, ShareFetchOptions } from "../client/index.ts";
import type { FaultPlan } from "./fault-plan.ts";

/** The topic that producers and consumers use. */
export const TOPIC = "orders";

/**
 * The complete description of a run, as plain data. Everything else is derived from `seed`. A plan can be saved,
 * reduced manually or by the shrinker, and replayed.
 */
export interface Plan {
  /** Seeds all random streams of the run. */
  readonly seed: number;
  readonly knobs: Knobs;
  readonly clients: readonly ClientPlan[];
  /** Sorted by time. */
  readonly faults: readonly FaultPlan[];
  /** How long clients run under faults, measured from when the cluster is ready. */
  readonly safetyMs: number;
  /** Time that the cluster then has to become healthy again. */
  readonly healMs: number;
  /** A final phase that rolls the metadata back (`rollback.ts`). Only written plans have one. */
  readonly rollback?: Rollback;
  /** A final phase in which initial voters start on empty disks (`empty-disks.ts`). Ignored with a rollback. */
  readonly emptyDisks?: EmptyDisks;
}

/**
 * `allButOne` empties all initial voters but one, while the other nodes are down. `initialVoters` empties all of them,
 * while nodes that joined later keep running. A cluster with fewer than three initial voters always gets the second.
 */
export type EmptyDisks = "allButOne" | "initialVoters";

/**
 * `restoreAll` restores every node from a backup. `recoverStale` recovers the quorum from a node that missed the latest
 * metadata changes.
 */
export type Rollback = "restoreAll" | "recoverStale";

/** Cluster parameters. */
export interface Knobs {
  readonly nodeCount: number;
  /** Partition count of the clients' topic. */
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly minInsyncReplicas: number;
  /** Whether the clients' topic may have unclean leader elections. */
  readonly uncleanElections: boolean;
  /** Default: the topic enables them, and has `replicationFactor` replicas like all others. */
  readonly uncleanTopic?: { readonly enabledBy: "operator" | "topic" | "nodes"; readonly replicas: number };
  /** `flush.messages` of the clients' topic. With 1, records are always on disk before they are acknowledged. */
  readonly flushMessages: number;
  /** `leader.only.acks.enable` of the clients' topic. Default false. */
  readonly allowsLeaderOnlyAcks?: boolean;
  readonly segmentBytes: number;
  /** A multiple of 512. */
  readonly journalFileBytes: number;
  /** A multiple of 512, at least 2048. */
  readonly raftJournalFileBytes: number;
  /** Entries between two snapshots of the metadata log. Default 10,000, which no run reaches. */
  readonly raftSnapshotEntries?: number;
  /** If set, disks can write on another thread, and segments buffer this much. By default they cannot. */
  readonly writeBehindBytes?: number;
  /** Whether nodes can see that a disk is filling up. By default, only a failed write shows it. */
  readonly reportsFreeSpace?: boolean;
  /** If set, these nodes restart with other settings than the rest. */
  readonly differingFiles?: { readonly omits: number; readonly weakens: number };
  /** If set, journals see at most this much free space, and keep their files small. */
  readonly journalFreeBytesMax?: number;
  /** If set, the clients' topic has these replication throttles until the faults end. */
  readonly throttle?: { readonly leaderBytesPerS: number; readonly followerBytesPerS: number };
  /** If set, the controller rebalances when a node joins, with this many moves at a time. */
  readonly autoRebalanceMovesMax?: number;
  /** If set, nodes run the scrubber, which reads at most this much at a time. */
  readonly scrubStepBytes?: number;
  /** If set, the cluster is backed up, and the run ends with restores. */
  readonly backup?: BackupKnobs;
  /** If set, idle state expires within the run. By default it lasts for days, as in Kafka. */
  readonly expiry?: ExpiryKnobs;
  /** Number of empty files that a journal preallocates. */
  readonly journalReadyFilesMax: number;
  /** Size of the journal's queue at which appends are rejected. */
  readonly journalPendingBytesMax: number;
  readonly checkpointBytes: number;
  readonly checkpointIntervalMs: number;
  readonly requestBytesMax: number;
  /** Unread response bytes at which a client's requests are paused. */
  readonly clientBufferBytesMax: number;
  readonly replicaLagTimeMsMax: number;
  readonly brokerSessionTimeoutMs: number;
  /** Interval between preferred leader elections; 0 disables them. */
  readonly leaderImbalanceCheckIntervalMs: number;
  readonly offsetsTopicPartitionCount: number;
  /** Whether the clients' topic is compacted. The offsets topic always is. */
  readonly compacted: boolean;
  /** Number of racks, assigned round-robin; 0 for no rack information. */
  readonly rackCount: number;
  readonly retention: RetentionKnobs;
  readonly network: NetworkKnobs;
  readonly disk: DiskKnobs;
  /** Each node's clock drift in parts per million. */
  readonly clockSkewPpm: readonly number[];
}

/** Returns whether the clients' topic may lose acknowledged records. */
export function mayLoseRecords({ uncleanElections, flushMessages }: Pick<Knobs, "uncleanElections" | "flushMessages">) {
  return uncleanElections || flushMessages > 1;
}

/** Returns whether an operator or the controller reassigns partitions. */
export function movesPartitions({ knobs, clients }: Pick<Plan, "knobs" | "clients">): boolean {
  return knobs.autoRebalanceMovesMax !== undefined || clients.some(({ kind }) => kind === "mover");
}

export interface ExpiryKnobs {
  /** `producer.id.expiration.ms` */
  readonly producerIdMs: number;
  /** `transactional.id.expiration.ms` */
  readonly transactionalIdMs: number;
  /** `offsets.retention.minutes`, in milliseconds. */
  readonly offsetsMs: number;
  /** The default of `segment.ms`. */
  readonly segmentMs: number;
  /** Bytes between two producer snapshots. If it is large, compaction and retention overtake the last snapshot. */
  readonly stateSnapshotBytes: number;
}

/** A client alternately works for `afterMs` and sends nothing for `durationMs`. */
export interface Rest {
  readonly afterMs: number;
  readonly durationMs: number;
}

export interface BackupKnobs {
  readonly ageMsMax: number;
  readonly retentionMs: number;
  readonly spanBytes: number;
  readonly fanOut: number;
  /** Average duration of a request to the object store. */
  readonly latencyMs: number;
  /** Probability that a request fails, hangs, is repeated or returns wrong data, until the faults end. */
  readonly faultPercent: number;
  /** Average duration of an outage of the store; 0 for none. */
  readonly outageMs: number;
  /** If set, the clients' topic is tiered, with this `local.retention.bytes`. */
  readonly localBytes?: number;
  /** Whether a client deletes topics and restores them during the faults. Default: false. */
  readonly deletesTopics?: boolean;
}

/** Default retention of topics. */
export interface RetentionKnobs {
  /** −1 for no time limit. */
  readonly ageMs: number;
  /** −1 for no size limit. */
  readonly sizeBytes: number;
  readonly checkIntervalMs: number;
}

export interface NetworkKnobs {
  /** Base one-way latency of each chunk. */
  readonly latencyMs: number;
  /** Maximum random extra latency. */
  readonly jitterMs: number;
  /** Maximum fragment size; 0 for whole writes. */
  readonly fragmentBytesMax: number;
}

export interface DiskKnobs {
  /** Minimum duration of a sync. */
  readonly syncMs: number;
  /** Maximum random addition to `syncMs`. */
  readonly syncJitterMs: number;
}

/** The behavior of one client process. */
export type ClientPlan =
  | ProducerPlan
  | ConsumerPlan
  | GroupPlan
  | AdminPlan
  | MoverPlan
  | TransactionsPlan
  | SharePlan
  | SchedulePlan
  | QueuePlan;

/** A job queue with topics, producers and workers of its own. A plan with one has no share group or schedule topic. */
export interface QueuePlan {
  readonly kind: "queue";
  /**
   * How the broker recognizes the queue. With `topic`, its group has the topic's name; with `group`, a group of
   * another name is declared too; with `earlierRelease`, only `share.auto.offset.reset` is set, on the former.
   */
  readonly declaration: "topic" | "group" | "earlierRelease";
  /** Whether the group sets its dead-letter topic. */
  readonly deadLetters: "derived" | "configured";
  readonly partitions: number;
  /** The pauses between two batches of jobs. */
  readonly immediateIntervalMs: number;
  readonly delayedIntervalMs: number;
  readonly valueBytes: number;
  /** One limit applies at a time. `endsBySize` tells which one does at the start and at the end. */
  readonly retention: { readonly ageMs: number; readonly sizeBytes: number; readonly endsBySize: boolean };
  /** When the other limit applies, the queue is paused, and Write on it is denied; null for never. */
  readonly otherRetention: Rest | null;
  readonly pauses: Rest | null;
  readonly denials: Rest | null;
  readonly workers: QueueWorkersPlan;
}

export interface QueueWorkersPlan extends ShareFetchOptions, HandlerOptions, ShareLimits {
  readonly count: number;
  /** When they first start, unless the faults have ended by then. */
  readonly startMs: number;
  /** When all of them are stopped; null for never. */
  readonly absences: Rest | null;
  /** Interval at which a worker dies; 0 for never. */
  readonly churnMs: number;
}

/** A producer of delayed and repeating jobs, with topics of its own. A plan has at most one. */
export interface SchedulePlan {
  readonly kind: "schedule";
  /** The pause between two batches. */
  readonly intervalMs: number;
  /** The interval of the repeating job. */
  readonly everyMs: number;
  /** Number of partitions of the target topic. */
  readonly partitions: number;
  /** Whether compaction keeps tombstones for the whole run. */
  readonly keepsTombstones: boolean;
}

export interface ProducerPlan {
  readonly kind: "producer";
  /** As in the protocol: 0, 1, or −1 for all. */
  readonly acks: 0 | 1 | -1;
  readonly idempotent: boolean;
  /** Maximum records per batch. */
  readonly batchRecords: number;
  readonly recordsPerS: number;
  /** Maximum number of in-flight requests. */
  readonly inFlightMax: number;
  /** Minimum size of a record value, reached by padding. */
  readonly valueBytes: number;
  /** Average time until a new process replaces it; 0 for never. */
  readonly lifeMs: number;
  /** The process is paused while it rests. */
  readonly rest?: Rest;
}

export interface ConsumerPlan {
  readonly kind: "consumer";
  readonly maxWaitMs: number;
  readonly fetchBytesMax: number;
  /** Start offset, which may be beyond the log end; null for the first record. */
  readonly from: number | null;
  /** Whether it uses read_committed. Default false. */
  readonly readCommitted?: boolean;
  /** Whether it detects truncation from fetch responses instead of with OffsetForLeaderEpoch. Default false. */
  readonly validatesByFetch?: boolean;
}

export interface GroupPlan {
  readonly kind: "group";
  /** With `mixed`, a member switches to the other protocol whenever it restarts. Default: classic. */
  readonly protocol?: "classic" | "consumer" | "mixed";
  readonly members: number;
  /** With the consumer protocol, this is the rebalance timeout. */
  readonly sessionTimeoutMs: number;
  readonly commitIntervalMs: number;
  /** Interval at which a member leaves, dies or rejoins; 0 for never. */
  readonly churnMs: number;
  /** Members have a `group.instance.id`. */
  readonly staticMembers: boolean;
  /** All members leave while the group rests. */
  readonly rest?: Rest;
  /** Whether members use read_committed. Default false. */
  readonly readCommitted?: boolean;
}

/** The nodes' settings for share groups. */
export interface ShareLimits {
  readonly lockMs: number;
  /** Maximum number of in-flight records per partition. */
  readonly locksMax: number;
  readonly deliveryLimit: number;
  readonly updatesPerSnapshot: number;
}

/** A share group (KIP-932) on the clients' topic. A plan has at most one. */
export interface SharePlan extends ShareFetchOptions, HandlerOptions, ShareLimits {
  readonly kind: "share";
  readonly workers: number;
  /** Interval at which a worker leaves, dies or stalls; 0 for never. */
  readonly churnMs: number;
  readonly backoff: "off" | "fixed" | "exponential";
  readonly deadLetters: "off" | "headers" | "copies";
  readonly readCommitted: boolean;
  readonly offsetReset: "earliest" | "latest";
  /**
   * With `recreateTopic`, the group also consumes a topic that is deleted and created again, and with
   * `addPartitions`, one that grows. With the other values except `none`, the workers stop halfway through the faults,
   * an operator resets the group, and they start again.
   */
  readonly operator: "none" | "recreateTopic" | "addPartitions" | "alterOffsets" | "deleteOffsets" | "deleteGroup";
  /**
   * If set, the group also consumes jobs that barely fit their topic, and this is the dead-letter topic's size limit.
   * Not for a group that is reset.
   */
  readonly deadLetterBytesMax?: number;
}

export interface AdminPlan {
  readonly kind: "admin";
  /** Interval at which it creates or deletes a topic. */
  readonly intervalMs: number;
  /** Whether it also deletes records of the clients' topic and changes its retention. */
  readonly deletesRecords: boolean;
}

export interface MoverPlan {
  readonly kind: "mover";
  /** Interval between partition reassignments. */
  readonly intervalMs: number;
}

/** Producers that share a transactional id and mostly run one at a time. */
export interface TransactionsPlan {
  readonly kind: "transactions";
  /** Kafka's `transaction.version`. With 1, producers add partitions to their transactions; with 2, brokers do. */
  readonly transactionVersion: 1 | 2;
  /** Time after which an open transaction is aborted. */
  readonly timeoutMs: number;
  /** The producer's request timeout, which is also its delivery timeout. */
  readonly requestTimeoutMs: number;
  /** Maximum records per partition and step. */
  readonly recordsMax: number;
  /** Average pause between steps. */
  readonly pauseMs: number;
  readonly abortPercent: number;
  readonly valueBytes: number;
  /** Whether most transactions also commit a group offset. */
  readonly commitsOffsets: boolean;
  /** Probability, between two steps, that the producer dies, stalls or gets a rival. */
  readonly troublePercent: number;
  /** The producers are paused while they rest, within a transaction or between two. */
  readonly rest?: Rest;
}
