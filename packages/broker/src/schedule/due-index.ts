/**
 * Locates the current record of each key in a schedule topic, by key and in the order of due times.
 *
 * It is a chained hash table and a binary heap over the same slots, in typed arrays: 45 bytes per slot, which the
 * garbage collector does not have to visit. Keys are compared by 96 bits of a keyed hash, so the probability of a
 * collision among 50 million keys is about 10⁻¹⁴.
 */

/** At least three 32-bit words. */
export type KeyWords = ArrayLike<number>;

export interface IndexEntry {
  readonly words: KeyWords;
  readonly type: number;
  readonly dueMs: number;
  readonly offset: number;
}

const WORDS = 3;
const CAPACITY_MIN = 64;
const NONE = -1;

class Slots {
  readonly words: Int32Array;
  readonly types: Uint8Array;
  readonly dueMs: Float64Array;
  readonly offsets: Float64Array;
  /** The next slot in the same bucket, or in the free list. */
  readonly next: Int32Array;
  readonly buckets: Int32Array;
  /** Slots in heap order, and the position of each slot in it. */
  readonly heap: Int32Array;
  readonly positions: Int32Array;

  /** @param capacity A power of two. */
  constructor(capacity: number) {
    this.words = new Int32Array(capacity * WORDS);
    this.types = new Uint8Array(capacity);
    this.dueMs = new Float64Array(capacity);
    this.offsets = new Float64Array(capacity);
    this.next = new Int32Array(capacity);
    this.buckets = new Int32Array(capacity).fill(NONE);
    this.heap = new Int32Array(capacity);
    this.positions = new Int32Array(capacity);
  }
}

export class DueIndex {
  #slots = new Slots(CAPACITY_MIN);
  #size = 0;
  /** The first free slot below the highest one that was ever used. If there is none, the slots in use are contiguous. */
  #free = NONE;
  readonly #countByType: number[] = [];

  get size(): number {
    return this.#size;
  }

  /** Infinity if the index is empty. */
  get earliestMs(): number {
    return this.#size === 0 ? Number.POSITIVE_INFINITY : this.#slots.dueMs[this.#slots.heap[0]!]!;
  }

  count(type: number): number {
    return this.#countByType[type] ?? 0;
  }

  get(words: KeyWords): IndexEntry | undefined {
    const slot = this.#find(words);
    return slot === NONE ? undefined : this.#entry(slot);
  }

  set(words: KeyWords, type: number, dueMs: number, offset: number): void {
    let slot = this.#find(words);
    if (slot === NONE) slot = this.#insert(words);
    else this.#countByType[this.#slots.types[slot]!]!--;
    const slots = this.#slots;
    slots.types[slot] = type;
    slots.dueMs[slot] = dueMs;
    slots.offsets[slot] = offset;
    this.#countByType[type] = this.count(type) + 1;
    this.#settle(slot, slots.positions[slot]!);
  }

