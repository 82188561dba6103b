import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/wal/testing";
import type { Acks, SendOperation } from "../history/operation.ts";
import { ClusterClient } from "./cluster-client.ts";
import { PartitionQueue } from "./partition-queue.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";
import { type BatchOutcome, sendBatches } from "./produce-request.ts";
import type { ProducerBatch } from "./producer-batch.ts";
import { type EpochBump, ProducerIdentities } from "./producer-identity.ts";

/** Times are in simulated milliseconds. */
export interface ProducerOptions extends ClientOptions {
  readonly topic: string;
  /** Partition count of the topic. */
  readonly partitions: number;
  /** Default −1. */
  readonly acks?: Acks;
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
  /** How long the broker may wait for the followers. Default half of `requestTimeoutMs`. */
  readonly produceTimeoutMs?: number;
  /** Returns the timestamp for records sent now. Default: the current time. */
  readonly stamp?: (nowMs: number, random: SeededRandom) => number;
  /** No records are generated while this many are pending. Default 500. */
  readonly pendingRecordsMax?: number;
}

const KEYS = 8;
const IDEMPOTENT_IN_FLIGHT_MAX = 5;
const WALL_CLOCK_START_MS = 1_700_000_000_000;

/**
 * A producer that generates records with the values `<id>-<n>`. It batches and pipelines them, retries until the
 * delivery timeout, and preserves their order.
 */
