import { Lz4Error } from "./lz4-error.ts";

const CAPACITY_BYTES_MIN = 4096;

/** The decompression output buffer. Grows up to its limit and supports back-references. */
export class Output {
  readonly #bytesMax: number;
  #bytes: Uint8Array;
  #length = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
    this.#bytes = new Uint8Array(Math.min(CAPACITY_BYTES_MIN, bytesMax));
  }

  /** A view of the output so far. */
  get bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.#length);
  }

  append(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Copies `length` bytes from `distance` back. An overlapping range repeats its contents. */
  repeat(distance: number, length: number): void {
    if (distance < 1 || distance > this.#length) throw new Lz4Error("an LZ4 match points to before the first byte");
    this.#reserve(length);
    const bytes = this.#bytes;
    let to = this.#length;
    this.#length += length;
    if (distance >= length) bytes.copyWithin(to, to - distance, to - distance + length);
    else for (; to < this.#length; to++) bytes[to] = bytes[to - distance]!;
  }

  #reserve(more: number): void {
    const needed = this.#length + more;
    if (needed > this.#bytesMax) {
      throw new RangeError(`the records take more than ${this.#bytesMax} bytes when decompressed`);
    }
    if (needed <= this.#bytes.length) return;
    const larger = new Uint8Array(Math.min(this.#bytesMax, Math.max(needed, this.#bytes.length * 2)));
    larger.set(this.bytes);
    this.#bytes = larger;
  }
}
