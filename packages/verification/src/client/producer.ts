import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/wal/testing";
import type { Acks, SendOperation } from "../history/operation.ts";
import { type BatchOutcome, BatchSender } from "./batch-sender.ts";
import { ClientProcess } from "./client-process.ts";
import { PartitionQueue } from "./partition-queue.ts";
import type { ClientOptions } from "./ports.ts";
import { type EpochBump, ProducerIdentities } from "./producer-identity.ts";

/** Times are in simulated milliseconds. */
export interface ProducerOptions extends ClientOptions {
  readonly topic: string;
  /** Partition count of the topic. */
  readonly partitions: number;
  /** Default −1. */
  readonly acks?: Acks;
  /** Whether the topic has `leader.only.acks.enable`. Default false. */
  readonly allowsLeaderOnlyAcks?: boolean;
  /** Needs acks −1. Default false. */
  readonly idempotent?: boolean;
  /** How the epoch is bumped. Default `local`. */
  readonly epochBump?: EpochBump;
  /** Average records per second; 0 sends only records requested through {@link Producer.send}. Default 0. */
  readonly ratePerS?: number;
  /** Maximum records per batch, and the linger time. Defaults: 1 and 0. */
  readonly batchRecords?: number;
  readonly lingerMs?: number;
  /** Maximum in-flight batches per partition and requests per node. At most 5 if idempotent. Default 5. */
  readonly inFlightMax?: number;
  /** Minimum size of a record value. Default 0. */
  readonly valueBytes?: number;
  /** How long a record is retried. Default 10,000. */
  readonly deliveryTimeoutMs?: number;
  /** Returns the timestamp for records sent now. Default: the current time. */
  readonly stamp?: (nowMs: number, random: SeededRandom) => number;
  /** No records are generated while this many are pending. Default 500. */
  readonly pendingRecordsMax?: number;
}

const KEYS = 8;
const IDEMPOTENT_IN_FLIGHT_MAX = 5;

/**
 * A producer that generates records with the values `<id>-<n>`. It batches and pipelines them, retries until the
 * delivery timeout, and preserves their order.
 */
export class Producer extends ClientProcess<ProducerOptions> {
  readonly #queues: readonly PartitionQueue[];
  readonly #sender: BatchSender;
  readonly #acks = this.options.acks ?? -1;
  readonly #deliveryTimeoutMs = this.options.deliveryTimeoutMs ?? 10_000;
  readonly #lingerMs = this.options.lingerMs ?? 0;
  readonly #inFlightMax = this.options.inFlightMax ?? IDEMPOTENT_IN_FLIGHT_MAX;
  readonly #pumpIn = this.cluster.lifecycle.coalesced(() => this.#pump());
  #recordCount = 0;
  #wasIdle = true;

  constructor(options: ProducerOptions) {
    super(options);
    const { topic, partitions, history, random, idempotent, stamp, epochBump: bump = "local" } = options;
    const cluster = this.cluster;
    const acks = this.#acks;
    const inFlightMax = this.#inFlightMax;
    if (idempotent && (acks !== -1 || inFlightMax > IDEMPOTENT_IN_FLIGHT_MAX)) {
      throw new Error(`an idempotent producer needs acks=all and at most ${IDEMPOTENT_IN_FLIGHT_MAX} in flight`);
    }
    const queueOptions = {
      history,
      identities: idempotent ? new ProducerIdentities({ cluster, bump, onIdentity: () => this.#pump() }) : null,
      inFlightMax,
      batchRecords: options.batchRecords ?? 1,
      valueBytes: options.valueBytes ?? 0,
      lingerMs: this.#lingerMs,
      deliveryTimeoutMs: this.#deliveryTimeoutMs,
      retryBackoffMs: cluster.retryBackoffMs,
    };
    this.#queues = Array.from({ length: partitions }, (_, partition) => new PartitionQueue(partition, queueOptions));
    this.#sender = new BatchSender({
      cluster,
      topic,
      partitions,
      acks,
      inFlightMax,
      next: (partition) => this.#queues[partition]!.next(cluster.lifecycle.nowMs),
      onSend: (batch) => this.#queues[batch.partition]!.sent(batch, cluster.lifecycle.nowMs),
      stamp: (nowMs) => stamp?.(nowMs, random) ?? nowMs,
      onOutcomes: (outcomes) => this.#onOutcomes(outcomes),
    });
    cluster.onMetadata(() => this.#pump());
  }

  /** Number of records without an outcome. */
  get pendingCount(): number {
    return this.#queues.reduce((count, queue) => count + queue.recordCount, 0);
  }

  override get idle(): boolean {
    return this.cluster.lifecycle.ended || (!this.running && this.#queues.every((queue) => queue.idle));
  }

  start(): void {
    const { topic, ratePerS = 0, pendingRecordsMax = 500 } = this.options;
    this.running = true;
    this.#wasIdle = false;
    this.cluster.follow(topic);
    if (ratePerS > 0) this.repeat(1000 / ratePerS, () => this.pendingCount < pendingRecordsMax && this.send());
  }

  /** Stops generating records. Pending ones are still sent, or time out. */
  override stop(): void {
    this.running = false;
    this.#pump();
  }

  override kill(): void {
    for (const queue of this.#queues) queue.abandon();
    super.kill();
  }

  /** Sends one record, by default to a random partition. The outcome is recorded in the history. */
  send(partition = this.options.random.below(this.#queues.length)): SendOperation {
    const { topic, random, history, idempotent } = this.options;
    const { nowMs } = this.cluster.lifecycle;
    const send: SendOperation = history.invoke(this.id, {
      f: "send",
      topic,
      partition,
      key: `k${random.below(KEYS)}`,
      value: `${this.id}-${this.#recordCount++}`,
      acks: this.#acks,
      ...(this.options.allowsLeaderOnlyAcks && { allowsLeaderOnlyAcks: true }),
      idempotent: idempotent ?? false,
      inFlightMax: this.#inFlightMax,
    });
    const queue = this.#queues[partition];
    if (queue === undefined) throw new RangeError(`no partition ${partition}`);
    this.#wasIdle = false;
    const batch = queue.add(send, nowMs);
    if (batch !== null) {
      batch.expiry = this.cluster.lifecycle.after(this.#deliveryTimeoutMs, () => this.#pump());
      if (this.#lingerMs > 0) this.cluster.lifecycle.after(this.#lingerMs, () => this.#pump());
    }
    this.#pump();
    return send;
  }

  /** Sends every batch that is ready, and calls `onIdle` when nothing is left. */
  #pump(): void {
    const { nowMs, ended } = this.cluster.lifecycle;
    if (ended) return;
    for (const queue of this.#queues) queue.expire(nowMs);
    this.#sender.sendReady();
    // A batch may be waiting for a leader, a backoff or the end of a sequence gap.
    if (this.#queues.some((queue) => queue.hasWaiting)) this.#pumpIn(this.cluster.retryBackoffMs);
    if (this.idle && !this.#wasIdle) {
      this.#wasIdle = true;
      this.onIdle();
    }
  }

  #onOutcomes(outcomes: readonly BatchOutcome[]): void {
    for (const outcome of outcomes) {
      this.#queues[outcome.batch.partition]!.onOutcome(outcome, this.cluster.lifecycle.nowMs);
    }
    if (outcomes.some((outcome) => outcome.kind === "failed" || outcome.errorCode !== errorCodes.NONE)) {
      this.cluster.refresh();
    }
    this.#pump();
  }
}
