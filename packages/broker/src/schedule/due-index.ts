/**
 * Locates the current record of each key in a schedule topic, by key and in the order of due times.
 *
 * It is a chained hash table and a binary heap over the same slots, in typed arrays: 43 bytes per slot, which the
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

/** A place in the order of due times and offsets. */
export type Position = Pick<IndexEntry, "dueMs" | "offset">;

/** A parked entry has this added to its due time, which moves it behind all others. */
const PARKED_MS = 2 ** 44;

const WORDS = 3;
const CAPACITY_MIN = 64;
const NONE = -1;
const SLOTS_PER_BUCKET = 2;
/** Of all arrays. The aliases take another 4 bytes, but no physical memory in a large index that has none. */
const SLOT_BYTES = 4 * WORDS + 1 + 8 + 8 + 4 + 4 / SLOTS_PER_BUCKET + 4 + 4;
/**
 * glibc maps a block of this size on its own, and unmaps it when it is freed. It keeps smaller ones, and once a large one
 * of those has been freed, it keeps twice as much unused memory from then on. A large index therefore reserves at least
 * this much, of which only the pages that it writes become resident.
 */
const MAPPED_BYTES = 33 * 1024 * 1024;
const LARGE_BYTES = 2 * 1024 * 1024;

type ViewType<View> = new (buffer: ArrayBuffer, byteOffset: number, length: number) => View;

class Slots {
  readonly words: Int32Array;
  readonly types: Uint8Array;
  readonly dueMs: Float64Array;
  readonly offsets: Float64Array;
  /** A second, weak hash by which entries can be searched; 0 for none. */
  readonly aliases: Int32Array;
  /** The next slot in the same bucket, or in the free list. */
  readonly next: Int32Array;
  readonly buckets: Int32Array;
  /** Slots in heap order, and the position of each slot in it. */
  readonly heap: Int32Array;
  readonly positions: Int32Array;

  readonly #buffer: ArrayBuffer;

  /** @param capacity A power of two. */
  constructor(capacity: number) {
    const bytes = capacity * (SLOT_BYTES + 4);
    const buffer = new ArrayBuffer(bytes < LARGE_BYTES ? bytes : Math.max(bytes, MAPPED_BYTES));
    let endByte = 0;
    const allocate = <View extends ArrayBufferView>(Type: ViewType<View>, length: number): View => {
      const view = new Type(buffer, endByte, length);
      endByte += view.byteLength;
      return view;
    };
    this.#buffer = buffer;
    this.dueMs = allocate(Float64Array, capacity);
    this.offsets = allocate(Float64Array, capacity);
    this.words = allocate(Int32Array, capacity * WORDS);
    this.aliases = allocate(Int32Array, capacity);
    this.next = allocate(Int32Array, capacity);
    this.buckets = allocate(Int32Array, capacity / SLOTS_PER_BUCKET).fill(NONE);
    this.heap = allocate(Int32Array, capacity);
    this.positions = allocate(Int32Array, capacity);
    this.types = allocate(Uint8Array, capacity);
  }

  /** Reading a page that was never written does not make it resident. */
  setAlias(slot: number, alias: number): void {
    if (this.aliases[slot] !== alias) this.aliases[slot] = alias;
  }

