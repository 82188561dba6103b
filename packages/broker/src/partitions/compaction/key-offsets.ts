import type { KeyTable } from "../../ports.ts";
import { type HashWords, KeyHash } from "./key-hash.ts";

/** Four words of the key's hash, and the offset. */
const SLOT_BYTES = 24;
/** Lookups become slow above this load factor. Kafka's `log.cleaner.io.buffer.load.factor`. */
const LOAD_MAX = 0.9;
const SLOTS_MIN = 64;

/**
 * `bytesMax` is the memory limit, `keysMax` an upper bound on the number of keys, and `shared` makes the table
 * accessible to other threads.
 */
export interface KeyOffsetsLimits {
  readonly bytesMax: number;
  readonly keysMax: number;
  readonly shared?: boolean;
}

/**
 * Maps each key in a log range to its latest offset, in bounded memory. Uses open addressing over typed arrays, which
 * the garbage collector does not scan.
 */
export class KeyOffsets {
  readonly #hash: KeyHash;
  readonly #words: Int32Array;
  /** One more than the offset; 0 in an empty slot. */
  readonly #offsets: Float64Array;
  readonly #slots: number;
  #size = 0;

  private constructor(hash: KeyHash, { words, offsets, size }: Omit<KeyTable, "hashKey">) {
    this.#hash = hash;
    this.#words = words;
    this.#offsets = offsets;
    this.#slots = offsets.length;
    this.#size = size;
  }

  static make(hash: KeyHash, { bytesMax, keysMax, shared = false }: KeyOffsetsLimits): KeyOffsets {
    const wanted = Math.ceil(keysMax / LOAD_MAX) + 1;
    const slots = Math.max(SLOTS_MIN, Math.min(Math.floor(bytesMax / SLOT_BYTES), wanted));
    const memory = (sizeBytes: number) => (shared ? new SharedArrayBuffer(sizeBytes) : new ArrayBuffer(sizeBytes));
    const words = new Int32Array(memory(slots * 16));
    const offsets = new Float64Array(memory(slots * 8));
    return new KeyOffsets(hash, { words, offsets, size: 0 });
  }

  /** Wraps the shared memory of a table created on another thread. */
  static of(table: KeyTable): KeyOffsets {
    return new KeyOffsets(new KeyHash(table.hashKey), table);
  }

  get table(): KeyTable {
    return { hashKey: this.#hash.key, words: this.#words, offsets: this.#offsets, size: this.#size };
  }

  get size(): number {
    return this.#size;
  }

  /** Updates the size after another thread has added keys. */
  set size(size: number) {
    this.#size = size;
  }

  /** Whether `count` new keys would fit. */
  hasCapacityFor(count: number): boolean {
    return this.#size + count <= this.#slots * LOAD_MAX;
  }

  /** Must be called in offset order: the last call for a key wins. */
  set(key: Uint8Array, offset: number): void {
    const words = this.#hash.hash(key);
    const slot = this.#find(words);
    if (this.#offsets[slot] === 0) {
      this.#words.set(words, slot * 4);
      this.#size++;
    }
    this.#offsets[slot] = offset + 1;
  }

  /** Returns −1 if the key is absent. */
  get(key: Uint8Array): number {
    return this.#offsets[this.#find(this.#hash.hash(key))]! - 1;
  }

  /** Returns the key's slot, or the empty slot where it would be inserted. */
  #find(hash: HashWords): number {
    const words = this.#words;
    for (let slot = (hash[0]! >>> 0) % this.#slots; ; slot = slot + 1 === this.#slots ? 0 : slot + 1) {
      if (this.#offsets[slot] === 0) return slot;
      const at = slot * 4;
      const same =
        words[at] === hash[0] && words[at + 1] === hash[1] && words[at + 2] === hash[2] && words[at + 3] === hash[3];
      if (same) return slot;
    }
  }
}
