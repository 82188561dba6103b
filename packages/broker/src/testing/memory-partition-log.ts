import { readBatches } from "@chronik/kafka-protocol";
import type { BatchInfo, Done, EpochStart, LogBatch, PartitionLog, ReadRange, SegmentInfo } from "@chronik/wal";
import { NO_SEGMENTS } from "@chronik/wal/internal";

/** A batch that a {@link MemoryPartitionLog} stores. */
export interface MemoryBatch {
  readonly bytes: Uint8Array;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  readonly maxTimestamp: number;
}

interface Contents {
  readonly startOffset: number;
  readonly batches: readonly MemoryBatch[];
}

interface Write {
  readonly what: string;
  readonly apply: (contents: Contents) => Contents;
  /** Data at or beyond this offset is neither durable nor readable until this write is durable. */
  readonly keepsBelow: number;
  readonly done: Done;
}

/** Identifies the partition of a {@link MemoryPartitionLog}. */
export interface MemoryLogKey {
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
}

const EMPTY: Contents = { startOffset: 0, batches: [] };
const ONLY_LOG: MemoryLogKey = { topicId: "00000000000000000000000000000001", topic: "topic", partition: 0 };

/**
 * An in-memory replica log that also tracks what a power failure would leave. Both states are immutable values. Writes
 * become durable when the test syncs them. A simulator test checks that it behaves like the WAL's logs.
 */
export class MemoryPartitionLog implements PartitionLog {
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  /** Whether records may be acknowledged before they are synced. */
  acksEarly = false;
  /** An error that leader appends throw, and that follower appends report when they are synced. */
  refusal: Error | null = null;
  readonly state = "online";
  readonly fault = null;
  readonly replaceable = NO_SEGMENTS;
  #written = EMPTY;
  #durable = EMPTY;
  #pending: readonly Write[] = [];

  constructor({ topicId, topic, partition }: MemoryLogKey = ONLY_LOG) {
    this.topicId = topicId;
    this.topic = topic;
    this.partition = partition;
  }

  /** The first offset of the log. */
  get logStartOffset(): number {
    return this.#written.startOffset;
  }

  get durableStartOffset(): number {
    return this.#durable.startOffset;
  }

  /** The offset that the next record gets. */
  get logEndOffset(): number {
    return endOf(this.#written);
  }

  get durableEndOffset(): number {
    return this.#keptBelow(endOf(this.#durable));
  }

  get ackableEndOffset(): number {
    return this.acksEarly ? this.logEndOffset : this.durableEndOffset;
  }

  get readableEndOffset(): number {
    return this.#keptBelow(this.logEndOffset);
  }

  get lastEpoch(): number {
    return this.#written.batches.at(-1)?.leaderEpoch ?? -1;
  }

  get sizeBytes(): number {
    return this.#written.batches.reduce((sum, { bytes }) => sum + bytes.byteLength, 0);
  }

  /** All batches, including those that are not durable yet. */
  get batches(): readonly MemoryBatch[] {
    return this.#written.batches;
  }

  /** The batches that would survive a power failure. */
  get durableBatches(): readonly MemoryBatch[] {
    return this.#durable.batches;
  }

  /** Descriptions of the unsynced writes, in order. */
  get pending(): readonly string[] {
    return this.#pending.map(({ what }) => what);
  }

  /** Makes the oldest unsynced write durable. */
  syncNext(): void {
    const [write, ...others] = this.#pending;
    if (write === undefined) throw new Error("there is no unsynced write");
    this.#pending = others;
    this.#durable = write.apply(this.#durable);
    write.done(null);
  }

  /** Makes all unsynced writes durable, or fails them all with `error`. */
  sync(error: Error | null = null): void {
    if (error === null) {
      for (let left = this.#pending.length; left > 0; left--) this.syncNext();
      return;
    }
    const failed = this.#pending;
    this.#pending = [];
    for (const { done } of failed) done(error);
  }

  /** Simulates a restart that keeps either all writes or only the synced ones. */
  restart({ keeps }: { readonly keeps: "written" | "synced" }): void {
    this.#pending = [];
    if (keeps === "synced") this.#written = this.#durable;
    else this.#durable = this.#written;
  }

  appendAsLeader(batches: readonly LogBatch[], done: Done): void {
    if (this.refusal !== null) throw this.refusal;
    this.#append(batches, done);
  }

  appendAsFollower(payload: Uint8Array, done: Done): void {
    const { refusal: rejection } = this;
    if (rejection !== null) {
      const fail = () => done(rejection);
      this.#write({ what: "refused append", apply: same, keepsBelow: Number.POSITIVE_INFINITY, done: fail });
      return;
    }
    const batches = Array.from(readBatches(payload), ({ header, position }) => {
      const { baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch, maxTimestamp, sizeBytes } = header;
      const bytes = payload.slice(position, position + sizeBytes);
      return { bytes, baseOffset, lastOffset: baseOffset + lastOffsetDelta, leaderEpoch, maxTimestamp };
    });
    this.#append(batches, done);
  }

  read({ offset, bytesMax, endOffset = this.logEndOffset }: ReadRange): Uint8Array {
    const end = Math.min(endOffset, this.readableEndOffset);
    const wanted: MemoryBatch[] = [];
    let total = 0;
    for (const batch of this.#written.batches) {
      if (batch.lastOffset < offset || batch.lastOffset >= end) continue;
      if (wanted.length > 0 && total + batch.bytes.byteLength > bytesMax) break;
      wanted.push(batch);
      total += batch.bytes.byteLength;
    }
    const bytes = new Uint8Array(total);
    let position = 0;
    for (const batch of wanted) {
      bytes.set(batch.bytes, position);
      position += batch.bytes.byteLength;
    }
    return bytes;
  }

  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined {
    const last = this.#written.batches.findLast((batch) => batch.leaderEpoch <= epoch);
    return last === undefined ? undefined : { epoch: last.leaderEpoch, endOffset: last.lastOffset + 1 };
  }

  truncateTo(offset: number, done: Done): void {
    this.#write({
      what: `truncation to ${offset}`,
      apply: ({ startOffset, batches }) => ({
        startOffset,
        batches: batches.filter(({ lastOffset }) => lastOffset < offset),
      }),
      keepsBelow: offset < this.logEndOffset ? offset : Number.POSITIVE_INFINITY,
      done,
    });
  }

