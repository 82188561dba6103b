import type { HashKey } from "../../ports.ts";

/** Result of {@link KeyHash.hash}: four 32-bit words. */
export type HashWords = Int32Array;

/**
 * 128-bit SipHash-2-4, computed on 32-bit words because JavaScript has no fast 64-bit integers.
 *
 * Compaction treats keys with equal hashes as equal. Each process uses a random hash key, so clients cannot construct
 * collisions. The probability of an accidental collision among n keys is n² / 2¹²⁹, about 4 × 10⁻²⁶ for 5 million keys.
 */
export class KeyHash {
  /** @internal Lets another thread compute the same hash. */
  readonly key: HashKey;
  readonly #result: HashWords = new Int32Array(4);

  constructor(key: HashKey) {
    this.key = key;
  }

  /**
   * The result is valid until the next call. The state, v0 to v3 as low and high words, is in local variables, which
   * is several times faster than an array.
   */
  hash(bytes: Uint8Array): HashWords {
    const [k0, k1, k2, k3] = this.key;
    let l0 = k0 ^ 0x70736575;
    let h0 = k1 ^ 0x736f6d65;
    let l1 = k2 ^ 0x6e646f6d ^ 0xee;
    let h1 = k3 ^ 0x646f7261;
    let l2 = k0 ^ 0x6e657261;
    let h2 = k1 ^ 0x6c796765;
    let l3 = k2 ^ 0x79746573;
    let h3 = k3 ^ 0x74656462;
    const result = this.#result;
    const blockCount = (bytes.length >>> 3) + 1;
    // Each of the two steps after the blocks yields half of the result.
    for (let step = 0; step < blockCount + 2; step++) {
      const isBlock = step < blockCount;
      const blockLow = isBlock ? wordAt(bytes, step * 8) : 0;
      const blockHigh = isBlock ? wordAt(bytes, step * 8 + 4) | (step === blockCount - 1 ? bytes.length << 24 : 0) : 0;
      l3 ^= blockLow;
      h3 ^= blockHigh;
      if (step === blockCount) l2 ^= 0xee;
      else if (!isBlock) l1 ^= 0xdd;
      for (let round = isBlock ? 2 : 4; round > 0; round--) {
        let sum = (l0 + l1) | 0;
        h0 = (h0 + h1 + carry(l0, l1, sum)) | 0;
        l0 = sum;
        let low = l1;
        l1 = rotate(l1, h1, 13) ^ l0;
        h1 = rotate(h1, low, 13) ^ h0;
        low = l0;
        l0 = h0;
        h0 = low;
        sum = (l2 + l3) | 0;
        h2 = (h2 + h3 + carry(l2, l3, sum)) | 0;
        l2 = sum;
        low = l3;
        l3 = rotate(l3, h3, 16) ^ l2;
        h3 = rotate(h3, low, 16) ^ h2;
        sum = (l0 + l3) | 0;
        h0 = (h0 + h3 + carry(l0, l3, sum)) | 0;
        l0 = sum;
        low = l3;
        l3 = rotate(l3, h3, 21) ^ l0;
        h3 = rotate(h3, low, 21) ^ h0;
        sum = (l2 + l1) | 0;
        h2 = (h2 + h1 + carry(l2, l1, sum)) | 0;
        l2 = sum;
        low = l1;
        l1 = rotate(l1, h1, 17) ^ l2;
        h1 = rotate(h1, low, 17) ^ h2;
        low = l2;
        l2 = h2;
        h2 = low;
      }
      l0 ^= blockLow;
      h0 ^= blockHigh;
      if (isBlock) continue;
      result[2 * (step - blockCount)] = l0 ^ l1 ^ l2 ^ l3;
      result[2 * (step - blockCount) + 1] = h0 ^ h1 ^ h2 ^ h3;
    }
    return result;
  }
}

/** Reads a little-endian word, with zeros beyond the end. */
function wordAt(bytes: Uint8Array, at: number): number {
  if (at + 4 <= bytes.length)
    return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
  let word = 0;
  for (let index = bytes.length - 1; index >= at; index--) word = (word << 8) | bytes[index]!;
  return word;
}

/** Returns the carry of a 32-bit addition. */
function carry(one: number, other: number, sum: number): number {
  return ((one & other) | ((one | other) & ~sum)) >>> 31;
}

/** Returns one word of a 64-bit value that is rotated left by less than 32 bits. */
function rotate(word: number, otherWord: number, left: number): number {
  return (word << left) | (otherWord >>> (32 - left));
}
