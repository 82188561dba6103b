import type { RemoteBatches } from "@chronik/broker/internal";
import { batchOf, endOffsetOf } from "@chronik/broker/internal";
import { readBatches } from "@chronik/kafka-protocol";
import { nextTurn, type Task } from "@chronik/wal/internal";
import type { Abort, Span } from "../bucket/chain.ts";
import { TransactionScan } from "../bucket/transactions.ts";

const BATCHES_PER_TURN = 2000;
/** The numbers that the index has for each batch. */
const END_POSITION = 0;
const END_OFFSET = 1;
const MAX_TIMESTAMP = 2;
const RECORDS = 3;
const COLUMNS = 4;

/** The batches of a span in memory, with an index. */
export class Block {
  /** Null once the block is evicted. */
  #bytes: Uint8Array | null;
  readonly #index: Float64Array;
  /** Includes the transactions whose abort markers are in the block, even if a span is clipped before them. */
  readonly #aborts: readonly Abort[];

  private constructor(bytes: Uint8Array, index: readonly number[], aborts: readonly Abort[]) {
    this.#bytes = bytes;
    this.#index = Float64Array.from(index);
    this.#aborts = aborts;
  }

  /** @param aborts Those with later markers, if the span by which the block is read does not list them. */
  static *decode(bytes: Uint8Array, aborts: readonly Abort[] = []): Task<Block> {
    const index: number[] = [];
    const scan = new TransactionScan();
    for (const { header, position } of readBatches(bytes)) {
      const end = position + header.sizeBytes;
      scan.add(header, bytes.subarray(position, end));
      index.push(end, endOffsetOf(header), header.maxTimestamp, header.recordsCount);
      if (index.length % (COLUMNS * BATCHES_PER_TURN) === 0) yield* nextTurn();
    }
    return new Block(bytes, index, [...scan.aborts, ...aborts]);
  }

  /** Returns a copy of all batches. */
  copy(): Uint8Array {
    return new Uint8Array(this.#bytes!);
  }

  /** Gives up the bytes. Later reads of batches return null. */
  evict(): Uint8Array {
    const bytes = this.#bytes!;
    this.#bytes = null;
    return bytes;
  }

  /** Returns the first offset of the span, from the given one on, that is not in an empty batch; or the span's end. */
  skipEmpty(span: Span, fromOffset: number): number {
    let offset = fromOffset;
    for (let batch = this.#batchAt(offset); offset < span.endOffset && this.#at(batch, RECORDS) === 0; batch++) {
      offset = this.#at(batch, END_OFFSET);
    }
    return Math.min(offset, span.endOffset);
  }

  /** The size of all batches. */
  get sizeBytes(): number {
    return this.#startOf(this.#count);
  }

  /** The block must not be evicted. */
  beginsBatchAt(offset: number): boolean {
    return batchOf(this.#bytes!.subarray(this.#startOf(this.#batchAt(offset)))).header.baseOffset === offset;
  }

  /** @param offset The offset after a batch's last record. */
  endsBatchAt(offset: number): boolean {
    return this.#at(this.#batchAt(offset - 1), END_OFFSET) === offset;
  }

  /** Returns the batches of a span from an offset on. Calls `onEnd` if a read returns the last one. */
  batchesFrom(span: Span, offset: number, onEnd: () => void): RemoteBatches {
    const first = this.#batchAt(offset);
    return {
      read: (bytesMax, endOffset) => {
        if (this.#bytes === null) return null;
        const start = this.#startOf(first);
        const fits = (batch: number) =>
          this.#at(batch, END_OFFSET) <= Math.min(endOffset, span.endOffset) &&
          this.#at(batch, END_POSITION) - start <= bytesMax;
        // An empty batch may reach beyond its span.
        let last = Math.min(this.#at(first, END_OFFSET), span.endOffset) <= endOffset ? first : first - 1;
        while (last >= first && last + 1 < this.#count && fits(last + 1)) last++;
        const batches = this.#copy(first, last);
        if (last >= first && this.#at(last, END_OFFSET) >= span.endOffset) onEnd();
        return batches;
      },
      abortedTransactions: (fromOffset, endOffset) =>
        [...this.#aborts, ...span.aborts]
          .filter(([, firstOffset, lastOffset]) => firstOffset < endOffset && lastOffset >= fromOffset)
          .map(([producerId, firstOffset, lastOffset]) => ({ producerId, firstOffset, lastOffset }))
          .sort((one, other) => one.firstOffset - other.firstOffset),
    };
  }

  /** Yields the batches that have offsets of a span and a maximum timestamp that `matches` accepts. */
  *search(span: Span, matches: (maxTimestamp: number) => boolean): Iterable<{ timestamp: number; bytes: Uint8Array }> {
    for (let batch = this.#batchAt(span.baseOffset); batch < this.#count; batch++) {
      const timestamp = this.#at(batch, MAX_TIMESTAMP);
      if (matches(timestamp)) yield { timestamp, bytes: this.#copy(batch, batch) };
      if (this.#at(batch, END_OFFSET) >= span.endOffset) return;
    }
  }

  /** Copies a range of batches, because eviction frees the memory of the block. */
  #copy(first: number, last: number): Uint8Array {
    return new Uint8Array(this.#bytes!.subarray(this.#startOf(first), this.#startOf(last + 1)));
  }

  get #count(): number {
    return this.#index.length / COLUMNS;
  }

  #at(batch: number, column: number): number {
    return this.#index[batch * COLUMNS + column]!;
  }

  #startOf(batch: number): number {
    return batch === 0 ? 0 : this.#at(batch - 1, END_POSITION);
  }

  /** The first batch that ends after the offset. */
  #batchAt(offset: number): number {
    let low = 0;
    let high = this.#count - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#at(middle, END_OFFSET) <= offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
