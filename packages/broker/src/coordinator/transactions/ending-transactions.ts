import { errorCodes } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { TransactionEnd } from "../../partition/transaction-end.ts";
import type { MarkerWritten } from "../delivery/ports.ts";
import type { LedPartition } from "../runtime/ports.ts";
import type { OutcomeHistory } from "./outcome-history.ts";
import type { TransactionPorts } from "./ports.ts";
import { isEnding, listPartitions, type TransactionMetadata } from "./transaction-metadata.ts";

/** How long it waits after a record could not be written, or is still on its way. */
const RETRY_MS = 100;

export interface EndingTransactionsOptions {
  readonly at: LedPartition;
  readonly ports: Pick<TransactionPorts, "delivery" | "timers" | "logger">;
  readonly outcomes: Pick<OutcomeHistory, "markerWritten">;
  /** Called if a partition has seen a later epoch of the id's producer than this coordinator has. */
  readonly epochIsStale: (transactionalId: string) => void;
  /** Writes that the transaction is complete; `done` with 0 or any error. */
  readonly complete: (transactionalId: string, ending: TransactionMetadata, done: (error: number) => void) => void;
}

/**
 * Brings transactions whose end is decided to their end: markers to all of their partitions, then the record that says so.
 *
 * Invariants:
 * - A transaction is complete only when each of its partitions has its marker, or a later epoch of its producer.
 * - It goes on until that is so, or this leadership is over: then the next leader begins anew.
 * - No marker is on its way for a transaction that is complete: before `transaction.version` 2 it would end the producer's next one.
 */
export class EndingTransactions {
  readonly #options: EndingTransactionsOptions;
  /** By transactional id. */
  readonly #ending = new Map<string, TransactionMetadata>();
  readonly #giveUps = new Map<string, () => void>();
  readonly #unwritten = new Set<string>();
  #timer: TimerHandle | null = null;

  constructor(options: EndingTransactionsOptions) {
    this.#options = options;
  }

  /** How an id stands has changed; undefined for one that is gone. */
  changed(transactionalId: string, metadata: TransactionMetadata | undefined): void {
    const isOver = metadata === undefined || !isEnding(metadata);
    // A coordinator that refuses somebody has written again what it knew: the markers are on their way.
    if (!isOver && this.#ending.has(transactionalId)) return;
    // Where a record of unknown fate turns out to be in the log, this is how we hear that the transaction is complete.
    this.#ending.delete(transactionalId);
    this.#unwritten.delete(transactionalId);
    if (isOver) return;
    this.#ending.set(transactionalId, metadata);
    // Whoever reads the log is not done with it.
    this.#options.ports.timers.defer(() => {
      if (this.#ending.get(transactionalId) === metadata) this.#deliver(transactionalId, metadata);
    });
  }

  close(): void {
    this.#ending.clear();
    this.#timer?.cancel();
    for (const giveUp of this.#giveUps.values()) giveUp();
    this.#giveUps.clear();
  }

  #deliver(transactionalId: string, ending: TransactionMetadata): void {
    const partitions = listPartitions(ending.partitions);
    if (partitions.length === 0) return this.#complete(transactionalId);
    let isDone = false;
    const done = (error: number) => {
      isDone = true;
      this.#giveUps.delete(transactionalId);
      if (error === errorCodes.NONE) this.#complete(transactionalId);
      else if (!this.#ending.has(transactionalId)) return;
      else if (error === errorCodes.INVALID_PRODUCER_EPOCH) this.#superseded(transactionalId, ending);
      else this.#refused(transactionalId, ending, error);
    };
    const { ports, outcomes } = this.#options;
    const written: MarkerWritten = (at, position) => outcomes.markerWritten(ending.producerId, at, position);
    const giveUp = ports.delivery.deliver(this.#endOf(ending), partitions, done, written);
    if (!isDone) this.#giveUps.set(transactionalId, giveUp);
  }

  #endOf({ status, producerId, producerEpoch, transactionVersion }: TransactionMetadata): TransactionEnd {
    const result = status === "PrepareCommit" ? "commit" : "abort";
    const coordinatorEpoch = this.#options.at.leaderEpoch;
    return { producerId, producerEpoch, coordinatorEpoch, result, transactionVersion };
  }

  /**
   * Completes a transaction whose marker some partition will never accept. Either `__transaction_state` has lost records,
   * or this node is no longer the coordinator, in which case the write fails.
   */
  #superseded(transactionalId: string, { producerId, producerEpoch }: TransactionMetadata): void {
    this.#options.ports.logger.warn(
      "a partition has a later producer epoch than the transaction coordinator; completing the transaction without it",
      { transactionalId, producerId, producerEpoch },
    );
    this.#options.epochIsStale(transactionalId);
    this.#complete(transactionalId);
  }

  /** Somebody has a higher epoch: another coordinator of this id, which knows how the transaction ends. */
  #refused(transactionalId: string, { producerId, producerEpoch }: TransactionMetadata, error: number): void {
    this.#options.ports.logger.warn(
      "a partition refused a transaction marker; the next transaction coordinator completes the transaction",
      {
        ...{ transactionalId, producerId, producerEpoch, error },
        coordinatorEpoch: this.#options.at.leaderEpoch,
      },
    );
  }

  #complete(transactionalId: string): void {
    const ending = this.#ending.get(transactionalId);
    if (ending === undefined) return;
    this.#options.complete(transactionalId, ending, (error) => {
      if (error !== errorCodes.NONE && this.#ending.has(transactionalId)) this.#retryLater(transactionalId);
    });
  }

  #retryLater(transactionalId: string): void {
    this.#unwritten.add(transactionalId);
    this.#timer ??= this.#options.ports.timers.set(RETRY_MS, () => {
      this.#timer = null;
      const due = [...this.#unwritten];
      this.#unwritten.clear();
      for (const id of due) this.#complete(id);
    });
  }
}
