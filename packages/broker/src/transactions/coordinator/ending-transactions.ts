import { errorCodes } from "@chronik/kafka-protocol";
import { nextTurn, type Scope, sleep, type Task, TaskSlot, wait } from "@chronik/wal/internal";
import type { LedPartition } from "../../coordinator/index.ts";
import type { TransactionEnd } from "../../partitions/index.ts";
import type { MarkerWritten } from "../delivery/ports.ts";
import type { OutcomeHistory } from "./outcome-history.ts";
import type { TransactionPorts } from "./ports.ts";
import { isEnding, listPartitions, type TransactionMetadata } from "./transaction-metadata.ts";

/** Retry delay after a write failed or another write was in flight. */
const RETRY_MS = 100;

export interface EndingTransactionsOptions {
  /** Closes when the leadership ends. */
  readonly scope: Scope;
  readonly at: LedPartition;
  readonly ports: Pick<TransactionPorts, "delivery" | "logger">;
  readonly outcomes: Pick<OutcomeHistory, "markerWritten">;
  /** Called if a partition has seen a later epoch of the id's producer than this coordinator has. */
  readonly epochIsStale: (transactionalId: string) => void;
  /** Writes the completion record. Calls `done` with 0 or an error code. */
  readonly complete: (transactionalId: string, ending: TransactionMetadata, done: (error: number) => void) => void;
}

/**
 * Runs the second phase of a commit or abort: sends markers to all partitions, then writes the completion record.
 *
 * Invariants:
 * - A transaction completes only when each partition has its marker or a later producer epoch.
 * - Retries continue until then or until the leadership ends, in which case the next leader starts again.
 * - No marker is in flight for a completed transaction: before `transaction.version` 2 it would end the producer's next
 *   one.
 */
export class EndingTransactions {
  readonly #options: EndingTransactionsOptions;
  /** By transactional id. */
  readonly #ending = new Map<string, TransactionMetadata>();
  readonly #unwritten = new Set<string>();
  readonly #retry: TaskSlot;

  constructor(options: EndingTransactionsOptions) {
    this.#options = options;
    this.#retry = new TaskSlot(options.scope);
  }

  /** Called when an id's state changes. `metadata` is undefined if the id was removed. */
  changed(transactionalId: string, metadata: TransactionMetadata | undefined): void {
    const isOver = metadata === undefined || !isEnding(metadata);
    // The record was a leadership check, which changes nothing. The markers are already in flight.
    if (!isOver && this.#ending.has(transactionalId)) return;
    // If an in-doubt completion record turns out to be committed, this call is the only notification.
    this.#ending.delete(transactionalId);
    this.#unwritten.delete(transactionalId);
    if (isOver) return;
    this.#ending.set(transactionalId, metadata);
    this.#options.scope.run(this.#deliver(transactionalId, metadata));
  }

  *#deliver(transactionalId: string, ending: TransactionMetadata): Task {
    // The caller is still applying the log.
    yield* nextTurn();
    if (this.#ending.get(transactionalId) !== ending) return;
    const partitions = listPartitions(ending.partitions);
    if (partitions.length === 0) return this.#complete(transactionalId);
    const { ports, outcomes } = this.#options;
    const written: MarkerWritten = (at, position) => outcomes.markerWritten(ending.producerId, at, position);
    const error = yield* wait<number>((done) => ports.delivery.deliver(this.#endOf(ending), partitions, done, written));
    if (!this.#ending.has(transactionalId)) return;
    if (error === errorCodes.NONE) this.#complete(transactionalId);
    else if (error === errorCodes.INVALID_PRODUCER_EPOCH) this.#superseded(transactionalId, ending);
    else this.#fenced(transactionalId, ending, error);
  }

  #endOf({ status, producerId, producerEpoch, transactionVersion }: TransactionMetadata): TransactionEnd {
    const result = status === "PrepareCommit" ? "commit" : "abort";
    const coordinatorEpoch = this.#options.at.leaderEpoch;
    return { producerId, producerEpoch, coordinatorEpoch, result, transactionVersion };
  }

  /**
   * Completes a transaction whose marker some partition will never accept. Either `__transaction_state` has lost
   * records, or this node is no longer the coordinator, in which case the write fails.
   */
  #superseded(transactionalId: string, { producerId, producerEpoch }: TransactionMetadata): void {
    this.#options.ports.logger.warn(
      "a partition has a later producer epoch than the transaction coordinator; completing the transaction without it",
      { transactionalId, producerId, producerEpoch },
    );
    this.#options.epochIsStale(transactionalId);
    this.#complete(transactionalId);
  }

  /** The partition has seen a higher coordinator epoch. That coordinator completes the transaction. */
  #fenced(transactionalId: string, { producerId, producerEpoch }: TransactionMetadata, error: number): void {
    this.#options.ports.logger.warn(
      "a partition rejected a transaction marker; the next transaction coordinator completes the transaction",
      {
        transactionalId,
        producerId,
        producerEpoch,
        error,
        coordinatorEpoch: this.#options.at.leaderEpoch,
      },
    );
  }

  #complete(transactionalId: string): void {
    const ending = this.#ending.get(transactionalId);
    if (ending === undefined || this.#options.scope.isClosed) return;
    this.#options.complete(transactionalId, ending, (error) => {
      if (error !== errorCodes.NONE && this.#ending.has(transactionalId)) this.#retryLater(transactionalId);
    });
  }

  #retryLater(transactionalId: string): void {
    this.#unwritten.add(transactionalId);
    this.#retry.startIfIdle(sleep(RETRY_MS), () => {
      const due = [...this.#unwritten];
      this.#unwritten.clear();
      for (const id of due) this.#complete(id);
    });
  }
}
