import { ProtocolError } from "../error.ts";
import { STRING_BYTES_MAX } from "./reader.ts";
import { encodeText, writeAscii } from "./text.ts";
import { UUID_BYTES, writeUuid } from "./uuid.ts";

const TWO_POW_32 = 0x1_0000_0000;
const TWO_POW_52 = 2 ** 52;
const TWO_POW_63 = 2 ** 63;

/** Payloads of at least this size are referenced. Below it, copying is cheaper than writing another buffer. */
const REFERENCE_BYTES_MIN = 1024;

/** Default slab size. Slabs are allocated lazily, and are larger if a single message needs it. */
const SLAB_BYTES = 64 * 1024;

/** Zigzag-encodes a number whose encoding does not fit a double. 2^63 represents the largest int64. */
export function zigzag(value: number): bigint {
  const exact = value === TWO_POW_63 ? 2n ** 63n - 1n : BigInt(value);
  return exact < 0n ? -2n * exact - 1n : 2n * exact;
}

/**
 * Writes Kafka's primitive types into a list of chunks.
 *
 * Bytes go into a slab. A region that has been taken is never rewritten: the next message follows it, and a full slab
 * is replaced and lives on for as long as its chunks do. Chunks can therefore wait in a socket's queue while the writer
 * continues, with no allocation or copy per message.
 *
 * Invariants: the open segment is `slab[start, position)`; `chunks` holds everything before it; a payload that
 * {@link payload} references closes the segment, so the segments and payloads in order form the message. A sized region
 * ({@link openSized}) lies within one segment.
 */
export class Writer {
  #slab: Uint8Array = new Uint8Array(0);
  #view: DataView = new DataView(this.#slab.buffer);
  #start = 0;
  #position = 0;
  #chunks: Uint8Array[] = [];
  #chunksBytes = 0;

  /** Bytes written since the last {@link take}. */
  get bytesWritten(): number {
    return this.#chunksBytes + this.#position - this.#start;
  }

  /**
   * Finishes the message and returns its chunks in order. The writer never modifies them again. Chunks that
   * {@link payload} referenced still belong to the caller that passed them in.
   */
  take(): Uint8Array[] {
    this.#closeSegment();
    const chunks = this.#chunks;
    this.#chunks = [];
    this.#chunksBytes = 0;
    return chunks;
  }

