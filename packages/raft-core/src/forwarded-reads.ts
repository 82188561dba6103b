import type { Random } from "./ports.ts";

/** The id space is divided into ranges, and each incarnation of a node starts at a random one. */
const ID_RANGES = 2 ** 32;
const IDS_PER_RANGE = 2 ** 20;

interface ForwardedRead {
  /** The application's id for the read. */
  readonly readId: number;
  ticks: number;
}

/**
 * Tracks the reads that this follower has forwarded to its leader.
 *
 * Request and response carry their own id, which starts at a random value in each incarnation. A delayed response to an
 * earlier incarnation can come from the same leader in the same term, and must not satisfy a read that began after the
 * response was sent.
 */
export class ForwardedReads {
  readonly #waiting = new Map<number, ForwardedRead>();
  #lastId: number;

  constructor(random: Random) {
    this.#lastId = random.below(ID_RANGES) * IDS_PER_RANGE;
  }

  get count(): number {
    return this.#waiting.size;
  }

  /** Registers a read and returns the id for its request. */
  add(readId: number): number {
    this.#waiting.set(++this.#lastId, { readId, ticks: 0 });
    return this.#lastId;
  }

  /** Removes and returns the read with request id `id`, or undefined if there is none. */
  resolve(id: number): number | undefined {
    const read = this.#waiting.get(id);
    this.#waiting.delete(id);
    return read?.readId;
  }

  /** Advances one tick. Removes and returns the reads that have waited for `ticksMax`. */
  tick(ticksMax: number): number[] {
    const late: number[] = [];
    for (const [id, read] of this.#waiting) {
      if (++read.ticks < ticksMax) continue;
      this.#waiting.delete(id);
      late.push(read.readId);
    }
    return late;
  }

  /** Removes and returns all pending reads, so that the caller can fail them. */
  drain(): number[] {
    const reads = [...this.#waiting.values()].map(({ readId }) => readId);
    this.#waiting.clear();
    return reads;
  }
}
