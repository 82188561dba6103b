import {
  type BatchHeader,
  decodeEndTxnMarker,
  decodeRecords,
  errorCodes,
  isControlBatch,
  isTransactionalBatch,
  NO_PRODUCER_ID,
  readBatches,
  stampBaseOffset,
  stampPartitionLeaderEpoch,
} from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { DerivedState, LoadedPart, PartitionLog, ReadRange, ReplicaLog, StateSnapshot } from "@chronik/wal";
import type { NextSequence } from "../cluster/quorum/ports.ts";
import { CompactedPart } from "./compacted-part.ts";
import type { AbortedTransaction } from "./log-transactions.ts";
import { type ActiveProducer, type LogVerdict, ProducerStates } from "./producer-state.ts";
import { requireAllTombstones } from "./removed-tombstones.ts";
import type { TransactionEnd } from "./transaction-end.ts";
import { type Verification, Verifications } from "./verifications.ts";

/** Who wrote a batch: a client, or a coordinator on this node, whose batches have no sequences and need no verification. */
export type AppendOrigin = "client" | "coordinator";

/** One checked record batch on its way into a log that this node leads. */
export interface LeaderBatch {
  /** The whole batch. Offsets and leader epoch are written into it in place; from then on nobody may write to it. */
  readonly bytes: Uint8Array;
  readonly recordCount: number;
  readonly maxTimestamp: number;
  /** −1 without idempotence. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  /** Default false. */
  readonly isTransactional?: boolean;
  /** Default `client`. */
  readonly origin?: AppendOrigin;
  /** What `Partition.verification` returned for it, where that was not null, once the transaction's coordinator has agreed. Coordinators may give one, too. */
  readonly verification?: Verification;
  /** What the batch says where it is a marker. */
  readonly end?: TransactionEnd;
}

/** How much of a log is read at once while producer states are completed from it. */
const SCAN_BYTES = 1024 * 1024;

/**
 * A partition's log together with what must always agree with it: the producers' sequences and transactions.
 *
 * Invariant: the producer states, where they are not stale, are those of the batches below `logEndOffset`, whichever way a batch
 * came in: appended as leader, replicated, or found at start-up, in a snapshot or in the log behind it. A truncation makes them
 * stale; they are made anew from an older snapshot and the log when they are needed next, which is when this node leads.
 */
export class ReplicaState implements ReplicaLog, DerivedState {
  readonly log: PartitionLog;
  readonly compacted = new CompactedPart();
  readonly #producers = new ProducerStates();
  readonly #verifications = new Verifications();
  #producersStale = true;
  /** The leader that it has followed last. */
  #leader: NodeId | null = null;
  /** Some records are not from that leader: from another one, or from the disk, which may be an old copy. */
  #hasEarlierRecords = false;

  constructor(log: PartitionLog) {
    this.log = log;
    log.keepState(this);
  }

  /** Reads what the log's last snapshot of the producers does not cover. Throws where the log cannot be read. */
  load(): void {
    this.#rebuildProducers();
    this.#producers.loaded();
  }

  get logStartOffset(): number {
    return this.log.logStartOffset;
  }

  get durableStartOffset(): number {
    return this.log.durableStartOffset;
  }

  get logEndOffset(): number {
    return this.log.logEndOffset;
  }

  get durableEndOffset(): number {
    return this.log.durableEndOffset;
  }

  get ackableEndOffset(): number {
    return this.log.ackableEndOffset;
  }

  get lastEpoch(): number {
    return this.log.lastEpoch;
  }

  get producerCount(): number {
    return this.#producers.producerCount;
  }

  /** Whether the log is known to hold a batch of the producer. */
  knowsProducer(producerId: number): boolean {
    return !this.#producersStale && this.#producers.has(producerId);
  }

  /** Every producer with the sequence that follows all it has below the offset; nobody where that would have to be read from the log. */
  nextSequences(endOffset: number): Iterable<{ readonly producerId: number } & NextSequence> {
    return this.#producersStale ? [] : this.#producers.nextSequences(endOffset);
  }

  /** Every producer that the log has batches of; null where not all of it can be read yet. Throws where it has to be read, and cannot be. */
  activeProducers(): readonly ActiveProducer[] | null {
    return this.#producersStale && !this.#rebuildProducers() ? null : this.#producers.active();
  }

  /** Whether a batch has to keep its header, since a retry of its producer's may be recognised by it. */
  needsHeader(producerId: number, lastOffset: number): boolean {
    if (producerId === NO_PRODUCER_ID) return false;
    return this.#producersStale || this.#producers.remembers(producerId, lastOffset);
  }

