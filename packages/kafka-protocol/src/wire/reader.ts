import { ProtocolError } from "../error.ts";
import { decodeText } from "./text.ts";
import { UUID_BYTES, uuidFromBytes } from "./uuid.ts";

const TWO_POW_32 = 0x1_0000_0000;

/** Kafka's limit for every string, compact or not (the non-compact length is an int16). */
export const STRING_BYTES_MAX = 0x7fff;

/**
 * Maximum total number of array elements in one message. An element can take one byte on the wire and a hundred in
 * memory, so without this limit a 100 MB frame could allocate 10 GB.
 */
export const ELEMENTS_MAX = 5_000_000;

/**
 * Reads Kafka's primitive types from a frame.
 *
 * Invariants: `position` never passes `end`; nothing is read beyond `end`; lengths and counts are checked against the
 * remaining bytes before any allocation; only {@link ProtocolError} is thrown. `bytes` and related methods return views
 * of the frame, which stay valid as long as the frame is not modified.
 *
 * Compact lengths follow KIP-482: an unsigned varint of the length + 1, with 0 for null.
 */
export class Reader {
  readonly source: Uint8Array;
  /** Where the next read starts, as an index into `source`. */
  position: number;
  /** Where the message ends, exclusive. */
  readonly end: number;
  readonly #view: DataView;
  readonly #elementsMax: number;
  #elementCount = 0;

  /** @param elementsMax Maximum total number of array elements. Default: 5,000,000. */
  constructor(source: Uint8Array, position = 0, elementsMax: number = ELEMENTS_MAX) {
    this.#elementsMax = elementsMax;
    // Use a plain Uint8Array: a Buffer's `subarray` returns Buffers, whose `slice` unexpectedly does not copy.
    this.source =
      source.constructor === Uint8Array ? source : new Uint8Array(source.buffer, source.byteOffset, source.length);
    this.position = position;
    this.end = source.length;
    this.#view = new DataView(source.buffer, source.byteOffset, source.length);
  }

  /** Number of bytes from `position` to `end`. */
  get remaining(): number {
    return this.end - this.position;
  }

  /** Reads a boolean as one byte. */
  bool(): boolean {
    return this.int8() !== 0;
  }

  /** Reads a signed 8-bit integer. */
  int8(): number {
    const at = this.#advance(1);
    return (this.source[at]! << 24) >> 24;
  }

  /** Reads a signed 16-bit integer. */
  int16(): number {
    return this.#view.getInt16(this.#advance(2));
  }

  /** Reads an unsigned 16-bit integer. */
  uint16(): number {
    return this.#view.getUint16(this.#advance(2));
  }

  /** Reads a signed 32-bit integer. */
  int32(): number {
    return this.#view.getInt32(this.#advance(4));
  }

  /** Reads an unsigned 32-bit integer. */
  uint32(): number {
    return this.#view.getUint32(this.#advance(4));
  }

  /** The nearest double: exact up to 2^53 either way, and for the powers of two that Kafka uses as limits. */
  int64(): number {
    const at = this.#advance(8);
    return this.#view.getInt32(at) * TWO_POW_32 + this.#view.getUint32(at + 4);
  }

  /** Reads a 64-bit floating-point number. */
  float64(): number {
    return this.#view.getFloat64(this.#advance(8));
  }

