/** Writes Kafka's primitive types. Unlike the product's writer, it validates nothing. */
export class ByteSink {
  #bytes = Buffer.alloc(4096);
  length = 0;

  int8(value: number): void {
    this.#advance(1).writeUInt8(value & 0xff, this.length - 1);
  }

  int16(value: number): void {
    this.#advance(2).writeUInt16BE(value & 0xffff, this.length - 2);
  }

  int32(value: number): void {
    this.#advance(4).writeInt32BE(value | 0, this.length - 4);
  }

  int64(value: bigint): void {
    this.#advance(8).writeBigInt64BE(BigInt.asIntN(64, value), this.length - 8);
  }

  float64(value: number): void {
    this.#advance(8).writeDoubleBE(value, this.length - 8);
  }

  uvarint(value: number): void {
    let rest = value >>> 0;
    for (; rest > 0x7f; rest >>>= 7) this.int8((rest & 0x7f) | 0x80);
    this.int8(rest);
  }

  raw(bytes: Uint8Array): void {
    this.#advance(bytes.length).set(bytes, this.length - bytes.length);
  }

  /** Returns a copy of the bytes from `start` on. */
  copy(start = 0): Buffer {
    return Buffer.from(this.#bytes.subarray(start, this.length));
  }

  /** Advances `length` by `count` and returns the buffer, growing it if necessary. */
  #advance(count: number): Buffer {
    this.length += count;
    if (this.length > this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes, Buffer.alloc(2 * this.length)]);
    return this.#bytes;
  }
}