  /**
   * The first offset that a transaction holds which is open, or whose end is not committed; `Infinity` where there is none. Throws where the log has to be
   * read for that, and cannot be.
   */
  get firstUnstableOffset(): number {
    // Where not all can be read yet after a truncation, what was so before holds at least as much.
    if (this.#producersStale) this.#rebuildProducers();
    return this.#producers.transactions.firstUnstableOffset;
  }

  /** Returns the first offset of the producer's open transaction, if any. Throws as {@link firstUnstableOffset}. */
  openSince(producerId: number): number | undefined {
    if (this.#producersStale) this.#rebuildProducers();
    return this.#producers.transactions.openSince(producerId);
  }

  /** Aborted transactions that may have records in `[fromOffset, endOffset)`, by their first offsets. Throws as {@link firstUnstableOffset}. */
  abortedTransactions(fromOffset: number, endOffset: number): readonly AbortedTransaction[] {
    if (this.#producersStale) this.#rebuildProducers();
    return this.#producers.transactions.aborted(fromOffset, endOffset);
  }

  /** Of the aborted transactions that end between these offsets only those are still in the log that have these markers. */
  retainAborted(
    range: { readonly fromOffset: number; readonly endOffset: number },
    markers: ReadonlySet<number>,
  ): void {
    this.#producers.transactions.retainAborted(range, markers);
  }

  /** Everything below the offset is committed. */
  committed(highWatermark: number): void {
    this.#producers.transactions.committed(highWatermark);
  }

  /** See {@link ProducerStates.forgetIdle}. */
  forgetIdleProducers(limits: { readonly nowMs: number; readonly idleMsMax: number }): void {
    this.#producers.forgetIdle(limits);
  }

  /** The start of the log has moved: transactions that ended before are forgotten. */
  forgetDeleted(): void {
    this.#producers.transactions.startsAt(this.log.logStartOffset);
  }

  /**
   * Null where the producer's transaction is open already, or the batch would be refused anyway. Throws where the log has to be read for that, and cannot
   * be.
   */
  verification(batch: Pick<LeaderBatch, "producerId" | "producerEpoch" | "baseSequence">): Verification | null {
    if (this.#producersStale && !this.#rebuildProducers()) return null;
    const isStale = this.#producers.checkEpoch(batch).kind === "refused";
    return isStale || this.#producers.isInTransaction(batch) ? null : this.#verifications.begin(batch);
  }

  /** Whether the batch may be appended. Throws where the log has to be read for that, and cannot be. */
  checkSequence(batch: LeaderBatch): LogVerdict {
    if (batch.producerId === NO_PRODUCER_ID) return { kind: "append" };
    if (this.#producersStale && !this.#rebuildProducers()) {
      // What a truncation left is being made durable: until then it cannot be read. Clients try again.
      return { kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR };
    }
    if (batch.end !== undefined) return this.#producers.checkEnd(batch.end);
    const verdict =
      batch.origin === "coordinator"
        ? this.#producers.checkEpoch(batch)
        : this.#producers.check({ ...batch, baseOffset: -1 });
    const isFenced = verdict.kind === "refused" && verdict.error === errorCodes.INVALID_PRODUCER_EPOCH;
    if (verdict.kind === "duplicate" || isFenced) return verdict;
    const error = this.#transactionError(batch, verdict);
    return error === errorCodes.NONE ? verdict : { kind: "refused", error };
  }

  /** Transactions are opened by who has asked their coordinator, and until they end their producer writes nothing else. */
  #transactionError(batch: LeaderBatch, verdict: LogVerdict): number {
    const { producerId, isTransactional = false, origin = "client", verification } = batch;
    const isOpen = this.#producers.transactions.openSince(producerId) !== undefined;
    if (!isTransactional) return isOpen ? errorCodes.INVALID_TXN_STATE : errorCodes.NONE;
    if (this.#producers.isInTransaction(batch)) return errorCodes.NONE;
    const isVerified = this.#verifications.isValid(producerId, verification);
    if (!isVerified && (origin === "client" || verification !== undefined)) return errorCodes.INVALID_TXN_STATE;
    const isEarly = verdict.kind === "unknownProducer" && this.#verifications.isOvertaking(batch);
    return isEarly ? errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER : errorCodes.NONE;
  }

  /** Stamps and appends. `done` when durable here. Throws a `WalError` where the log refuses; then nothing has changed. */
  appendAsLeader(batch: LeaderBatch, leaderEpoch: number, done: (error: Error | null) => void): void {
    const baseOffset = this.log.logEndOffset;
    stampBaseOffset(batch.bytes, 0, baseOffset);
    stampPartitionLeaderEpoch(batch.bytes, 0, leaderEpoch);
    const lastOffset = baseOffset + batch.recordCount - 1;
    const { bytes, maxTimestamp } = batch;
    this.log.appendAsLeader([{ bytes, baseOffset, lastOffset, leaderEpoch, maxTimestamp }], done);
    if (batch.producerId !== NO_PRODUCER_ID && !this.#producersStale) this.#noteProducer(batch, baseOffset);
  }

  #noteProducer(batch: LeaderBatch, baseOffset: number): void {
    const { end, producerId, maxTimestamp: timestamp } = batch;
    if (end === undefined) {
      this.#producers.appended({ ...batch, baseOffset });
      if (batch.isTransactional === true) this.#verifications.opened(producerId);
    } else {
      this.#producers.ended({ ...end, offset: baseOffset, timestamp });
      this.#verifications.ended(end);
    }
  }

  /** Treats the records in the log as if they came from another leader: tombstones may have been removed since. */
  forgetLeader(): void {
    this.#leader = null;
  }

  /** The next batches come from this leader. */
  follows(leader: NodeId): void {
    if (leader === this.#leader) return;
    this.#leader = leader;
    this.#hasEarlierRecords = this.log.logEndOffset > this.log.logStartOffset;
  }

  /** The next batches come from a retained copy of the log. */
  followsRetainedCopy(): void {
    this.#leader = null;
    this.#hasEarlierRecords = this.log.logEndOffset > this.log.logStartOffset;
  }

  /** Throws where the log is too old to go on with these batches: it has to be filled anew. */
  appendAsFollower(payload: Uint8Array, done: (error: Error | null) => void): void {
    if (this.#hasEarlierRecords) requireAllTombstones(payload);
    const { logEndOffset } = this.log;
    this.log.appendAsFollower(payload, done);
    // What the log has refused, `done` will hear of; a retry of it to this node as leader must not pass for a duplicate.
    const taken = this.log.logEndOffset > logEndOffset;
    if (taken && !this.#producersStale) this.#noteProducers(payload);
  }

  read(range: ReadRange): Uint8Array {
    return this.log.read(range);
  }

  isRecent(offset: number): boolean {
    return this.log.isRecent(offset);
  }

  readAhead(range: ReadRange, done: (part: LoadedPart | null) => void): void {
    this.log.readAhead(range, done);
  }

  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined {
    return this.log.endOffsetForEpoch(epoch);
  }

  truncateTo(offset: number, done: (error: Error | null) => void): void {
    if (offset < this.log.logEndOffset) this.#producersStale = true;
    this.log.truncateTo(offset, done);
    this.compacted.cutAt(this.log.logEndOffset);
  }

  resetTo(offset: number, done: (error: Error | null) => void): void {
    try {
      // The leader may have lost these records, for example with its disk.
      if (this.log.logEndOffset > Math.max(offset, this.log.logStartOffset)) this.log.retained?.retain();
    } catch (error) {
      return done(error as Error);
    }
    this.log.resetTo(offset, done);
    this.compacted.cutAt(0);
    this.#hasEarlierRecords = false;
    this.#producers.clear();
    this.#producersStale = false;
  }

  /** The producers, for a checkpoint of the log's. */
  capture(): StateSnapshot | null {
    if (this.#producersStale) return null;
    return { endOffset: this.log.logEndOffset, bytes: this.#producers.encode() };
  }

  /** False where not all of the log can be read yet. */
  #rebuildProducers(): boolean {
    if (this.log.readableEndOffset < this.log.logEndOffset) return false;
    this.#producers.clear();
    let offset = this.log.restoreState((snapshot) => this.#producers.restore(snapshot));
    if (offset > this.log.logStartOffset) {
      SIMULATION: globalThis.chronikSometimes?.("a replica's producers come from a snapshot");
    }
    while (offset < this.log.logEndOffset) {
      const next = this.#noteProducers(this.log.read({ offset, bytesMax: SCAN_BYTES }));
      if (next <= offset) throw new Error(`the log ends at offset ${offset}, before its end ${this.log.logEndOffset}`);
      offset = next;
    }
    this.#producersStale = false;
    return true;
  }

  /** Returns the offset after the last batch. */
  #noteProducers(batches: Uint8Array): number {
    let nextOffset = -1;
    for (const { header, position } of readBatches(batches)) {
      const recordCount = header.lastOffsetDelta + 1;
      nextOffset = header.baseOffset + recordCount;
      if (header.producerId === NO_PRODUCER_ID) continue;
      if (isControlBatch(header.attributes)) this.#noteMarker(header, batches.subarray(position));
      else {
        // Compaction takes records out of batches, and leaves their sequences.
        const isTransactional = isTransactionalBatch(header.attributes);
        this.#producers.appended({ ...header, recordCount, isTransactional });
        if (isTransactional) this.#verifications.opened(header.producerId);
      }
    }
    return nextOffset;
  }

  #noteMarker({ producerId, producerEpoch, baseOffset: offset }: BatchHeader, batch: Uint8Array): void {
    const [record] = decodeRecords(batch);
    const marker = record === undefined ? null : decodeEndTxnMarker(record);
    if (marker === null) return;
    this.#producers.ended({ ...marker, producerId, producerEpoch, offset, timestamp: record!.timestamp });
    this.#verifications.ended({ producerId, producerEpoch });
  }
}
