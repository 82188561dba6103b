import { SeededRandom } from "@chronik/wal/testing";

/**
 * The source of all randomness in a run: one generator per name, determined only by the seed and the name. An extra
 * draw in one part of the simulation therefore does not affect other parts, and removing a fault from a plan leaves the
 * rest unchanged.
 */
export class RandomStreams {
  readonly seed: number;
  readonly #streams = new Map<string, SeededRandom>();

  constructor(seed: number) {
    this.seed = seed;
  }

  /** Returns the stream with this name, creating it on first use. */
  stream(name: string): SeededRandom {
    return this.#streams.getOrInsertComputed(name, () => new SeededRandom(mixed(this.seed, name)));
  }
}

/**
 * FNV-1a over the seed and the name, followed by MurmurHash3's finalizer, so that adjacent seeds give unrelated
 * streams.
 */
function mixed(seed: number, name: string): number {
  let hash = 0x811c9dc5;
  for (const text of [String(seed), "/", name]) {
    for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