  /** Frees the memory of a large index at once. A node can run for a long time without a full garbage collection. */
  release(): void {
    if (this.#buffer.byteLength >= LARGE_BYTES) this.#buffer.transfer(0);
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

  /** Infinity if the index has no entry that is not parked. */
  get earliestMs(): number {
    const dueMs = this.#size === 0 ? PARKED_MS : this.#slots.dueMs[this.#slots.heap[0]!]!;
    return dueMs < PARKED_MS ? dueMs : Number.POSITIVE_INFINITY;
  }

  count(type: number): number {
    return this.#countByType[type] ?? 0;
  }

  get(words: KeyWords): IndexEntry | undefined {
    const slot = this.#find(words);
    return slot === NONE ? undefined : this.#entry(slot);
  }

  set(words: KeyWords, type: number, dueMs: number, offset: number, alias = 0): void {
    let slot = this.#find(words);
    if (slot === NONE) slot = this.#insert(words);
    else this.#countByType[this.#slots.types[slot]!]!--;
    const slots = this.#slots;
    slots.types[slot] = type;
    slots.dueMs[slot] = dueMs;
    slots.offsets[slot] = offset;
    slots.setAlias(slot, alias);
    this.#countByType[type] = this.count(type) + 1;
    this.#settle(slot, slots.positions[slot]!);
  }

  /** Changes the due time of an entry that exists. A parked entry is never due, but is still found and listed. */
  move(words: KeyWords, dueMs: number, { isParked = false } = {}): void {
    const slot = this.#find(words);
    this.#slots.dueMs[slot] = dueMs + (isParked ? PARKED_MS : 0);
    this.#settle(slot, this.#slots.positions[slot]!);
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
    this.#slots.setAlias(slot, 0);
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

  /** Returns the first entries of a type that follow a position. Takes a few milliseconds per million entries. */
  page(type: number, after: Position, countMax: number): IndexEntry[] {
    const { heap, types, dueMs, offsets } = this.#slots;
    const timeOf = (slot: number) => (dueMs[slot]! < PARKED_MS ? dueMs[slot]! : dueMs[slot]! - PARKED_MS);
    const compare = (one: number, other: number) => timeOf(one) - timeOf(other) || offsets[one]! - offsets[other]!;
    const first: number[] = [];
    let last = NONE;
    // The heap is roughly ascending, so few entries get past the comparison with the last one.
    for (let position = 0; position < this.#size; position++) {
      const slot = heap[position]!;
      const timeMs = timeOf(slot);
      if (timeMs < after.dueMs || (timeMs === after.dueMs && offsets[slot]! <= after.offset)) continue;
      if ((last !== NONE && compare(slot, last) > 0) || types[slot] !== type) continue;
      if (first.push(slot) < 2 * countMax) continue;
      first.sort(compare).length = countMax;
      last = first.at(-1)!;
    }
    return first
      .sort(compare)
      .slice(0, countMax)
      .map((slot) => this.#entry(slot));
  }

  /** Returns the entries of a type that have the alias. */
  withAlias(type: number, alias: number): IndexEntry[] {
    const { aliases, types } = this.#slots;
    const entries: IndexEntry[] = [];
    for (let slot = aliases.indexOf(alias); slot >= 0; slot = aliases.indexOf(alias, slot + 1)) {
      if (types[slot] === type) entries.push(this.#entry(slot));
    }
    return entries;
  }

  /**
   * Returns entries that have the due time, precede the offset, and share their alias with no entry of another type.
   */
  unaccompanied(type: number, { dueMs, offset }: Position, countMax: number): IndexEntry[] {
    const slots = this.#slots;
    const candidates = new Map<number, number[]>();
    for (let slot = 0, count = 0; slot < slots.aliases.length && count < countMax; slot++) {
      const alias = slots.aliases[slot]!;
      if (slots.dueMs[slot] !== dueMs || alias === 0 || slots.types[slot] !== type) continue;
      if (slots.offsets[slot]! >= offset) continue;
      candidates.getOrInsert(alias, []).push(slot);
      count++;
    }
    for (let slot = 0; slot < slots.aliases.length && candidates.size > 0; slot++) {
      if (slots.aliases[slot] !== 0 && slots.types[slot] !== type) candidates.delete(slots.aliases[slot]!);
    }
    return [...candidates.values()].flat().map((slot) => this.#entry(slot));
  }

  #entry(slot: number): IndexEntry {
    const { words, types, dueMs, offsets } = this.#slots;
    const at = slot * WORDS;
    return {
      words: [words[at]!, words[at + 1]!, words[at + 2]!],
      type: types[slot]!,
      dueMs: dueMs[slot]! % PARKED_MS,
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
      slots.setAlias(position, old.aliases[slot]!);
    }
    old.release();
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
