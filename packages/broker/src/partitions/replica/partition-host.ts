import type { SchemaIdRules } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { BatchRun, PartitionKey } from "@chronik/wal";
import type { CompactionConfig, StoredCompression, TopicConfig } from "../../config/index.ts";
import type { AdvanceTieredStart, CommandResult } from "../../metadata/index.ts";
import type { Logger } from "../../ports.ts";
import type { ReplicaState } from "./log/replica-state.ts";
import type { RemoteTier } from "./read/remote-tier.ts";
import type { Retention } from "./retention/retention.ts";

/** A partition's effective configuration. */
export interface PartitionConfig {
  /** The effective value of every topic configuration. Default: the built-in ones. Read `Partition.topicConfig`. */
  readonly topic?: Required<TopicConfig>;
  readonly minInsyncReplicas: number;
  readonly maxMessageBytes: number;
  /** Maximum number of records that may be acknowledged before they are on disk. */
  readonly unsyncedRecordsMax: number;
  readonly segmentBytes: number;
  /** Size at which a segment is rolled. Unlike `segmentBytes`, which is the default, it does not limit a batch. */
  readonly rollBytes?: number;
  readonly segmentMs: number;
  /** LogAppendTime: the broker's clock replaces the producer's timestamps. */
  readonly logAppendTime: boolean;
  /** Otherwise, how far timestamps may be ahead of or behind the broker's clock. Default: unlimited. */
  readonly timestampAfterMaxMs?: number;
  readonly timestampBeforeMaxMs?: number;
  /** Null if the topic is not compacted. */
  readonly compaction: CompactionConfig | null;
  /** Null if retention does not apply (`cleanup.policy` without `delete`). */
  readonly retention: Retention | null;
  /** The compression of stored batches. Default: as produced. */
  readonly compression?: StoredCompression;
  /** The parts of a record whose schema id is validated. Default: none. */
  readonly schemaIds?: SchemaIdRules | undefined;
  /** Set for a schedule topic. */
  readonly scheduleTarget?: string | undefined;
  /** Set for a topic to which a schedule topic delivers. */
  readonly scheduleSource?: string | undefined;
  /** Whether the topic has no configuration of its own, as after automatic creation. Default: false. */
  readonly hasOnlyDefaults?: boolean;
  /** Whether the topic is being restored from a backup. It then accepts no other batches. Default: false. */
  readonly isRestoring?: boolean;
  /** Whether the topic is a read-only mirror. It then accepts only copied batches too. Default: false. */
  readonly isMirror?: boolean;
  /**
   * Whether a mirror keeps the records that its source deletes, as asked or because it is protected. Default: false.
   */
  readonly keepsRecords?: boolean;
  /** Whether the topic was deleted, and is kept only for the backup. It then accepts no batches. Default: false. */
  readonly isDeleted?: boolean;
  /** Set for a tiered topic: what its logs retain. Null if they retain everything. */
  readonly localRetention?: Retention | null | undefined;
}

/** The node services that a partition uses. */
export interface PartitionHost {
  readonly self: NodeId;
  readonly logger: Logger;
  readonly lagMaxMs: number;
  /** Returns the current `producer.id.expiration.ms`. Default: producers do not expire. */
  readonly producerIdleMsMax?: (() => number) | undefined;
  /** Default: the node has no backup service. */
  tier?(): RemoteTier<unknown> | undefined;
  /** Calls `done` with a Kafka error code, once the partition's image shows the result. */
  proposeTieredStart?(start: Omit<AdvanceTieredStart, "kind">, done: (error: number) => void): void;
  /** Whether leaders must not advance their high watermarks now. Default: false. */
  areCommitsPaused?(): boolean;
  /** Whether the leader must reject the partition's writes for now. Default: false. */
  areWritesHeld?(key: PartitionKey): boolean;
  monotonicMs(): number;
  /** Wall-clock time in milliseconds since the Unix epoch. */
  nowMs(): number;
  /** Calls back at the end of this turn of the event loop. */
  defer(callback: () => void): void;
  /** A node's registered, unfenced incarnation, if any. */
  liveIncarnation(node: NodeId): number | undefined;
  /** Whether the metadata records neither a full nor a stalled disk for the node. */
  canWrite(node: NodeId): boolean;
  /** The state of this node's disk; see `DiskMonitor`. Default: it is healthy. */
  readonly disk?: { readonly isStalled: boolean; readonly isSuspect: boolean } | undefined;
  /** The incarnation at the other end of the replication connection, if connected. */
  connectedIncarnation(node: NodeId): number | undefined;
  /** Whether another node has been silent or disconnected for about two seconds. Default: false. */
  isUnreachable?(node: NodeId): boolean;
  /**
   * Calls `done` only when the metadata log has decided, without a timeout: an undecided change may still be committed.
   */
  proposeIsr(change: IsrChange, done: (result: CommandResult) => void): void;
  /** These two notify the followers of an append, or of a new high watermark or log start offset. */
  appended(key: PartitionKey, run: BatchRun): void;
  highWatermarkAdvanced(key: PartitionKey): void;
  /** Called when a DeleteRecords request starts to wait. Its timeout needs frequent ticks. */
  deletionWaits(): void;
  /** Notifies the leader that a log start offset, or an append from this node's former leadership, is now durable. */
  durableAdvanced(key: PartitionKey): void;
  /** Called once when the replica's log fails and it goes offline. */
  failed(failure: ReplicaFailure): void;
}

export interface ReplicaFailure {
  readonly key: PartitionKey;
  /** Identifies the failed partition object, since another may have its key by now. */
  readonly replica: ReplicaState;
  readonly error: Error;
  /** Whether the metadata already records the failure. */
  readonly reported: boolean;
}

export interface IsrChange {
  readonly key: PartitionKey;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly NodeId[];
}
