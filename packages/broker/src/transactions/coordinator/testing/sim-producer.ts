import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import { check } from "../../../coordinator/testing/history.ts";
import type { TopicPartition } from "../../../partitions/produce/ports.ts";
import type { Timers } from "../../../ports.ts";
import type { TransactionCoordinator } from "../transaction-coordinator.ts";
import type { ProducerIdentity } from "../transaction-metadata.ts";
import type { ProducerResult } from "../transaction-shard.ts";
import type { TransactionResult } from "../transitions.ts";
import type { MarkedPartitions } from "./marked-partitions.ts";
import type { TransactionHistory } from "./transaction-history.ts";

/** Errors after which a producer retries. */
const RETRIABLE: ReadonlySet<number> = new Set([
  errorCodes.CONCURRENT_TRANSACTIONS,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.NOT_COORDINATOR,
]);

/** Errors that are fatal for a producer: it was replaced, or its transaction timed out. */
const FENCED: ReadonlySet<number> = new Set([
  errorCodes.PRODUCER_FENCED,
  errorCodes.INVALID_PRODUCER_ID_MAPPING,
  errorCodes.INVALID_TXN_STATE,
]);

type OnResponse = (response: ProducerResult) => void;
/** Sends the request on each call. */
type Send = (to: TransactionCoordinator, onResponse: OnResponse) => void;

interface World {
  readonly random: SeededRandom;
  readonly timers: Timers;
  readonly history: TransactionHistory;
  readonly partitions: MarkedPartitions;
}

/**
 * Simulates a transactional producer. It sends one request at a time, retries until it gets a final response, and can
 * crash and restart.
 */
export class SimProducer {
  readonly transactionalId: string;
  readonly #name: string;
  readonly #world: World;
  /** From version 2 on, the next epoch comes from the EndTxn response. */
  readonly #transactionVersion: number;
  #incarnation = 0;
  #identity: ProducerIdentity | null = null;
  /** Name of the current transaction; null between transactions. */
  #transaction: string | null = null;
  #transactionCount = 0;
  #request: { readonly send: Send; readonly done: OnResponse } | null = null;
  /** Responses to earlier attempts are ignored. */
  #attempt = 0;
  #waits = false;

  constructor(options: { transactionalId: string; name: string; transactionVersion: number; world: World }) {
    this.transactionalId = options.transactionalId;
    this.#name = options.name;
    this.#transactionVersion = options.transactionVersion;
    this.#world = options.world;
  }

  /** Simulates a crash: the producer loses all state. */
  restart(): void {
    this.#incarnation++;
    this.#identity = null;
    this.#transaction = null;
    this.#request = null;
    this.#attempt++;
    this.#waits = false;
  }

  /** Sends the next request or retries the last one. */
  act(coordinator: TransactionCoordinator): void {
    const { random, history } = this.#world;
    if (this.#waits) {
      if (!random.percent(10)) return;
      history.mark("response was lost");
    }
    if (this.#request === null) this.#decide();
    this.#try(coordinator);
  }

  #decide(): void {
    const { random } = this.#world;
    if (this.#identity === null) this.#init(null);
    else if (this.#transaction === null && random.percent(5)) this.#init(this.#identity);
    else if (this.#transaction === null || random.percent(50)) this.#write(this.#identity);
    else this.#end(this.#identity, random.percent(60) ? "commit" : "abort");
  }

  #init(expected: ProducerIdentity | null): void {
    const { random, history } = this.#world;
    const request = { transactionalId: this.transactionalId, timeoutMs: 1000 + random.below(20_000), expected };
    this.#setRequest(
      (to, onResponse) => to.initProducerId(request, onResponse),
      (response) => {
        if (expected !== null) history.mark("continued after an error");
        this.#useIdentity(response);
      },
    );
  }

  #write(identity: ProducerIdentity): void {
    const { random, partitions } = this.#world;
    this.#transaction ??= `${this.#name}.${this.#incarnation} ${this.#transactionCount++}`;
    const transaction = this.#transaction;
    const at: TopicPartition = { topic: "t", partition: random.below(3) };
    const request = {
      ...identity,
      transactionalId: this.transactionalId,
      transactionVersion: this.#transactionVersion,
      verifyOnly: false,
      partitions: [at],
    };
    this.#setRequest(
      (to, onResponse) =>
        to.addPartitions(request, ([errorCode]) => onResponse({ ...identity, errorCode: errorCode! })),
      () => {
        if (!partitions.write(at, identity, transaction)) this.#fenced();
      },
    );
  }

  #end(identity: ProducerIdentity, result: TransactionResult): void {
    const transaction = this.#transaction!;
    const { transactionalId } = this;
    const request = { ...identity, transactionalId, transactionVersion: this.#transactionVersion, result };
    this.#setRequest(
      (to, onResponse) => to.end(request, onResponse),
      (response) => {
        this.#world.history.promised(transaction, result);
        this.#transaction = null;
        if (this.#transactionVersion >= 2) this.#useIdentity(response);
      },
    );
  }

  #useIdentity({ producerId, producerEpoch }: ProducerIdentity): void {
    const { history } = this.#world;
    if (this.#identity !== null && this.#identity.producerId !== producerId) history.mark("another producer id");
    this.#identity = { producerId, producerEpoch };
    history.identified(this.#identity, `${this.#name}.${this.#incarnation}`);
  }

  #fenced(): void {
    this.#world.history.mark("fenced");
    this.restart();
  }

  #setRequest(send: Send, done: OnResponse): void {
    this.#request = { send, done };
  }

  #try(coordinator: TransactionCoordinator): void {
    const { random, timers } = this.#world;
    const { send, done } = this.#request!;
    const attempt = ++this.#attempt;
    this.#waits = true;
    const onResponse: OnResponse = (response) => {
      if (attempt !== this.#attempt) return;
      this.#waits = false;
      const { errorCode } = response;
      if (RETRIABLE.has(errorCode)) return;
      this.#request = null;
      if (FENCED.has(errorCode)) return this.#fenced();
      check(errorCode === errorCodes.NONE, `${this.#name} got ${errorInfo(errorCode)?.name}`);
      done(response);
    };
    // Before KIP-890, a delayed request could affect the next transaction, in Kafka too.
    const comesLate = this.#transactionVersion >= 2 && random.percent(20);
    if (comesLate) timers.set(random.below(3000), () => send(coordinator, onResponse));
    if (!comesLate || random.percent(50)) send(coordinator, onResponse);
  }
}
