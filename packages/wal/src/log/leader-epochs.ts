import type { EpochStart } from "./types.ts";

/**
 * The start offset of each leader epoch in a log (KIP-101). Epochs and offsets increase from entry to entry. Epochs
 * without records have no entry.
 */
export class LeaderEpochs {
  #entries: EpochStart[];

  constructor(entries: readonly EpochStart[] = []) {
    this.#entries = [...entries];
  }

  get entries(): readonly EpochStart[] {
    return this.#entries;
  }

  /** The latest epoch, or −1 if nothing was ever written. */
  get last(): number {
    return this.#entries.at(-1)?.epoch ?? -1;
  }

  /** Records a batch of `epoch` at `startOffset`. Returns true if it starts a new epoch. */
  assign(epoch: number, startOffset: number): boolean {
    if (epoch <= this.last) return false;
    this.#entries.push({ epoch, startOffset });
    return true;
  }

  /** Returns the epoch in which an offset was written, or −1 if it precedes the first epoch. */
  at(offset: number): number {
    for (let at = this.#entries.length - 1; at >= 0; at--) {
      const { epoch, startOffset } = this.#entries[at]!;
      if (startOffset <= offset) return epoch;
    }
    return -1;
  }

  /** Returns the largest epoch ≤ `epoch` and its end offset. */
  endOffsetFor(epoch: number, logEndOffset: number): { epoch: number; endOffset: number } | undefined {
    for (let at = this.#entries.length - 1; at >= 0; at--) {
      const entry = this.#entries[at]!;
      if (entry.epoch > epoch) continue;
      return { epoch: entry.epoch, endOffset: this.#entries[at + 1]?.startOffset ?? logEndOffset };
    }
    return undefined;
  }

  /** Drops the epochs removed by truncating to `endOffset`. */
  truncateEnd(endOffset: number): void {
    this.#entries = this.#entries.filter((entry) => entry.startOffset < endOffset);
  }

  /** Advances the log start. The epoch at `startOffset` is kept even if none of its records remain. */
  truncateStart(startOffset: number): void {
    const kept = this.#entries.filter((_, at) => {
      const next = this.#entries[at + 1];
      return next === undefined || next.startOffset > startOffset;
    });
    const first = kept[0];
    if (first && first.startOffset < startOffset) kept[0] = { epoch: first.epoch, startOffset };
    this.#entries = kept;
  }

  clear(): void {
    this.#entries = [];
  }
}
