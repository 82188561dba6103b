import { type Task, wait } from "@chronik/wal/internal";
import type { Expiry } from "../../history/evidence.ts";
import type { InitProducerValue, SendOperation, TransactionOperation } from "../../history/operation.ts";
import { ClientProcess } from "../client-process.ts";
import type { ClientOptions, VersionCaps } from "../ports.ts";
import { errorName } from "../produce-errors.ts";
import type { ProducerIdentity } from "../producer-identity.ts";
import { CoordinatorRequests, type CoordinatorResult } from "./coordinator-requests.ts";
import { IN_FLIGHT_MAX, TransactionRecords } from "./transaction-records.ts";

/** Times are in simulated milliseconds. */
export interface TransactionalProducerOptions extends ClientOptions {
  /** May be shared by several clients. The last one to initialize fences the others. */
  readonly transactionalId: string;
  readonly topic: string;
  /** Partition count of the topic. */
  readonly partitions: number;
  /**
   * Kafka's `transaction.version`. With 1, the producer adds partitions to the transaction; with 2, brokers do. Default
   * 2.
   */
  readonly transactionVersion?: 1 | 2;
  /** Time after which the coordinator aborts a transaction. Default 3000. */
  readonly transactionTimeoutMs?: number;
  /** Maximum records per batch. Some transactions have no records. Default 5. */
  readonly recordsMax?: number;
  /** Average pause between transactions and between their steps. Default 0. */
  readonly pauseMs?: number;
  /** Percentage of transactions to abort. Default 20. */
  readonly abortPercent?: number;
  /** Default 0. */
  readonly valueBytes?: number;
  /** How long a record is retried. Default 2000. */
  readonly deliveryTimeoutMs?: number;
  /** A dedicated group for which most transactions commit an offset. Default null (none). */
  readonly group?: string | null;
  /** Whether clock skew may make the coordinator abort transactions early. Default false. */
  readonly clocksMayBeWrong?: boolean;
  /** What the coordinators have expired so far. Default: nothing. */
  readonly expiries?: readonly Expiry[];
  /** Called between steps and while a transaction ends. The callback may kill or pause the producer. */
  readonly onStep?: () => void;
}

/**
 * The newest versions in which the producer adds partitions itself. Later AddPartitionsToTxn versions are for brokers
 * only.
 */
const CAPS: Readonly<Record<1 | 2, VersionCaps>> = {
  1: { Produce: 11, EndTxn: 4, TxnOffsetCommit: 4, AddPartitionsToTxn: 3 },
  2: { AddPartitionsToTxn: 3 },
};
const KEYS = 8;
const ROUNDS_MAX = 3;
/** Most transactions end within this time. */
const ENDING_MS = 10;
/** Maximum relative drift between healthy clocks. */
const CLOCK_ERROR = 0.01;

/**
 * Runs transactions in sequence, like Kafka's producer in a correct application. Each transaction writes to several
 * partitions, often commits a group offset, and then commits or aborts. A fatal error stops the producer, and `fenced`
 * reports whether fencing explains it.
 */
export class TransactionalProducer extends ClientProcess<TransactionalProducerOptions> {
  readonly #requests: CoordinatorRequests;
  readonly #records: TransactionRecords;
  readonly #version: 1 | 2;
  #identity: ProducerIdentity = { producerId: -1, producerEpoch: -1 };
  #transaction: TransactionOperation | null = null;
  /** Partitions that are part of the transaction. */
  readonly #addedPartitions = new Set<number>();
  /** Whether the coordinator may know of the transaction. If not, no EndTxn is needed. */
  #begun = false;
  #commitRequested = false;
  #failure: "abort" | "fatal" | null = null;
  #fenced = false;
  /** History position at which the last successful initialization started; infinite until then. */
  #initialized = Number.POSITIVE_INFINITY;
  #initializedAtMs = Number.POSITIVE_INFINITY;
  /** An InitProducerId request that seemed lost may arrive late and fence its own sender. */
  #mayFenceItself = false;
  #transactionCount = 0;
  #recordCount = 0;

