/** Interfaces between transactions and the rest of the node or cluster. */

import type { LedPartition } from "../../coordinator/index.ts";
import type { TopicId } from "../../metadata/index.ts";
import type { LogPosition, TopicPartition, TransactionEnd, TransactionOutcome } from "../../partitions/index.ts";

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
