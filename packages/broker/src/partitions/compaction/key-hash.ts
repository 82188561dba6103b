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
  /** v0 to v3, each as its low and its high word. */
  readonly #state = new Int32Array(8);
  readonly #result: HashWords = new Int32Array(4);

  constructor(key: HashKey) {
    this.key = key;
  }

  /** The result is valid until the next call. */
  hash(bytes: Uint8Array): HashWords {
    const state = this.#state;
    this.#begin();
    const { length } = bytes;
    const whole = length - (length % 8);
    for (let at = 0; at < whole; at += 8) absorb(state, wordAt(bytes, at), wordAt(bytes, at + 4));
    let low = 0;
    let high = length << 24;
    for (let at = whole; at < length; at++) {
      const shift = (at - whole) * 8;
      if (shift < 32) low |= bytes[at]! << shift;
      else high |= bytes[at]! << (shift - 32);
    }
    absorb(state, low, high);
    const result = this.#result;
    state[4]! ^= 0xee;
    for (let round = 0; round < 4; round++) sipRound(state);
    result[0] = state[0]! ^ state[2]! ^ state[4]! ^ state[6]!;
    result[1] = state[1]! ^ state[3]! ^ state[5]! ^ state[7]!;
    state[2]! ^= 0xdd;
    for (let round = 0; round < 4; round++) sipRound(state);
    result[2] = state[0]! ^ state[2]! ^ state[4]! ^ state[6]!;
    result[3] = state[1]! ^ state[3]! ^ state[5]! ^ state[7]!;
    return result;
  }

  #begin(): void {
    const [k0, k1, k2, k3] = this.key;
    const state = this.#state;
    state[0] = k0 ^ 0x70736575;
    state[1] = k1 ^ 0x736f6d65;
    state[2] = k2 ^ 0x6e646f6d ^ 0xee;
    state[3] = k3 ^ 0x646f7261;
    state[4] = k0 ^ 0x6e657261;
    state[5] = k1 ^ 0x6c796765;
    state[6] = k2 ^ 0x79746573;
    state[7] = k3 ^ 0x74656462;
  }
}

function wordAt(bytes: Uint8Array, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}

function absorb(state: Int32Array, low: number, high: number): void {
  state[6]! ^= low;
  state[7]! ^= high;
  sipRound(state);
  sipRound(state);
  state[0]! ^= low;
  state[1]! ^= high;
}

function sipRound(state: Int32Array): void {
  add(state, 0, 2);
  rotateAndMix(state, 2, 13, 0);
  swap(state, 0);
  add(state, 4, 6);
  rotateAndMix(state, 6, 16, 4);
  add(state, 0, 6);
  rotateAndMix(state, 6, 21, 0);
  add(state, 4, 2);
  rotateAndMix(state, 2, 17, 4);
  swap(state, 4);
}

/** 64-bit addition: `state[to] += state[from]`. */
function add(state: Int32Array, to: number, from: number): void {
  const low = (state[to]! >>> 0) + (state[from]! >>> 0);
  state[to] = low;
  state[to + 1] = state[to + 1]! + state[from + 1]! + (low > 0xffff_ffff ? 1 : 0);
}

function rotateAndMix(state: Int32Array, at: number, left: number, other: number): void {
  const low = state[at]!;
  const high = state[at + 1]!;
  state[at] = ((low << left) | (high >>> (32 - left))) ^ state[other]!;
  state[at + 1] = ((high << left) | (low >>> (32 - left))) ^ state[other + 1]!;
}

function swap(state: Int32Array, at: number): void {
  const low = state[at]!;
  state[at] = state[at + 1]!;
  state[at + 1] = low;
}
