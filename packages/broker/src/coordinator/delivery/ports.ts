/** Interfaces between transactions and the rest of the node or cluster. */
import type { TopicId } from "../../metadata/image.ts";
import type { LogPosition, TransactionOutcome } from "../../partition/in-doubt-transactions.ts";
import type { TransactionEnd } from "../../partition/transaction-end.ts";
import type { LedPartition } from "../runtime/ports.ts";

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** A request to add partitions to a transaction, or to verify that it contains them. */
export interface AddPartitionsRequest {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /**
   * Only verify that the partitions are in the transaction (KIP-890 part 1, for clients that add partitions
   * themselves).
   */
  readonly verifyOnly: boolean;
  readonly transactionVersion: number;
  readonly partitions: readonly TopicPartition[];
}

/** The transaction coordinators of this node or of the whole cluster. */
export interface AddPartitions {
  /**
   * Calls `done` once with an error code per partition, in order: an AddPartitionsToTxn error, or NETWORK_EXCEPTION if
   * there was no response.
   */
  addPartitions(request: AddPartitionsRequest, done: (errors: readonly number[]) => void): void;
}

/** Writes a transaction marker to a partition that this node leads. Calls `done` once, asynchronously. */
export interface EndTransaction {
  endTransaction(at: TopicPartition, end: TransactionEnd, done: (error: number) => void): void;
}

/**
 * The end of a partition's log when a marker arrived: after its transaction's records, before those of the next one.
 */
export interface MarkerPosition extends LogPosition {
  readonly topicId: TopicId;
}

/** Called for each partition that acknowledges a marker and reports its position. */
export type MarkerWritten = (at: TopicPartition, position: MarkerPosition) => void;

/** Identifies a transaction that is open in a partition. */
export interface OutcomeQuery extends TopicPartition {
  readonly topicId: TopicId;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Position of the first record. The leader epoch is -1 if that record has been deleted. */
  readonly start: LogPosition;
}

/** `notFound`: the coordinator does not have the producer id. `unavailable`: it is loading, or has been deposed. */
export type OutcomeResponse = TransactionOutcome | "notFound" | "unavailable";

/** The transaction coordinators of this node. */
export interface TransactionOutcomes {
  /** Looks the transaction up in one partition of `__transaction_state`. */
  outcomeOf(coordinator: LedPartition, query: OutcomeQuery): OutcomeResponse;
}
