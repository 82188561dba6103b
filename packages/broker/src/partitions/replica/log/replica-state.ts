import {
  type BatchHeader,
  errorCodes,
  isControlBatch,
  isTransactionalBatch,
  NO_PRODUCER_ID,
  type ProducerSnapshotEntry,
  readBatches,
  stampBaseOffset,
  stampPartitionLeaderEpoch,
} from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { DerivedState, LoadedPart, PartitionLog, ReadRange, ReplicaLog, StateSnapshot } from "@chronik/wal";
import {
  type ActiveProducer,
  type IdleLimits,
  type LogVerdict,
  type ProducerBatch,
  ProducerStates,
} from "../producers/producer-state.ts";
import { keepDroppedRecords } from "../recovery/dropped-records.ts";
import type { AbortedTransaction } from "../transactions/log-transactions.ts";
import type { TransactionEnd } from "../transactions/transaction-end.ts";
import { type Verification, Verifications } from "../transactions/verifications.ts";
import { isPlaceholder } from "./batch-framing.ts";
import { CompactedPart } from "./compacted-part.ts";
import { hasRemovedTombstones, requireAllTombstones } from "./removed-tombstones.ts";
import { scanBatches } from "./scan-batches.ts";

/**
 * The writer of a batch: a client, or a local coordinator, whose batches have no sequences and need no verification.
 */
export type AppendOrigin = "client" | "coordinator";

/** A validated record batch for a log that this node leads. */
export interface LeaderBatch {
  /** The whole batch. The offsets and leader epoch are written in place; it must not be modified afterward. */
  readonly bytes: Uint8Array;
  readonly recordCount: number;
  readonly maxTimestamp: number;
  /** −1 without idempotence. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  /** Default false. */
  readonly isTransactional?: boolean;
  /** Whether the producer may still resend an earlier batch; see `UnknownProducers`. Default false. */
  readonly mayOvertake?: boolean;
  /** Default `client`. */
  readonly origin?: AppendOrigin;
  /**
   * The token from `Partition.verification`, if any, once the coordinator has verified the transaction. Coordinators
   * may pass one too.
   */
  readonly verification?: Verification;
  /** The marker's contents, if the batch is one. */
  readonly end?: TransactionEnd;
}

/**
 * A partition's log together with the state derived from it: producer sequences and transactions.
 *
 * Invariant: unless it is stale, the producer state reflects exactly the batches below `logEndOffset`, whether they
 * were appended as leader, replicated, or recovered at startup. A truncation makes it stale. It is then rebuilt from an
 * older snapshot and the log when it is next needed, which is when this node leads. What it knows of the batches below
 * `logStartOffset` is kept in a rebuild, and otherwise comes from a snapshot or a leader (`earlier-producers.ts`).
 */
export class ReplicaState implements ReplicaLog, DerivedState {
  readonly log: PartitionLog;
  readonly compacted = new CompactedPart();
  /** Called after {@link resetTo} has moved the log. */
  onReset: () => void = () => {};
  /** Called when a reset is durable, before its own callback, if {@link lacksEarlierProducers} is still true. */
  onEarlierProducersNeeded: () => void = () => {};
  /** Whether {@link truncateTo} must reset the log instead. See `lost-history.ts`. */
  mustStartOver: (offset: number) => boolean = () => false;
  /** Returns the latest timestamp of a producer that is old enough to have expired. */
  expiredUntilMs: () => number = () => Number.NEGATIVE_INFINITY;
  /** Whether the records that {@link truncateTo} removes must be kept for the operator. See `lost-history.ts`. */
  hasMissedLoss: () => boolean = () => false;
  /** Whether an empty batch may be the result of compaction. */
  isCompacted: () => boolean = () => true;
  readonly #admit: (sizeBytes: number) => void;
  readonly #runningMs: () => number;
  #lastAppendMs: number;
  readonly #producers = new ProducerStates(() => this.expiredUntilMs());
  readonly #verifications = new Verifications();
  #producersStale = true;
  /** Stale producer state still holds for the batches below this offset. */
  #truncatedOffset = Number.POSITIVE_INFINITY;
  #lacksEarlierProducers = true;
  /** The leader that this replica followed last. */
  #leader: NodeId | null = null;
  /** Whether some records came from another leader, or from the disk, which may be an old copy. */
  #hasEarlierRecords = false;
  #placeholdersEndOffset: number;

  /**
   * @param admit Called with the size of replicated batches before they are appended. Throws to reject them.
   * @param runningMs Returns the time for {@link lastAppendMs}.
   */
  constructor(log: PartitionLog, admit: (sizeBytes: number) => void = () => {}, runningMs: () => number = () => 0) {
    this.#runningMs = runningMs;
    this.#lastAppendMs = runningMs();
    this.log = log;
    this.#admit = admit;
    // Nothing records whether the stored batches include placeholders.
    this.#placeholdersEndOffset = log.logEndOffset;
    log.keepState(this);
  }

