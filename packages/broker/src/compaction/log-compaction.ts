import {
  type BatchHeader,
  batchCompression,
  type Compression,
  isControlBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import type { SegmentInfo, SegmentReplacement } from "@chronik/wal";
import { type EmptyRange, emptyBatch } from "../partition/batch-framing.ts";
import type { ReplicaState } from "../partition/replica-state.ts";
import type { BatchJobRunner } from "../ports.ts";
import { type CleaningRules, takesTombstones } from "./batch-cleaner.ts";
import { learnKeys } from "./batch-job.ts";
import { CleanedTransactions } from "./cleaned-transactions.ts";
import type { KeyHash } from "./key-hash.ts";
import { KeyOffsets } from "./key-offsets.ts";
import { SteadyReader } from "./steady-reader.ts";
import { UnreadableBatches } from "./unreadable-batches.ts";

/** How much is read and worked on in one step: 1.5 ms where records have 100 bytes. A larger batch is one step. */
const STEP_BYTES = 32 * 1024;
/** A batch of more records takes longer than that. */
const RECORDS_HERE_MAX = 1000;
/** What the header of a batch can say of its last offset. */
const OFFSET_DELTA_MAX = 2 ** 31 - 1;

/** `waits`: for the disk, until it is called back. */
export type Progress = "more" | "waits" | "finished";

export interface LogCompactionInit {
  readonly replica: ReplicaState;
  /** Exclusive, and the end of a segment: nothing from here on is touched. */
  readonly endOffset: number;
  /** Segments that are together no larger than this become one. */
  readonly segmentBytes: number;
  readonly keyBytesMax: number;
  readonly hash: KeyHash;
  readonly compression: Compression;
  /** Does what takes long on another thread: compressed batches, and those of many records. Default: they are worked on here. */
  readonly thread?: BatchJobRunner | undefined;
  /** A batch of more records goes there. Default 1,000. */
  readonly recordsHereMax?: number | undefined;
  readonly rules: Pick<CleaningRules, "nowMs" | "stampMs" | "deleteRetentionMs" | "tombstonesMayGo">;
}

/** Writes some segments anew. */
class GroupCompaction {
  readonly #replica: ReplicaState;
  readonly #rules: CleaningRules;
  readonly #transactions: CleanedTransactions;
  readonly #elsewhere: Pick<LogCompactionInit, "thread" | "recordsHereMax">;
  readonly #replacement: SegmentReplacement;
  readonly #reader: SteadyReader;
  readonly #endOffset: number;
  readonly #segments: readonly SegmentInfo[];
  #offset: number;
  /** Without records, and not written yet: the next may join. */
  #empty: EmptyRange | null = null;
  #rewritten = false;
  #writtenBytes = 0;

  constructor(
    replica: ReplicaState,
    segments: readonly SegmentInfo[],
    { rules, transactions }: { readonly rules: CleaningRules; readonly transactions: CleanedTransactions },
    elsewhere: Pick<LogCompactionInit, "thread" | "recordsHereMax">,
  ) {
    const { baseOffset } = segments[0]!;
    this.#replica = replica;
    this.#reader = new SteadyReader(replica.log);
    this.#rules = rules;
    this.#transactions = transactions;
    this.#elsewhere = elsewhere;
    this.#endOffset = segments.at(-1)!.endOffset;
    this.#segments = segments;
    this.#offset = baseOffset;
    this.#replacement = replica.log.replaceable.begin({ baseOffset, endOffset: this.#endOffset });
  }

  /** `finished` where there is nothing left to do but {@link finish}. */
  step(resume: (error: Error | null) => void): Progress {
    if (this.#offset >= this.#endOffset) return "finished";
    const { thread, recordsHereMax } = this.#elsewhere;
    const output: Uint8Array[] = [];
    const offset = Math.max(this.#offset, this.#replica.logStartOffset);
    const bytes = this.#reader.read({ offset, bytesMax: STEP_BYTES, endOffset: this.#endOffset }, resume);
    if (bytes === null) return "waits";
    if (bytes.length === 0) throw unreadable(offset);
    for (const { header, position } of readBatches(bytes)) {
      const batch = bytes.subarray(position, position + header.sizeBytes);
      if (thread !== undefined && takesLong(header, recordsHereMax) && !this.#transactions.isAborted(header)) {
        // It is the first of the next step.
        if (position > 0) break;
        this.#cleanElsewhere(thread, batch, header, resume);
        return "waits";
      }
      this.#take(header, { batch, cleaned: this.#transactions.clean(batch, header, this.#rules) }, output);
    }
    this.#write(output);
    return "more";
  }

  #cleanElsewhere(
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

  /** @param result The batch, and what stays of it. */
  #take(
    header: BatchHeader,
    { batch, cleaned }: { readonly batch: Uint8Array; readonly cleaned: Uint8Array | null },
    output: Uint8Array[],
  ): void {
    // What lies below the start of the log can only be passed over.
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

  /** Puts them in the place of the old ones, where that changes anything. */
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
    // The trace of tombstones ends with them: a follower that ends behind them has had them.
    else if (before.hadTombstones === true && !hadTombstones) this.#flush(output);
    this.#empty = { baseOffset: this.#empty?.baseOffset ?? this.#offset, lastOffset, leaderEpoch, hadTombstones };
  }

  #flush(output: Uint8Array[]): void {
    if (this.#empty !== null) output.push(emptyBatch(this.#empty));
    this.#empty = null;
  }
}

/**
 * One pass over one log: learns the last offset of every key in its dirty part, and then writes all segments anew, from the first on,
 * without what is replaced by that.
 *
 * Invariants:
 * - Segments are replaced in their order, each before the next is begun. So when a tombstone gets its time, or goes, what it deletes is gone.
 * - Every offset stays taken: see {@link emptyBatch}.
 * - An end before the last segment leaves a log of which a part is compacted, which is as good a log.
 */
export class LogCompaction {
  readonly unreadable = new UnreadableBatches();
  readonly #init: LogCompactionInit;
  readonly #keys: KeyOffsets;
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
   * Does a little. Where it `waits`, for the disk or another thread, `resume` is called once, later, with null or with why the pass is to be aborted.
   *
   * @throws What the log throws; the pass is to be aborted then.
   */
  step(resume: (error: Error | null) => void): Progress {
    if (!this.#mapped) return this.#learn(resume);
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

  /** Takes note of the keys of the next dirty batches. */
  #learn(resume: (error: Error | null) => void): Progress {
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
        full = !this.#keys.hasRoomFor(header.recordsCount);
        if (full) break;
        if (thread !== undefined && takesLong(header, recordsHereMax)) {
          // It is the first of the next step.
          if (position > 0) return "more";
          const batch = bytes.subarray(0, header.sizeBytes);
          thread.run({ batch, keys: this.#keys.table, rules: null }, ({ keyCount, readable }) => {
            // Where a thread has ended in the middle, some of its keys may be there.
            this.#keys.size = readable ? keyCount : this.#keys.size + header.recordsCount;
            if (!readable) this.unreadable.note(header.baseOffset);
            this.#offset = offsetAfter(header);
            if (this.#offset >= endOffset) this.#endLearning();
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
    if (full || this.#offset >= endOffset) this.#endLearning();
    return "more";
  }

  #endLearning(): void {
    this.#mapped = true;
    this.#plan();
  }

  /** Segments that become one. */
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

/** A compressed batch may hold a thousand times its size. */
function takesLong(
  { attributes, recordsCount, sizeBytes }: BatchHeader,
  recordsHereMax: number = RECORDS_HERE_MAX,
): boolean {
  if (recordsCount === 0 || isControlBatch(attributes)) return false;
  return batchCompression(attributes) !== "none" || recordsCount > recordsHereMax || sizeBytes > STEP_BYTES * 8;
}

function offsetAfter({ baseOffset, lastOffsetDelta }: BatchHeader): number {
  return baseOffset + lastOffsetDelta + 1;
}

/** A truncation is under way, or the disk is full. */
function unreadable(offset: number): Error {
  return new Error(`the log cannot be read at offset ${offset} for the moment`);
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