  /** Finishes the message and returns it as one copy, which frees its space in the slab. */
  takeCopy(): Uint8Array {
    const copy = new Uint8Array(this.bytesWritten);
    let position = 0;
    for (const chunk of this.#chunks) {
      copy.set(chunk, position);
      position += chunk.length;
    }
    copy.set(this.#slab.subarray(this.#start, this.#position), position);
    this.discard();
    return copy;
  }

  /** Forgets what was written since the last {@link take}. */
  discard(): void {
    this.#position = this.#start;
    if (this.#chunks.length > 0) this.#chunks = [];
    this.#chunksBytes = 0;
  }

  /** Writes a boolean as one byte. */
  bool(value: boolean): void {
    this.#byte(value ? 1 : 0);
  }

  /** Writes a signed 8-bit integer. */
  int8(value: number): void {
    if ((value << 24) >> 24 !== value) throw outOfRange("int8", value);
    this.#byte(value);
  }

  /** Writes a signed 16-bit integer. */
  int16(value: number): void {
    if ((value << 16) >> 16 !== value) throw outOfRange("int16", value);
    const at = this.#advance(2);
    this.#view.setInt16(at, value);
  }

  /** Writes an unsigned 16-bit integer. */
  uint16(value: number): void {
    if ((value & 0xffff) !== value) throw outOfRange("uint16", value);
    const at = this.#advance(2);
    this.#view.setUint16(at, value);
  }

  /** Writes a signed 32-bit integer. */
  int32(value: number): void {
    if ((value | 0) !== value) throw outOfRange("int32", value);
    const at = this.#advance(4);
    this.#view.setInt32(at, value);
  }

  /** Writes an unsigned 32-bit integer. */
  uint32(value: number): void {
    if (value >>> 0 !== value) throw outOfRange("uint32", value);
    const at = this.#advance(4);
    this.#view.setUint32(at, value);
  }

  /** `value` must be an integer from −2^63 to 2^63; the latter, which the type cannot hold, stands for its maximum. */
  int64(value: number): void {
    if (!Number.isInteger(value) || value < -TWO_POW_63 || value > TWO_POW_63) throw outOfRange("int64", value);
    const at = this.#advance(8);
    if (value === TWO_POW_63) {
      this.#view.setInt32(at, 0x7fff_ffff);
      this.#view.setUint32(at + 4, 0xffff_ffff);
    } else {
      const high = Math.floor(value / TWO_POW_32);
      this.#view.setInt32(at, high);
      this.#view.setUint32(at + 4, value - high * TWO_POW_32);
    }
  }

  /** Writes a 64-bit floating-point number. */
  float64(value: number): void {
    const at = this.#advance(8);
    this.#view.setFloat64(at, value);
  }

  /** Writes a UUID of 16 bytes. */
  uuid(value: string): void {
    const at = this.#advance(UUID_BYTES);
    if (!writeUuid(value, this.#slab, at)) throw new ProtocolError("OUT_OF_RANGE", `not a UUID: ${value}`);
  }

  /** An unsigned integer of at most 32 bits. */
  uvarint(value: number): void {
    let at = this.#advance(uvarintBytes(value));
    for (; value >= 0x80; value = Math.floor(value / 0x80)) this.#slab[at++] = (value & 0x7f) | 0x80;
    this.#slab[at] = value;
  }

  /** A signed integer of at most 32 bits, zigzag-coded. */
  varint(value: number): void {
    if ((value | 0) !== value) throw outOfRange("int32", value);
    this.uvarint(((value << 1) ^ (value >> 31)) >>> 0);
  }

  /** A signed integer of at most 64 bits, zigzag-coded; like {@link int64}, 2^63 stands for the maximum. */
  varlong(value: number): void {
    if (!(Math.abs(value) <= TWO_POW_52)) return this.#largeVarlong(value);
    if (!Number.isInteger(value)) throw outOfRange("varlong", value);
    let coded = value < 0 ? -2 * value - 1 : 2 * value;
    for (; coded >= 0x80; coded = Math.floor(coded / 0x80)) {
      // The low bits of a double beyond 2^32 survive the conversion that `&` makes, which is modulo 2^32.
      this.#byte((coded & 0x7f) | 0x80);
    }
    this.#byte(coded);
  }

  #largeVarlong(value: number): void {
    if (!Number.isInteger(value) || value < -TWO_POW_63 || value > TWO_POW_63) throw outOfRange("varlong", value);
    let coded = zigzag(value);
    for (; coded >= 0x80n; coded >>= 7n) this.#byte(Number(coded & 0x7fn) | 0x80);
    this.#byte(Number(coded));
  }

  /** Writes a UTF-8 string with a 16-bit length. */
  string(value: string): void {
    const length = value.length;
    if (length > STRING_BYTES_MAX) throw tooLong(length);
    const at = this.#advance(2 + length);
    if (writeAscii(value, this.#slab, at + 2)) {
      this.#view.setInt16(at, length);
      return;
    }
    this.#position = at;
    const encoded = encodeText(value);
    if (encoded.length > STRING_BYTES_MAX) throw tooLong(encoded.length);
    this.int16(encoded.length);
    this.raw(encoded);
  }

  /** Writes a string with a 16-bit length, which is −1 for null. */
  nullableString(value: string | null): void {
    if (value === null) this.int16(-1);
    else this.string(value);
  }

  /** Writes a UTF-8 string with a compact length. */
  compactString(value: string): void {
    const length = value.length;
    if (length > STRING_BYTES_MAX) throw tooLong(length);
    const mark = this.#position - this.#start;
    this.uvarint(length + 1);
    const at = this.#advance(length);
    if (writeAscii(value, this.#slab, at)) return;
    this.#position = this.#start + mark;
    const encoded = encodeText(value);
    if (encoded.length > STRING_BYTES_MAX) throw tooLong(encoded.length);
    this.uvarint(encoded.length + 1);
    this.raw(encoded);
  }

  /** Writes a string with a compact length, or null. */
  compactNullableString(value: string | null): void {
    if (value === null) this.uvarint(0);
    else this.compactString(value);
  }

  /** Writes bytes with a 32-bit length. */
  bytes(value: Uint8Array): void {
    this.int32(value.length);
    this.raw(value);
  }

  /** Writes bytes with a 32-bit length, which is −1 for null. */
  nullableBytes(value: Uint8Array | null): void {
    if (value === null) this.int32(-1);
    else this.bytes(value);
  }

  /** Writes bytes with a compact length. */
  compactBytes(value: Uint8Array): void {
    this.uvarint(value.length + 1);
    this.raw(value);
  }

  /** Writes bytes with a compact length, or null. */
  compactNullableBytes(value: Uint8Array | null): void {
    if (value === null) this.uvarint(0);
    else this.compactBytes(value);
  }

  /** Like {@link bytes}, but a large value is referenced, as by {@link payload}. */
  records(value: Uint8Array): void {
    this.int32(value.length);
    this.payload(value);
  }

  /** Like {@link nullableBytes}, but a large value is referenced, as by {@link payload}. */
  nullableRecords(value: Uint8Array | null): void {
    if (value === null) this.int32(-1);
    else this.records(value);
  }

  /** Like {@link compactBytes}, but a large value is referenced, as by {@link payload}. */
  compactRecords(value: Uint8Array): void {
    this.uvarint(value.length + 1);
    this.payload(value);
  }

  /** Like {@link compactNullableBytes}, but a large value is referenced, as by {@link payload}. */
  compactNullableRecords(value: Uint8Array | null): void {
    if (value === null) this.uvarint(0);
    else this.compactRecords(value);
  }

  /** Copies `value` in, without a length. */
  raw(value: Uint8Array): void {
    const at = this.#advance(value.length);
    this.#slab.set(value, at);
  }

  /** Adds `value` without a length. A large value is referenced, so it must not change until it has been sent. */
  payload(value: Uint8Array): void {
    if (value.length < REFERENCE_BYTES_MIN) {
      this.raw(value);
      return;
    }
    this.#closeSegment();
    this.#chunks.push(value);
    this.#chunksBytes += value.length;
  }

  /**
   * Opens a region that is prefixed with its size as an unsigned varint. Regions nest. Pass the returned mark to
   * {@link closeSized}, and do not reference a payload in between.
   */
  openSized(): number {
    const mark = this.#position - this.#start;
    this.#advance(1);
    return mark;
  }

  /** Closes a region. One byte was reserved for its size; if the size needs more, the contents are shifted. */
  closeSized(mark: number): void {
    const regionStart = this.#start + mark + 1;
    const size = this.#position - regionStart;
    const extra = uvarintBytes(size) - 1;
    if (extra > 0) {
      this.#advance(extra);
      const moved = this.#start + mark + 1;
      this.#slab.copyWithin(moved + extra, moved, moved + size);
    }
    const end = this.#position;
    this.#position = this.#start + mark;
    this.uvarint(size);
    this.#position = end;
  }

  #byte(value: number): void {
    const at = this.#advance(1);
    this.#slab[at] = value;
  }

  #closeSegment(): void {
    if (this.#position === this.#start) return;
    const segment = this.#slab.subarray(this.#start, this.#position);
    this.#chunks.push(segment);
    this.#chunksBytes += segment.length;
    this.#start = this.#position;
  }

  /**
   * Reserves `count` bytes and returns their position. This may replace the slab, so store the result in a variable
   * before accessing the slab or its view.
   */
  #advance(count: number): number {
    if (this.#position + count > this.#slab.length) this.#replaceSlab(count);
    const at = this.#position;
    this.#position = at + count;
    return at;
  }

  /** Moves the open segment into a new slab with space for `count` more bytes. */
  #replaceSlab(count: number): void {
    const segment = this.#slab.subarray(this.#start, this.#position);
    this.#slab = new Uint8Array(Math.max(SLAB_BYTES, 2 * (segment.length + count)));
    this.#view = new DataView(this.#slab.buffer);
    this.#slab.set(segment);
    this.#start = 0;
    this.#position = segment.length;
  }
}

function uvarintBytes(value: number): number {
  if (value < 0x80) return 1;
  if (value < 0x4000) return 2;
  if (value < 0x20_0000) return 3;
  return value < 0x1000_0000 ? 4 : 5;
}

function outOfRange(type: string, value: unknown): ProtocolError {
  return new ProtocolError("OUT_OF_RANGE", `${typeof value} ${String(value)} is not a valid ${type}`);
}

function tooLong(lengthBytes: number): ProtocolError {
  return new ProtocolError("INVALID_LENGTH", `string of ${lengthBytes} bytes, the most is ${STRING_BYTES_MAX}`);
}

/**
 * The writer shared by all one-shot encoders in this package. Encoding is synchronous and leaves the writer empty, so
 * one instance is enough, and many small messages share its slab.
 */
export const sharedWriter: Writer = new Writer();
