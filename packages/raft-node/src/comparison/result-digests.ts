/** Number of commands whose digests are kept. */
const COUNT = 2 ** 19;
export const DIGEST_BYTES = 4;

/** The digest of each recent command's result. It is 0 if this process has not seen the result, or it was too large. */
export class ResultDigests {
  readonly #ring = Buffer.alloc(COUNT * DIGEST_BYTES);
  #floor = 0;
  #last = 0;

  /** The digests after this index are known. */
  get floor(): number {
    return Math.max(this.#floor, this.#last - COUNT);
  }

  /** The index of the last command that has finished. */
  get last(): number {
    return this.#last;
  }

  add(index: number, digest: number): void {
    this.#ring.writeInt32LE(digest, (index % COUNT) * DIGEST_BYTES);
    this.#last = index;
  }

  skipTo(index: number): void {
    this.#floor = index;
    this.#last = index;
  }

  /** Returns the digests of the commands after one index and up to another. */
  range(after: number, last: number): Buffer {
    const digests = Buffer.alloc((last - after) * DIGEST_BYTES);
    const end = Math.min(last, this.#last);
    for (let index = Math.max(after, this.floor) + 1; index <= end;) {
      const slot = index % COUNT;
      const count = Math.min(end - index + 1, COUNT - slot);
      this.#ring.copy(digests, (index - after - 1) * DIGEST_BYTES, slot * DIGEST_BYTES, (slot + count) * DIGEST_BYTES);
      index += count;
    }
    return digests;
  }
}