  /** Reads a UUID of 16 bytes. */
  uuid(): string {
    return uuidFromBytes(this.source, this.#advance(UUID_BYTES));
  }

  /** An unsigned integer of at most 32 bits, 7 per byte, least significant first. */
  uvarint(): number {
    const first = this.source[this.#advance(1)]!;
    return first < 0x80 ? first : this.#uvarintRest(first);
  }

  /** A signed integer of at most 32 bits, zigzag-coded: the lengths and deltas inside a record. */
  varint(): number {
    const coded = this.uvarint();
    return (coded >>> 1) ^ -(coded & 1);
  }

  /** A signed integer of at most 64 bits, zigzag-coded; like {@link int64}, the nearest double. */
  varlong(): number {
    // Keep the low 28 bits separate: the lowest is the sign and must not be lost to rounding.
    let low = 0;
    let high = 0;
    let shift = 0;
    let byte = 0x80;
    for (; byte >= 0x80 && shift < 70; shift += 7) {
      byte = this.source[this.#advance(1)]!;
      if (shift < 28) low |= (byte & 0x7f) << shift;
      else high += (byte & 0x7f) * 2 ** (shift - 28);
    }
    // Ten bytes carry 70 bits, of which the last byte may use one.
    if (byte >= 0x80 || (shift === 70 && byte > 1)) {
      throw new ProtocolError("INVALID_VARINT", `varint before ${this.position} exceeds 64 bits`);
    }
    const magnitude = (low >>> 1) + high * 2 ** 27;
    return (low & 1) === 0 ? magnitude : -magnitude - 1;
  }

  /** Reads a UTF-8 string with a 16-bit length. */
  string(): string {
    return this.#text(this.#presentLength(this.int16()));
  }

  /** Reads a string with a 16-bit length, which is −1 for null. */
  nullableString(): string | null {
    const length = this.int16();
    return length === -1 ? null : this.#text(length);
  }

  /** Reads a UTF-8 string with a compact length. */
  compactString(): string {
    return this.#text(this.#presentLength(this.uvarint() - 1));
  }

  /** Reads a string with a compact length, or null. */
  compactNullableString(): string | null {
    const length = this.uvarint() - 1;
    return length === -1 ? null : this.#text(length);
  }

  /** Reads bytes with a 32-bit length. */
  bytes(): Uint8Array {
    return this.#span(this.#presentLength(this.int32()));
  }

  /** Reads bytes with a 32-bit length, which is −1 for null. */
  nullableBytes(): Uint8Array | null {
    const length = this.int32();
    return length === -1 ? null : this.#span(length);
  }

  /** Reads bytes with a compact length. */
  compactBytes(): Uint8Array {
    return this.#span(this.#presentLength(this.uvarint() - 1));
  }

  /** Reads bytes with a compact length, or null. */
  compactNullableBytes(): Uint8Array | null {
    const length = this.uvarint() - 1;
    return length === -1 ? null : this.#span(length);
  }

  /** The next `length` bytes, without a length before them, as a view of the frame. */
  view(length: number): Uint8Array {
    return this.#span(length);
  }

  /** Reads the 32-bit count of an array, each of whose elements takes at least `elementBytesMin` bytes. */
  arrayCount(elementBytesMin: number): number {
    return this.#count(this.#presentLength(this.int32()), elementBytesMin);
  }

  /** Like {@link arrayCount}, but returns −1 for null. */
  nullableArrayCount(elementBytesMin: number): number {
    return this.#count(this.int32(), elementBytesMin);
  }

  /** Like {@link arrayCount}, for a compact count. */
  compactArrayCount(elementBytesMin: number): number {
    return this.#count(this.#presentLength(this.uvarint() - 1), elementBytesMin);
  }

  /** Like {@link compactArrayCount}, but returns −1 for null. */
  compactNullableArrayCount(elementBytesMin: number): number {
    return this.#count(this.uvarint() - 1, elementBytesMin);
  }

  /** Skips a tagged-field section of which no tag is known. */
  skipTags(): void {
    for (let left = this.tagsCount(); left > 0; left--) {
      this.uvarint();
      this.position = this.taggedEnd();
    }
  }

  /** The count of tagged fields that follow, each a tag, a size and a value. */
  tagsCount(): number {
    return this.#count(this.uvarint(), 2);
  }

  /** Reads the size of a tagged field; returns where its value ends. */
  taggedEnd(): number {
    const size = this.uvarint();
    this.#require(size);
    return this.position + size;
  }

  /** Checks that a tagged field's value matched its declared size. */
  closeTagged(end: number): void {
    if (this.position !== end) {
      throw new ProtocolError("INVALID_LENGTH", `tagged field ends at ${this.position}, expected ${end}`);
    }
  }

  /** Checks that the whole message has been read. */
  close(): void {
    if (this.position !== this.end) {
      throw new ProtocolError("TRAILING_BYTES", `${this.remaining} bytes left over at ${this.position}`);
    }
  }

  #uvarintRest(first: number): number {
    let value = first & 0x7f;
    for (let factor = 0x80; factor <= 0x1000_0000; factor *= 0x80) {
      const byte = this.source[this.#advance(1)]!;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) {
        if (value >= TWO_POW_32) break;
        return value;
      }
    }
    throw new ProtocolError("INVALID_VARINT", `unsigned varint before ${this.position} exceeds 32 bits`);
  }

  #text(length: number): string {
    if (length < 0 || length > STRING_BYTES_MAX) throw invalidLength("string", length, this.position);
    const start = this.#advance(length);
    return decodeText(this.source, start, this.position);
  }

  #span(length: number): Uint8Array {
    if (length < 0) throw invalidLength("bytes", length, this.position);
    const start = this.#advance(length);
    return this.source.subarray(start, this.position);
  }

  #count(count: number, elementBytesMin: number): number {
    if (count < -1) throw invalidLength("array", count, this.position);
    if (count * elementBytesMin > this.remaining) this.#require(count * elementBytesMin);
    this.#elementCount += count;
    if (this.#elementCount > this.#elementsMax) {
      throw new ProtocolError("LIMIT_EXCEEDED", `more than ${this.#elementsMax} array elements`);
    }
    return count;
  }

  #presentLength(length: number): number {
    if (length === -1) throw new ProtocolError("UNEXPECTED_NULL", `null before ${this.position} where none is allowed`);
    return length;
  }

  /** Advances by `count` bytes and returns the previous position. */
  #advance(count: number): number {
    const start = this.position;
    if (start + count > this.end) this.#require(count);
    this.position = start + count;
    return start;
  }

  #require(count: number): void {
    if (count > this.remaining) {
      throw new ProtocolError("TRUNCATED", `${count} bytes wanted at ${this.position}, ${this.remaining} left`);
    }
  }
}

function invalidLength(what: string, length: number, position: number): ProtocolError {
  return new ProtocolError("INVALID_LENGTH", `${what} length ${length} before ${position}`);
}
