import { type BatchHeader, isControlBatch, isTransactionalBatch } from "@chronik/kafka-protocol";

/** Identifies the batches of aborted transactions. Call `has` with each batch of a fetch response, in order. */
export class AbortedTransactions {
  readonly #toCome: { readonly producerId: number; readonly firstOffset: number }[];
  /** Producers with an aborted transaction open at the current log position. */
  readonly #producers = new Set<number>();

  /** @param aborted The aborted transactions listed in the fetch response. */
  constructor(aborted: readonly { readonly producerId: number; readonly firstOffset: number }[]) {
    this.#toCome = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  }

  has({ attributes, producerId, baseOffset, lastOffsetDelta }: BatchHeader): boolean {
    while (this.#toCome.length > 0 && this.#toCome[0]!.firstOffset <= baseOffset + lastOffsetDelta) {
      this.#producers.add(this.#toCome.shift()!.producerId);
    }
    // The marker that ends the transaction.
    if (isControlBatch(attributes)) this.#producers.delete(producerId);
    return isTransactionalBatch(attributes) && this.#producers.has(producerId);
  }
}
