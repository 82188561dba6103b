/*
 * Shortens a long input to a few hundred bytes with the same CRC, using only XOR (Russell, "Chorba: A novel CRC32
 * implementation", 2024).
 *
 * A CRC is the remainder of a polynomial division, so first dividing by any multiple of the CRC polynomial does not
 * change it. If that multiple has only a few terms, and they are whole bytes apart, each byte of the quotient is the
 * input byte XOR a few earlier bytes of the quotient. SIMD computes sixteen of them at once. The square of a multiple
 * is a multiple with twice the exponents, which turns distances in bits into distances in bytes.
 *
 * In Node.js 26, `zlib.crc32c` uses tables instead of the CPU's CRC instructions. Long inputs take two to three times
 * as long with it alone, which costs a fetch about a quarter of its rate. Delete this file when that changes.
 */
import { assembleXorModule, type XorFunction } from "./xor-module.ts";

export type Crc32c = (bytes: Uint8Array, seed: number) => number;

/** Declared here so that the package compiles without the DOM types. */
declare const WebAssembly: {
  Module: new (code: Uint8Array) => object;
  Instance: new (
    module: object,
  ) => { exports: Record<keyof typeof DISTANCES, XorFunction> & { memory: { buffer: ArrayBuffer } } };
};

/** Bytes from the highest term of a divisor to each of the others. The last one is the size of the remainder. */
const DISTANCES = {
  /** (x^5275 + x^4508 + x^2751 + 1)^8, which is faster per byte. */
  coarse: [767, 2524, 5275],
  /** (x^209 + x^144 + x^54 + x^39 + x^14 + 1)^16, which leaves less. */
  fine: [130, 310, 340, 390, 418],
} as const;
const COARSE_BYTES = DISTANCES.coarse[2];
const FINE_BYTES = DISTANCES.fine[4];

/** The shortest valid input: a remainder, and four bytes for the seed. */
export const FOLDED_BYTES_MIN: number = FINE_BYTES + 4;
/** Input size from which both divisions together are faster than the fine one alone. */
export const COARSE_BYTES_MIN: number = 32 * 1024;

/** The input is copied in chunks that fit the first-level cache, together with the quotient before them. */
const CHUNK_BYTES = 16 * 1024;
const WINDOW_START = 6 * 1024;
const WINDOW_END = WINDOW_START + 2 * CHUNK_BYTES;
/** Leaves space for a remainder's worth of zeros after the window. */
const REMAINDER_START = WINDOW_END + 6 * 1024;

/**
 * Returns a CRC-32C function for inputs of at least {@link FOLDED_BYTES_MIN}.
 *
 * @param finish Computes the CRC of the remainder.
 * @throws If the runtime lacks WebAssembly SIMD, or cannot reserve its memory.
 */
export function createFolding(finish: Crc32c): Crc32c {
  const { coarse, fine, memory } = new WebAssembly.Instance(new WebAssembly.Module(assembleXorModule(DISTANCES)))
    .exports;
  const heap = new Uint8Array(memory.buffer);
  const coarseRemainder = heap.subarray(REMAINDER_START, REMAINDER_START + COARSE_BYTES);
  const fineRemainder = heap.subarray(REMAINDER_START, REMAINDER_START + FINE_BYTES);

  /** Fills `remainder`, which may overlap `bytes`. `register` is the CRC register before the first byte. */
  function divide(bytes: Uint8Array, register: number, xor: XorFunction, remainder: Uint8Array): void {
    const { buffer, byteOffset } = bytes;
    const degree = remainder.length;
    const quotientBytes = bytes.length - degree;
    let end = WINDOW_START;
    heap.fill(0, end - degree, end);
    for (let from = 0; from < quotientBytes; from += CHUNK_BYTES) {
      if (end === WINDOW_END) {
        heap.copyWithin(WINDOW_START - degree, end - degree, end);
        end = WINDOW_START;
      }
      const sizeBytes = Math.min(CHUNK_BYTES, quotientBytes - from);
      heap.set(new Uint8Array(buffer, byteOffset + from, sizeBytes), end);
      if (from === 0) for (let at = 0; at < 4; at++) heap[end + at]! ^= register >>> (8 * at);
      xor(end, end, sizeBytes);
      end += sizeBytes;
    }
    heap.fill(0, end, end + degree);
    remainder.set(new Uint8Array(buffer, byteOffset + quotientBytes, degree));
    xor(REMAINDER_START, end, degree);
  }

  return (bytes, seed) => {
    if (bytes.length < COARSE_BYTES_MIN) {
      divide(bytes, ~seed, fine, fineRemainder);
    } else {
      divide(bytes, ~seed, coarse, coarseRemainder);
      divide(coarseRemainder, 0, fine, fineRemainder);
    }
    // The remainder already contains the seed. This one starts with an empty register.
    return finish(fineRemainder, 0xffffffff);
  };
}
