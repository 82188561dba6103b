import { LAST_LITERALS, LAST_MATCH_BYTES, MATCH_BYTES_MIN } from "./block-format.ts";

/** A frame of independent blocks of up to 64 KiB without checksums, as Kafka's Java clients write it. */
const FRAME_HEADER = Uint8Array.of(0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x82);
const END_MARK_BYTES = 4;
const BLOCK_BYTES = 64 * 1024;
const BLOCK_HEADER_BYTES = 4;
const UNCOMPRESSED_FLAG = 0x8000_0000;
const HASH_BITS = 13;
/** Knuth's multiplicative hash. */
const HASH_FACTOR = 0x9e3779b1;
/** The search step grows by one byte after every 2^6 misses in a row, to pass incompressible data quickly. */
const MISSES_PER_STEP_BITS = 6;
/** The most that a block can grow, as in `LZ4_compressBound`. It also covers the bytes that a copy overwrites. */
const EXPANSION_BYTES_MAX = Math.ceil(BLOCK_BYTES / 255) + 16;

/** The last position in the block of four bytes with each hash. */
const positions = new Uint16Array(1 << HASH_BITS);

/** Compresses into an LZ4 frame (lz4_Frame_format.md of lz4/lz4). */
export function compressLz4(bytes: Uint8Array): Uint8Array {
  const framingBytes =
    FRAME_HEADER.length + Math.ceil(bytes.length / BLOCK_BYTES) * BLOCK_HEADER_BYTES + END_MARK_BYTES;
  const frame = Buffer.allocUnsafeSlow(framingBytes + bytes.length + EXPANSION_BYTES_MAX);
  frame.set(FRAME_HEADER);
  let out = FRAME_HEADER.length;
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES) {
    const block = bytes.subarray(at, at + BLOCK_BYTES);
    const target = frame.subarray(out + BLOCK_HEADER_BYTES);
    const compressedBytes = compressBlock(block, target);
    const isSmaller = compressedBytes < block.length;
    if (!isSmaller) target.set(block);
    frame.writeUInt32LE(isSmaller ? compressedBytes : block.length + UNCOMPRESSED_FLAG, out);
    out += BLOCK_HEADER_BYTES + Math.min(compressedBytes, block.length);
  }
  // This frees the larger buffer at once.
  return Buffer.from(frame.buffer.transfer(frame.writeUInt32LE(0, out)));
}

/**
 * Takes the first match that a hash table of earlier positions offers, as liblz4 does at its default level. Returns the
 * size of the compressed block.
 */
function compressBlock(block: Uint8Array, target: Uint8Array): number {
  const input = new DataView(block.buffer, block.byteOffset, block.length);
  const output = new DataView(target.buffer, target.byteOffset, target.length);
  // `| 0` lets V8 keep the positions in 32-bit registers, without checks for overflow.
  const matchStartMax = (block.length - LAST_MATCH_BYTES) | 0;
  const matchEndMax = (block.length - LAST_LITERALS) | 0;
  // V8 would load and check a constant of the module at each use.
  const table = positions;
  const hashFactor = HASH_FACTOR | 0;
  const hashShift = (32 - HASH_BITS) | 0;
  const stepShift = MISSES_PER_STEP_BITS | 0;
  const matchBytesMin = MATCH_BYTES_MIN | 0;
  let out = 0;
  let literalsAt = 0;
  let misses = 0;
  // The table's zeros already stand for position 0.
  table.fill(0);
  let at = 1;
  while (at <= matchStartMax) {
    const word = input.getInt32(at, true);
    const hash = Math.imul(word, hashFactor) >>> hashShift;
    const earlier = table[hash]!;
    table[hash] = at;
    if (input.getInt32(earlier, true) !== word) {
      at = (at + 1 + (misses >> stepShift)) | 0;
      misses = (misses + 1) | 0;
      continue;
    }
    const distance = (at - earlier) | 0;
    const end = matchEnd(input, (at + matchBytesMin) | 0, distance, matchEndMax);
    while (at > literalsAt && at > distance && input.getUint8(at - 1) === input.getUint8(at - 1 - distance)) at--;

    const matchLength = (end - at - matchBytesMin) | 0;
    out = writeToken(output, out, (at - literalsAt) | 0, matchLength);
    let from = literalsAt;
    let to = out;
    do {
      output.setBigInt64(to, input.getBigInt64(from, true), true);
      from = (from + 8) | 0;
      to = (to + 8) | 0;
    } while (from < at);
    out = (out + at - literalsAt) | 0;
    output.setUint16(out, distance, true);
    out = writeLengthRest(output, (out + 2) | 0, matchLength);
    at = end;
    literalsAt = end;
    misses = 0;
  }
  out = writeToken(output, out, block.length - literalsAt, 0);
  target.set(block.subarray(literalsAt), out);
  return out + block.length - literalsAt;
}

/** Returns the first position from `at` whose byte differs from the one `distance` before it, or `endMax`. */
function matchEnd(input: DataView, at: number, distance: number, endMax: number): number {
  // Four bytes can be read at any position before `endMax`, because the last literals follow it.
  for (; at < endMax; at = (at + 4) | 0) {
    const difference = input.getInt32(at) ^ input.getInt32((at - distance) | 0);
    if (difference !== 0) return Math.min((at + (Math.clz32(difference) >> 3)) | 0, endMax);
  }
  return endMax;
}

/** Writes the start of a sequence: the number of its literals, and the first four bits of its match length. */
function writeToken(output: DataView, out: number, literalCount: number, matchLength: number): number {
  output.setUint8(out, (Math.min(literalCount, 15) << 4) | Math.min(matchLength, 15));
  return writeLengthRest(output, (out + 1) | 0, literalCount);
}

/** Writes the part of a length that exceeds its four bits in the token. */
function writeLengthRest(output: DataView, out: number, length: number): number {
  for (let rest = length - 15; rest >= 0; rest -= 255) output.setUint8(out++, Math.min(rest, 255));
  return out;
}
