import { indexAt, type LogShadow, type ShadowBatch, sameBatch, textOfBatch } from "./log-shadow.ts";

/**
 * The batches that a partition's high watermark has ever covered on any node. Consumers may have seen them, so they
 * must never change and every leader must have them.
 */
export class CommittedLog {
  readonly #batches: ShadowBatch[] = [];

  get endOffset(): number {
    const last = this.#batches.at(-1);
    return last === undefined ? 0 : last.lastOffset + 1;
  }

  /**
   * Records that a replica's high watermark has reached `endOffset`. Returns a description of any conflict with the
   * committed batches, or null. New batches become committed.
   */
  covers(shadow: LogShadow, fromOffset: number, endOffset: number): string | null {
    for (let index = shadow.indexAt(fromOffset); index < shadow.batches.length; index++) {
      const batch = shadow.batches[index]!;
      if (batch.lastOffset >= endOffset) break;
      if (batch.baseOffset >= this.endOffset) this.#batches.push(batch);
      else {
        const difference = this.#differenceAt(batch);
        if (difference !== null) return difference;
      }
    }
    return null;
  }

  has(batch: ShadowBatch): boolean {
    return batch.lastOffset < this.endOffset && this.#differenceAt(batch) === null;
  }

  /** Describes the first committed batch that the log lacks or contradicts, or returns null. */
  lackedBy(shadow: LogShadow): string | null {
    for (const batch of this.#batches) {
      if (batch.lastOffset < shadow.startOffset) continue;
      const own = shadow.batches[shadow.indexAt(batch.baseOffset)];
      if (own === undefined) return `lacks ${textOfBatch(batch)}; its log ends at ${shadow.endOffset}`;
      if (!sameBatch(own, batch)) return `has ${textOfBatch(own)} where ${textOfBatch(batch)} was committed`;
    }
    return null;
  }

  /** Handles an unclean election: only the prefix that the new leader has remains committed. Returns its end offset. */
  giveUp(leader: LogShadow): number {
    const index = this.#batches.findIndex((batch) => {
      if (batch.lastOffset < leader.startOffset) return false;
      const own = leader.batches[leader.indexAt(batch.baseOffset)];
      return own === undefined || !sameBatch(own, batch);
    });
    if (index !== -1) this.#batches.length = index;
    return this.endOffset;
  }

  #differenceAt(batch: ShadowBatch): string | null {
    const known = this.#batches[indexAt(this.#batches, batch.baseOffset)]!;
    return sameBatch(known, batch) ? null : `has ${textOfBatch(batch)} where ${textOfBatch(known)} was committed`;
  }
}
