import { POLYNOMIAL_REVERSED } from "./slicing.ts";

/*
 * CRCs are linear: the CRC of a concatenation is the CRC of the first part, advanced over as many zero bytes as the
 * second part has, XOR the CRC of the second part. Advancing over 2^k zero bytes is a 32 × 32 bit matrix, and each
 * matrix is the square of the previous one (Mark Adler's `crc32_combine` in zlib).
 */

/**
 * `advanceTable[k * 128 + at * 16 + nibble]` is a CRC after advancing over 2^k zero bytes. The CRC before that has the
 * value `nibble` at nibble position `at` (0 is the least significant) and is zero elsewhere.
 */
const advanceTable = buildAdvanceTable();

/**
 * Returns the CRC-32C of two concatenated parts from their CRCs, without reading their bytes. Takes about 0.1 µs for
 * any size.
 *
 * @param first The CRC-32C of the first part, or 0 if it is empty.
 * @param second The CRC-32C of the second part.
 * @param secondBytes Size of the second part, an integer below 2³².
 * @returns An unsigned 32-bit integer.
 */
export function crc32cConcat(first: number, second: number, secondBytes: number): number {
  let advanced = first;
  for (let left = secondBytes, k = 0; left > 0; left >>>= 1, k++) {
    if (left & 1) advanced = advance(advanceTable, k * 128, advanced);
  }
  return (advanced ^ second) >>> 0;
}

function advance(table: Int32Array, from: number, crc: number): number {
  return (
    table[from + (crc & 15)]! ^
    table[from + 16 + ((crc >>> 4) & 15)]! ^
    table[from + 32 + ((crc >>> 8) & 15)]! ^
    table[from + 48 + ((crc >>> 12) & 15)]! ^
    table[from + 64 + ((crc >>> 16) & 15)]! ^
    table[from + 80 + ((crc >>> 20) & 15)]! ^
    table[from + 96 + ((crc >>> 24) & 15)]! ^
    table[from + 112 + (crc >>> 28)]!
  );
}

function buildAdvanceTable(): Int32Array {
  const built = new Int32Array(32 * 128);
  for (let bit = 0; bit < 32; bit++) {
    let crc = 1 << bit;
    for (let shift = 0; shift < 8; shift++) crc = crc & 1 ? (crc >>> 1) ^ POLYNOMIAL_REVERSED : crc >>> 1;
    setBit(built, 0, bit, crc);
  }
  for (let k = 1; k < 32; k++) {
    const once = (k - 1) * 128;
    const twice = k * 128;
    for (let bit = 0; bit < 32; bit++) setBit(built, twice, bit, advance(built, once, advance(built, once, 1 << bit)));
  }
  return built;
}

/** XORs the advanced value of a single-bit CRC into every table entry that has that bit set. */
function setBit(table: Int32Array, from: number, bit: number, advanced: number): void {
  const entries = from + (bit >>> 2) * 16;
  for (let nibble = 0; nibble < 16; nibble++) if ((nibble >>> (bit & 3)) & 1) table[entries + nibble]! ^= advanced;
}