export class Producer implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: ProducerOptions;
  readonly #cluster: ClusterClient;
  readonly #queues: readonly PartitionQueue[];
  readonly #nodeInFlight = new Map<number, number>();
  readonly #deliveryTimeoutMs: number;
  readonly #lingerMs: number;
  readonly #inFlightMax: number;
  #recordCount = 0;
  #running = false;
  #wasIdle = true;
  #pumpTimerSet = false;

  constructor(options: ProducerOptions) {
    const { id, partitions, history } = options;
    const idempotent = options.idempotent ?? false;
    this.#inFlightMax = options.inFlightMax ?? IDEMPOTENT_IN_FLIGHT_MAX;
    if (idempotent && (this.#acks(options) !== -1 || this.#inFlightMax > IDEMPOTENT_IN_FLIGHT_MAX)) {
      throw new Error(`an idempotent producer needs acks=all and at most ${IDEMPOTENT_IN_FLIGHT_MAX} in flight`);
    }
    this.id = id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
    this.#deliveryTimeoutMs = options.deliveryTimeoutMs ?? 10_000;
    this.#lingerMs = options.lingerMs ?? 0;
    const bump = options.epochBump ?? "local";
    const identities = idempotent
      ? new ProducerIdentities({ cluster: this.#cluster, bump, onIdentity: () => this.#pump() })
      : null;
    this.#queues = Array.from(
      { length: partitions },
      (_, partition) =>
        new PartitionQueue({
          partition,
          history,
          identities,
          inFlightMax: this.#inFlightMax,
          batchRecords: options.batchRecords ?? 1,
          valueBytes: options.valueBytes ?? 0,
          lingerMs: this.#lingerMs,
          deliveryTimeoutMs: this.#deliveryTimeoutMs,
          retryBackoffMs: this.#cluster.retryBackoffMs,
        }),
    );
    this.#cluster.onMetadata(() => this.#pump());
  }

  /** Number of records without an outcome. */
  get pendingCount(): number {
    return this.#queues.reduce((count, queue) => count + queue.recordCount, 0);
  }

  get idle(): boolean {
    return this.#cluster.lifecycle.ended || (!this.#running && this.#queues.every((queue) => queue.idle));
  }

  start(): void {
    this.#running = true;
    this.#wasIdle = false;
    this.#cluster.follow(this.#options.topic);
    if ((this.#options.ratePerS ?? 0) > 0) this.#scheduleRecord();
  }

  /** Stops generating records. Pending ones are still sent, or time out. */
  stop(): void {
    this.#running = false;
    this.#pump();
  }

  kill(): void {
    this.#running = false;
    for (const queue of this.#queues) queue.abandon();
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  /** Sends one record, by default to a random partition. The outcome is recorded in the history. */
  send(partition = this.#options.random.below(this.#queues.length)): SendOperation {
    const { topic, random, history, idempotent } = this.#options;
    const { nowMs } = this.#cluster.lifecycle;
    const send: SendOperation = history.invoke(this.id, {
      f: "send",
      topic,
      partition,
      key: `k${random.below(KEYS)}`,
      value: `${this.id}-${this.#recordCount++}`,
      acks: this.#acks(this.#options),
      idempotent: idempotent ?? false,
      inFlightMax: this.#inFlightMax,
    });
    const queue = this.#queues[partition];
    if (queue === undefined) throw new RangeError(`no partition ${partition}`);
    this.#wasIdle = false;
    const batch = queue.add(send, nowMs);
    if (batch !== null) {
      batch.expiry = this.#cluster.lifecycle.after(this.#deliveryTimeoutMs, () => this.#pump());
      if (this.#lingerMs > 0) this.#cluster.lifecycle.after(this.#lingerMs, () => this.#pump());
    }
    this.#pump();
    return send;
  }

  #acks(options: ProducerOptions): Acks {
    return options.acks ?? -1;
  }

  #scheduleRecord(): void {
    const { ratePerS, random, pendingRecordsMax } = this.#options;
    const meanMs = 1000 / ratePerS!;
    this.#cluster.lifecycle.after((meanMs * (50 + random.below(101))) / 100, () => {
      if (!this.#running) return;
      if (this.pendingCount < (pendingRecordsMax ?? 500)) this.send();
      this.#scheduleRecord();
    });
  }

  /** Sends every batch that is ready, and calls `onIdle` when nothing is left. */
  #pump(): void {
    const { nowMs, ended } = this.#cluster.lifecycle;
    if (ended) return;
    for (const queue of this.#queues) queue.expire(nowMs);
    while (this.#sendRound(nowMs));
    this.#pumpLater();
    if (this.idle && !this.#wasIdle) {
      this.#wasIdle = true;
      this.onIdle();
    }
  }

  /** Sends one request to each node that has ready batches, with at most one batch per partition. */
  #sendRound(nowMs: number): boolean {
    const batchesByNode = new Map<number, ProducerBatch[]>();
    for (const queue of this.#queues) {
      const batch = queue.next(nowMs);
      const node = batch === null ? undefined : this.#nodeFor(queue.partition);
      if (batch === null || node === undefined) continue;
      const batches = batchesByNode.get(node);
      if (batches === undefined) batchesByNode.set(node, [batch]);
      else batches.push(batch);
    }
    for (const [node, batches] of batchesByNode) this.#send(node, batches);
    return batchesByNode.size > 0;
  }

  /** Returns the leader if a request can be sent to it now. */
  #nodeFor(partition: number): number | undefined {
    const leader = this.#cluster.metadata.leader(this.#options.topic, partition);
    if (leader === undefined || !this.#cluster.isReachable(leader.nodeId)) {
      this.#cluster.refresh();
      return undefined;
    }
    return (this.#nodeInFlight.get(leader.nodeId) ?? 0) < this.#inFlightMax ? leader.nodeId : undefined;
  }

  #send(node: number, batches: readonly ProducerBatch[]): void {
    const { topic, history } = this.#options;
    const { nowMs } = this.#cluster.lifecycle;
    const acks = this.#acks(this.#options);
    const timeoutMs = this.#options.produceTimeoutMs ?? this.#cluster.requestTimeoutMs / 2;
    this.#nodeInFlight.set(node, (this.#nodeInFlight.get(node) ?? 0) + 1);
    for (const batch of batches) this.#queues[batch.partition]!.sent(batch, nowMs);
    const wallMs = WALL_CLOCK_START_MS + Math.floor(nowMs);
    const timestamp = this.#options.stamp?.(wallMs, this.#options.random) ?? wallMs;
    const request = { cluster: this.#cluster, history, topic, node, batches, acks, timeoutMs, timestamp };
    sendBatches(request, (outcomes) => {
      this.#nodeInFlight.set(node, this.#nodeInFlight.get(node)! - 1);
      for (const [at, outcome] of outcomes.entries()) this.#onOutcome(batches[at]!, outcome);
      if (outcomes.some((outcome) => outcome.kind === "failed" || outcome.errorCode !== errorCodes.NONE)) {
        this.#cluster.refresh();
      }
      this.#pump();
    });
  }

  #onOutcome(batch: ProducerBatch, outcome: BatchOutcome): void {
    const { nowMs } = this.#cluster.lifecycle;
    const queue = this.#queues[batch.partition]!;
    if (outcome.kind === "failed") queue.failed(batch, { sent: outcome.sent, nowMs });
    else queue.onResponse(batch, outcome, nowMs);
  }

  /** Schedules another pump while a batch is waiting for a leader, a backoff or the end of a sequence gap. */
  #pumpLater(): void {
    if (this.#pumpTimerSet || !this.#queues.some((queue) => queue.hasWaiting)) return;
    this.#pumpTimerSet = true;
    this.#cluster.lifecycle.after(this.#cluster.retryBackoffMs, () => {
      this.#pumpTimerSet = false;
      this.#pump();
    });
  }
}
