import { encodeBatch } from "@chronik/kafka-protocol";
import type { AbortedTransaction } from "../../../partitions/replica/transactions/log-transactions.ts";
import type { ReadBatches } from "../select-records.ts";

/**
 * A range of a log. `removed` has no batch at all, and `emptied` a batch without records. `kept` lists the offset
 * deltas that compaction has left in the batch.
 */
export type Span = readonly [
  kind: "data" | "committed" | "aborted" | "marker" | "emptied" | "removed",
  size: number,
  kept?: readonly number[],
];

/** A log that starts at offset 0, and returns all batches from an offset on. */
export class SpanLog {
  readonly endOffset: number = 0;
  readonly #batches: { readonly endOffset: number; readonly bytes: Uint8Array }[] = [];
  readonly #aborted: AbortedTransaction[] = [];

  constructor(spans: readonly Span[]) {
    for (const [kind, size, kept] of spans) {
      const baseOffset = this.endOffset;
      this.endOffset += size;
      if (kind === "removed") continue;
      if (kind === "aborted")
        this.#aborted.push({ producerId: 7, firstOffset: baseOffset, lastOffset: baseOffset + 1 });
      const records = (kept ?? [...new Array(kind === "emptied" ? 0 : size).keys()]).map((offsetDelta) => {
        return { offsetDelta, timestamp: 1, key: null, value: null };
      });
      const producer = { producerId: 7, producerEpoch: 0, transactional: kind !== "data", control: kind === "marker" };
      const bytes = encodeBatch({ baseOffset, records, lastOffsetDelta: size - 1, ...producer });
      this.#batches.push({ endOffset: this.endOffset, bytes });
    }
  }

  read(offset: number, batchesMax = Infinity): ReadBatches {
    const batches = this.#batches.filter(({ endOffset }) => endOffset > offset).slice(0, batchesMax);
    return { offset, bytes: Buffer.concat(batches.map(({ bytes }) => bytes)), aborted: this.#aborted };
  }
}
