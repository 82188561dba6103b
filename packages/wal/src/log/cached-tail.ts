/*
 * Keeps the newest batches of logs in memory, so that readers at the end of a log need neither the file nor a checksum.
 * A follower's log verifies batches when they are appended, and a leader's relies on its caller for that.
 */
import { concatenate } from "../bytes.ts";
import type { BatchFrame, BufferOwner, Buffers } from "../ports.ts";
import { Fifo } from "./fifo.ts";
import { type PageCacheUse, RecentWrites } from "./recent-writes.ts";

/** Estimated heap memory of a cached batch, besides its bytes. */
const ENTRY_BYTES = 256;
/** An append that is larger than this share of the budget would evict too much of the other logs. */
const APPEND_SHARE_MAX = 1 / 4;
/** A log stops caching after this many appends without a read, because the copies are then wasted. */
const UNREAD_APPENDS_MAX = 16;

interface CachedBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** Total size of the batches that were cached before it. */
  readonly position: number;
  readonly bytes: Uint8Array;
}

/** The memory budget that the tails of a node share. The oldest append is evicted first. */
export class TailMemory {
  readonly bytesMax: number;
  readonly allocate: (sizeBytes: number) => Uint8Array;
  readonly buffers: Buffers | undefined;
  /** Counts the appends of all logs, cached or not. */
  readonly traffic: PageCacheUse;
  readonly #appends = new Fifo<{ readonly sizeBytes: number; readonly evict: () => void }>();
  #usedBytes = 0;

  constructor(bytesMax: number, allocate: (sizeBytes: number) => Uint8Array, buffers?: Buffers) {
    this.buffers = buffers;
    this.bytesMax = bytesMax;
    this.allocate = (sizeBytes) => allocate(sizeBytes).subarray(0, sizeBytes);
    this.traffic = { passedBytes: 0, keptBytes: bytesMax };
  }

  /** Accounts for an append. `evict` is called when it has to leave. */
  add(sizeBytes: number, evict: () => void): void {
    this.#appends.push({ sizeBytes, evict });
    this.#usedBytes += sizeBytes;
    while (this.#usedBytes > this.bytesMax) {
      const oldest = this.#appends.shift()!;
      this.#usedBytes -= oldest.sizeBytes;
      oldest.evict();
    }
  }
}

/**
 * The cached batches of one log. It caches only while a reader keeps up, so a log without readers costs nothing.
 *
 * Invariants:
 * - The batches are contiguous, and end where the log's segments end. Any other change of the segments must
 *   {@link clear} them.
 * - A reader's bytes never change, although a response may refer to them long after they are evicted. It either
 *   borrows a reused buffer or gets a copy.
 */
export class CachedTail {
  readonly #memory: TailMemory;
  /** Estimates which batches would still be cached if every log cached all of its appends. */
  readonly #recent: RecentWrites;
  #batches = new Fifo<CachedBatch>();
  #endPosition = 0;
  /** Appends that are still cached unless there is another read. */
  #appendsLeft = 0;
  /** Incremented by {@link clear}, after which the evictions of earlier appends have nothing to remove. */
  #generation = 0;

  constructor(memory: TailMemory, endOffset: number) {
    this.#memory = memory;
    this.#recent = new RecentWrites(memory.traffic, endOffset);
  }

  /**
   * Records that a reader has read from `offset` to the end in the file. Caching starts only if it would have served
   * that read: a reader that polls rarely would find its batches evicted every time.
   */
  readerCaughtUp(offset: number): void {
    if (offset >= this.#recent.startOffset) this.#appendsLeft = UNREAD_APPENDS_MAX;
  }

  /** Copies appended batches, whose bytes are the concatenation of `buffers`. */
  append(frames: readonly BatchFrame[], buffers: readonly Uint8Array[]): void {
    const costBytes = frames.reduce((sum, { sizeBytes }) => sum + sizeBytes + ENTRY_BYTES, 0);
    this.#recent.append(frames[0]!.baseOffset, costBytes);
    if (this.#appendsLeft === 0 || costBytes > this.#memory.bytesMax * APPEND_SHARE_MAX) return this.clear();
    this.#appendsLeft--;
    const pool = this.#memory.buffers;
    const owner = pool !== undefined && costBytes >= pool.bytesMin ? pool.owner() : undefined;
    const copy = concatenate(buffers, this.#allocator(owner));
    let at = 0;
    for (const { baseOffset, lastOffset, sizeBytes } of frames) {
      const bytes = copy.subarray(at, at + sizeBytes);
      this.#batches.push({ baseOffset, lastOffset, position: this.#endPosition + at, bytes });
      at += sizeBytes;
    }
    this.#endPosition += at;
    this.#memory.add(costBytes, this.#eviction(frames.length, owner));
  }

  has(offset: number): boolean {
    return this.#indexOf(offset) >= 0;
  }

  /** Returns whole batches as a read of the segments would, or null if the batch with `offset` is not cached. */
  read(offset: number, endOffset: number, bytesMax: number, owner?: BufferOwner): Uint8Array | null {
    const batches = this.#batches;
    const first = this.#indexOf(offset);
    if (first < 0) return null;
    SIMULATION: globalThis.chronikSometimes?.("a read is served from the cached tail");
    this.#appendsLeft = UNREAD_APPENDS_MAX;
    const parts: Uint8Array[] = [];
    let sizeBytes = 0;
    for (let index = first; index < batches.length; index++) {
      const { lastOffset, bytes } = batches.peek(index)!;
      if (lastOffset >= endOffset || (index > first && sizeBytes + bytes.length > bytesMax)) break;
      parts.push(bytes);
      sizeBytes += bytes.length;
    }
    const { buffer, byteOffset } = batches.peek(first)!.bytes;
    // A small part must not keep a large buffer in memory, because a response accounts only for its own size.
    const isView = parts.at(-1)?.buffer === buffer && 2 * sizeBytes >= buffer.byteLength;
    if (isView) {
      const view = new Uint8Array(buffer, byteOffset, sizeBytes);
      if (this.#memory.buffers?.isReused(view) !== true || owner?.borrow(view)) return view;
    }
    return concatenate(parts, this.#allocator(owner));
  }

  /** Returns the size from the batch with `offset` up to the one with `endOffset`, or null if it is not cached. */
  sizeBetween(offset: number, endOffset: number): number | null {
    const first = this.#indexOf(offset);
    if (first < 0) return null;
    const end = this.#indexOf(endOffset);
    return (end < 0 ? this.#endPosition : this.#batches.peek(end)!.position) - this.#batches.peek(first)!.position;
  }

  clear(): void {
    if (this.#batches.length === 0) return;
    this.#batches = new Fifo();
    this.#generation++;
  }

  #allocator(owner: BufferOwner | undefined): (sizeBytes: number) => Uint8Array {
    return owner === undefined ? this.#memory.allocate : (sizeBytes) => owner.allocate(sizeBytes);
  }

  /** A separate method, so that the function does not keep the appended buffers alive through its scope. */
  #eviction(count: number, owner: BufferOwner | undefined): () => void {
    const generation = this.#generation;
    return () => {
      owner?.release();
      if (generation !== this.#generation) return;
      for (let left = count; left > 0; left--) this.#batches.shift();
    };
  }

  /** Returns the index of the batch that contains `offset`, or −1. */
  #indexOf(offset: number): number {
    const batches = this.#batches;
    let low = 0;
    let high = batches.length - 1;
    if (high < 0 || offset < batches.peek()!.baseOffset || offset > batches.peek(high)!.lastOffset) return -1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (batches.peek(middle)!.lastOffset < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
