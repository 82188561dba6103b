/*
 * Reuses large buffers. V8 starts a full garbage collection whenever array buffers have grown by 64 MiB, so a buffer
 * per request would make a busy node collect all the time (ADR 63).
 */
import { assert } from "./errors.ts";
import type { BufferOwner, Buffers, Timers } from "./ports.ts";

/** Minimum size of a reused buffer. Smaller ones add up too slowly to cause many full collections. */
const BYTES_MIN = 8 * 1024;
/** Larger buffers are rare, and one of them would take much of the pool. */
const BYTES_MAX = 16 * 1024 * 1024;
const FREE_BYTES_MAX = 64 * 1024 * 1024;
const TRIM_INTERVAL_MS = 10_000;
/** Fills released buffers in the tests and the simulator, so that a late reader cannot pass by luck. */
const POISON = 0xdb;

export interface BufferPoolOptions {
  /** Returns a possibly uninitialized view of a whole new buffer. Default: `new Uint8Array`. */
  readonly allocate?: (sizeBytes: number) => Uint8Array;
  /** Frees a buffer that the pool drops. Default: the garbage collector frees it. */
  readonly free?: (buffer: ArrayBufferLike) => void;
  /** Default: free buffers are kept for as long as the pool is. */
  readonly timers?: { set(...args: Parameters<Timers["set"]>): unknown };
  /** Smaller buffers are not reused. Default 8 KiB. */
  readonly bytesMin?: number;
  /** Maximum total size of the buffers that wait for reuse. Default 64 MiB. */
  readonly freeBytesMax?: number;
  /** A free buffer is dropped after one to two such intervals without use. Default 10 s. */
  readonly trimIntervalMs?: number;
}

/** The free buffers of one size. */
interface FreeList {
  /** The last one is used next, because it is the most likely to be in the CPU's cache. */
  readonly buffers: ArrayBufferLike[];
  /** Number of buffers at the start that have not been used since the last trim. */
  unusedCount: number;
}

/**
 * Invariants:
 * - A buffer is reused only after its owner and every borrower have released it. One that is never released is
 *   ordinary garbage, so a failure path may simply forget it.
 * - An owner releases only what it holds at that time, so a repeated release cannot affect the buffer's next owner.
 */
export class BufferPool implements Buffers {
  readonly bytesMin: number;
  readonly #options: BufferPoolOptions;
  readonly #free = new Map<number, FreeList>();
  /** Number of holders of each buffer: its owner and its borrowers. */
  readonly #holders = new WeakMap<ArrayBufferLike, number>();
  /** The adopted buffers that return to another pool. */
  readonly #lenders = new WeakMap<ArrayBufferLike, (buffer: ArrayBufferLike) => void>();
  #freeBytes = 0;
  #isTrimPlanned = false;

  constructor(options: BufferPoolOptions = {}) {
    this.#options = options;
    this.bytesMin = options.bytesMin ?? BYTES_MIN;
  }

  /** Size of the buffers that wait for reuse. */
  get freeBytes(): number {
    return this.#freeBytes;
  }

  isReused(bytes: Uint8Array): boolean {
    return bytes.byteLength > 0 && this.#holders.has(bytes.buffer);
  }

  owner(): BufferOwner {
    let held: ArrayBufferLike[] = [];
    const hold = (buffer: ArrayBufferLike): void => {
      this.#holders.set(buffer, (this.#holders.get(buffer) ?? 0) + 1);
      held.push(buffer);
    };
    return {
      allocate: (sizeBytes) => {
        if (!this.#isPooledSize(sizeBytes)) return this.#allocate(sizeBytes);
        const buffer = this.#take(roundedUp(sizeBytes));
        hold(buffer);
        return new Uint8Array(buffer, 0, sizeBytes);
      },
      borrow: (bytes) => {
        if (!this.isReused(bytes)) return false;
        assert(this.#holders.get(bytes.buffer) !== 0, "a buffer is borrowed only while it has an owner");
        hold(bytes.buffer);
        return true;
      },
      adopt: ({ buffer }, giveBack) => {
        const { byteLength } = buffer;
        if (!this.#isPooledSize(byteLength) || byteLength !== roundedUp(byteLength)) return;
        hold(buffer);
        if (giveBack !== undefined) this.#lenders.set(buffer, giveBack);
      },
      holdsAlone: ({ buffer }) => this.#holders.get(buffer) === 1 && held.includes(buffer),
      release: () => {
        if (held.length === 0) return;
        const released = held;
        held = [];
        for (const buffer of released) this.#release(buffer);
      },
    };
  }

  #isPooledSize(sizeBytes: number): boolean {
    return sizeBytes >= this.bytesMin && sizeBytes <= BYTES_MAX;
  }

  #allocate(sizeBytes: number): Uint8Array {
    return this.#options.allocate?.(sizeBytes) ?? new Uint8Array(sizeBytes);
  }

  #take(sizeBytes: number): ArrayBufferLike {
    const list = this.#free.get(sizeBytes);
    const buffer = list?.buffers.pop();
    if (list === undefined || buffer === undefined) return this.#allocate(sizeBytes).buffer;
    list.unusedCount = Math.min(list.unusedCount, list.buffers.length);
    this.#freeBytes -= sizeBytes;
    return buffer;
  }

  #release(buffer: ArrayBufferLike): void {
    const holders = this.#holders.get(buffer)! - 1;
    this.#holders.set(buffer, holders);
    const { byteLength } = buffer;
    // An empty buffer was transferred to another thread.
    if (holders > 0 || byteLength === 0) return;
    SIMULATION: new Uint8Array(buffer).fill(POISON);
    const giveBack = this.#lenders.get(buffer);
    if (giveBack !== undefined) return giveBack(buffer);
    const { freeBytesMax = FREE_BYTES_MAX } = this.#options;
    if (this.#freeBytes + byteLength > freeBytesMax) return this.#options.free?.(buffer);
    const list = this.#free.get(byteLength);
    if (list === undefined) this.#free.set(byteLength, { buffers: [buffer], unusedCount: 0 });
    else list.buffers.push(buffer);
    this.#freeBytes += byteLength;
    this.#planTrim();
  }

  #planTrim(): void {
    if (this.#isTrimPlanned) return;
    this.#isTrimPlanned = true;
    this.#options.timers?.set(this.#options.trimIntervalMs ?? TRIM_INTERVAL_MS, () => this.#trim());
  }

  #trim(): void {
    this.#isTrimPlanned = false;
    for (const list of this.#free.values()) {
      for (const buffer of list.buffers.splice(0, list.unusedCount)) {
        this.#freeBytes -= buffer.byteLength;
        this.#options.free?.(buffer);
      }
      list.unusedCount = list.buffers.length;
    }
    if (this.#freeBytes > 0) this.#planTrim();
  }
}

/** There are four sizes per power of two, so less than a fifth of a buffer is unused. */
function roundedUp(sizeBytes: number): number {
  const step = 1 << Math.max(0, 29 - Math.clz32(sizeBytes));
  return Math.ceil(sizeBytes / step) * step;
}
