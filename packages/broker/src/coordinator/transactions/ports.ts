import type { TransactionEnd } from "../../partition/transaction-end.ts";
import type { MarkerWritten, TopicPartition } from "../delivery/ports.ts";
import type { CoordinatorPorts } from "../runtime/ports.ts";

/** Brings markers to the partitions that a transaction has written to. */
export interface MarkerDelivery {
  /**
   * Has the end of a transaction written into each partition by whoever leads it, again and again until each has answered; partitions of deleted topics
   * count as answered. `done(0)` then; or with INVALID_PRODUCER_EPOCH if some of them have a later producer epoch;
   * or with TRANSACTION_COORDINATOR_FENCED, after which the coordinator must not continue.
   * Returns a function that gives up, after which `done` is not called.
   */
  deliver(
    end: TransactionEnd,
    partitions: readonly TopicPartition[],
    done: (error: number) => void,
    written: MarkerWritten,
  ): () => void;
}

/** What the transactions' coordinators of a node work with. */
export interface TransactionPorts extends CoordinatorPorts {
  readonly delivery: MarkerDelivery;
  /** Gives out an id that nobody has had: `done(0, id)`, or a retriable Kafka error code and −1. */
  allocateProducerId(done: (error: number, producerId: number) => void): void;
  /** The cluster's `transaction.version` as it is now. */
  transactionVersion(): number;
  /** Returns the leader epoch that began with the last unclean election of a `__transaction_state` partition, if any. */
  uncleanElectionEpoch(partition: number): number | undefined;
}