  delete(words: KeyWords): void {
    const slot = this.#find(words);
    if (slot === NONE) return;
    const { buckets, next, heap, positions, types } = this.#slots;
    const bucket = words[0]! & (buckets.length - 1);
    let previous = buckets[bucket]!;
    if (previous === slot) buckets[bucket] = next[slot]!;
    else {
      while (next[previous] !== slot) previous = next[previous]!;
      next[previous] = next[slot]!;
    }
    next[slot] = this.#free;
    this.#free = slot;
    this.#countByType[types[slot]!]!--;
    const last = heap[--this.#size]!;
    if (last !== slot) this.#settle(last, positions[slot]!);
    if (heap.length > CAPACITY_MIN && this.#size * 8 < heap.length) this.#resize(heap.length / 2);
  }

  /** Deletes the entries whose records are before the offset. */
  deleteBefore(offset: number): void {
    const { heap, offsets } = this.#slots;
    const slots = [...heap.subarray(0, this.#size)].filter((slot) => offsets[slot]! < offset);
    for (const { words } of slots.map((slot) => this.#entry(slot))) this.delete(words);
  }

  /** Returns the earliest entries that are due, by due time and then by offset. */
  due(nowMs: number, countMax: number): IndexEntry[] {
    const { heap, dueMs } = this.#slots;
    const entries: IndexEntry[] = [];
    /** The heap positions whose parents have been taken, latest first. */
    const frontier: number[] = [];
    const offer = (position: number) => {
      if (position >= this.#size || dueMs[heap[position]!]! > nowMs) return;
      let at = frontier.length;
      for (; at > 0 && this.#precedes(heap[frontier[at - 1]!]!, heap[position]!); at--)
        frontier[at] = frontier[at - 1]!;
      frontier[at] = position;
    };
    offer(0);
    while (frontier.length > 0 && entries.length < countMax) {
      const position = frontier.pop()!;
      entries.push(this.#entry(heap[position]!));
      offer(2 * position + 1);
      offer(2 * position + 2);
    }
    return entries;
  }

  #entry(slot: number): IndexEntry {
    const { words, types, dueMs, offsets } = this.#slots;
    const at = slot * WORDS;
    return {
      words: [words[at]!, words[at + 1]!, words[at + 2]!],
      type: types[slot]!,
      dueMs: dueMs[slot]!,
      offset: offsets[slot]!,
    };
  }

  #find(key: KeyWords): number {
    const { buckets, next, words } = this.#slots;
    let slot = buckets[key[0]! & (buckets.length - 1)]!;
    for (; slot !== NONE; slot = next[slot]!) {
      const at = slot * WORDS;
      if (words[at] === key[0] && words[at + 1] === key[1] && words[at + 2] === key[2]) break;
    }
    return slot;
  }

  /** Returns a new slot at the end of the heap. */
  #insert(key: KeyWords): number {
    if (this.#size === this.#slots.heap.length) this.#resize(this.#size * 2);
    const slot = this.#free === NONE ? this.#size : this.#free;
    if (slot === this.#free) this.#free = this.#slots.next[slot]!;
    this.#link(slot, key, 0, this.#size++);
    return slot;
  }

  /** Gives a slot the key at `from` in `keys`, and adds it to its bucket and to the heap. */
  #link(slot: number, keys: KeyWords, from: number, position: number): void {
    const { words, buckets, next, heap, positions } = this.#slots;
    for (let word = 0; word < WORDS; word++) words[slot * WORDS + word] = keys[from + word]!;
    const bucket = keys[from]! & (buckets.length - 1);
    next[slot] = buckets[bucket]!;
    buckets[bucket] = slot;
    heap[position] = slot;
    positions[slot] = position;
  }

  /** Renumbers the slots by their heap positions, which keeps the heap order and leaves no gaps. */
  #resize(capacity: number): void {
    const old = this.#slots;
    const slots = new Slots(capacity);
    this.#slots = slots;
    this.#free = NONE;
    for (let position = 0; position < this.#size; position++) {
      const slot = old.heap[position]!;
      this.#link(position, old.words, slot * WORDS, position);
      slots.types[position] = old.types[slot]!;
      slots.dueMs[position] = old.dueMs[slot]!;
      slots.offsets[position] = old.offsets[slot]!;
    }
  }

  /** Restores the heap order, starting with the slot at the given position. */
  #settle(slot: number, start: number): void {
    const { heap, positions } = this.#slots;
    let position = start;
    for (;;) {
      let other = (position - 1) >> 1;
      if (position === 0 || !this.#precedes(slot, heap[other]!)) {
        other = 2 * position + 1;
        if (other + 1 < this.#size && this.#precedes(heap[other + 1]!, heap[other]!)) other++;
        if (other >= this.#size || !this.#precedes(heap[other]!, slot)) break;
      }
      heap[position] = heap[other]!;
      positions[heap[other]!] = position;
      position = other;
    }
    heap[position] = slot;
    positions[slot] = position;
  }

  #precedes(one: number, other: number): boolean {
    const { dueMs, offsets } = this.#slots;
    return dueMs[one] === dueMs[other] ? offsets[one]! < offsets[other]! : dueMs[one]! < dueMs[other]!;
  }
}
