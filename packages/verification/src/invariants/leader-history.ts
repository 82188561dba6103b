import type { LogShadow } from "./log-shadow.ts";

/**
 * What the leaders of a partition had and knew. The history checks use it to decide whether one particular record may
 * have been skipped, lost or written twice.
 */
export class LeaderHistory {
  /** For each committed offset that compaction has removed on a leader, the first time at which a leader lacked it. */
  readonly #compactedAtMs = new Map<number, number>();
  /** Appends by leaders that had rebuilt their producer state without the batches below `forgottenBelow`. */
  readonly #appends: { fromOffset: number; endOffset: number; forgottenBelow: number }[] = [];
  #epoch = -1;
  #contestedAtMs = 0;

  /** The last time at which a leader was elected, or a deposed leader appended. */
  get contestedAtMs(): number {
    return this.#contestedAtMs;
  }

  /** Returns the first time at which a leader lacked this committed record, or `Infinity`. */
  compactedAtMs(offset: number): number {
    return this.#compactedAtMs.get(offset) ?? Number.POSITIVE_INFINITY;
  }

  /** Returns the offset below which the leader that wrote this offset may not have known its producers' batches. */
  forgottenBelow(offset: number): number {
    const covering = this.#appends.filter(({ fromOffset, endOffset }) => offset >= fromOffset && offset < endOffset);
    return Math.max(0, ...covering.map(({ forgottenBelow }) => forgottenBelow));
  }

  /** Records that a replica was elected in this epoch, or has appended in it. */
  acted(epoch: number, nowMs: number): void {
    if (epoch !== this.#epoch) this.#contestedAtMs = nowMs;
    this.#epoch = Math.max(this.#epoch, epoch);
  }

  /** Records that a leader has appended the offsets from `fromOffset` up to `endOffset`. */
  appended({ rebuiltFromOffset: forgottenBelow }: LogShadow, fromOffset: number, endOffset: number): void {
    if (forgottenBelow > 0) this.#appends.push({ fromOffset, endOffset, forgottenBelow });
  }

  /**
   * Records which of the committed offsets a leader's compacted log lacks. A deposed leader has never had those from
   * its `endOffset` on.
   */
  compacted(shadow: LogShadow, endOffset: number, committedOffsets: Iterable<number>, nowMs: number): void {
    const present = new Set(shadow.batches.flatMap(({ records }) => records.map(({ offset }) => offset)));
    for (const offset of committedOffsets) {
      if (offset >= endOffset || present.has(offset) || this.#compactedAtMs.has(offset)) continue;
      this.#compactedAtMs.set(offset, nowMs);
    }
  }
}
