import { crc32 } from "node:zlib";
import {
  type BatchHeader,
  decodeEndTxnMarker,
  decodeRecords,
  isControlBatch,
  isTransactionalBatch,
  ProtocolError,
  readBatches,
  readBatchHeader,
  type TransactionResult,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { RUN_LENGTH_CODEC } from "@chronik/simulator/internal";
import type { EpochStart, PartitionLog, SegmentRange } from "@chronik/wal";
import { directoryOf, type ObservedDisk, UNSEEN_DISK } from "./observed.ts";

/** The fields that identify a batch. */
export interface ShadowBatch {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  /** A hash of all bytes. It does not depend on the batch's own checksum, or on the code that verifies that. */
  readonly digest: number;
  /** −1 if there is none. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly maxTimestamp: number;
  readonly sizeBytes: number;
  readonly isTransactional: boolean;
  readonly isControl: boolean;
  /** The transaction result if the batch is a marker; otherwise null. */
  readonly marker: TransactionResult | null;
  /** Filled only for logs that may be compacted or lose records. Markers have no records. */
  readonly records: readonly ShadowRecord[];
}

export interface ShadowRecord {
  readonly offset: number;
  readonly key: string | null;
  /** The value's length and prefix; null for a tombstone. */
  readonly value: string | null;
}

/**
 * A copy of what a replica's log holds. The invariants cannot read the log itself, because a read is a side effect and
 * may hit an injected fault.
 *
 * The shadow intercepts the log's methods. After a start, it loads the segments directly from the simulated disk,
 * which also knows what a batch was before its bits were flipped. Any other corrupt batch, and everything after it,
 * become known only when the process reads them.
 *
 * Invariant: `batches` equals the log from its start up to `endOffset`. It also retains batches that were deleted from
 * the start of the log in this incarnation.
 */
export class LogShadow {
  /** Number of times that segments were replaced by compacted ones. */
  replacements = 0;
  /** Whether the log has had a transactional batch. */
  hasTransactions = false;
  /** The log start offset at the last start or reset. The log does not show the producers of the batches below it. */
  rebuiltFromOffset = 0;
  /** Whether the replica has since joined the ISR, or copied batches in it. It must then know what its leader knew. */
  hasFollowed = false;
  /** The end of the batches that the log has had since the process started. */
  recoveredEndOffset = 0;
  readonly #batches: ShadowBatch[] = [];
  /** The offsets of the records that this replica's own compaction has removed, also in earlier processes. */
  readonly compactedOffsets: Set<number>;
  readonly #hasRecords: boolean;
  #startOffset: number;
  #deletedOffset = 0;
  /**
   * Describes a read that differed from what was appended, or an append of altered bytes. Reported after the step,
   * because production code might catch an exception.
   */
  #problem: ShadowProblem | null = null;

  private constructor(startOffset: number, hasRecords: boolean, compactedOffsets: Set<number>) {
    this.#startOffset = startOffset;
    this.#hasRecords = hasRecords;
    this.compactedOffsets = compactedOffsets;
  }

  /** Starts shadowing the log. */
  static of(log: PartitionLog, options: ShadowOptions = {}): LogShadow {
    const { disk = UNSEEN_DISK, compacted = false, mayLose = false, compactedOffsets = new Set() } = options;
    const firstOffset = log.state === "online" ? log.segments()[0]?.baseOffset : undefined;
    const shadow = new LogShadow(firstOffset ?? log.logStartOffset, compacted || mayLose, compactedOffsets);
    if (log.state === "online") shadow.#peek(log, disk);
    shadow.rebuiltFromOffset = log.logStartOffset;
    shadow.recoveredEndOffset = log.logEndOffset;
    shadow.#forgetCompacted(log.logStartOffset === log.logEndOffset ? 0 : log.logEndOffset);
    if (compacted) shadow.#watchReplacements(log);
    shadow.#watch(log);
    return shadow;
  }

  get endOffset(): number {
    const last = this.#batches.at(-1);
    return last === undefined ? this.#startOffset : last.lastOffset + 1;
  }

  get startOffset(): number {
    return this.#startOffset;
  }

  /** The log start offset after the last deletion in this incarnation, or 0. */
  get deletedOffset(): number {
    return this.#deletedOffset;
  }

  /** Oldest first. */
  get batches(): readonly ShadowBatch[] {
    return this.#batches;
  }

  get problem(): ShadowProblem | null {
    return this.#problem;
  }

  indexAt(offset: number): number {
    return indexAt(this.#batches, offset);
  }

  #peek(log: PartitionLog, disk: ObservedDisk): void {
    const directory = directoryOf(log);
    const names = disk.list(directory);
    const epochs = log.epochs();
    for (const { baseOffset, sizeBytes } of log.segments()) {
      const name = `${String(baseOffset).padStart(20, "0")}.log`;
      if (!names.includes(name)) return;
      const path = `${directory}/${name}`;
      const bytes = disk.contents(path).subarray(0, sizeBytes);
      for (let position = 0; position < bytes.length;) {
        const batchBytes =
          this.#load(bytes.subarray(position), log, epochs) ??
          this.#load(disk.contentsBeforeRot(path).subarray(position, sizeBytes), log, epochs);
        if (batchBytes === null) return;
        position += batchBytes;
      }
    }
  }

  /** Adds the first batch of the bytes, and returns its size. Returns null if it is corrupt. */
  #load(bytes: Uint8Array, { logStartOffset }: PartitionLog, epochs: readonly EpochStart[]): number | null {
    const read = readBatchHeader(bytes, 0);
    if (!read.ok || !verifyBatchCrc(bytes, 0)) return null;
    const { baseOffset, lastOffsetDelta, partitionLeaderEpoch, sizeBytes } = read.header;
    const lastOffset = baseOffset + lastOffsetDelta;
    // No checksum covers the offset and epoch, so check them against the log's own state.
    if (baseOffset !== this.endOffset) return null;
    if (lastOffset < logStartOffset) this.#startOffset = lastOffset + 1;
    else if (partitionLeaderEpoch !== epochAt(epochs, lastOffset)) return null;
    else this.#append(bytes.subarray(0, sizeBytes));
    return sizeBytes;
  }

  #watch(log: PartitionLog): void {
    const { appendAsLeader, appendAsFollower, truncateTo, resetTo, deleteBefore, read, readInto } = log;
    log.appendAsLeader = (batches, done) => {
      appendAsLeader.call(log, batches, done);
      for (const { bytes } of batches) this.#append(bytes);
    };
    log.appendAsFollower = (payload, done) => {
      const before = log.logEndOffset;
      appendAsFollower.call(log, payload, done);
      if (log.logEndOffset === before) return;
      const altered = [...readBatches(payload)].find(({ position }) => !verifyBatchCrc(payload, position));
      if (altered === undefined) return this.#append(payload);
      this.#problem ??= { rule: "a follower stores an altered batch", detail: `offset ${altered.header.baseOffset}` };
    };
    log.truncateTo = (offset, done) => {
      truncateTo.call(log, offset, done);
      this.#truncateTo(log.logEndOffset);
      this.#forgetCompacted(log.logEndOffset);
      this.recoveredEndOffset = Math.min(this.recoveredEndOffset, log.logEndOffset);
    };
    log.resetTo = (offset, done) => {
      resetTo.call(log, offset, done);
      if (log.logStartOffset !== log.logEndOffset) return;
      this.#batches.length = 0;
      this.#forgetCompacted(0);
      this.recoveredEndOffset = 0;
      this.#startOffset = log.logStartOffset;
      this.rebuiltFromOffset = log.logStartOffset;
      this.hasFollowed = false;
    };
    log.deleteBefore = (offset, done) => {
      deleteBefore.call(log, offset, done);
      this.#deletedOffset = log.logStartOffset;
    };
    log.read = (range) => {
      const bytes = read.call(log, range);
      this.#wasRead(bytes);
      return bytes;
    };
    log.readInto = (range, target) => {
      const sizeBytes = readInto.call(log, range, target);
      if (sizeBytes > 0) this.#wasRead(target.subarray(0, sizeBytes));
      return sizeBytes;
    };
  }

  /** A segment replacement takes effect only if its commit succeeds. */
  #watchReplacements({ replaceable }: PartitionLog): void {
    const begin = replaceable.begin.bind(replaceable);
    replaceable.begin = (range) => {
      const replacement = begin(range);
      const { append, commit } = replacement;
      const batches: ShadowBatch[] = [];
      replacement.append = (payload) => {
        append.call(replacement, payload);
        batches.push(...batchesIn(payload, this.#hasRecords));
      };
      replacement.commit = (done) =>
        commit.call(replacement, (error) => {
          if (error === null) this.#replace(range, batches);
          done(error);
        });
      return replacement;
    };
  }

  #replace({ baseOffset, endOffset }: SegmentRange, batches: readonly ShadowBatch[]): void {
    this.replacements++;
    // The log was truncated or reset while the replacement was being journaled.
    if (this.endOffset < endOffset || this.#startOffset >= endOffset) return;
    const from = this.indexAt(baseOffset);
    const replaced = this.#batches.splice(from, this.indexAt(endOffset) - from, ...batches);
    for (const { offset } of replaced.flatMap(({ records }) => records)) this.compactedOffsets.add(offset);
    for (const { offset } of batches.flatMap(({ records }) => records)) this.compactedOffsets.delete(offset);
  }

  #forgetCompacted(fromOffset: number): void {
    for (const offset of this.compactedOffsets) if (offset >= fromOffset) this.compactedOffsets.delete(offset);
  }

  #append(bytes: Uint8Array): void {
    for (const batch of batchesIn(bytes, this.#hasRecords)) this.#extend(batch);
  }

  #extend(batch: ShadowBatch): void {
    if (batch.baseOffset !== this.endOffset) return;
    this.#batches.push(batch);
    this.hasTransactions ||= batch.isTransactional;
  }

  #truncateTo(offset: number): void {
    while (this.endOffset > offset && this.#batches.length > 0) this.#batches.pop();
  }

  #wasRead(bytes: Uint8Array): void {
    const rule = "a read returns what was not appended";
    try {
      for (const batch of batchesIn(bytes, this.#hasRecords)) {
        this.#extend(batch);
        const known = this.#batches[this.indexAt(batch.baseOffset)];
        if (known === undefined || sameBatch(known, batch)) continue;
        this.#problem ??= { rule, detail: `read ${textOfBatch(batch)} where ${textOfBatch(known)} was appended` };
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#problem ??= { rule, detail: error.message };
    }
  }
}

