import type { ExpiryTime } from "../controller/index.ts";
import type { TransactionEnd, Verification } from "../partitions/index.ts";
import type { Clock, Logger, Random, Timers } from "../ports.ts";

/** A record of a coordinator's internal topic. A null value is a tombstone. */
export interface CoordinatorRecord {
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

/** A partition of the internal topic, and the epoch in which this node leads it. */
export interface LedPartition {
  readonly partition: number;
  /** Also the coordinator epoch in markers. */
  readonly leaderEpoch: number;
}

/** The producer of a transactional record. */
export interface TransactionalProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The producer of a transactional batch to append. */
export interface VerifiedProducer extends TransactionalProducer {
  /**
   * The result of {@link CoordinatorLog.verification}. If it is not null, the transaction coordinator has confirmed the
   * partition.
   */
  readonly verification: Verification | null;
}

/** A transaction marker as stored in the log. */
export type LoggedEnd = Omit<TransactionEnd, "transactionVersion">;

/** One batch of the log. */
export type LoggedBatch =
  | {
      readonly kind: "records";
      readonly baseOffset?: number;
      /** Present if compaction has removed some or all records of the batch. */
      readonly hasGaps?: true;
      readonly records: readonly CoordinatorRecord[];
      /** Null for non-transactional records. */
      readonly producer: TransactionalProducer | null;
    }
  | { readonly kind: "end"; readonly end: LoggedEnd };

/** The coordinators' storage: the partitions of one internal topic that this node leads. */
export interface CoordinatorLog {
  /**
   * Appends the records as one batch with acks=all. Batches commit in append order. Calls `done` asynchronously, with 0
   * once the high watermark covers the batch, or with NOT_LEADER_OR_FOLLOWER, NOT_ENOUGH_REPLICAS,
   * NOT_ENOUGH_REPLICAS_AFTER_APPEND, MESSAGE_TOO_LARGE or KAFKA_STORAGE_ERROR. A failed batch may still be in the log
   * only after NOT_ENOUGH_REPLICAS_AFTER_APPEND and REQUEST_TIMED_OUT.
   *
   * With a producer, the records are transactional and have no sequence numbers. The append fails with
   * INVALID_TXN_STATE if a required verification is missing or stale, and with INVALID_PRODUCER_EPOCH if a later
   * producer epoch is known.
   */
  append(
    at: LedPartition,
    records: readonly CoordinatorRecord[],
    done: (error: number) => void,
    producer?: VerifiedProducer,
  ): void;
  /**
   * Like `Partition.verification`: returns null if the transaction is already open in the partition and needs no
   * verification.
   */
  verification(at: LedPartition, producer: TransactionalProducer): Verification | null;
  /** Appends a transaction marker. `done` and ordering are as in {@link append}. */
  appendEnd(at: LedPartition, end: TransactionEnd, done: (error: number) => void): void;
  /**
   * Calls `done` asynchronously: with 0 once the high watermark reaches the current log end, regardless of the ISR
   * size, or with NOT_LEADER_OR_FOLLOWER or KAFKA_STORAGE_ERROR. A new leader may expose loaded state only after that,
   * because another failover could otherwise roll it back.
   */
  whenCommitted(at: LedPartition, done: (error: number) => void): void;
  /**
   * Reads a bounded chunk of batches from `offset`. `nextOffset === offset` if nothing more is readable yet: at the log
   * end, or earlier while records are still being written to the segment files. Throws if the log cannot be read.
   */
  read(partition: number, offset: number): { batches: readonly LoggedBatch[]; nextOffset: number };
  /**
   * Calls `done` asynchronously when a {@link read} from `offset` will not block on the disk, or if that cannot be
   * determined. Without this method, reads block the event loop.
   */
  whenReadable?(partition: number, offset: number, done: () => void): void;
  logStartOffset(partition: number): number;
  /** The offset after the last record, even if that record is not readable yet. */
  logEndOffset(partition: number): number;
}

/** The client-facing address of a coordinator. */
export interface CoordinatorEndpoint {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
}

/**
 * Locates coordinators in the metadata image. The coordinator of a key, such as a group id, is the leader of its
 * partition.
 */
export interface CoordinatorDirectory {
  /**
   * Returns the coordinator's endpoint on `listener`, or COORDINATOR_NOT_AVAILABLE if the topic, the leader or the
   * listener is missing.
   */
  coordinator(key: string, listener: string): CoordinatorEndpoint | number;
  /** Creates the topic if it is missing. Must be idempotent: it is called after every failed lookup. */
  ensureInternalTopic(): void;
  /** Returns the topic's partition count, or 0 if it does not exist. */
  partitionCount(): number;
}

/** The dependencies of a CoordinatorRuntime. */
export interface RuntimePorts {
  readonly clock: Clock;
  readonly timers: Timers;
  /** Used for append timeouts. Default: {@link clock} and {@link timers}. */
  readonly writing?: { readonly clock: Clock; readonly timers: Timers };
  readonly logger: Logger;
  readonly log: CoordinatorLog;
}

/** The dependencies of a node's coordinators. */
export interface CoordinatorPorts extends RuntimePorts {
  /** Tells which timestamps of {@link clock} have expired. */
  readonly retentionTime: ExpiryTime;
  /** Timers for expiration checks. Default: {@link timers}. */
  readonly expirationTimers?: Timers;
  readonly random: Random;
}
