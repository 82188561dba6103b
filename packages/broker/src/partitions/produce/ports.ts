/** What the produce path needs from the transaction coordinators, the scheduler and the forwarding of writes. */

import type { RequestContext } from "../../ports.ts";
import type { FramedBatch, RejectedBatch } from "../replica/append/produced-batch.ts";
import type { AppendOutcome, Partition } from "../replica/partition.ts";

/** The effect of a record, for the `recordErrors` of a successful response. */
export interface RecordReport {
  readonly index: number;
  readonly message: string;
}

/** A batch in the stored format of a schedule topic. It has the producer, sequence and record count of the original. */
export interface ConvertedBatch extends FramedBatch {
  /** Must be called directly after the append. Returns the reports that the producer has asked for. */
  readonly onAppend: (outcome: Exclude<AppendOutcome, { kind: "refused" }>) => readonly RecordReport[];
}

export interface ScheduleIntake {
  /** Converts a validated batch. The result depends on the log, so it must be appended at once or not at all. */
  convert(partition: Partition, batch: FramedBatch, context: RequestContext): ConvertedBatch | RejectedBatch;
}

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

/** The leader's response to a forwarded batch. */
export interface ForwardedResult {
  readonly errorCode: number;
  readonly baseOffset: number;
  readonly logAppendTimeMs: number;
  readonly logStartOffset: number;
}

/** Passes the batches of one request to their leaders, in place of the error NOT_LEADER_OR_FOLLOWER. */
export interface Forwarding {
  /** Whether an earlier batch of the partition is being forwarded, which a later one must follow. */
  isForwarding(topic: string, partition: number): boolean;
  /** Calls `done` once, possibly synchronously: with null if this node has become the leader. */
  forward(
    batch: TopicPartition & { readonly records: Uint8Array },
    done: (result: ForwardedResult | null) => void,
  ): void;
  /** Must be called once, when the response is ready. Calls `respond` when it may be sent. */
  finish(respond: () => void): void;
}
