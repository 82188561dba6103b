import { errorCodes, NO_PRODUCER_ID } from "@chronik/kafka-protocol";
import type { LeaderBatch } from "../log/replica-state.ts";
import type { SequenceVerdict } from "./producer-state.ts";
import { type BatchSequence, isResentBefore, isSequenceAfter } from "./sequences.ts";

/** Maximum number of producers whose rejected batch a partition remembers. */
const REJECTED_MAX = 1000;

interface RejectedProducer {
  readonly producerEpoch: number;
  /** The sequence of the earliest batch that is still expected. */
  readonly baseSequence: number;
  /** The last sequence that was rejected only to make the producer send it again. */
  deferredSequence?: number;
}

/** The partition that this node leads. */
export interface UnknownProducersOwner {
  readonly replica: { knowsProducer(producerId: number): boolean };
}

/**
 * Decides which batch a leader accepts first from a producer that its log does not know (ADR 12).
 *
 * As in Kafka, it may have any sequence, because the log may have forgotten the producer. But it must not overtake a
 * batch that this node has rejected: the producer will resend that one, which would then be out of order forever.
 */
export class UnknownProducers {
  readonly #owner: UnknownProducersOwner;
  readonly #rejected = new Map<number, RejectedProducer>();

  constructor(owner: UnknownProducersOwner) {
    this.#owner = owner;
  }

  /** Whether the leader may append this batch of a producer that the log does not know. */
  check(batch: LeaderBatch): SequenceVerdict {
    const { producerEpoch, baseSequence } = batch;
    const rejected = this.#rejected.get(batch.producerId);
    if (rejected === undefined || producerEpoch > rejected.producerEpoch) return this.#checkFirst(batch, undefined);
    if (producerEpoch < rejected.producerEpoch) return rejection(errorCodes.INVALID_PRODUCER_EPOCH);
    if (!isSequenceAfter(baseSequence, rejected.baseSequence)) return this.#checkFirst(batch, rejected);
    SIMULATION: globalThis.chronikSometimes?.("a batch is kept from overtaking one that must be retried");
    return this.rejectOutOfOrder(batch);
  }

  /**
   * Rejects a batch whose predecessor is not in the log. If that was deferred, this one is deferred too, once, because
   * OUT_OF_ORDER_SEQUENCE_NUMBER would make librdkafka abort its transaction.
   */
  rejectOutOfOrder({ producerId, producerEpoch, baseSequence }: BatchSequence): SequenceVerdict {
    const rejected = this.#rejected.get(producerId);
    const deferred = rejected?.producerEpoch === producerEpoch ? rejected.deferredSequence : undefined;
    if (deferred === undefined || !isSequenceAfter(baseSequence, deferred)) {
      return rejection(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }
    return this.#defer(producerId, baseSequence);
  }

  /** @param rejected The earlier rejection in this producer epoch, of this batch or a later one. */
  #checkFirst(batch: LeaderBatch, rejected: RejectedProducer | undefined): SequenceVerdict {
    const { producerId, baseSequence, mayOvertake = false } = batch;
    if (baseSequence === 0 || !mayOvertake) return { kind: "append" };
    // The producer may have abandoned the earlier batch, or written it to another leader, so do not wait for it.
    // Require a retry instead: clients resend a batch only after all earlier ones have a response.
    const isRetry = baseSequence === rejected?.baseSequence;
    if (isRetry) return { kind: "append" };
    this.#noteRejected(batch);
    return this.#defer(producerId, baseSequence);
  }

  #defer(producerId: number, baseSequence: number): SequenceVerdict {
    this.#rejected.get(producerId)!.deferredSequence = baseSequence;
    return rejection(errorCodes.LEADER_NOT_AVAILABLE);
  }

  /** Call this when the node becomes the leader. Another leader may have accepted the batches that it had rejected. */
  reset(): void {
    this.#rejected.clear();
  }

  /** Records the outcome of any batch. The producer will resend a rejected one, whatever the reason. */
  decided(batch: BatchSequence, outcome: "appended" | "duplicate" | "refused"): void {
    if (outcome === "refused") this.#noteRejected(batch);
    else if (this.#rejected.size > 0) this.#rejected.delete(batch.producerId);
  }

  #noteRejected(batch: BatchSequence): void {
    const { producerId, producerEpoch, baseSequence } = batch;
    if (producerId === NO_PRODUCER_ID || this.#owner.replica.knowsProducer(producerId)) return;
    const known = this.#rejected.get(producerId);
    if (known !== undefined && !isResentBefore(batch, known)) return;
    this.#rejected.set(producerId, { producerEpoch, baseSequence });
    if (this.#rejected.size > REJECTED_MAX) this.#rejected.delete(this.#rejected.keys().next().value!);
  }
}

function rejection(error: number): SequenceVerdict {
  return { kind: "refused", error };
}
