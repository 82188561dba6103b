import {
  ABORTED_NUMBERS,
  decodeTransactionSnapshot,
  ENDED_NUMBERS,
  encodeTransactionSnapshot,
} from "@chronik/kafka-protocol/internal";
import { NumberRows } from "./number-rows.ts";

/** A transaction whose records consumers with `isolation.level=read_committed` must not see. */
export interface AbortedTransaction {
  readonly producerId: number;
  /** Its first record in the partition. */
  readonly firstOffset: number;
  /** Its marker. */
  readonly lastOffset: number;
}

/** Columns of the aborted transactions. */
const PRODUCER = 0;
const ABORTED_FIRST = 1;
const ABORTED_LAST = 2;
const STABLE_END = 3;
/** Columns of the transactions whose marker is not known to be committed. */
const ENDED_FIRST = 0;
const ENDED_LAST = 1;

/**
 * The transaction index of one log: open transactions, those with an uncommitted marker, and aborted ones.
 *
 * Invariants:
 * - It is a function of the log's batches, so it is the same on all replicas. The high watermark only determines what
 *   may be forgotten.
 * - A transaction holds back the last stable offset until the high watermark passes its marker, which another leader
 *   may lack.
 */
export class LogTransactions {
  /** First offset by producer. Transactions begin at the log end, so insertion order is offset order. */
  readonly #open = new Map<number, number>();
  #firstOpen = Number.POSITIVE_INFINITY;
  /** Sorted by marker and by first offset. A transaction that encloses an earlier one replaces its row. */
  readonly #ended = new NumberRows(ENDED_NUMBERS);
  /** Sorted by marker offset. */
  readonly #aborted = new NumberRows(ABORTED_NUMBERS);
  #highWatermark = 0;

  /** The first offset of a transaction that is open or whose marker is uncommitted; `Infinity` if there is none. */
  get firstUnstableOffset(): number {
    const firstEnded = this.#ended.length > 0 ? this.#ended.at(0, ENDED_FIRST) : Number.POSITIVE_INFINITY;
    return Math.min(this.#firstOpen, firstEnded);
  }

  /** The first offset of the oldest open transaction; `Infinity` if there is none. */
  get firstOpenOffset(): number {
    return this.#firstOpen;
  }

  /** The first offset of the producer's open transaction, if any. */
  openSince(producerId: number): number | undefined {
    return this.#open.get(producerId);
  }

  /** The producers that have an open transaction. */
  get openProducers(): Iterable<number> {
    return this.#open.keys();
  }

  /** Records a transactional write, which opens a transaction if the producer has none. */
  written(producerId: number, offset: number): void {
    if (this.#open.has(producerId)) return;
    this.#open.set(producerId, offset);
    this.#firstOpen = Math.min(this.#firstOpen, offset);
  }

  /** Records a marker. Does nothing if the producer has no open transaction. */
  ended(producerId: number, offset: number, result: "commit" | "abort"): void {
    const firstOffset = this.#open.get(producerId);
    if (firstOffset === undefined) return;
    this.forgetOpen(producerId);
    if (offset >= this.#highWatermark) this.#awaitCommit(firstOffset, offset);
    if (result === "abort") this.#aborted.push(producerId, firstOffset, offset, Math.min(this.#firstOpen, offset + 1));
  }

  /** Forgets the producer's open transaction, without recording a result. */
  forgetOpen(producerId: number): void {
    const firstOffset = this.#open.get(producerId);
    this.#open.delete(producerId);
    if (firstOffset === this.#firstOpen) this.#firstOpen = this.#open.values().next().value ?? Number.POSITIVE_INFINITY;
  }

  /** Forgets ended transactions below the high watermark, whose markers every possible leader has. */
  committed(highWatermark: number): void {
    this.#highWatermark = highWatermark;
    let count = 0;
    while (count < this.#ended.length && this.#ended.at(count, ENDED_LAST) < highWatermark) count++;
    if (count > 0) this.#ended.dropFirst(count);
  }

  /** Aborted transactions that may have records in `[fromOffset, endOffset)`, by their first offsets. */
  aborted(fromOffset: number, endOffset: number): AbortedTransaction[] {
    const found: AbortedTransaction[] = [];
    for (let row = this.#firstAbortedAfter(fromOffset); row < this.#aborted.length; row++) {
      const firstOffset = this.#aborted.at(row, ABORTED_FIRST);
      const lastOffset = this.#aborted.at(row, ABORTED_LAST);
      if (firstOffset < endOffset) found.push({ producerId: this.#aborted.at(row, PRODUCER), firstOffset, lastOffset });
      // All transactions that ended later began at or after that offset.
      if (this.#aborted.at(row, STABLE_END) >= endOffset) break;
    }
    return found.sort((left, right) => left.firstOffset - right.firstOffset);
  }

  /** Forgets aborted transactions below the log start offset. */
  startsAt(logStartOffset: number): void {
    if (this.#aborted.length === 0 || this.#aborted.at(0, ABORTED_LAST) >= logStartOffset) return;
    this.#aborted.dropFirst(this.#firstAbortedAfter(logStartOffset));
  }

  /** Forgets the aborted transactions that ended in the range, except those with the given marker offsets. */
  retainAborted(
    { fromOffset, endOffset }: { readonly fromOffset: number; readonly endOffset: number },
    markers: ReadonlySet<number>,
  ): void {
    const from = this.#firstAbortedAfter(fromOffset);
    const to = this.#firstAbortedAfter(endOffset);
    if (to - from === markers.size) return;
    this.#aborted.filter((row) => row < from || row >= to || markers.has(this.#aborted.at(row, ABORTED_LAST)));
  }

  clear(): void {
    this.#open.clear();
    this.#firstOpen = Number.POSITIVE_INFINITY;
    this.#ended.clear();
    this.#aborted.clear();
  }

  /** Encodes all but the open transactions, which are stored with their producers. Empty if there are none. */
  encode(): Uint8Array {
    if (this.#ended.length === 0 && this.#aborted.length === 0) return new Uint8Array(0);
    return encodeTransactionSnapshot({ aborted: this.#aborted.toNumbers(), ended: this.#ended.toNumbers() });
  }

  /**
   * Restores the result of {@link encode}.
   *
   * @param open Producers and the first offsets of their open transactions, in any order.
   * @throws ProtocolError if the bytes are invalid; the state is then unchanged.
   */
  restore(bytes: Uint8Array, open: readonly (readonly [producerId: number, firstOffset: number])[]): void {
    const { aborted, ended } = bytes.length > 0 ? decodeTransactionSnapshot(bytes) : NOTHING;
    this.clear();
    for (const [producerId, offset] of open.toSorted(([, left], [, right]) => left - right)) {
      this.written(producerId, offset);
    }
    this.#aborted.load(aborted);
    this.#ended.load(ended);
    this.committed(this.#highWatermark);
  }

  #awaitCommit(firstOffset: number, lastOffset: number): void {
    while (this.#ended.length > 0 && this.#ended.at(this.#ended.length - 1, ENDED_FIRST) >= firstOffset) {
      this.#ended.dropLast();
    }
    this.#ended.push(firstOffset, lastOffset);
  }

  /** The first row whose marker is not below the offset. */
  #firstAbortedAfter(offset: number): number {
    let low = 0;
    let high = this.#aborted.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#aborted.at(middle, ABORTED_LAST) < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

const NOTHING = { aborted: new Float64Array(0), ended: new Float64Array(0) };
