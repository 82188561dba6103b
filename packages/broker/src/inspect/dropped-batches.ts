import {
  type BatchHeader,
  decodeEndTxnMarker,
  decodeRecords,
  encodeEndTxnMarker,
  isControlBatch,
  isTransactionalBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import type { EpochStart, StateSnapshot } from "@chronik/wal";
import type { CorruptRange } from "@chronik/wal/internal";
import { emptyBatch } from "../partitions/index.ts";
import { concat } from "../peers/index.ts";
import { mayHoldMarker, SnapshotOutcomes } from "./snapshot-outcomes.ts";

/** The last intact batch of a transaction whose marker has not been seen yet. */
interface Unended {
  readonly header: BatchHeader;
  /** How the transaction ended according to the snapshot: the offset of its abort marker, `commit`, or unknown. */
  readonly end: number | "commit" | null;
  /** The corrupt ranges since the batch that may hold a marker. */
  readonly ranges: CorruptRange[];
}

/** A transaction marker that was among the corrupt batches, and is written again. */
export interface RestoredMarker {
  readonly offset: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly timestamp: number;
  readonly result: "commit" | "abort";
}

/** A marker of unknown result that the corrupt range at this offset may hold. */
export interface UndecidedMarker {
  readonly offset: number;
  readonly producerId: number;
}

/**
 * Builds the batches that take the place of corrupt ones. They are empty, except for transaction markers. Without its
 * marker, a transaction would stay open forever or would end as the producer's next one does, which could make
 * aborted records visible. The producer snapshot still knows how each transaction ended.
 */
export class DroppedBatches {
  readonly #epochs: readonly EpochStart[];
  readonly #logStartOffset: number;
  readonly #snapshot: SnapshotOutcomes;
  /** By producer, according to the snapshot. */
  readonly #producerEpochs: ReadonlyMap<number, number>;
  /** The largest timestamp of the intact batches so far. */
  #timestamp = -1;
  readonly #unended = new Map<number, Unended>();
  /** Committed transactions that need a marker. Its offset is unknown, and any in their ranges will do. */
  readonly #commits: Unended[] = [];
  readonly #markers = new Map<number, RestoredMarker>();
  readonly #undecided: UndecidedMarker[] = [];

  /** @param snapshots The log's producer snapshots, newest first. */
  constructor(epochs: readonly EpochStart[], logStartOffset: number, snapshots: Iterable<StateSnapshot>) {
    this.#logStartOffset = logStartOffset;
    this.#epochs = epochs;
    this.#snapshot = new SnapshotOutcomes(snapshots);
    const active = this.#snapshot.producers.active();
    this.#producerEpochs = new Map(active.map((each) => [each.producerId, each.producerEpoch]));
  }

  /** Must be called for every intact batch of the log, in order. */
  batch(bytes: Uint8Array): void {
    for (const { header } of readBatches(bytes)) {
      this.#timestamp = Math.max(this.#timestamp, header.maxTimestamp);
      if (!isTransactionalBatch(header.attributes) || header.recordsCount === 0) continue;
      const previous = this.#unended.get(header.producerId);
      const next = isControlBatch(header.attributes) ? null : { header, end: this.#snapshot.endOf(header), ranges: [] };
      const end = next === null ? decodeEndTxnMarker(decodeRecords(bytes)[0]!)?.result : next.end;
      // Two committed transactions in a row can share the second marker.
      if (previous?.end === "commit" && end !== "commit") this.#commits.push(previous);
      if (next === null) this.#unended.delete(header.producerId);
      else this.#unended.set(header.producerId, next);
    }
  }

  /** Must be called for every corrupt range, in order with {@link batch}. */
  corrupt(range: CorruptRange): void {
    if (!mayHoldMarker(range)) return;
    // A node ignores batches and snapshots below the log start offset, so it knows of no transaction that is open here.
    const isDeleted = Math.max(range.offset, this.#snapshot.endOffset) < this.#logStartOffset;
    for (const [producerId, unended] of this.#unended) {
      const { end } = unended;
      // The snapshot forgets aborts below the log start offset, so they look like commits. Neither needs a marker:
      // the transaction has ended, and its records so far are deleted.
      if (end === "commit" && range.offset < this.#logStartOffset) this.#unended.delete(producerId);
      else if (end === "commit") unended.ranges.push(range);
      else if (end === null && range.endOffset > this.#snapshot.endOffset && !isDeleted) {
        this.#undecided.push({ offset: range.offset, producerId });
      }
    }
    // Also if no record of the transaction remains: fetches still list it, and a consumer then skips the producer's
    // records until it reads an abort marker.
    const { transactions } = this.#snapshot.producers;
    for (const { producerId, lastOffset } of transactions.aborted(range.offset, range.endOffset)) {
      if (lastOffset >= range.endOffset) continue;
      const unended = this.#unended.get(producerId);
      if (unended?.end === "commit") this.#commits.push(unended);
      this.#unended.delete(producerId);
      const producerEpoch = this.#producerEpochs.get(producerId) ?? 0;
      const header = unended?.header ?? { producerId, producerEpoch, maxTimestamp: this.#timestamp };
      this.#restore(header, lastOffset, "abort");
    }
  }

  /**
   * Call it once, after the last batch.
   *
   * @returns The markers to write, and those that may be lost although their result is unknown, in log order.
   */
  finish(): { readonly markers: readonly RestoredMarker[]; readonly undecided: readonly UndecidedMarker[] } {
    for (const { header, end, ranges } of [...this.#commits, ...this.#unended.values()]) {
      if (end !== "commit" || ranges.length === 0) continue;
      const offset = ranges.map((range) => this.#unusedOffset(range)).find((unused) => unused !== undefined);
      if (offset === undefined) this.#undecided.push({ offset: ranges[0]!.offset, producerId: header.producerId });
      else this.#restore(header, offset, "commit");
    }
    const undecided = this.#undecided.toSorted((left, right) => left.offset - right.offset);
    return { markers: [...this.#markers.values()], undecided };
  }

  /** Returns batches for exactly the offsets of the range, each in the leader epoch of its offsets. */
  fill({ offset: firstOffset, endOffset }: CorruptRange): Uint8Array {
    const boundaries = [
      ...this.#epochs.map(({ startOffset }) => startOffset),
      ...[...this.#markers.keys()].flatMap((offset) => [offset, offset + 1]),
    ].filter((offset) => offset > firstOffset && offset < endOffset);
    const starts = [firstOffset, ...new Set(boundaries)].sort((left, right) => left - right);
    const batches = starts.map((baseOffset, at) => {
      const lastOffset = (starts[at + 1] ?? endOffset) - 1;
      // The epochs of deleted offsets are not known, and not checked.
      const leaderEpoch = this.#epochs.findLast(({ startOffset }) => startOffset <= baseOffset)?.epoch ?? 0;
      const marker = this.#markers.get(baseOffset);
      if (marker === undefined) return emptyBatch({ baseOffset, lastOffset, leaderEpoch });
      return encodeEndTxnMarker({ ...marker, coordinatorEpoch: 0, baseOffset, partitionLeaderEpoch: leaderEpoch });
    });
    return concat(batches);
  }

  #restore(
    header: Pick<BatchHeader, "producerId" | "producerEpoch" | "maxTimestamp">,
    offset: number,
    result: RestoredMarker["result"],
  ): void {
    const { producerId, producerEpoch, maxTimestamp: timestamp } = header;
    this.#markers.set(offset, { offset, producerId, producerEpoch, timestamp, result });
  }

  #unusedOffset(range: CorruptRange): number | undefined {
    let { offset } = range;
    while (this.#markers.has(offset)) offset++;
    return offset < range.endOffset ? offset : undefined;
  }
}