  /** Rebuilds the producer state from the last snapshot and the log after it. Throws if the log cannot be read. */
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

  /** The running time at which all records below the log end offset had arrived. */
  get lastAppendMs(): number {
    return this.#lastAppendMs;
  }

  /** The log has no placeholder from this offset on, so a fetch there does not have to look for any. */
  get placeholdersEndOffset(): number {
    return this.#placeholdersEndOffset;
  }

  /** Must be called before a batch below the offset is replaced with a placeholder. */
  expectPlaceholdersBelow(endOffset: number): void {
    this.#placeholdersEndOffset = Math.max(this.#placeholdersEndOffset, endOffset);
  }

  get producerCount(): number {
    return this.#producers.producerCount;
  }

  /** Whether the log starts after batches whose producers this replica has never learned. */
  get lacksEarlierProducers(): boolean {
    return this.#lacksEarlierProducers && this.log.logStartOffset > 0;
  }

  /** Adds the result of another replica's {@link producersBefore} for this log's start offset. */
  addEarlierProducers(entries: readonly ProducerSnapshotEntry[]): void {
    this.#producers.addEarlier(entries);
    this.#lacksEarlierProducers = false;
  }

  /** The remembered writes below the offset; null if the log is not fully readable yet. Throws on a read error. */
  producersBefore(offset: number): readonly ProducerSnapshotEntry[] | null {
    return this.#producersStale && !this.#rebuildProducers() ? null : this.#producers.entriesBefore(offset);
  }

  /** Whether the log shows the producer's next sequence. */
  knowsProducer(producerId: number): boolean {
    return !this.#producersStale && this.#producers.knowsSequence(producerId);
  }

  /** All producers with batches in the log; null if the log is not fully readable yet. Throws on a read error. */
  activeProducers(): readonly ActiveProducer[] | null {
    return this.#producersStale && !this.#rebuildProducers() ? null : this.#producers.active();
  }

  /** Whether compaction must keep the batch's header, which may be needed to detect a retry. */
  needsHeader(producerId: number, lastOffset: number): boolean {
    if (producerId === NO_PRODUCER_ID) return false;
    return this.#producersStale || this.#producers.remembers(producerId, lastOffset);
  }

