import { type BatchHeader, isControlBatch, isTransactionalBatch } from "@chronik/kafka-protocol";
import type { ReplicaState } from "../replica/log/replica-state.ts";
import { type CleaningRules, cleanBatch, cleanMarker, withoutRecords } from "./batch-cleaner.ts";

/**
 * Tracks transactions during a compaction pass. The pass runs from the log start to at most the last stable offset, so
 * every transaction it sees is complete.
 *
 * Invariant: a marker is kept while any batch of its transaction remains, even an empty one. Otherwise readers would
 * consider the transaction open.
 */
export class CleanedTransactions {
  readonly #replica: Pick<ReplicaState, "abortedTransactions" | "retainAborted">;
  /** Producers that have a batch since their last marker. */
  readonly #written = new Set<number>();
  /** Offsets of the abort markers kept since the last {@link retain}. */
  #markers = new Set<number>();

  constructor(replica: Pick<ReplicaState, "abortedTransactions" | "retainAborted">) {
    this.#replica = replica;
  }

  /** Whether the batch belongs to an aborted transaction. */
  isAborted({ attributes, producerId, baseOffset }: BatchHeader): boolean {
    if (!isTransactionalBatch(attributes) || isControlBatch(attributes)) return false;
    return this.#aborted(baseOffset).some((one) => one.producerId === producerId);
  }

  /** Cleans a batch. The result has the same meaning as that of {@link cleanBatch}. */
  clean(batch: Uint8Array, header: BatchHeader, rules: CleaningRules): Uint8Array | null {
    if (this.isAborted(header)) return withoutRecords(batch, header, rules);
    if (!isControlBatch(header.attributes)) return cleanBatch(batch, header, rules);
    return cleanMarker(batch, header, { ...rules, hasBatches: this.#written.has(header.producerId) });
  }

  /** Records whether any part of a batch was kept. Must be called for every batch, in offset order. */
  cleaned({ attributes, producerId, baseOffset }: BatchHeader, stays: boolean): void {
    if (!isTransactionalBatch(attributes)) return;
    if (!isControlBatch(attributes)) {
      if (stays) this.#written.add(producerId);
      return;
    }
    if (!stays) {
      SIMULATION: globalThis.chronikSometimes?.("compaction removes a transaction marker");
    }
    this.#written.delete(producerId);
    if (stays && this.#aborted(baseOffset).some(({ lastOffset }) => lastOffset === baseOffset)) {
      this.#markers.add(baseOffset);
    }
  }

  /** Called once the cleaned range is committed. Forgets aborted transactions whose marker was removed. */
  retain(fromOffset: number, endOffset: number): void {
    this.#replica.retainAborted({ fromOffset, endOffset }, this.#markers);
    this.#markers = new Set();
  }

  /** Aborted transactions that are open at this offset or end at it. */
  #aborted(offset: number) {
    return this.#replica.abortedTransactions(offset, offset + 1);
  }
}
