import type { CoordinatorPorts } from "../../coordinator/index.ts";
import type { TopicPartition, TransactionEnd } from "../../partitions/index.ts";
import type { MarkerWritten } from "../delivery/ports.ts";

/** Delivers markers to the partitions of a transaction. */
export interface MarkerDelivery {
  /**
   * Has each partition's leader write the marker, retrying until all acknowledge it. Partitions of deleted topics count
   * as acknowledged. Calls `done` with 0; with INVALID_PRODUCER_EPOCH if some partitions have a later producer epoch;
   * or with TRANSACTION_COORDINATOR_FENCED, after which the coordinator must not continue. Returns a function that
   * cancels the delivery; `done` is then not called.
   */
  deliver(
    end: TransactionEnd,
    partitions: readonly TopicPartition[],
    done: (error: number) => void,
    written: MarkerWritten,
  ): () => void;
}

/** The dependencies of a node's transaction coordinators. */
export interface TransactionPorts extends CoordinatorPorts {
  readonly delivery: MarkerDelivery;
  /** Allocates an unused producer id. Calls `done(0, id)`, or `done` with a retriable error code and -1. */
  allocateProducerId(done: (error: number, producerId: number) => void): void;
  /**
   * Returns the leader epoch that began with the last unclean election of a `__transaction_state` partition, if any.
   */
  uncleanElectionEpoch(partition: number): number | undefined;
}
