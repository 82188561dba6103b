import { isSequenceAfter } from "../producers/sequences.ts";
import type { TransactionEnd } from "./transaction-end.ts";

/** Maximum number of pending verifications per partition. */
const VERIFICATIONS_MAX = 10_000;
const TRANSACTION_VERSION_2 = 2;
const EPOCH_MAX = 2 ** 15 - 1;

/** The token that a batch needs, together with the coordinator's confirmation, to open a transaction in a partition. */
export interface Verification {
  readonly producerId: number;
}

interface Pending extends Verification {
  producerEpoch: number;
  /** The lowest sequence that needed verification in this epoch. */
  lowestSequence: number;
}

interface VerifiedBatch {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
}

/**
 * Tracks transactions whose first batch is being verified with the coordinator.
 *
 * Invariant: a token is valid only if no marker has arrived since the coordinator was asked. Otherwise the confirmation
 * could be for the previous transaction, and the batch would open a hanging one (KIP-890, KAFKA-14402).
 */
export class Verifications {
  readonly #pending = new Map<number, Pending>();

  /** Returns the same token for a producer until its transaction opens or a marker arrives. */
  begin({ producerId, producerEpoch, baseSequence }: VerifiedBatch): Verification {
    const known = this.#pending.get(producerId);
    if (known === undefined) {
      const begun = { producerId, producerEpoch, lowestSequence: baseSequence };
      this.#pending.set(producerId, begun);
      if (this.#pending.size > VERIFICATIONS_MAX) this.#pending.delete(this.#pending.keys().next().value!);
      return begun;
    }
    const isEarlier = producerEpoch === known.producerEpoch && isSequenceAfter(known.lowestSequence, baseSequence);
    if (producerEpoch > known.producerEpoch || isEarlier) {
      Object.assign(known, { producerEpoch, lowestSequence: baseSequence });
    }
    return known;
  }

  /** Whether the token is still current. */
  isValid(producerId: number, verification: Verification | undefined): boolean {
    return verification !== undefined && this.#pending.get(producerId) === verification;
  }

  /** Whether an earlier batch is still unverified, so that the producer will resend it. */
  isOvertaking({ producerId, producerEpoch, baseSequence }: VerifiedBatch): boolean {
    const pending = this.#pending.get(producerId);
    return pending?.producerEpoch === producerEpoch && isSequenceAfter(baseSequence, pending.lowestSequence);
  }

  /** Called when the producer's transaction opens. */
  opened(producerId: number): void {
    if (this.#pending.size > 0) this.#pending.delete(producerId);
  }

  /**
   * Invalidates the token when a marker arrives. The version is unknown for replicated markers. From version 2 on, a
   * marker has a higher epoch than its transaction; if that is the epoch being verified, the token belongs to the next
   * transaction and stays valid.
   */
  ended(end: Pick<TransactionEnd, "producerId" | "producerEpoch"> & { readonly transactionVersion?: number }): void {
    const pending = this.#pending.get(end.producerId);
    if (pending === undefined) return;
    const { producerEpoch, transactionVersion = 0 } = end;
    const isOfNext =
      transactionVersion >= TRANSACTION_VERSION_2 &&
      pending.producerEpoch === producerEpoch &&
      producerEpoch < EPOCH_MAX;
    if (!isOfNext) this.#pending.delete(end.producerId);
  }
}