  resetTo(offset: number, done: Done): void {
    const apply = () => ({ startOffset: offset, batches: [] });
    this.#write({ what: `reset to ${offset}`, apply, keepsBelow: offset, done });
  }

  epochs(): readonly EpochStart[] {
    const starts: EpochStart[] = [];
    for (const { leaderEpoch: epoch, baseOffset: startOffset } of this.#written.batches) {
      if (starts.at(-1)?.epoch !== epoch) starts.push({ epoch, startOffset });
    }
    return starts;
  }

  offsetForTimestamp(timestampMs: number, fromOffset = this.logStartOffset): BatchInfo | undefined {
    return this.#written.batches.find((batch) => batch.lastOffset >= fromOffset && batch.maxTimestamp >= timestampMs);
  }

  /** Always a single segment. */
  segments(): readonly SegmentInfo[] {
    const maxTimestamp = this.#written.batches.reduce((latest, batch) => Math.max(latest, batch.maxTimestamp), -1);
    return [{ baseOffset: 0, endOffset: this.logEndOffset, sizeBytes: this.sizeBytes, maxTimestamp }];
  }

  readInto(): number {
    throw new Error("not used by the broker");
  }

  isRecent(): boolean {
    return true;
  }

  readAhead(): void {
    throw new Error("an in-memory log needs no read-ahead");
  }

  sizeBetween(offset: number, endOffset: number): number {
    return this.read({ offset, endOffset, bytesMax: Number.POSITIVE_INFINITY }).length;
  }

  deleteBefore(offset: number, done: Done): void {
    const apply = (contents: Contents) => ({ ...contents, startOffset: offset });
    this.#write({ what: `deletion before ${offset}`, apply, keepsBelow: Number.POSITIVE_INFINITY, done });
  }

  configure(): void {}

  /** There are no checkpoints: the state is always rebuilt from the whole log. */
  keepState(): void {}

  restoreState(): number {
    return this.logStartOffset;
  }

  #append(batches: readonly MemoryBatch[], done: Done): void {
    const [first] = batches;
    if (first?.baseOffset !== this.logEndOffset || first.leaderEpoch < this.lastEpoch) {
      throw new Error(
        `a batch at ${first?.baseOffset} of epoch ${first?.leaderEpoch} does not follow what ` +
          `ends at ${this.logEndOffset}`,
      );
    }
    this.#write({
      what: `append of ${batches.map(({ maxTimestamp }) => maxTimestamp).join()} at ${first.baseOffset}`,
      apply: (contents) => ({ ...contents, batches: [...contents.batches, ...batches] }),
      keepsBelow: Number.POSITIVE_INFINITY,
      done,
    });
  }

  #write(write: Write): void {
    this.#written = write.apply(this.#written);
    this.#pending = [...this.#pending, write];
  }

  #keptBelow(end: number): number {
    return this.#pending.reduce((least, { keepsBelow }) => Math.min(least, keepsBelow), end);
  }
}

function same(contents: Contents): Contents {
  return contents;
}

function endOf({ startOffset, batches }: Contents): number {
  return (batches.at(-1)?.lastOffset ?? startOffset - 1) + 1;
}
