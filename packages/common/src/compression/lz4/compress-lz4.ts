import { LAST_LITERALS, LAST_MATCH_BYTES, MATCH_BYTES_MIN } from "./block-format.ts";

/** A frame of independent blocks of up to 64 KiB without checksums, as Kafka's Java clients write it. */
const FRAME_HEADER = Uint8Array.of(0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x82);
const END_MARK = new Uint8Array(4);
const BLOCK_BYTES = 64 * 1024;
const BLOCK_HEADER_BYTES = 4;
const UNCOMPRESSED_FLAG = 0x8000_0000;
const HASH_BITS = 13;
/** Knuth's multiplicative hash. */
const HASH_FACTOR = 0x9e3779b1;
/** The search step grows by one byte after this many misses in a row, to pass incompressible data quickly. */
const MISSES_PER_STEP = 64;

/** Compresses into an LZ4 frame (lz4_Frame_format.md of lz4/lz4). */
export function compressLz4(bytes: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [FRAME_HEADER];
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES) {
    const block = bytes.subarray(at, at + BLOCK_BYTES);
    const compressed = compressBlock(block);
    const isSmaller = compressed.length < block.length;
    const header = Buffer.alloc(BLOCK_HEADER_BYTES);
    header.writeUInt32LE(isSmaller ? compressed.length : block.length + UNCOMPRESSED_FLAG);
    parts.push(header, isSmaller ? compressed : block);
  }
  parts.push(END_MARK);
  return Buffer.concat(parts);
}

/** Takes the first match that a hash table of earlier positions offers, as liblz4 does at its default level. */
function compressBlock(input: Uint8Array): Uint8Array {
  const view = new DataView(input.buffer, input.byteOffset, input.length);
  // The worst case, as in `LZ4_compressBound`.
  const output = Buffer.allocUnsafe(input.length + Math.floor(input.length / 255) + 16);
  const positions = new Uint16Array(1 << HASH_BITS);
  const matchStartMax = input.length - LAST_MATCH_BYTES;
  const matchEndMax = input.length - LAST_LITERALS;
  let out = 0;
  let literalsAt = 0;
  let misses = 0;
  // The table's zeros already stand for position 0.
  let at = 1;
  while (at <= matchStartMax) {
    const word = view.getInt32(at, true);
    const hash = Math.imul(word, HASH_FACTOR) >>> (32 - HASH_BITS);
    const earlier = positions[hash]!;
    positions[hash] = at;
    if (view.getInt32(earlier, true) !== word) {
      at += 1 + Math.floor(misses++ / MISSES_PER_STEP);
      continue;
    }
    const distance = at - earlier;
    let end = at + MATCH_BYTES_MIN;
    while (end < matchEndMax && input[end] === input[end - distance]) end++;
    while (at > literalsAt && at > distance && input[at - 1] === input[at - 1 - distance]) at--;

    const matchLength = end - at - MATCH_BYTES_MIN;
    out = writeLiterals(output, out, input, literalsAt, at, matchLength);
    output[out++] = distance & 0xff;
    output[out++] = distance >> 8;
    out = writeLengthRest(output, out, matchLength);
    at = end;
    literalsAt = end;
    misses = 0;
  }
  return output.subarray(0, writeLiterals(output, out, input, literalsAt, input.length, 0));
}

/** Writes the token of a sequence, which also holds the start of its match length, and its literals. */
function writeLiterals(
  output: Uint8Array,
  out: number,
  input: Uint8Array,
  start: number,
  end: number,
  matchLength: number,
): number {
  output[out] = (Math.min(end - start, 15) << 4) | Math.min(matchLength, 15);
  out = writeLengthRest(output, out + 1, end - start);
  for (let at = start; at < end; at++) output[out++] = input[at]!;
  return out;
}

/** Writes the part of a length that exceeds its four bits in the token. */
function writeLengthRest(output: Uint8Array, out: number, length: number): number {
  for (let rest = length - 15; rest >= 0; rest -= 255) output[out++] = Math.min(rest, 255);
  return out;
}
