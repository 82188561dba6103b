/** Consecutive corrupt batches in a segment. The batches before and after them are intact. */
export interface CorruptRange {
  readonly offset: number;
  /** Exclusive. */
  readonly endOffset: number;
  /** Bytes from the start of the segment file. */
  readonly position: number;
  /** Exclusive. */
  readonly endPosition: number;
}

/**
 * The corruption that is known in one segment. A walk from batch to batch cannot pass a corrupt header, so it uses
 * these ranges to reach the batches after one. A read in a range succeeds as soon as its batches are intact again.
 */
export class CorruptRanges {
  /** In file order, and without overlaps. */
  #ranges: readonly CorruptRange[] = [];
  /** Ranges that a repair has written to. A scan must find their end again, because a part may now be intact. */
  #overwritten: WeakSet<CorruptRange> | undefined;

  has(range: CorruptRange): boolean {
    return this.#ranges.includes(range);
  }

  startingAt(position: number): CorruptRange | undefined {
    return this.#ranges.length === 0 ? undefined : this.#ranges.find((range) => range.position === position);
  }

  containing(offset: number): CorruptRange | undefined {
    return this.#ranges.find((range) => range.offset <= offset && offset < range.endOffset);
  }

  /** Returns the last range that ends at or before both the offset and the position. */
  before(offset: number, position = Number.POSITIVE_INFINITY): CorruptRange | undefined {
    if (this.#ranges.length === 0) return undefined;
    return this.#ranges.findLast((range) => range.endOffset <= offset && range.endPosition <= position);
  }

  markOverwritten(range: CorruptRange): void {
    this.#overwritten ??= new WeakSet();
    this.#overwritten.add(range);
  }

  wasOverwritten(range: CorruptRange): boolean {
    return this.#overwritten?.has(range) ?? false;
  }

  /** Replaces the ranges that it overlaps. */
  add(range: CorruptRange): void {
    this.remove(range.position, range.endPosition);
    this.#ranges = [...this.#ranges, range].sort((left, right) => left.position - right.position);
  }

  /** Forgets the ranges that overlap these bytes. */
  remove(position: number, endPosition: number): void {
    this.#ranges = this.#ranges.filter((range) => range.endPosition <= position || range.position >= endPosition);
  }
}
