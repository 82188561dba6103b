import {
  decodeEndTxnMarker,
  decodeRecords,
  isControlBatch,
  isTransactionalBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import type { StateSnapshot } from "@chronik/wal";
import type { CorruptRange } from "@chronik/wal/internal";
import { mayHoldMarker, SnapshotOutcomes } from "./snapshot-outcomes.ts";

/** A transaction that keeps records in a truncated log, but not its marker. */
export interface TruncatedTransaction {
  readonly producerId: number;
  /** The offset and leader epoch of its first remaining batch. */
  readonly offset: number;
  readonly leaderEpoch: number;
  /** `ongoing` if the log never had the marker, and `unknown` if the marker may be among the corrupt batches. */
  outcome: "commit" | "abort" | "ongoing" | "unknown";
}

/** Finds the transactions whose markers a truncation removes, and how they ended. */
export class TruncatedTransactions {
  readonly #kept: { readonly startOffset: number; readonly endOffset: number };
  readonly #snapshot: SnapshotOutcomes;
  readonly #open = new Map<number, TruncatedTransaction>();
  /** Producers whose transaction has only had empty batches so far. */
  readonly #emptied = new Set<number>();

  /**
   * @param kept The offsets that remain. None of them is corrupt.
   * @param snapshots The log's producer snapshots, newest first.
   */
  constructor(kept: { readonly startOffset: number; readonly endOffset: number }, snapshots: Iterable<StateSnapshot>) {
    this.#kept = kept;
    this.#snapshot = new SnapshotOutcomes(snapshots);
  }

  /** Must be called for every intact batch of the log, in order. */
  batch(bytes: Uint8Array): void {
    for (const { header } of readBatches(bytes)) {
      const { attributes, producerId, baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch } = header;
      const isEmpty = header.recordsCount === 0;
      if (!isTransactionalBatch(attributes) || (isEmpty && isControlBatch(attributes))) continue;
      if (baseOffset + lastOffsetDelta < this.#kept.startOffset) continue;
      const isKept = baseOffset < this.#kept.endOffset;
      const open = this.#open.get(producerId);
      if (!isControlBatch(attributes)) {
        // A batch that compaction has emptied still opens a transaction, but one with records is better evidence.
        if (!isKept || (open !== undefined && (isEmpty || !this.#emptied.has(producerId)))) continue;
        if (isEmpty) this.#emptied.add(producerId);
        else this.#emptied.delete(producerId);
        const end = this.#snapshot.endOf(header);
        const outcome = typeof end === "number" ? "abort" : (end ?? "ongoing");
        const offset = Math.max(baseOffset, this.#kept.startOffset);
        this.#open.set(producerId, { producerId, offset, leaderEpoch, outcome });
      } else if (isKept) {
        this.#open.delete(producerId);
      } else if (open?.outcome === "ongoing") {
        open.outcome = decodeEndTxnMarker(decodeRecords(bytes)[0]!)?.result ?? "unknown";
      }
    }
  }

  /** Must be called for every corrupt range, in order with {@link batch}. */
  corrupt(range: CorruptRange): void {
    // The snapshot has decided every transaction that ended before it.
    if (!mayHoldMarker(range) || range.endOffset <= this.#snapshot.endOffset) return;
    for (const open of this.#open.values()) if (open.outcome === "ongoing") open.outcome = "unknown";
  }

  /** Call it after the last batch. */
  finish(): readonly TruncatedTransaction[] {
    return [...this.#open.values()];
  }
}
