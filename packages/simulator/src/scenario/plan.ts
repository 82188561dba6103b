import type { FaultPlan } from "./fault-plan.ts";

/**
 * All that a run is made of, as plain data: what is not in here is drawn from `seed`. A plan can be written down, made smaller
 * by hand or by the shrinker, and run again.
 */
export interface Plan {
  /** Of every random stream of the run. */
  readonly seed: number;
  readonly knobs: Knobs;
  readonly clients: readonly ClientPlan[];
  /** By time. */
  readonly faults: readonly FaultPlan[];
  /** How long clients work under faults, from the moment at which the cluster serves clients. */
  readonly safetyMs: number;
  /** How long the cluster may then take to be whole again. */
  readonly healMs: number;
  /** A final phase that rolls the metadata back (`rollback.ts`). Only written plans have one. */
  readonly rollback?: Rollback;
}

/**
 * `restoreAll` restores every node from a backup. `recoverStale` recovers the quorum from a node that missed the latest
 * metadata changes.
 */
export type Rollback = "restoreAll" | "recoverStale";

/** How the cluster is built. */
export interface Knobs {
  readonly nodeCount: number;
  /** Of the one topic that clients use. */
  readonly partitionCount: number;
  readonly replicationFactor: number;
  readonly minInsyncReplicas: number;
  /** The clients' topic would rather lose records than wait for a leader that has them. */
  readonly uncleanElections: boolean;
  /** Fewer records of the clients' topic than this are acknowledged before they are on disk; 1 for none. */
  readonly flushMessages: number;
  readonly segmentBytes: number;
  /** A multiple of 512. */
  readonly journalFileBytes: number;
  /** A multiple of 512, at least 2048. */
  readonly raftJournalFileBytes: number;
  /** Entries between two snapshots of the metadata log. Default 10,000, which no run reaches. */
  readonly raftSnapshotEntries?: number;
  /** Empty files that a journal keeps ready. */
  readonly journalReadyFilesMax: number;
  /** What may wait for a journal's disk before appends are refused. */
  readonly journalPendingBytesMax: number;
  readonly checkpointBytes: number;
  readonly checkpointIntervalMs: number;
  readonly requestBytesMax: number;
  /** What may wait for a client that does not read before its requests have to wait. */
  readonly clientBufferBytesMax: number;
  readonly replicaLagTimeMsMax: number;
  readonly brokerSessionTimeoutMs: number;
  /** How often leadership goes back to preferred leaders; 0 for never. */
  readonly leaderImbalanceCheckIntervalMs: number;
  readonly offsetsTopicPartitionCount: number;
  /** The clients' topic is compacted; that of committed offsets always is. */
  readonly compacted: boolean;
  /** The nodes stand in so many racks, by turns; 0 where none says where it stands. */
  readonly rackCount: number;
  readonly retention: RetentionKnobs;
  readonly network: NetworkKnobs;
  readonly disk: DiskKnobs;
  /** How much faster or slower each node's clock runs, in parts per million, by node. */
  readonly clockSkewPpm: readonly number[];
}

/** Whether the clients' topic may lose what was acknowledged: that is known then by its place in the log, so everything has to keep its own. */
export function mayLoseRecords({ uncleanElections, flushMessages }: Pick<Knobs, "uncleanElections" | "flushMessages">) {
  return uncleanElections || flushMessages > 1;
}

/** What topics keep, unless they say otherwise. */
export interface RetentionKnobs {
  /** −1 for ever. */
  readonly ageMs: number;
  /** −1 for all. */
  readonly sizeBytes: number;
  readonly checkIntervalMs: number;
}

export interface NetworkKnobs {
  /** Every chunk of bytes takes so long, one way. */
  readonly latencyMs: number;
  /** And up to so much more. */
  readonly jitterMs: number;
  /** The most that is delivered in one piece; 0 for whole writes. */
  readonly fragmentBytesMax: number;
}

export interface DiskKnobs {
  /** A sync takes at least so long. */
  readonly syncMs: number;
  /** And up to so much more. */
  readonly syncJitterMs: number;
}

/** What one client process does. */
export type ClientPlan = ProducerPlan | ConsumerPlan | GroupPlan | AdminPlan | MoverPlan | TransactionsPlan;

export interface ProducerPlan {
  readonly kind: "producer";
  /** As in the protocol: 0, 1, or −1 for all. */
  readonly acks: 0 | 1 | -1;
  readonly idempotent: boolean;
  /** Records per batch, at most. */
  readonly batchRecords: number;
  readonly recordsPerS: number;
  /** Requests that may be under way at one time. */
  readonly inFlightMax: number;
  /** Of a record's value, at least; it is filled up. */
  readonly valueBytes: number;
  /** After so long, on average, another process takes its place; 0 for never. */
  readonly lifeMs: number;
}

export interface ConsumerPlan {
  readonly kind: "consumer";
  readonly maxWaitMs: number;
  readonly fetchBytesMax: number;
  /** Where it begins to read, which may be beyond the end; null for the first record. */
  readonly from: number | null;
  /** Reads what is committed only. Default false. */
  readonly readCommitted?: boolean;
}

export interface GroupPlan {
  readonly kind: "group";
  /** Default: classic. */
  readonly protocol?: "classic" | "consumer";
  readonly members: number;
  /** With the consumer protocol, how long members may take to give partitions up. */
  readonly sessionTimeoutMs: number;
  readonly commitIntervalMs: number;
  /** Every so often a member leaves, dies or comes back; 0 for never. */
  readonly churnMs: number;
  /** Members have a `group.instance.id`. */
  readonly staticMembers: boolean;
  /** They read what is committed only. Default false. */
  readonly readCommitted?: boolean;
}

export interface AdminPlan {
  readonly kind: "admin";
  /** Every so often a topic is created, or one of those deleted again. */
  readonly intervalMs: number;
  /** Records of the clients' topic are deleted too, and what it keeps is changed. */
  readonly deletesRecords: boolean;
}

export interface MoverPlan {
  readonly kind: "mover";
  /** Every so often a partition is to have other replicas. */
  readonly intervalMs: number;
}

/** Producers that share a transactional id, mostly one after the other. */
export interface TransactionsPlan {
  readonly kind: "transactions";
  /** As Kafka's `transaction.version`: with 1 producers enter partitions into their transactions, with 2 brokers do. */
  readonly transactionVersion: 1 | 2;
  /** After so long an open transaction is aborted. */
  readonly timeoutMs: number;
  /** How long a producer waits for an answer; records are given up after the same time. */
  readonly requestTimeoutMs: number;
  /** Of a partition and a step. */
  readonly recordsMax: number;
  /** Between two steps, on average. */
  readonly pauseMs: number;
  readonly abortPercent: number;
  readonly valueBytes: number;
  /** Most transactions commit an offset of a group, too. */
  readonly commitsOffsets: boolean;
  /** How often, between two steps, a producer dies, stands still or gets a rival. */
  readonly troublePercent: number;
}
