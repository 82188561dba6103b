import { readBatches } from "@chronik/kafka-protocol";
import { parseDedupJobId, RETRY_HEADERS, RETRY_ID_PREFIX, UNTIL_FINISHED_MS } from "@chronik/kafka-protocol/internal";
import type { KeyHash } from "../partitions/index.ts";
import { DedupHolders } from "./dedup-holders.ts";
import { DueIndex, type IndexEntry } from "./due-index.ts";
import { type Blocker, HeldJobs } from "./held-jobs.ts";
import type { Repeat } from "./repeat.ts";
import {
  decodeText,
  decodeValue,
  dueMsOf,
  encodeKey,
  headerText,
  jobIdIn,
  KEYS,
  type StoredOutbox,
  TYPES,
  visitRecords,
} from "./stored-records.ts";

export interface RepeatingJob extends Repeat {
  readonly id: string;
  /** The next due time, in milliseconds since the Unix epoch. */
  readonly nextAtMs: number;
  /** See `StoredRepeating`. */
  readonly computedAtMs: number;
}

const RETRY_KEY = encodeKey(KEYS.job(RETRY_ID_PREFIX));
const DEDUP_JOB_KEY = encodeKey(KEYS.job("dedup:"));
const HOLDER_KEY = encodeKey(KEYS.holder("dedup:"));

/**
 * What the leader of a schedule topic keeps in memory. Payloads stay in the log.
 *
 * Invariant: the state reflects exactly the records before `endOffset`, committed or not. It is valid only while this
 * node leads, because a follower's log can be truncated.
 */
export class ScheduleState {
  readonly index = new DueIndex();
  readonly held = new HeldJobs();
  readonly holders: DedupHolders;
  endOffset: number;
  outbox: StoredOutbox | null = null;
  readonly #hash: KeyHash;
  /** By the offset of the current record. */
  readonly #repeating = new Map<number, RepeatingJob>();
  #startOffset: number;
  /** The timestamp of the batch that is being applied. */
  #batchMs = 0;
  #hasHeldJobIds = false;

  constructor(hash: KeyHash, startOffset: number) {
    this.#hash = hash;
    this.holders = new DedupHolders(hash);
    this.#startOffset = startOffset;
    this.endOffset = startOffset;
  }

