import { errorCodes, NO_PRODUCER_ID } from "@chronik/kafka-protocol";
import type { LeaderBatch } from "../log/replica-state.ts";
import { type FormerProducers, isSequenceAfter } from "./former-producers.ts";
import type { SequenceVerdict } from "./producer-state.ts";

/** Maximum number of producers whose rejected batch a partition remembers. */
const REJECTED_MAX = 1000;
/** Maximum number of peer lookups per producer while some nodes do not respond. Clients retry after 100 ms or more. */
const LOOKUPS_MAX = 5;

export type BatchSequence = Pick<LeaderBatch, "producerId" | "producerEpoch" | "baseSequence">;

interface RejectedProducer {
  producerEpoch: number;
  /** The sequence of the earliest batch that is still expected. */
  baseSequence: number;
  /** Whether it has received UNKNOWN_PRODUCER_ID. */
  wasNotified: boolean;
  /** Number of peer lookups for this producer. */
  asked: number;
  isAsking: boolean;
  /** The last sequence that was rejected only to make the producer send it again. */
  deferredSequence?: number | undefined;
}

/** The partition that this node leads. */
export interface UnknownProducersOwner {
  readonly key: { readonly topicId: string; readonly partition: number };
  readonly topic: string;
  readonly replica: { readonly logEndOffset: number; knowsProducer(producerId: number): boolean };
}

/**
 * Decides which batch a leader accepts first from a producer that its log does not know (ADR 12).
 *
 * Invariants:
 * - No batch overtakes an earlier one of its producer that this leader has rejected, at any stage, or that another
 *   leader may still reject.
 * - A log that never held a record starts with sequence 0, or continues what the producer had acknowledged in a deleted
 *   topic of the same name. Any other sequence is accepted only on a retry after UNKNOWN_PRODUCER_ID.
 *
 * Clients react differently to rejections. The Java client starts a new epoch after OUT_OF_ORDER_SEQUENCE_NUMBER, and
 * after UNKNOWN_PRODUCER_ID with the log start offset. librdkafka fails fatally after the former, and after the latter
 * if the batch had failed before. KafkaJS never starts a new epoch.
 */
export class UnknownProducers {
  readonly #owner: UnknownProducersOwner;
  readonly #former: FormerProducers;
  readonly #rejected = new Map<number, RejectedProducer>();

  constructor(owner: UnknownProducersOwner, former: FormerProducers) {
    this.#owner = owner;
    this.#former = former;
  }

  /** Whether the leader may append this batch of a producer that the log does not know. */
  check(batch: LeaderBatch): SequenceVerdict {
    const { producerEpoch, baseSequence } = batch;
    const rejected = this.#rejected.get(batch.producerId);
    if (rejected === undefined || producerEpoch > rejected.producerEpoch) return this.#checkFirst(batch, undefined);
    if (producerEpoch < rejected.producerEpoch) return rejection(errorCodes.INVALID_PRODUCER_EPOCH);
    if (!isSequenceAfter(baseSequence, rejected.baseSequence)) return this.#checkFirst(batch, rejected);
    SIMULATION: globalThis.chronikSometimes?.("a batch is kept from overtaking one that must be retried");
    return rejected.isAsking ? this.#defer(batch.producerId, baseSequence) : this.rejectOutOfOrder(batch);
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
    const { producerId, producerEpoch, baseSequence } = batch;
    const { topic, key, replica } = this.#owner;
    const next = this.#former.next({ topic, partition: key.partition, producerId });
    const continues = next?.producerEpoch === producerEpoch && next.nextSequence === baseSequence;
    if (baseSequence === 0 || continues) return { kind: "append" };
    const isRetry = baseSequence === rejected?.baseSequence;
    if (replica.logEndOffset === 0) {
      if (isRetry && rejected.wasNotified) return { kind: "append" };
      return this.#ask(batch) ? this.#defer(producerId, baseSequence) : rejection(errorCodes.UNKNOWN_PRODUCER_ID);
    }
    // The producer's earlier records may have been deleted. But an earlier batch may also be in flight from another
    // leader, or was rejected as corrupt or too large, and will be resent. So require a retry: clients resend a batch
    // only after all earlier ones have a response.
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

  #noteRejected({ producerId, producerEpoch, baseSequence }: BatchSequence): void {
    if (producerId === NO_PRODUCER_ID || this.#owner.replica.knowsProducer(producerId)) return;
    const known = this.#rejected.get(producerId);
    if (known === undefined) {
      this.#rejected.set(producerId, { producerEpoch, baseSequence, wasNotified: false, asked: 0, isAsking: false });
      if (this.#rejected.size > REJECTED_MAX) this.#rejected.delete(this.#rejected.keys().next().value!);
      return;
    }
    const isEarlier = producerEpoch === known.producerEpoch && isSequenceAfter(known.baseSequence, baseSequence);
    if (producerEpoch > known.producerEpoch || isEarlier) {
      Object.assign(known, { producerEpoch, baseSequence, wasNotified: false, deferredSequence: undefined });
    }
  }

  /** Starts a peer lookup if the other nodes may know more. Returns whether one is in flight. */
  #ask(batch: LeaderBatch): boolean {
    this.#noteRejected(batch);
    const { producerId } = batch;
    const rejected = this.#rejected.get(producerId)!;
    if (rejected.isAsking) return true;
    const { topic, key } = this.#owner;
    rejected.isAsking =
      rejected.asked < LOOKUPS_MAX &&
      this.#former.ask({ topic, ...key, producerId }, (allResponded) => {
        rejected.isAsking = false;
        rejected.asked = allResponded ? LOOKUPS_MAX : rejected.asked + 1;
      });
    rejected.wasNotified = !rejected.isAsking;
    return rejected.isAsking;
  }
}

function rejection(error: number): SequenceVerdict {
  return { kind: "refused", error };
}