/** A violated rule that the shadow has noticed within a step. */
export interface ShadowProblem {
  readonly rule: string;
  readonly detail: string;
}

/** Returns the index of the first batch that ends at `offset` or later. */
export function indexAt(batches: readonly ShadowBatch[], offset: number): number {
  let low = 0;
  let high = batches.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (batches[middle]!.lastOffset < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function epochAt(epochs: readonly EpochStart[], offset: number): number | undefined {
  return epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch;
}

/** See {@link LogShadow.of}. */
export interface ShadowOptions {
  readonly disk?: ObservedDisk;
  /** If either is true, individual records are tracked too. */
  readonly compacted?: boolean;
  readonly mayLose?: boolean;
  /** {@link LogShadow.compactedOffsets} of the replica's previous process. */
  readonly compactedOffsets?: Set<number>;
}

function* batchesIn(bytes: Uint8Array, withRecords: boolean): Iterable<ShadowBatch> {
  for (const { header, position } of readBatches(bytes)) {
    const { baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch } = header;
    const { producerId, producerEpoch, baseSequence, maxTimestamp, sizeBytes } = header;
    const lastOffset = baseOffset + lastOffsetDelta;
    const lastSequence = baseSequence + lastOffsetDelta;
    const digest = crc32(bytes.subarray(position, position + sizeBytes));
    const isControl = isControlBatch(header.attributes);
    const records = withRecords && !isControl ? recordsAt(bytes, position) : NO_RECORDS;
    const isTransactional = isTransactionalBatch(header.attributes);
    const marker = isTransactional ? markerAt(bytes, position, header) : null;
    const producer = { producerId, producerEpoch, lastSequence, isTransactional, isControl, marker };
    yield { baseOffset, lastOffset, leaderEpoch, digest, ...producer, maxTimestamp, sizeBytes, records };
  }
}

function markerAt(bytes: Uint8Array, position: number, { attributes }: BatchHeader): TransactionResult | null {
  if (!isControlBatch(attributes)) return null;
  const [record] = decodeRecords(bytes, position);
  return record === undefined ? null : (decodeEndTxnMarker(record)?.result ?? null);
}

/** Client values start with their unique part. */
const VALUE_BYTES_SHOWN = 60;

function textOfBytes(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("latin1");
}

const NO_RECORDS: readonly ShadowRecord[] = [];

function recordsAt(bytes: Uint8Array, position: number): ShadowRecord[] {
  return decodeRecords(bytes, position, { compression: RUN_LENGTH_CODEC }).map(({ offset, key, value }) => ({
    offset,
    key: key && textOfBytes(key),
    value: value && `${value.length}:${textOfBytes(value.subarray(0, VALUE_BYTES_SHOWN))}`,
  }));
}

export function sameBatch(one: ShadowBatch, other: ShadowBatch): boolean {
  return (
    one.baseOffset === other.baseOffset &&
    one.lastOffset === other.lastOffset &&
    one.leaderEpoch === other.leaderEpoch &&
    one.digest === other.digest
  );
}

export function textOfBatch({ baseOffset, lastOffset, leaderEpoch, digest }: ShadowBatch): string {
  return `offsets ${baseOffset} to ${lastOffset} of epoch ${leaderEpoch} (hash ${digest.toString(16)})`;
}