  get repeatingJobs(): RepeatingJob[] {
    return [...this.#repeating.values()];
  }

  /** Whether an id may be held until its job has finished. Job ids are not counted, so this can be true without one. */
  get mayHoldIds(): boolean {
    return this.holders.untilFinishedCount > 0 || (this.#hasHeldJobIds && this.index.count(TYPES.takenId) > 0);
  }

  find(key: Uint8Array): IndexEntry | undefined {
    return this.index.get(this.#hash.hash(key));
  }

  /** Returns the retries of a job, and rarely those of another job whose id has the same hash. */
  findRetries(jobId: string): IndexEntry[] {
    return this.index.withAlias(TYPES.job, this.#aliasOf(jobId));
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
      this.#batchMs = batch.header.maxTimestamp;
      visitRecords(bytes, batch, this.#applyRecord);
      this.endOffset = batch.header.baseOffset + batch.header.lastOffsetDelta + 1;
    }
  }

  /** Changes when an entry is due, without changing its record. */
  postpone(entry: IndexEntry, untilMs: number): void {
    if (!this.isCurrent(entry)) return;
    this.held.delete(entry.words);
    this.index.move(entry.words, untilMs);
  }

  /** Sets a current entry aside until the blocker has ended, or its record is replaced. */
  hold(entry: IndexEntry, blocker: Blocker): void {
    this.index.move(entry.words, entry.dueMs, { isParked: true });
    this.held.add(entry, blocker);
  }

  /** Forgets an entry whose record is no longer in the log. */
  forget({ words, offset }: IndexEntry): void {
    this.index.delete(words);
    this.held.delete(words);
    this.#repeating.delete(offset);
  }

  /** Forgets deleted records. Only a test control can delete the records of a schedule topic. */
  startAt(logStartOffset: number): void {
    if (logStartOffset <= this.#startOffset) return;
    this.#startOffset = logStartOffset;
    this.endOffset = Math.max(this.endOffset, logStartOffset);
    for (const part of [this.index, this.held, this.holders]) part.deleteBefore(logStartOffset);
    for (const offset of this.#repeating.keys()) if (offset < logStartOffset) this.#repeating.delete(offset);
  }

  readonly #applyRecord = (offset: number, key: Uint8Array, value: Uint8Array | null): void => {
    if (offset < this.#startOffset) return;
    if (key.length === KEYS.outbox.length && decodeText(key) === KEYS.outbox) {
      this.outbox = value && (decodeValue(value) as StoredOutbox);
      return;
    }
    const alias = this.#applyJobId(offset, key, value) || this.#applyHeldJobId(key, value);
    const words = this.#hash.hash(key);
    if (this.#repeating.size > 0) this.#repeating.delete(this.index.get(words)?.offset ?? -1);
    this.held.delete(words);
    if (value === null) return this.index.delete(words);
    const type = value[0]!;
    this.index.set(words, type, dueMsOf(value), offset, alias);
    if (type === TYPES.job || type === TYPES.takenId) return;
    const stored = decodeValue(value);
    if (stored.type !== TYPES.repeating) return;
    const { id, repeat, dueMs, computedAtMs } = stored;
    this.#repeating.set(offset, { id, ...repeat, nextAtMs: dueMs, computedAtMs });
  };

  /** Updates the holders. Returns the alias that links a retry, or a holder's record, to the id of its job; else 0. */
  #applyJobId(offset: number, key: Uint8Array, value: Uint8Array | null): number {
    const isHolder = startsWith(key, HOLDER_KEY);
    if (!isHolder && !startsWith(key, DEDUP_JOB_KEY) && !startsWith(key, RETRY_KEY)) return 0;
    const stored = value && decodeValue(value);
    const jobId = isHolder ? decodeText(key) : jobIdIn(decodeText(key))!;
    const job = parseDedupJobId(jobId);
    if (job === null) {
      const originalId = stored?.type === TYPES.job ? headerText(stored.payload, RETRY_HEADERS.originalId) : null;
      return originalId === null ? 0 : this.#aliasOf(originalId);
    }
    if (stored === null) {
      // Otherwise the holder's record would revive a canceled job's id after compaction. A delivery writes it again.
      const holder = isHolder ? undefined : this.find(encodeKey(KEYS.holder(jobId)));
      if (holder !== undefined) this.postpone(holder, this.#batchMs);
      // A job that still waits holds the id by its own record, which may have been extended since.
      if (!isHolder || this.find(encodeKey(KEYS.job(jobId))) === undefined) this.holders.delete(job);
    } else if (isHolder) this.holders.set(job, stored.dueMs, offset);
    else if (stored.type === TYPES.job && stored.dedupUntilMs > 0) this.holders.set(job, stored.dedupUntilMs, offset);
    return this.#aliasOf(jobId);
  }

  /** Returns the alias that links a job id that is held until its job has finished to the job's retries; else 0. */
  #applyHeldJobId(key: Uint8Array, value: Uint8Array | null): number {
    const isHeld = value?.[0] === TYPES.takenId && dueMsOf(value) === UNTIL_FINISHED_MS;
    const jobId = isHeld ? jobIdIn(decodeText(key)) : null;
    if (jobId === null) return 0;
    this.#hasHeldJobIds = true;
    return this.#aliasOf(jobId);
  }

  #aliasOf(jobId: string): number {
    return this.#hash.hash(encodeKey(jobId))[3]! | 1;
  }
}

function startsWith(key: Uint8Array, prefix: Uint8Array): boolean {
  for (let at = 0; at < prefix.length; at++) if (key[at] !== prefix[at]) return false;
  return true;
}
