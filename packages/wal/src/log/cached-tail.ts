/*
 * Keeps the newest batches of logs in memory, so that readers at the end of a log share one copy. The batches were
 * verified when they arrived and never come from a file, so they are not verified again.
 */
import type { BatchFrame } from "../ports.ts";
import { Fifo } from "./fifo.ts";

/** Estimated heap memory of a cached batch, besides its bytes. */
const ENTRY_BYTES = 256;
/** An append that is larger than this share of the budget would evict too much of the other logs. */
const APPEND_SHARE_MAX = 1 / 4;
/** A log stops caching after this many appends without a read, because the copies are then wasted. */
const UNREAD_APPENDS_MAX = 16;

interface CachedBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly bytes: Uint8Array;
}

/** The memory budget that the tails of a node share. The oldest append is evicted first. */
export class TailMemory {
  readonly bytesMax: number;
  readonly allocate: (sizeBytes: number) => Uint8Array;
  readonly #appends = new Fifo<{ readonly sizeBytes: number; readonly evict: () => void }>();
  #usedBytes = 0;

  constructor(bytesMax: number, allocate: (sizeBytes: number) => Uint8Array) {
    this.bytesMax = bytesMax;
    this.allocate = allocate;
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
 * - Their bytes never change, because a response may refer to them long after they are evicted.
 */
export class CachedTail {
  readonly #memory: TailMemory;
  #batches = new Fifo<CachedBatch>();
  /** Appends that are still cached unless there is another read. */
  #appendsLeft = 0;
  /** Incremented by {@link clear}, after which the evictions of earlier appends have nothing to remove. */
  #generation = 0;

  constructor(memory: TailMemory) {
    this.#memory = memory;
  }

  /** Records that a reader has caught up, and will probably read the next append. */
  readerCaughtUp(): void {
    this.#appendsLeft = UNREAD_APPENDS_MAX;
  }

  /** Copies appended batches, whose bytes are the concatenation of `buffers`. */
  append(frames: readonly BatchFrame[], buffers: readonly Uint8Array[]): void {
    if (this.#appendsLeft === 0) return this.clear();
    this.#appendsLeft--;
    const costBytes = frames.reduce((sum, { sizeBytes }) => sum + sizeBytes + ENTRY_BYTES, 0);
    if (costBytes > this.#memory.bytesMax * APPEND_SHARE_MAX) return this.clear();
    const copy = this.#join(buffers);
    let position = 0;
    for (const { baseOffset, lastOffset, sizeBytes } of frames) {
      this.#batches.push({ baseOffset, lastOffset, bytes: copy.subarray(position, position + sizeBytes) });
      position += sizeBytes;
    }
    this.#memory.add(costBytes, this.#eviction(frames.length));
  }

  /** Returns whole batches as a read of the segments would, or null if the batch with `offset` is not cached. */
  read(offset: number, endOffset: number, bytesMax: number): Uint8Array | null {
    const batches = this.#batches;
    const first = this.#indexOf(offset);
    if (first < 0) return null;
    SIMULATION: globalThis.chronikSometimes?.("a read is served from the cached tail");
    this.readerCaughtUp();
    const parts: Uint8Array[] = [];
    let sizeBytes = 0;
    for (let index = first; index < batches.length; index++) {
      const { lastOffset, bytes } = batches.peek(index)!;
      sizeBytes += bytes.length;
      if (lastOffset >= endOffset || (index > first && sizeBytes > bytesMax)) break;
      parts.push(bytes);
    }
    return parts.length === 1 ? parts[0]! : this.#join(parts);
  }

  clear(): void {
    if (this.#batches.length === 0) return;
    this.#batches = new Fifo();
    this.#generation++;
  }

  /** A separate method, so that the function does not keep the appended buffers alive through its scope. */
  #eviction(count: number): () => void {
    const generation = this.#generation;
    return () => {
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

  #join(parts: readonly Uint8Array[]): Uint8Array {
    const sizeBytes = parts.reduce((sum, { length }) => sum + length, 0);
    const whole = this.#memory.allocate(sizeBytes).subarray(0, sizeBytes);
    let position = 0;
    for (const part of parts) {
      whole.set(part, position);
      position += part.length;
    }
    return whole;
  }
}
