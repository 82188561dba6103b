import { expiredBelow, type ProducerExpiry } from "./known-producers.ts";
import type { LogShadow, ShadowBatch } from "./log-shadow.ts";

/**
 * What the leaders of a partition had and knew. The history checks use it to decide whether one particular record may
 * have been skipped, lost or written twice.
 */
export class LeaderHistory {
  /** The batches that were appended again because their producer had expired since the first copy. */
  readonly rewritten: ShadowBatch[] = [];
  /** The lowest offset of each batch, by its producer, epoch and last sequence. */
  readonly #firstCopies = new Map<string, number>();
  /** For each committed offset that compaction has removed on a leader, the first time at which a leader lacked it. */
  readonly #compactedAtMs = new Map<number, number>();
  /** Appends by leaders whose producer state lacked the batches below `forgottenBelow`. */
  readonly #appends: { fromOffset: number; endOffset: number; forgottenBelow: number }[] = [];
  /** The batch that a leader has appended last, by its producer. */
  readonly #lastBatches = new Map<number, ShadowBatch>();
  /** The producers of the batches below this offset may be lost: a leader could not ask another replica for them. */
  #unknownBelow = 0;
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

  /** Records that the offsets from this one on are reused after a loss. */
  lost(fromOffset: number): void {
    for (const offset of this.#compactedAtMs.keys()) if (offset >= fromOffset) this.#compactedAtMs.delete(offset);
  }

  /** Records that a replica was elected in this epoch, or has appended in it. */
  acted(epoch: number, nowMs: number): void {
    if (epoch !== this.#epoch) this.#contestedAtMs = nowMs;
    this.#epoch = Math.max(this.#epoch, epoch);
  }

  /** Records that the replica with this log leads. */
  elected({ hasFollowed, rebuiltFromOffset }: LogShadow): void {
    if (!hasFollowed) this.#unknownBelow = Math.max(this.#unknownBelow, rebuiltFromOffset);
  }

  /** Returns the producer's batch that a leader has appended last. */
  lastBatchOf(producerId: number): ShadowBatch | undefined {
    return this.#lastBatches.get(producerId);
  }

  /** Returns the batches below the offset that were the last of their producers, and that a leader can still know. */
  lastBatchesBelow(offset: number): ShadowBatch[] {
    return [...this.#lastBatches.values()].filter(
      ({ isControl, lastSequence, lastOffset }) =>
        !isControl && lastSequence >= 0 && lastOffset >= this.#unknownBelow && lastOffset < offset,
    );
  }

  /** Records that a leader has appended the offsets from `fromOffset` up to `endOffset`. */
  appended(shadow: LogShadow, fromOffset: number, endOffset: number, expiries: readonly ProducerExpiry[] = []): void {
    this.#noteForgotten(fromOffset, endOffset, this.#unknownBelow);
    for (const batch of shadow.batches.slice(shadow.indexAt(fromOffset))) {
      const { producerId, producerEpoch, lastSequence, baseOffset, lastOffset } = batch;
      if (producerId >= 0) this.#lastBatches.set(producerId, batch);
      if (producerId < 0 || batch.isControl) continue;
      const forgottenBelow = expiredBelow(batch, expiries);
      this.#noteForgotten(baseOffset, lastOffset + 1, forgottenBelow);
      const name = `${producerId} ${producerEpoch} ${lastSequence}`;
      const firstCopy = Math.min(baseOffset, this.#firstCopies.get(name) ?? baseOffset);
      this.#firstCopies.set(name, firstCopy);
      if (firstCopy < forgottenBelow) this.rewritten.push(batch);
    }
  }

  #noteForgotten(fromOffset: number, endOffset: number, forgottenBelow: number): void {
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
