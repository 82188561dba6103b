import type { DedupJobId } from "@chronik/kafka-protocol/internal";
import { UNTIL_FINISHED_MS } from "@chronik/kafka-protocol/internal";
import type { KeyHash } from "../partitions/index.ts";
import { DueIndex } from "./due-index.ts";
import { encodeKey } from "./stored-records.ts";

/** The latest job of a deduplication id. It holds the id while `untilMs` is in the future. */
export interface Holder extends DedupJobId {
  readonly untilMs: number;
}

const FOR_A_TIME = 0;
const UNTIL_FINISHED = 1;
/** Every base is a multiple of this, so that it can be recovered from a later record of a job. */
const BASE_STEP = 10_000_000;

/** Returns the generation of a topic's offset 0. It leaves room for the offsets within the 15 digits of a job id. */
export function generationBaseOf(topicId: string): number {
  return Number.parseInt(topicId.slice(0, 6), 16) * BASE_STEP;
}

/**
 * Finds the job that holds a deduplication id. It is derived from two kinds of records: that of the job while it waits,
 * and a `KEYS.holder` record, which outlasts the delivery and can change the time without repeating the payload.
 */
export class DedupHolders {
  /** The offset of an entry is the generation. */
  readonly #index = new DueIndex();
  readonly #hash: KeyHash;
  #base = 0;

  constructor(hash: KeyHash) {
    this.#hash = hash;
  }

  get untilFinishedCount(): number {
    return this.#index.count(UNTIL_FINISHED);
  }

  get(dedupId: string): Holder | null {
    const entry = this.#index.get(this.#hash.hash(encodeKey(dedupId)));
    return entry === undefined ? null : { dedupId, generation: entry.offset, untilMs: entry.dueMs };
  }

  /**
   * Returns the generation of a job whose first record has this offset. Offsets repeat if the topic is deleted and
   * created again, but the outcomes and the delivered jobs of the old one remain, so each topic adds its own base.
   */
  generationAt(offset: number): number {
    return this.#base + offset;
  }

  /** The base never falls, because the generations of an id must rise even if the log was restored from another topic. */
  raiseBase(base: number): void {
    this.#base = Math.max(this.#base, base);
  }

  /** Applies the record at an offset. One of an earlier generation has no effect. */
  set({ dedupId, generation }: DedupJobId, untilMs: number, offset: number): void {
    this.raiseBase(Math.ceil((generation - offset) / BASE_STEP) * BASE_STEP);
    if (generation < (this.get(dedupId)?.generation ?? 0)) return;
    const type = untilMs === UNTIL_FINISHED_MS ? UNTIL_FINISHED : FOR_A_TIME;
    this.#index.set(this.#hash.hash(encodeKey(dedupId)), type, untilMs, generation);
  }

  delete({ dedupId, generation }: DedupJobId): void {
    if (this.get(dedupId)?.generation === generation) this.#index.delete(this.#hash.hash(encodeKey(dedupId)));
  }

  deleteBefore(offset: number): void {
    this.#index.deleteBefore(this.generationAt(offset));
  }
}
