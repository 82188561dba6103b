const BYTES_MIN = 1024;

/**
 * A bit set of non-negative integers. Runs track millions of records, and an object for each would need a hundred times
 * the memory.
 */
export class IdSet {
  #bits = new Uint8Array(BYTES_MIN);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  has(id: number): boolean {
    return ((this.#bits[id >>> 3] ?? 0) & (1 << (id & 7))) !== 0;
  }

  add(id: number): void {
    if (this.has(id)) return;
    if (id >>> 3 >= this.#bits.length) this.#grow(id >>> 3);
    this.#bits[id >>> 3]! |= 1 << (id & 7);
    this.#size++;
  }

  copy(): IdSet {
    const copy = new IdSet();
    copy.#bits = this.#bits.slice();
    copy.#size = this.#size;
    return copy;
  }

  /** Iterates in ascending order. */
  *[Symbol.iterator](): Generator<number> {
    for (let id = 0; id < this.#bits.length * 8; id++) if (this.has(id)) yield id;
  }

  #grow(byte: number): void {
    const bits = new Uint8Array(Math.max(2 * this.#bits.length, byte + 1));
    bits.set(this.#bits);
    this.#bits = bits;
  }
}
