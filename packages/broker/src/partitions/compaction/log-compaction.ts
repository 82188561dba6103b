import {
  type BatchHeader,
  batchCompression,
  type Compression,
  isControlBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import type { SegmentInfo, SegmentReplacement } from "@chronik/wal";
import type { BatchJobRunner } from "../../ports.ts";
import { type EmptyRange, emptyBatch } from "../replica/log/batch-framing.ts";
import type { ReplicaState } from "../replica/log/replica-state.ts";
import { type CleaningRules, takesTombstones } from "./batch-cleaner.ts";
import { learnKeys } from "./batch-job.ts";
import { CleanedTransactions } from "./cleaned-transactions.ts";
import type { KeyHash } from "./key-hash.ts";
import { KeyOffsets } from "./key-offsets.ts";
import { SteadyReader } from "./steady-reader.ts";
import { UnreadableBatches } from "./unreadable-batches.ts";

/** Bytes processed per step, about 1.5 ms with 100-byte records. A larger batch takes one step. */
const STEP_BYTES = 32 * 1024;
/** The size up to which the offset map may exceed its limit for the keys of a single batch. */
const ONE_BATCH_KEY_BYTES_MAX = 128 * 1024 * 1024;
/** Batches with more records than this exceed the time budget of a step. */
const RECORDS_HERE_MAX = 1000;
/** Largest last-offset delta that a batch header can hold. */
const OFFSET_DELTA_MAX = 2 ** 31 - 1;

/** `waits` means that the step is blocked until its callback runs. */
export type Progress = "more" | "waits" | "finished";

export interface LogCompactionInit {
  readonly replica: ReplicaState;
  /** Exclusive, and a segment boundary. Nothing at or after it is modified. */
  readonly endOffset: number;
  /** Adjacent segments are merged up to this total size. */
  readonly segmentBytes: number;
  readonly keyBytesMax: number;
  readonly hash: KeyHash;
  readonly compression: Compression;
  /** Worker thread for expensive batches (compressed, or with many records). By default they are processed inline. */
  readonly thread?: BatchJobRunner | undefined;
  /** Batches with more records go to `thread`. Default 1,000. */
  readonly recordsHereMax?: number | undefined;
  readonly rules: Pick<CleaningRules, "nowMs" | "stampMs" | "deleteRetentionMs" | "tombstonesMayGo">;
}

/** Rewrites a group of adjacent segments into one. */
class GroupCompaction {
  readonly #replica: ReplicaState;
  readonly #rules: CleaningRules;
  readonly #transactions: CleanedTransactions;
  readonly #worker: Pick<LogCompactionInit, "thread" | "recordsHereMax">;
  readonly #replacement: SegmentReplacement;
  readonly #reader: SteadyReader;
  readonly #endOffset: number;
  readonly #segments: readonly SegmentInfo[];
  #offset: number;
  /** Pending range without records. It is not written yet because the next batch may extend it. */
  #empty: EmptyRange | null = null;
  #rewritten = false;
  #writtenBytes = 0;

  constructor(
    replica: ReplicaState,
    segments: readonly SegmentInfo[],
    { rules, transactions }: { readonly rules: CleaningRules; readonly transactions: CleanedTransactions },
    worker: Pick<LogCompactionInit, "thread" | "recordsHereMax">,
  ) {
    const { baseOffset } = segments[0]!;
    this.#replica = replica;
    this.#reader = new SteadyReader(replica.log);
    this.#rules = rules;
    this.#transactions = transactions;
    this.#worker = worker;
    this.#endOffset = segments.at(-1)!.endOffset;
    this.#segments = segments;
    this.#offset = baseOffset;
    replica.expectPlaceholdersBelow(this.#endOffset);
    this.#replacement = replica.log.replaceable.begin({ baseOffset, endOffset: this.#endOffset });
  }

  /** Returns `finished` when only {@link finish} remains to be called. */
  step(resume: (error: Error | null) => void): Progress {
    if (this.#offset >= this.#endOffset) return "finished";
    if (this.#replacement.throttle(resume)) return "waits";
    const { thread, recordsHereMax } = this.#worker;
    const output: Uint8Array[] = [];
    const offset = Math.max(this.#offset, this.#replica.logStartOffset);
    const bytes = this.#reader.read({ offset, bytesMax: STEP_BYTES, endOffset: this.#endOffset }, resume);
    if (bytes === null) return "waits";
    if (bytes.length === 0) throw unreadable(offset);
    for (const { header, position } of readBatches(bytes)) {
      const batch = bytes.subarray(position, position + header.sizeBytes);
      if (thread !== undefined && isExpensive(header, recordsHereMax) && !this.#transactions.isAborted(header)) {
        // Leave this batch for the start of the next step.
        if (position > 0) break;
        this.#cleanOnWorker(thread, batch, header, resume);
        return "waits";
      }
      this.#take(header, { batch, cleaned: this.#transactions.clean(batch, header, this.#rules) }, output);
    }
    this.#write(output);
    return "more";
  }

  #cleanOnWorker(
    thread: BatchJobRunner,
    batch: Uint8Array,
    header: BatchHeader,
    resume: (error: Error | null) => void,
  ): void {
    const { keys, endOffset, nowMs, stampMs, deleteRetentionMs, unreadable: others } = this.#rules;
    const tombstonesMayGo = this.#rules.tombstonesMayGo && others.firstOffset === null;
    const needsHeader = this.#rules.needsHeader(header.producerId, header.baseOffset + header.lastOffsetDelta);
    const rules = { endOffset, nowMs, stampMs, deleteRetentionMs, tombstonesMayGo, needsHeader };
    thread.run({ batch, keys: keys.table, rules }, ({ cleaned, readable }) => {
      if (!readable) others.note(header.baseOffset);
      const output: Uint8Array[] = [];
      try {
        this.#take(header, { batch, cleaned: cleaned === "same" ? batch : cleaned }, output);
        this.#write(output);
      } catch (error) {
        return resume(error as Error);
      }
      resume(null);
    });
  }

  /** @param result The original batch and its cleaned form. */
  #take(
    header: BatchHeader,
    { batch, cleaned }: { readonly batch: Uint8Array; readonly cleaned: Uint8Array | null },
    output: Uint8Array[],
  ): void {
    // Offsets below the log start can only be skipped.
    if (header.baseOffset > this.#offset) this.#remove({ ...header, lastOffsetDelta: -1 }, false, output);
    this.#transactions.cleaned(header, cleaned !== null);
    if (cleaned === null) this.#remove(header, takesTombstones(header, this.#rules), output);
    else {
      this.#flush(output);
      output.push(cleaned);
    }
    this.#rewritten ||= cleaned !== null && cleaned !== batch;
    this.#offset = offsetAfter(header);
  }

  #write(output: Uint8Array[]): void {
    if (this.#offset >= this.#endOffset) this.#flush(output);
    if (output.length === 0) return;
    const written = joined(output);
    this.#replacement.append(written);
    this.#writtenBytes += written.length;
  }

  /** Replaces the old segments with the new one, if anything changed. */
  finish(resume: (error: Error | null) => void): Progress {
    const [first, ...others] = this.#segments;
    const changed = this.#rewritten || others.length > 0 || first!.sizeBytes !== this.#writtenBytes;
    const retain = () => this.#transactions.retain(first!.baseOffset, this.#endOffset);
    if (changed) {
      this.#replacement.commit((error) => {
        if (error === null) retain();
        resume(error);
      });
    } else {
      this.abort();
      retain();
    }
    return changed ? "waits" : "more";
  }

  abort(): void {
    this.#replacement.abort();
  }

  #remove(header: BatchHeader, hadTombstones: boolean, output: Uint8Array[]): void {
    const { baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch } = header;
    const lastOffset = baseOffset + lastOffsetDelta;
    const before = this.#empty;
    if (before?.leaderEpoch !== leaderEpoch || lastOffset - before.baseOffset > OFFSET_DELTA_MAX) this.#flush(output);
    // End the range with the removed tombstones: a follower whose log ends after them has received them.
    else if (before.hadTombstones === true && !hadTombstones) this.#flush(output);
    this.#empty = { baseOffset: this.#empty?.baseOffset ?? this.#offset, lastOffset, leaderEpoch, hadTombstones };
  }

  #flush(output: Uint8Array[]): void {
    if (this.#empty !== null) output.push(emptyBatch(this.#empty));
    this.#empty = null;
  }
}

/**
 * One compaction pass over one log. It first maps every key in the dirty range to its latest offset, then rewrites all
 * segments from the start of the log without the superseded records.
 *
 * Invariants:
 * - Segments are replaced in order, each before the next is started. So by the time a tombstone gets its delete horizon
 *   or is removed, the records it deletes are gone.
 * - Offsets stay contiguous: see {@link emptyBatch}.
 * - An aborted pass leaves a valid, partly compacted log.
 */
export class LogCompaction {
  readonly unreadable = new UnreadableBatches();
  readonly #init: LogCompactionInit;
  #keys: KeyOffsets;
  readonly #transactions: CleanedTransactions;
  readonly #reader: SteadyReader;
  readonly #groups: SegmentInfo[][] = [];
  #mapped = false;
  #offset: number;
  #group: GroupCompaction | null = null;

  constructor(init: LogCompactionInit) {
    const { replica, endOffset, hash, keyBytesMax, thread } = init;
    this.#init = init;
    this.#reader = new SteadyReader(replica.log);
    this.#transactions = new CleanedTransactions(replica);
    this.#offset = Math.max(replica.compacted.endOffset, replica.logStartOffset);
    replica.compacted.begin(endOffset);
    const keysMax = endOffset - this.#offset;
    this.#keys = KeyOffsets.make(hash, { bytesMax: keyBytesMax, keysMax, shared: thread !== undefined });
  }

  /**
   * Does one step of work. If it returns `waits` (for the disk or the worker thread), `resume` is called once,
   * asynchronously, with null or with an error that must abort the pass.
   *
   * @throws Any error of the log. The caller must then abort the pass.
   */
  step(resume: (error: Error | null) => void): Progress {
    if (!this.#mapped) return this.#mapKeys(resume);
    this.#group ??= this.#nextGroup();
    if (this.#group === null) {
      this.#init.replica.compacted.finish(this.#offset);
      return "finished";
    }
    const step = this.#group.step(resume);
    if (step !== "finished") return step;
    const progress = this.#group.finish(resume);
    this.#group = null;
    return progress;
  }

  abort(): void {
    this.#group?.abort();
    this.#group = null;
  }

  /** Enlarges the empty offset map if one batch does not fit in it. Otherwise no pass would get past that batch. */
  #growFor(keysMax: number): void {
    if (this.#keys.hasCapacityFor(keysMax)) return;
    const { hash, keyBytesMax, thread } = this.#init;
    const bytesMax = Math.max(keyBytesMax, ONE_BATCH_KEY_BYTES_MAX);
    this.#keys = KeyOffsets.make(hash, { bytesMax, keysMax, shared: thread !== undefined });
  }

  /** Adds the keys of the next dirty batches to the offset map. */
  #mapKeys(resume: (error: Error | null) => void): Progress {
    const { endOffset, compression, thread, recordsHereMax } = this.#init;
    const from = this.#offset;
    let full = false;
    if (from < endOffset) {
      const bytes = this.#reader.read({ offset: from, bytesMax: STEP_BYTES, endOffset }, resume);
      if (bytes === null) return "waits";
      if (bytes.length === 0) throw unreadable(from);
      for (const { header, position } of readBatches(bytes)) {
        if (header.recordsCount === 0 || isControlBatch(header.attributes) || this.#transactions.isAborted(header)) {
          this.#offset = offsetAfter(header);
          continue;
        }
        if (this.#keys.size === 0) this.#growFor(header.recordsCount);
        full = !this.#keys.hasCapacityFor(header.recordsCount);
        if (full) break;
        if (thread !== undefined && isExpensive(header, recordsHereMax)) {
          // Leave this batch for the start of the next step.
          if (position > 0) return "more";
          const batch = bytes.subarray(0, header.sizeBytes);
          thread.run({ batch, keys: this.#keys.table, rules: null }, ({ keyCount, readable }) => {
            // If the thread exited mid-batch, some of the keys may already be in the table.
            this.#keys.size = readable ? keyCount : this.#keys.size + header.recordsCount;
            if (!readable) this.unreadable.note(header.baseOffset);
            this.#offset = offsetAfter(header);
            if (this.#offset >= endOffset) this.#finishMapping();
            resume(null);
          });
          return "waits";
        }
        this.#offset = offsetAfter(header);
        learnKeys(this.#keys, this.unreadable.decode(bytes, position, compression) ?? []);
      }
      if (this.#offset === from && this.#keys.size === 0)
        throw new Error("log.cleaner.dedupe.buffer.size is too small");
    }
    if (full || this.#offset >= endOffset) this.#finishMapping();
    return "more";
  }

  #finishMapping(): void {
    this.#mapped = true;
    this.#plan();
  }

  /** Groups the segments to be merged. */
  #plan(): void {
    const { replica, endOffset, segmentBytes } = this.#init;
    let groupBytes = Number.POSITIVE_INFINITY;
    for (const segment of replica.log.segments()) {
      if (segment.baseOffset >= this.#offset || segment.endOffset > endOffset) break;
      groupBytes += segment.sizeBytes;
      if (groupBytes > segmentBytes) {
        this.#groups.push([]);
        groupBytes = segment.sizeBytes;
      }
      this.#groups.at(-1)!.push(segment);
    }
  }

  #nextGroup(): GroupCompaction | null {
    const segments = this.#groups.shift();
    if (segments === undefined) return null;
    const { replica, compression, rules, thread, recordsHereMax } = this.#init;
    const needsHeader: CleaningRules["needsHeader"] = (producerId, lastOffset) =>
      replica.needsHeader(producerId, lastOffset);
    const cleaning = { ...rules, keys: this.#keys, endOffset: this.#offset, needsHeader, compression };
    return new GroupCompaction(
      replica,
      segments,
      { rules: { ...cleaning, unreadable: this.unreadable }, transactions: this.#transactions },
      { thread, recordsHereMax },
    );
  }
}

/** Whether a batch is expensive to process. A compressed batch may expand a thousandfold. */
function isExpensive(
  { attributes, recordsCount, sizeBytes }: BatchHeader,
  recordsHereMax: number = RECORDS_HERE_MAX,
): boolean {
  if (recordsCount === 0 || isControlBatch(attributes)) return false;
  return batchCompression(attributes) !== "none" || recordsCount > recordsHereMax || sizeBytes > STEP_BYTES * 8;
}

function offsetAfter({ baseOffset, lastOffsetDelta }: BatchHeader): number {
  return baseOffset + lastOffsetDelta + 1;
}

/** A truncation is in progress, or the disk is full. */
function unreadable(offset: number): Error {
  return new Error(`the log is temporarily unreadable at offset ${offset}`);
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 1) return parts[0]!;
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
