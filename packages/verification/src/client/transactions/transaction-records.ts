import type { SendOperation } from "../../history/operation.ts";
import { type BatchOutcome, BatchSender } from "../batch-sender.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { errorName, isRejection } from "../produce-errors.ts";
import { ProducerBatch } from "../producer-batch.ts";
import type { ProducerIdentity } from "../producer-identity.ts";
import { produceVerdict } from "./verdicts.ts";

export interface TransactionRecordsOptions {
  readonly cluster: ClusterClient;
  readonly topic: string;
  readonly partitions: number;
  readonly transactionalId: string;
  readonly valueBytes: number;
  readonly deliveryTimeoutMs: number;
  /** Called when a batch is abandoned, after which its transaction cannot be committed. */
  readonly onFailure: (verdict: "abort" | "fatal", error: string) => void;
}

/** Maximum in-flight requests per node. */
export const IN_FLIGHT_MAX = 5;

interface Queue {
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
  readonly #sender: BatchSender;
  readonly #pumpIn: (delayMs: number) => void;
  #identity: ProducerIdentity | null = null;
  #failed = false;
  #onFlushed: (() => void) | null = null;

  constructor(options: TransactionRecordsOptions) {
    this.#options = options;
    this.#queues = Array.from({ length: options.partitions }, () => ({ batches: [], nextSequence: 0 }));
    this.#pumpIn = options.cluster.lifecycle.coalesced(() => this.#pump());
    this.#sender = new BatchSender({
      ...options,
      acks: -1,
      inFlightMax: IN_FLIGHT_MAX,
      next: (partition) => {
        const batch = this.#queues[partition]!.batches.find(({ inFlight }) => !inFlight);
        return batch === undefined || batch.retryAtMs > options.cluster.lifecycle.nowMs ? null : batch;
      },
      onOutcomes: (outcomes) => {
        for (const outcome of outcomes) this.#onOutcome(outcome);
        this.#pump();
      },
    });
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
    const { valueBytes } = this.#options;
    const batch = new ProducerBatch(partition, [...sends], lifecycle.nowMs, { valueBytes, transactional: true });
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
    const { lifecycle, retryBackoffMs } = this.#options.cluster;
    if (lifecycle.ended) return;
    this.#sender.sendReady();
    const isWaiting = this.#queues.some(({ batches }) => batches.some(({ inFlight }) => !inFlight));
    if (isWaiting) this.#pumpIn(retryBackoffMs);
    if (this.#onFlushed === null || this.#queues.some(({ batches }) => batches.length > 0)) return;
    const done = this.#onFlushed;
    this.#onFlushed = null;
    done();
  }

  #onOutcome(outcome: BatchOutcome): void {
    const { batch } = outcome;
    const { cluster } = this.#options;
    batch.inFlight = false;
    if (batch.settled) return;
    const isNext = this.#queues[batch.partition]!.batches[0] === batch;
    const verdict = outcome.kind === "failed" ? "retry" : produceVerdict(outcome.errorCode, isNext);
    if (outcome.kind === "failed") batch.uncertain ||= outcome.sent;
    else if (verdict === "ok") return this.#dequeue(batch).succeed(cluster.history, outcome.baseOffset);
    else if (!isRejection(outcome.errorCode)) batch.uncertain = true;
    cluster.refresh();
    if (verdict === "retry") batch.retryAtMs = cluster.lifecycle.nowMs + cluster.retryBackoffMs;
    else if (outcome.kind === "responded")
      this.#fail(batch, verdict as "abort" | "fatal", errorName(outcome.errorCode));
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
    this.#dequeue(batch).abandon(this.#options.cluster.history, reason);
  }

  #dequeue(batch: ProducerBatch): ProducerBatch {
    const { batches } = this.#queues[batch.partition]!;
    batches.splice(batches.indexOf(batch), 1);
    return batch;
  }
}
