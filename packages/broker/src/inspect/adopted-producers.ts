import type { BatchHeader } from "@chronik/kafka-protocol";
import type { StateSnapshot } from "@chronik/wal";
import { ProducerStates } from "../partitions/index.ts";

/** A transaction without an end marker in the log. */
export interface OpenTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly firstOffset: number;
  /** From the producer's last marker in this log; −1 if there is none. */
  readonly coordinatorEpoch: number;
}

/** Rebuilds a replica's producer and transaction state from the batches of an imported log. */
export class AdoptedProducers {
  readonly #states = new ProducerStates();

  /**
   * Restores the other broker's state as of the first batch.
   *
   * @param snapshot Kafka's producer snapshot at that offset. A corrupt one is ignored.
   */
  begin(snapshot: StateSnapshot): void {
    this.#states.restore(snapshot);
  }

  /**
   * Applies the next batch of the log.
   * @throws ProtocolError if a control batch is malformed.
   */
  add(header: BatchHeader, batch: Uint8Array): void {
    this.#states.apply(header, batch, 0);
  }

  /** Returns the transactions that have no end marker in the batches so far. */
  open(): OpenTransaction[] {
    return this.#states
      .active()
      .filter(({ currentTxnStartOffset }) => currentTxnStartOffset >= 0)
      .map(({ currentTxnStartOffset: firstOffset, producerId, producerEpoch, coordinatorEpoch }) => {
        return { producerId, producerEpoch, firstOffset, coordinatorEpoch };
      });
  }

  /** Returns the snapshot to store in the log's directory. */
  snapshot(log: { readonly logStartOffset: number; readonly logEndOffset: number }): StateSnapshot {
    const { transactions } = this.#states;
    transactions.startsAt(log.logStartOffset);
    transactions.committed(log.logEndOffset);
    return { endOffset: log.logEndOffset, bytes: this.#states.encode() };
  }
}
