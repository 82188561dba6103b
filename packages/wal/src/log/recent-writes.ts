/** An estimate of this process's page cache traffic, shared by all logs. */
export interface PageCacheUse {
  /** Total bytes written or read from disk. */
  passedBytes: number;
  /** Written data is assumed to stay cached until this many more bytes have passed. */
  readonly keptBytes: number;
}

interface Mark {
  readonly offset: number;
  /** Value of `passedBytes` when the batch at this offset was written. All later batches are newer. */
  readonly passedBytes: number;
}

/**
 * Estimates which tail of a log is recent enough to be in the page cache. Reading it directly is faster than handing
 * off to another thread, whereas older data may block on the disk.
 *
 * Two marks suffice: when the newer one reaches half the maximum age, it becomes the older one.
 */
export class RecentWrites {
  readonly #use: PageCacheUse;
  #older: Mark;
  #newer: Mark;

  /** @param endOffset The log end offset. Nothing before it was written by this process. */
  constructor(use: PageCacheUse, endOffset: number) {
    this.#use = use;
    this.#older = { offset: endOffset, passedBytes: use.passedBytes };
    this.#newer = this.#older;
  }

  /** First offset of the cached tail. */
  get startOffset(): number {
    const oldestBytes = this.#use.passedBytes - this.#use.keptBytes;
    if (this.#older.passedBytes >= oldestBytes) return this.#older.offset;
    return this.#newer.passedBytes >= oldestBytes ? this.#newer.offset : Number.POSITIVE_INFINITY;
  }

  /** Records a write that starts at `offset`. */
  append(offset: number, sizeBytes: number): void {
    const { passedBytes, keptBytes } = this.#use;
    if (passedBytes - this.#newer.passedBytes > keptBytes / 2) {
      this.#older = this.#newer;
      this.#newer = { offset, passedBytes };
    }
    this.#use.passedBytes += sizeBytes;
  }

  /** Records a truncation. The next write replaces the data at `offset`. */
  truncateAt(offset: number): void {
    if (this.#newer.offset > offset) this.#newer = { ...this.#newer, offset };
    if (this.#older.offset > offset) this.#older = { ...this.#older, offset };
  }
}
