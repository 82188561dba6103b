import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { check } from "../../../coordinator/testing/history.ts";
import type { TopicPartition } from "../../../partitions/produce/ports.ts";
import type { TransactionEnd } from "../../../partitions/replica/transactions/transaction-end.ts";
import type { Timers } from "../../../ports.ts";
import type { MarkerDelivery } from "../ports.ts";
import type { ProducerIdentity } from "../transaction-metadata.ts";
import type { TransactionHistory } from "./transaction-history.ts";

/** A partition's state for one producer. */
interface KnownProducer {
  producerEpoch: number;
  coordinatorEpoch: number;
  /** Transactions with records here and no marker yet. */
  open: Set<string>;
}

/**
 * Models the transactional state of data partitions and the network to them. Markers and their responses can be delayed
 * or lost, and a canceled marker may still arrive.
 */
export class MarkedPartitions implements MarkerDelivery {
  readonly #random: SeededRandom;
  readonly #timers: Timers;
  readonly #history: TransactionHistory;
  readonly #producers = new Map<string, KnownProducer>();

  constructor(random: SeededRandom, timers: Timers, history: TransactionHistory) {
    this.#random = random;
    this.#timers = timers;
    this.#history = history;
  }

  /** Writes transactional records. Returns false if the producer is fenced. */
  write(at: TopicPartition, { producerId, producerEpoch }: ProducerIdentity, transaction: string): boolean {
    const known = this.#known(at, producerId);
    if (producerEpoch < known.producerEpoch) return false;
    const others = [...known.open].filter((one) => one !== transaction);
    check(others.length === 0, `${transaction} writes while ${others} is open`);
    known.producerEpoch = producerEpoch;
    known.open.add(transaction);
    return true;
  }

  /** Transactions that still need a marker. */
  get open(): readonly string[] {
    return [...this.#producers.values()].flatMap(({ open }) => [...open]);
  }

  deliver(end: TransactionEnd, partitions: readonly TopicPartition[], done: (error: number) => void): () => void {
    const left = new Set(partitions);
    let isOver = false;
    const onResult = (at: TopicPartition, error: number) => {
      if (isOver || !left.has(at)) return;
      if (error !== errorCodes.NONE) {
        isOver = true;
        return done(error);
      }
      left.delete(at);
      if (left.size > 0) return;
      isOver = true;
      done(errorCodes.NONE);
    };
    const send = (at: TopicPartition): void => {
      this.#timers.set(this.#random.below(this.#random.percent(5) ? 5000 : 50), () => {
        // Either the request or the response is lost.
        const isLost = this.#random.percent(10);
        const error = isLost && this.#random.percent(50) ? null : this.#mark(at, end);
        if (isLost || error === null) {
          if (!isOver) send(at);
        } else onResult(at, error);
      });
    };
    for (const at of partitions) send(at);
    return () => {
      isOver = true;
    };
  }

  /** Validates and applies a marker as Kafka does. */
  #mark(at: TopicPartition, end: TransactionEnd): number {
    const known = this.#known(at, end.producerId);
    if (end.coordinatorEpoch < known.coordinatorEpoch) return errorCodes.TRANSACTION_COORDINATOR_FENCED;
    const isAgain = end.producerEpoch === known.producerEpoch && (end.transactionVersion < 2 || known.open.size === 0);
    if (end.producerEpoch <= known.producerEpoch && !isAgain) return errorCodes.INVALID_PRODUCER_EPOCH;
    for (const transaction of known.open) this.#history.ended(transaction, end.result);
    known.open.clear();
    known.producerEpoch = end.producerEpoch;
    known.coordinatorEpoch = end.coordinatorEpoch;
    return errorCodes.NONE;
  }

  #known({ topic, partition }: TopicPartition, producerId: number): KnownProducer {
    const key = `${topic} ${partition} ${producerId}`;
    return this.#producers.getOrInsertComputed(key, () => ({
      producerEpoch: -1,
      coordinatorEpoch: -1,
      open: new Set<string>(),
    }));
  }
}
