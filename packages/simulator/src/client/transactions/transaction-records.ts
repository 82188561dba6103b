import type { History } from "../../history/history.ts";
import type { SendOperation } from "../../history/operation.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { errorName, isRejection } from "../produce-errors.ts";
import { type BatchOutcome, sendBatches } from "../produce-request.ts";
import { ProducerBatch } from "../producer-batch.ts";
import type { ProducerIdentity } from "../producer-identity.ts";
import { produceVerdict } from "./verdicts.ts";

export interface TransactionRecordsOptions {
  readonly cluster: ClusterClient;
  readonly history: History;
  readonly topic: string;
  readonly partitions: number;
  readonly transactionalId: string;
  /** Maximum in-flight requests per node. */
  readonly inFlightMax: number;
  readonly valueBytes: number;
  readonly deliveryTimeoutMs: number;
  /** Returns the timestamp for records sent now. */
  readonly stamp: () => number;
  /** Called when a batch is abandoned, after which its transaction cannot be committed. */
  readonly onFailure: (verdict: "abort" | "fatal", error: string) => void;
}

interface Queue {
  readonly partition: number;
  /** Unacknowledged batches in sequence order. */
  readonly batches: ProducerBatch[];
  nextSequence: number;
}

/**
 * Sends a transactional producer's records to the partition leaders.
 *
 * Invariants:
 * - A partition's sequence numbers continue across transactions as long as the identity is unchanged.
 * - A batch is retried while its error is retriable and it has not timed out. Once a batch is abandoned, no new batch
 *   is started, as in Kafka's producer.
 */
export class TransactionRecords {
  readonly #options: TransactionRecordsOptions;
  readonly #queues: readonly Queue[];
  readonly #nodeInFlight = new Map<number, number>();
  #identity: ProducerIdentity | null = null;
  #failed = false;
  #pumpTimerSet = false;
  #onFlushed: (() => void) | null = null;

