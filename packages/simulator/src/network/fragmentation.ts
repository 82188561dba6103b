import type { SeededRandom } from "@chronik/wal/testing";

/** Maximum size of one socket read, as in Node.js. */
const READ_BYTES_MAX = 64 * 1024;
/**
 * After this many consecutive fragments, the backlog is delivered in full-size reads. Each fragment is an event, so
 * delivering a large response byte by byte would cost more than the rest of the run without testing anything new.
 */
const PIECES_MAX = 128;

type Mode = "writes" | "merged" | "pieces" | "crumbs";

/** Decides how a stream's bytes are split into reads. TCP preserves their order but not the write boundaries. */
export class Fragmentation {
  readonly #mode: Mode;
  readonly #random: SeededRandom;
  readonly #bytesMax: number;
  /** Fragments delivered since the reader last drained the stream. */
  #pieces = 0;

  /**
   * Picks a fragmentation mode for one direction of a connection. Up to {@link PIECES_MAX} consecutive fragments are
   * limited to `bytesMax`: 1 delivers single bytes, and 0 disables fragmentation below the read size.
   */
  constructor(random: SeededRandom, bytesMax: number) {
    this.#random = random;
    this.#bytesMax = bytesMax === 0 ? READ_BYTES_MAX : Math.min(bytesMax, READ_BYTES_MAX);
    this.#mode = drawn(random.below(16), bytesMax > 0);
  }

  /** Returns the size of the next fragment. The first `firstBytes` of the available bytes come from a single write. */
  next(firstBytes: number, availableBytes: number): number {
    const byteCount =
      this.#pieces < PIECES_MAX ? this.#split(firstBytes, availableBytes) : Math.min(availableBytes, READ_BYTES_MAX);
    this.#pieces = byteCount === availableBytes ? 0 : this.#pieces + 1;
    return byteCount;
  }

  #split(firstBytes: number, availableBytes: number): number {
    switch (this.#mode) {
      case "writes":
        return Math.min(firstBytes, this.#bytesMax);
      case "merged":
        return Math.min(availableBytes, this.#bytesMax);
      case "pieces":
        return this.#piece(availableBytes);
      case "crumbs":
        return this.#random.chance(0.75) ? 1 : this.#piece(availableBytes);
    }
  }

  /** Sizes are spread logarithmically: 1 to 2 bytes is as likely as 512 to 1024. */
  #piece(availableBytes: number): number {
    const bytesMax = Math.min(availableBytes, this.#bytesMax, 2 ** this.#random.below(17));
    return 1 + this.#random.below(bytesMax);
  }
}

function drawn(draw: number, maySplit: boolean): Mode {
  if (maySplit && draw === 0) return "crumbs";
  if (maySplit && draw < 4) return "pieces";
  return draw < 10 ? "writes" : "merged";
}