  constructor(options: TransactionalProducerOptions) {
    const { topic, partitions, transactionalId, transactionVersion = 2 } = options;
    super({ ...options, versionMax: { ...CAPS[transactionVersion], ...options.versionMax } });
    this.#version = transactionVersion;
    this.#requests = new CoordinatorRequests(this.cluster, transactionalId);
    this.#records = new TransactionRecords({
      cluster: this.cluster,
      topic,
      partitions,
      transactionalId,
      valueBytes: options.valueBytes ?? 0,
      deliveryTimeoutMs: options.deliveryTimeoutMs ?? 2000,
      onFailure: (verdict, error) => this.#failed(verdict, error, "Produce"),
    });
  }

  override get idle(): boolean {
    return this.cluster.lifecycle.ended;
  }

  /** Whether it stopped because another producer took its transactional id or the coordinator timed it out. */
  get fenced(): boolean {
    return this.#fenced;
  }

  start(): void {
    this.running = true;
    this.cluster.follow(this.options.topic);
    this.cluster.lifecycle.tasks.run(this.#work());
  }

  /** Completes the current transaction and starts no new one. */
  override stop(): void {
    this.running = false;
  }

  override kill(): void {
    if (this.idle) return;
    this.#records.abandon();
    this.#settle("the producer died");
    super.kill();
  }

  *#work(): Task {
    yield* this.#initialize(null);
    while (this.running && this.#failure !== "fatal") {
      yield* this.#between();
      if (this.running) yield* this.#runTransaction();
    }
    this.cluster.lifecycle.end();
    this.onIdle();
  }

  /** Waits between steps, and lets `onStep` kill or pause the process. */
  *#between(): Task {
    const { random, pauseMs = 0, onStep } = this.options;
    yield* this.cluster.sleep((pauseMs * random.below(200)) / 100);
    onStep?.();
    yield* this.cluster.sleep(0);
  }

  *#initialize(expected: ProducerIdentity | null): Task {
    const { history, transactionalId, transactionTimeoutMs = 3000 } = this.options;
    const operation = history.invoke<InitProducerValue>(this.id, { f: "init-producer", transactionalId });
    const result = yield* this.#requests.initProducerId(transactionTimeoutMs, expected);
    this.#failure = null;
    this.#mayFenceItself ||= result.attempts > 1;
    if (result.verdict === "ok") {
      this.#setIdentity(result.identity!);
      history.ok(operation, result.identity!);
      this.#initialized = operation.invoked;
      this.#initializedAtMs = operation.invokedAtMs;
    } else {
      history.info(operation, errorName(result.error));
      this.#checkResult(result, "InitProducerId");
      this.#failure = "fatal";
    }
  }

  #setIdentity(identity: ProducerIdentity): void {
    this.#identity = identity;
    this.#records.identify(identity);
  }

  *#runTransaction(): Task {
    const { history, transactionalId, random, abortPercent = 20 } = this.options;
    const name = `${this.id}/${this.#transactionCount++}`;
    this.#transaction = history.invoke(this.id, { f: "transaction", transactionalId, name, ...this.#identity });
    this.#addedPartitions.clear();
    this.#begun = false;
    this.#commitRequested = false;
    this.#failure = null;
    const rounds = random.below(ROUNDS_MAX + 1);
    for (let round = 0; round < rounds && this.#failure === null; round++) {
      yield* this.#produce();
      yield* this.#between();
    }
    if (this.#failure === null) yield* this.#commitOffsets();
    const commits = random.below(100) >= abortPercent;
    // An abort also waits for the flush, because records sent after it would start a new transaction.
    yield* wait((done) => this.#records.whenFlushed(done));
    yield* this.#between();
    yield* this.#end(commits);
  }

  /** Sends records to a random set of partitions. */
  *#produce(): Task {
    const { random, partitions, recordsMax = 5, topic } = this.options;
    const chosen = Array.from({ length: partitions }, (_, partition) => partition).filter(() => random.chance(0.6));
    const isNew = (partition: number) => !this.#addedPartitions.has(partition);
    if (this.#version === 1 && chosen.some(isNew)) {
      const result = yield* this.#requests.addPartitions(this.#identity, topic, chosen.filter(isNew));
      if (!this.#checkResult(result, "AddPartitionsToTxn")) return;
      yield* this.#between();
    }
    if (this.#failure !== null) return;
    for (const partition of chosen) {
      this.#addedPartitions.add(partition);
      this.#begun = true;
      const count = 1 + random.below(recordsMax);
      this.#records.send(
        partition,
        Array.from({ length: count }, () => this.#makeRecord(partition)),
      );
    }
  }

  #makeRecord(partition: number): SendOperation {
    const { history, topic, random } = this.options;
    return history.invoke(this.id, {
      f: "send",
      topic,
      partition,
      key: `k${random.below(KEYS)}`,
      value: `${this.id}-${this.#recordCount++}`,
      acks: -1,
      idempotent: true,
      inFlightMax: IN_FLIGHT_MAX,
      transaction: this.#transaction!.name,
    });
  }

  *#commitOffsets(): Task {
    const { group = null, topic, random } = this.options;
    if (group === null || random.chance(0.3)) return;
    const transaction = this.#transaction!;
    if (this.#version === 1) {
      const result = yield* this.#requests.addOffsets(this.#identity, group);
      if (!this.#checkResult(result, "AddOffsetsToTxn")) return;
      yield* this.#between();
    }
    this.#begun = true;
    transaction.offsets = { group, topic, partition: 0, offset: this.#transactionCount };
    const result = yield* this.#requests.commitOffsets(this.#identity, transaction);
    this.#checkResult(result, "TxnOffsetCommit");
  }

  *#end(wantsCommit: boolean): Task {
    const { random, onStep } = this.options;
    if (onStep !== undefined) this.cluster.lifecycle.after(random.below(ENDING_MS), onStep);
    if (wantsCommit && this.#failure === null && this.#begun) {
      this.#commitRequested = true;
      const result = yield* this.#requests.end(this.#identity, true);
      if (this.#checkResult(result, "EndTxn")) {
        this.options.history.ok(this.#transaction!);
        this.#transaction = null;
        return this.#renew(result);
      }
      // A commit rejected at the first attempt did not happen. After a lost response, the outcome is unknown.
      this.#commitRequested = result.attempts > 1;
    }
    yield* this.#abort();
  }

  *#abort(): Task {
    const hasFailed = this.#failure !== null;
    yield* wait((done) => this.#records.whenFlushed(done));
    if (this.#begun && this.#failure !== "fatal") {
      const result = yield* this.#requests.end(this.#identity, false);
      if (this.#checkResult(result, "EndTxn")) this.#renew(result);
      else this.#failure = "fatal";
    }
    this.#settle("aborted");
    // With version 1, abandoned records leave a sequence gap that requires a new epoch.
    if (hasFailed && this.#failure !== "fatal" && this.#version === 1) yield* this.#initialize(this.#identity);
  }

  /** With version 2, each transaction has its own epoch. */
  #renew({ identity }: CoordinatorResult): void {
    if (identity !== null) this.#setIdentity(identity);
  }

  /** Returns whether the request succeeded. Otherwise marks the transaction or the producer as failed. */
  #checkResult({ verdict, error }: CoordinatorResult, api: string): boolean {
    if (verdict !== "ok") this.#failed(verdict, errorName(error), api);
    return verdict === "ok";
  }

  #failed(verdict: "abort" | "fatal", error: string, api: string): void {
    if (this.#failure !== "fatal") this.#failure = verdict;
    if (verdict !== "fatal") return;
    this.#fenced = this.#hasReasonToBeFenced() || (error === "INVALID_PRODUCER_ID_MAPPING" && this.#hasExpired());
    const { history, transactionalId } = this.options;
    const detail = `${transactionalId}: ${api} returned ${error}`;
    // A correct client that is not fenced never receives a fatal error.
    if (!this.#fenced) history.report(this.id, "unexpected-transaction-error", detail);
  }

  #hasExpired(): boolean {
    const { transactionalId, expiries = [] } = this.options;
    return expiries.some(({ name, writtenAtMs }) => name === transactionalId && writtenAtMs > this.#initializedAtMs);
  }

  /**
   * Returns whether another producer took the transactional id or the transaction timed out. Almost any error is then
   * valid.
   */
  #hasReasonToBeFenced(): boolean {
    const { history, transactionalId, transactionTimeoutMs = 3000, clocksMayBeWrong = false } = this.options;
    if (this.#mayFenceItself || clocksMayBeWrong) return true;
    const ageMs = this.cluster.lifecycle.nowMs - (this.#transaction?.invokedAtMs ?? Number.POSITIVE_INFINITY);
    if (ageMs >= transactionTimeoutMs * (1 - CLOCK_ERROR)) return true;
    return history
      .of("init-producer")
      .some(
        (other) =>
          other.process !== this.id && other.transactionalId === transactionalId && other.completed > this.#initialized,
      );
  }

  /** Records the transaction as failed, or as indefinite if a commit may have happened. */
  #settle(reason: string): void {
    const transaction = this.#transaction;
    this.#transaction = null;
    if (transaction !== null) this.options.history.failOrInfo(transaction, reason, this.#commitRequested);
  }
}