  constructor(options: TransactionRecordsOptions) {
    this.#options = options;
    this.#queues = Array.from({ length: options.partitions }, (_, partition) => ({
      partition,
      batches: [],
      nextSequence: 0,
    }));
    options.cluster.onMetadata(() => this.#pump());
  }

  /** Sets the identity for subsequent records. A new identity resets the sequence numbers to 0. */
  identify(identity: ProducerIdentity): void {
    const { producerId, producerEpoch } = this.#identity ?? { producerId: -1, producerEpoch: -1 };
    this.#failed = false;
    if (producerId === identity.producerId && producerEpoch === identity.producerEpoch) return;
    this.#identity = identity;
    for (const queue of this.#queues) queue.nextSequence = 0;
  }

  /** Sends records to one partition, in one batch. */
  send(partition: number, sends: readonly SendOperation[]): void {
    const queue = this.#queues[partition]!;
    const { lifecycle } = this.#options.cluster;
    const batch = new ProducerBatch({
      partition,
      createdAtMs: lifecycle.nowMs,
      recordsMax: sends.length,
      valueBytes: this.#options.valueBytes,
      transactional: true,
    });
    batch.sends.push(...sends);
    batch.identity = this.#identity;
    batch.baseSequence = queue.nextSequence;
    queue.nextSequence += sends.length;
    queue.batches.push(batch);
    batch.expiry = lifecycle.after(this.#options.deliveryTimeoutMs, () => this.#expire(batch));
    this.#pump();
  }

  /** Calls `done` once no batch is pending. */
  whenFlushed(done: () => void): void {
    this.#onFlushed = done;
    this.#pump();
  }

  /** Records the known outcome of all batches when the producer is killed. */
  abandon(): void {
    for (const { batches } of this.#queues) {
      for (const batch of [...batches]) this.#giveUp(batch, "the producer died");
    }
  }

  #pump(): void {
    const { lifecycle } = this.#options.cluster;
    if (lifecycle.ended) return;
    while (this.#sendRound(lifecycle.nowMs));
    const isWaiting = this.#queues.some(({ batches }) => batches.some(({ inFlight }) => !inFlight));
    if (isWaiting) this.#pumpLater();
    if (this.#onFlushed === null || this.#queues.some(({ batches }) => batches.length > 0)) return;
    const done = this.#onFlushed;
    this.#onFlushed = null;
    done();
  }

  /** Sends one request to each node that has ready batches, with at most one batch per partition. */
  #sendRound(nowMs: number): boolean {
    const batchesByNode = new Map<number, ProducerBatch[]>();
    for (const { partition, batches } of this.#queues) {
      const batch = batches.find(({ inFlight }) => !inFlight);
      const node = batch === undefined || batch.retryAtMs > nowMs ? undefined : this.#nodeFor(partition);
      if (batch === undefined || node === undefined) continue;
      const others = batchesByNode.get(node);
      if (others === undefined) batchesByNode.set(node, [batch]);
      else others.push(batch);
    }
    for (const [node, batches] of batchesByNode) this.#send(node, batches);
    return batchesByNode.size > 0;
  }

  /** Returns the leader if a request can be sent to it now. */
  #nodeFor(partition: number): number | undefined {
    const { cluster, topic, inFlightMax } = this.#options;
    const leader = cluster.metadata.leader(topic, partition);
    if (leader === undefined || !cluster.isReachable(leader.nodeId)) {
      cluster.refresh();
      return undefined;
    }
    return (this.#nodeInFlight.get(leader.nodeId) ?? 0) < inFlightMax ? leader.nodeId : undefined;
  }

  #send(node: number, batches: readonly ProducerBatch[]): void {
    const { cluster, history, topic, transactionalId, stamp } = this.#options;
    this.#nodeInFlight.set(node, (this.#nodeInFlight.get(node) ?? 0) + 1);
    for (const batch of batches) {
      batch.inFlight = true;
      for (const send of batch.sends) send.attempts = (send.attempts ?? 0) + 1;
    }
    const timeoutMs = cluster.requestTimeoutMs / 2;
    const common = { cluster, history, topic, transactionalId, acks: -1, timeoutMs, timestamp: stamp() } as const;
    sendBatches({ ...common, node, batches }, (outcomes) => {
      this.#nodeInFlight.set(node, this.#nodeInFlight.get(node)! - 1);
      for (const [at, outcome] of outcomes.entries()) this.#onOutcome(batches[at]!, outcome);
      this.#pump();
    });
  }

  #onOutcome(batch: ProducerBatch, outcome: BatchOutcome): void {
    const { cluster } = this.#options;
    batch.inFlight = false;
    if (batch.settled) return;
    const isNext = this.#queues[batch.partition]!.batches[0] === batch;
    const verdict = outcome.kind === "failed" ? "retry" : produceVerdict(outcome.errorCode, isNext);
    if (outcome.kind === "failed") batch.uncertain ||= outcome.sent;
    else if (verdict === "ok") return this.#acked(batch, outcome.baseOffset);
    else if (!isRejection(outcome.errorCode)) batch.uncertain = true;
    cluster.refresh();
    if (verdict === "retry") batch.retryAtMs = cluster.lifecycle.nowMs + cluster.retryBackoffMs;
    else if (outcome.kind === "responded")
      this.#fail(batch, verdict as "abort" | "fatal", errorName(outcome.errorCode));
  }

  #acked(batch: ProducerBatch, baseOffset: number): void {
    this.#settle(batch);
    batch.sends.forEach((send, delta) => {
      this.#options.history.ok(send, { offset: baseOffset < 0 ? null : baseOffset + delta });
    });
  }

  #expire(batch: ProducerBatch): void {
    if (batch.settled) return;
    this.#fail(batch, "abort", "delivery timed out");
    this.#pump();
  }

  #fail(batch: ProducerBatch, verdict: "abort" | "fatal", error: string): void {
    const isFirst = !this.#failed;
    this.#failed = true;
    this.#giveUp(batch, error);
    if (isFirst || verdict === "fatal") this.#options.onFailure(verdict, error);
    // Abandon the batches that were never sent.
    for (const { batches } of this.#queues) {
      for (const other of batches.filter(({ sends }) => (sends[0]?.attempts ?? 0) === 0)) this.#giveUp(other, error);
    }
  }

  #giveUp(batch: ProducerBatch, reason: string): void {
    const isIndefinite = batch.uncertain || batch.inFlight;
    this.#settle(batch);
    for (const send of batch.sends) {
      if (isIndefinite) this.#options.history.info(send, reason);
      else this.#options.history.fail(send, reason);
    }
  }

  #settle(batch: ProducerBatch): void {
    batch.settled = true;
    batch.expiry?.cancel();
    const { batches } = this.#queues[batch.partition]!;
    batches.splice(batches.indexOf(batch), 1);
  }

  #pumpLater(): void {
    if (this.#pumpTimerSet) return;
    this.#pumpTimerSet = true;
    const { lifecycle, retryBackoffMs } = this.#options.cluster;
    lifecycle.after(retryBackoffMs, () => {
      this.#pumpTimerSet = false;
      this.#pump();
    });
  }
}
