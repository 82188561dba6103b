const ROWS_MIN = 8;

/**
 * A deque of fixed-width numeric rows. A typed array takes eight bytes per number and is not scanned by the garbage
 * collector.
 */
export class NumberRows {
  readonly #width: number;
  #numbers: Float64Array = new Float64Array(0);
  /** The first live row. */
  #from = 0;
  /** Exclusive. */
  #to = 0;

  /** @param width Numbers per row. */
  constructor(width: number) {
    this.#width = width;
  }

  get length(): number {
    return this.#to - this.#from;
  }

  at(row: number, column: number): number {
    return this.#numbers[(this.#from + row) * this.#width + column]!;
  }

  push(...row: readonly number[]): void {
    if (this.#to * this.#width === this.#numbers.length) this.#grow();
    this.#numbers.set(row, this.#to++ * this.#width);
  }

  dropFirst(count: number): void {
    this.#from += count;
    if (this.#from === this.#to) this.clear();
  }

  dropLast(): void {
    this.#to--;
  }

  clear(): void {
    this.#numbers = new Float64Array(0);
    this.#from = 0;
    this.#to = 0;
  }

  /** Keeps the rows for which the predicate is true. */
  filter(stays: (row: number) => boolean): void {
    const kept = Array.from({ length: this.length }, (_, row) => row).filter(stays);
    const numbers = new Float64Array(kept.length * this.#width);
    kept.forEach((row, index) => {
      numbers.set(this.#row(row), index * this.#width);
    });
    this.load(numbers);
  }

  /** Returns a copy of all numbers, row by row. */
  toNumbers(): Float64Array {
    return this.#numbers.slice(this.#from * this.#width, this.#to * this.#width);
  }

  /** Takes ownership of a result of {@link toNumbers}. */
  load(numbers: Float64Array): void {
    this.#numbers = numbers;
    this.#from = 0;
    this.#to = numbers.length / this.#width;
  }

  #row(row: number): Float64Array {
    const at = (this.#from + row) * this.#width;
    return this.#numbers.subarray(at, at + this.#width);
  }

  #grow(): void {
    const rows = this.toNumbers();
    this.#numbers = new Float64Array(Math.max(ROWS_MIN, 2 * this.length) * this.#width);
    this.#numbers.set(rows);
    this.#to = this.length;
    this.#from = 0;
  }
}
