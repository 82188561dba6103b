import type { BatchHeader } from "@chronik/kafka-protocol";
import type { StateSnapshot } from "@chronik/wal";
import type { CorruptRange } from "@chronik/wal/internal";
import { ProducerStates } from "../partitions/index.ts";

/** Every transaction marker has this size. */
const MARKER_BYTES = 78;

/** How the transactions of a log ended according to its newest valid producer snapshot. */
export class SnapshotOutcomes {
  readonly producers = new ProducerStates();
  /** −1 if no snapshot is valid. */
  readonly endOffset: number = -1;

  /** @param snapshots The log's producer snapshots, newest first. */
  constructor(snapshots: Iterable<StateSnapshot>) {
    for (const snapshot of snapshots) {
      if (!this.producers.restore(snapshot)) continue;
      this.endOffset = snapshot.endOffset;
      break;
    }
  }

  /** Returns the offset of the abort marker of the batch's transaction, `commit`, or null if it had not ended. */
  endOf({ producerId, baseOffset }: BatchHeader): number | "commit" | null {
    const { transactions } = this.producers;
    const openSince = transactions.openSince(producerId) ?? this.endOffset;
    if (baseOffset >= openSince) return null;
    const aborted = transactions.aborted(baseOffset, baseOffset + 1).find((one) => one.producerId === producerId);
    return aborted?.lastOffset ?? "commit";
  }
}

export function mayHoldMarker(range: CorruptRange & { readonly smallestBatchBytes?: number | null }): boolean {
  // One offset is one batch, whatever its header says.
  const isOneBatch = range.endOffset - range.offset === 1;
  const smallestBytes = isOneBatch ? range.endPosition - range.position : (range.smallestBatchBytes ?? 0);
  return smallestBytes <= MARKER_BYTES;
}
