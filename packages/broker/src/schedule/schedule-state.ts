import { readBatches } from "@chronik/kafka-protocol";
import type { KeyHash } from "../partitions/index.ts";
import { DueIndex, type IndexEntry } from "./due-index.ts";
import type { Repeat } from "./repeat.ts";
import { decodeValue, dueMsOf, KEYS, type StoredOutbox, TYPES, visitRecords } from "./stored-records.ts";

export interface RepeatingJob extends Repeat {
  readonly id: string;
  /** The next due time, in milliseconds since the Unix epoch. */
  readonly nextAtMs: number;
}

const decoder = new TextDecoder();

/**
 * What the leader of a schedule topic keeps in memory. Payloads stay in the log.
 *
 * Invariant: the state reflects exactly the records before `endOffset`, committed or not. It is valid only while this
 * node leads, because a follower's log can be truncated.
 */
export class ScheduleState {
  readonly index = new DueIndex();
  endOffset: number;
  outbox: StoredOutbox | null = null;
  readonly #hash: KeyHash;
  /** By the offset of the current record. */
  readonly #repeating = new Map<number, RepeatingJob>();
  #startOffset: number;

  constructor(hash: KeyHash, startOffset: number) {
    this.#hash = hash;
    this.#startOffset = startOffset;
    this.endOffset = startOffset;
  }

  get repeatingJobs(): RepeatingJob[] {
    return [...this.#repeating.values()];
  }

  find(key: Uint8Array): IndexEntry | undefined {
    return this.index.get(this.#hash.hash(key));
  }

  repeatingJobOf({ offset }: IndexEntry): RepeatingJob | undefined {
    return this.#repeating.get(offset);
  }

  /** Whether no later record has replaced the entry. */
  isCurrent({ words, offset }: IndexEntry): boolean {
    return this.index.get(words)?.offset === offset;
  }

  /** Applies the next batches of the log. Throws if a record is malformed. */
  apply(bytes: Uint8Array): void {
    for (const batch of readBatches(bytes)) {
      visitRecords(bytes, batch, this.#applyRecord);
      this.endOffset = batch.header.baseOffset + batch.header.lastOffsetDelta + 1;
    }
  }

  /** Makes an entry due later, without changing its record. */
  postpone(entry: IndexEntry, untilMs: number): void {
    if (this.isCurrent(entry)) this.index.set(entry.words, entry.type, untilMs, entry.offset);
  }

  /** Forgets an entry whose record is no longer in the log. */
  forget({ words, offset }: IndexEntry): void {
    this.index.delete(words);
    this.#repeating.delete(offset);
  }

  /** Forgets deleted records. Only a test control can delete the records of a schedule topic. */
  startAt(logStartOffset: number): void {
    if (logStartOffset <= this.#startOffset) return;
    this.#startOffset = logStartOffset;
    this.endOffset = Math.max(this.endOffset, logStartOffset);
    this.index.deleteBefore(logStartOffset);
    for (const offset of this.#repeating.keys()) if (offset < logStartOffset) this.#repeating.delete(offset);
  }

  readonly #applyRecord = (offset: number, key: Uint8Array, value: Uint8Array | null): void => {
    if (offset < this.#startOffset) return;
    if (key.length === KEYS.outbox.length && decoder.decode(key) === KEYS.outbox) {
      this.outbox = value && (decodeValue(value) as StoredOutbox);
      return;
    }
    const words = this.#hash.hash(key);
    if (this.#repeating.size > 0) this.#repeating.delete(this.index.get(words)?.offset ?? -1);
    if (value === null) return this.index.delete(words);
    const type = value[0]!;
    this.index.set(words, type, dueMsOf(value), offset);
    if (type === TYPES.job || type === TYPES.takenId) return;
    const stored = decodeValue(value);
    if (stored.type === TYPES.repeating)
      this.#repeating.set(offset, { id: stored.id, ...stored.repeat, nextAtMs: stored.dueMs });
  };
}
