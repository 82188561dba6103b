import { type BatchHeader, isControlBatch, isTransactionalBatch } from "./batch-header.ts";

/** Identifies the batches of aborted transactions. Call `has` with each batch of a fetch response, in order. */
export class AbortedTransactions {
  readonly #pending: { readonly producerId: number; readonly firstOffset: number }[];
  /** Producers with an aborted transaction open at the current log position. */
  readonly #producers = new Set<number>();

  /** @param aborted The aborted transactions listed in the fetch response. */
  constructor(aborted: readonly { readonly producerId: number; readonly firstOffset: number }[]) {
    this.#pending = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  }

  has({ attributes, producerId, baseOffset, lastOffsetDelta }: BatchHeader): boolean {
    while (this.#pending.length > 0 && this.#pending[0]!.firstOffset <= baseOffset + lastOffsetDelta) {
      this.#producers.add(this.#pending.shift()!.producerId);
    }
    // The marker that ends the transaction.
    if (isControlBatch(attributes)) this.#producers.delete(producerId);
    return isTransactionalBatch(attributes) && this.#producers.has(producerId);
  }
}