  /**
   * The first offset of a transaction that is open or whose marker is uncommitted; `Infinity` if there is none. Throws
   * if the log must be read and cannot be.
   */
  get firstUnstableOffset(): number {
    // If the log is not fully readable yet after a truncation, the previous state is a conservative bound.
    if (this.#producersStale) this.#rebuildProducers();
    return this.#producers.transactions.firstUnstableOffset;
  }

  /** Returns the first offset of the producer's open transaction, if any. Throws as {@link firstUnstableOffset}. */
  openSince(producerId: number): number | undefined {
    if (this.#producersStale) this.#rebuildProducers();
    return this.#producers.transactions.openSince(producerId);
  }

  /**
   * Aborted transactions that may have records in `[fromOffset, endOffset)`, by their first offsets. Throws as
   * {@link firstUnstableOffset}.
   */
  abortedTransactions(fromOffset: number, endOffset: number): readonly AbortedTransaction[] {
    if (this.#producersStale) this.#rebuildProducers();
    return this.#producers.transactions.aborted(fromOffset, endOffset);
  }

  /** Forgets the aborted transactions that end in the range, except those with the given marker offsets. */
  retainAborted(
    range: { readonly fromOffset: number; readonly endOffset: number },
    markers: ReadonlySet<number>,
  ): void {
    this.#producers.transactions.retainAborted(range, markers);
  }

  /** Records the high watermark. */
  committed(highWatermark: number): void {
    this.#producers.transactions.committed(highWatermark);
  }

  /** See {@link ProducerStates.idleInTransaction}. Returns nothing while the producer state must be rebuilt. */
  idleInTransaction(sinceMs: number): readonly number[] {
    return this.#producersStale ? [] : this.#producers.idleInTransaction(sinceMs);
  }

  /** See {@link ProducerStates.forgetIdle}. */
  forgetIdleProducers(limits: IdleLimits): void {
    this.#producers.forgetIdle(limits);
  }

  /** Forgets transactions that ended before the log start offset. */
  forgetDeleted(): void {
    this.#producers.transactions.startsAt(this.log.logStartOffset);
  }

  /** Returns null if the transaction is already open or the batch would be rejected anyway. Throws on a read error. */
  verification(batch: Pick<LeaderBatch, "producerId" | "producerEpoch" | "baseSequence">): Verification | null {
    if (this.#producersStale && !this.#rebuildProducers()) return null;
    const isStale = this.#producers.checkEpoch(batch).kind === "refused";
    return isStale || this.#producers.isInTransaction(batch) ? null : this.#verifications.begin(batch);
  }

  /** Whether the batch may be appended. Throws if the log must be read and cannot be. */
  checkSequence(batch: LeaderBatch): LogVerdict {
    if (batch.producerId === NO_PRODUCER_ID) return { kind: "append" };
    if (this.#producersStale && !this.#rebuildProducers()) {
      // The log is unreadable until a truncation is durable. Clients retry.
      return { kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR };
    }
    if (batch.end !== undefined) return this.#producers.checkEnd(batch.end);
    const verdict =
      batch.origin === "coordinator"
        ? this.#producers.checkEpoch(batch)
        : this.#producers.check(producerBatch(batch, -1));
    const isFenced = verdict.kind === "refused" && verdict.error === errorCodes.INVALID_PRODUCER_EPOCH;
    if (verdict.kind === "duplicate" || isFenced) return verdict;
    const error = this.#transactionError(batch, verdict);
    return error === errorCodes.NONE ? verdict : { kind: "refused", error };
  }

  /** Opening a transaction requires a verification, and its producer may write nothing else until it ends. */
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

  /**
   * Assigns offsets and appends. Calls `done` when durable locally. Throws a `WalError`, changing nothing, if the log
   * rejects the batch.
   */
  appendAsLeader(batch: LeaderBatch, leaderEpoch: number, done: (error: Error | null) => void): void {
    const baseOffset = this.log.logEndOffset;
    stampBaseOffset(batch.bytes, 0, baseOffset);
    stampPartitionLeaderEpoch(batch.bytes, 0, leaderEpoch);
    const lastOffset = baseOffset + batch.recordCount - 1;
    const { bytes, maxTimestamp } = batch;
    this.log.appendAsLeader([{ bytes, baseOffset, lastOffset, leaderEpoch, maxTimestamp }], done);
    this.#lastAppendMs = this.#runningMs();
    if (batch.producerId !== NO_PRODUCER_ID && !this.#producersStale) this.#noteProducer(batch, baseOffset);
  }

  #noteProducer(batch: LeaderBatch, baseOffset: number): void {
    const { end, producerId, maxTimestamp: timestamp } = batch;
    if (end === undefined) {
      this.#producers.appended(producerBatch(batch, baseOffset));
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

  /** Appends replicated batches. Throws if the log is too old to continue with them and must be rebuilt. */
  appendAsFollower(payload: Uint8Array, done: (error: Error | null) => void): void {
    this.#admit(payload.length);
    if (this.#hasEarlierRecords) requireAllTombstones(payload);
    if (!this.isCompacted()) this.#keepDroppedRecords(payload);
    this.appendStamped(payload, done);
  }

  /** Appends batches that already have their offsets and leader epochs. `done` also reports a rejection. */
  appendStamped(payload: Uint8Array, done: (error: Error | null) => void): void {
    const { logEndOffset } = this.log;
    this.log.appendAsFollower(payload, done);
    this.#lastAppendMs = this.#runningMs();
    // A rejected batch must not be recorded, or a retry to this node as leader would look like a duplicate.
    const taken = this.log.logEndOffset > logEndOffset;
    if (!taken) return;
    if (this.#producersStale) this.expectPlaceholdersBelow(this.log.logEndOffset);
    else this.#noteAppended(payload);
  }

  #keepDroppedRecords(batches: Uint8Array): void {
    const { retained } = this.log;
    if (retained === undefined || retained.copies.length === 0) return;
    for (const { header } of readBatches(batches)) if (header.recordsCount === 0) keepDroppedRecords(retained, header);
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

  /**
   * Records that may have been committed are saved first. The call then ends without a change, so that the follower
   * compares its log with the leader's again: the replica's role may have changed while they were copied.
   */
  truncateTo(offset: number, done: (error: Error | null) => void): void {
    if (this.mustStartOver(offset)) return this.resetTo(0, done);
    if (offset < this.log.logEndOffset && this.hasMissedLoss()) {
      SIMULATION: globalThis.chronikSometimes?.("a follower saves the records that its partition has lost");
      const state = this.log.retained?.save?.(offset, () => done(null));
      if (state === "saving") return;
      // A reset retains the whole log, which needs neither free space nor readable records.
      if (state === "failed") return this.resetTo(0, done);
    }
    if (offset < this.log.logEndOffset) this.#producersStale = true;
    this.log.truncateTo(offset, done);
    if (this.#producersStale) this.#truncatedOffset = Math.min(this.#truncatedOffset, this.log.logEndOffset);
    this.compacted.truncateTo(this.log.logEndOffset);
  }

  /** Producer state that a truncation has invalidated is rebuilt first, while the log still has its batches. */
  deleteBefore(offset: number, done: (error: Error | null) => void): void {
    try {
      if (this.#producersStale) this.#rebuildProducers();
    } catch (error) {
      return done(error as Error);
    }
    this.log.deleteBefore(offset, done);
  }

  resetTo(offset: number, done: (error: Error | null) => void): void {
    try {
      // The leader may have lost these records, for example with its disk.
      if (this.log.logEndOffset > Math.max(offset, this.log.logStartOffset)) this.log.retained?.retain();
    } catch (error) {
      return done(error as Error);
    }
    this.log.resetTo(offset, (error) => {
      if (error === null && this.lacksEarlierProducers) this.onEarlierProducersNeeded();
      done(error);
    });
    this.#lastAppendMs = this.#runningMs();
    this.compacted.truncateTo(0);
    this.#hasEarlierRecords = false;
    this.#producers.clear();
    this.#producersStale = false;
    this.#truncatedOffset = Number.POSITIVE_INFINITY;
    this.#lacksEarlierProducers = offset > 0;
    this.onReset();
  }

  /** Captures the producer state for a log checkpoint, if it is complete: a restart trusts a snapshot. */
  capture(): StateSnapshot | null {
    if (this.#producersStale || this.lacksEarlierProducers) return null;
    return { endOffset: this.log.logEndOffset, bytes: this.#producers.encode() };
  }

  /** Returns false if the log is not fully readable yet. */
  #rebuildProducers(): boolean {
    if (this.log.readableEndOffset < this.log.logEndOffset) return false;
    const { logStartOffset } = this.log;
    const earlier = logStartOffset <= this.#truncatedOffset ? this.#producers.entriesBefore(logStartOffset) : [];
    this.#producers.clear();
    let hasSnapshot = false;
    const offset = this.log.restoreState((snapshot) => (hasSnapshot = this.#producers.restore(snapshot)));
    if (hasSnapshot || logStartOffset === 0) this.#lacksEarlierProducers = false;
    else this.#producers.addEarlier(earlier);
    if (offset > this.log.logStartOffset) {
      SIMULATION: globalThis.chronikSometimes?.("a replica's producers come from a snapshot");
    }
    let hasPassedRemoval = false;
    for (const { header, bytes } of scanBatches(this.log, offset)) {
      if (!hasPassedRemoval && hasRemovedTombstones(header)) {
        hasPassedRemoval = true;
        this.#forgetCompactedTransactions(header.baseOffset);
      }
      this.#noteBatch(header, bytes, 0);
    }
    this.#producersStale = false;
    this.#truncatedOffset = Number.POSITIVE_INFINITY;
    return true;
  }

  /**
   * A snapshot is taken while a transaction is open. The transaction ends, and compaction removes its batches and later
   * its marker. A replay from that snapshot would keep it open forever, or end it with the producer's next marker.
   *
   * Compaction flags the place of a removed marker, and keeps a marker while its transaction has any batch. So at the
   * first flag, an open transaction either has a batch and will meet its marker, or has nothing left to decide.
   */
  #forgetCompactedTransactions(flaggedOffset: number): void {
    const { transactions } = this.#producers;
    const withoutBatch = new Set(transactions.openProducers);
    if (withoutBatch.size === 0) return;
    for (const { header } of scanBatches(this.log, Math.max(transactions.firstOpenOffset, this.log.logStartOffset))) {
      const { producerId, baseOffset } = header;
      if (baseOffset >= flaggedOffset || withoutBatch.size === 0) break;
      if (withoutBatch.has(producerId) && baseOffset >= transactions.openSince(producerId)!)
        withoutBatch.delete(producerId);
    }
    for (const producerId of withoutBatch) transactions.forgetOpen(producerId);
  }

  #noteAppended(batches: Uint8Array): void {
    for (const { header, position } of readBatches(batches)) {
      if (isPlaceholder(header)) this.expectPlaceholdersBelow(header.baseOffset + header.lastOffsetDelta + 1);
      this.#noteBatch(header, batches, position);
    }
  }

  #noteBatch(header: BatchHeader, bytes: Uint8Array, position: number): void {
    const isMarker = this.#producers.apply(header, bytes, position);
    if (isMarker) this.#verifications.ended(header);
    else if (isTransactionalBatch(header.attributes) && !isControlBatch(header.attributes)) {
      this.#verifications.opened(header.producerId);
    }
  }
}

/** Lists the fields, because V8 takes microseconds to spread an object and then add a property. */
function producerBatch(batch: Omit<ProducerBatch, "baseOffset">, baseOffset: number): ProducerBatch {
  const { producerId, producerEpoch, baseSequence, recordCount, maxTimestamp, isTransactional = false } = batch;
  return { producerId, producerEpoch, baseSequence, recordCount, baseOffset, maxTimestamp, isTransactional };
}
