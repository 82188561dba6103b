import { acknowledgeTypes, errorCodes } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { ShareGroupSettings } from "../../config/index.ts";
import type { Partition } from "../../partitions/index.ts";
import type { SharePartitionKey, ShareState } from "../ports.ts";
import type { Acknowledgement } from "./acknowledgements.ts";
import { Archiver } from "./archiver.ts";
import { CompactedOffsets } from "./compacted-offsets.ts";
import type { DeliveryPorts, PartitionContext } from "./context.ts";
import { EpochCheck } from "./epoch-check.ts";
import { clientError, invalidRecordState, type ShareError } from "./errors.ts";
import { InFlightRecords } from "./in-flight-records.ts";
import { loadState } from "./load-state.ts";
import { ReadSize } from "./read-size.ts";
import type { RecordRanges } from "./record-ranges.ts";
import { type OffsetRange, removeRecords } from "./remove-records.ts";
import { isSuspect, type ReadBatches, type Selection, type SelectionLimits, selectRecords } from "./select-records.ts";
import { StateWriter } from "./state-writer.ts";
import type { DeliveryCounters, SharePartitionView } from "./view.ts";

/** The next records that a fetch can acquire. */
export interface Offer {
  readonly offset: number;
  /** Number of consecutive offsets that are available from there. */
  readonly count: number;
  /** Number of offsets from there that the in-flight limit allows. */
  readonly countMax: number;
  /** Whether they must be the only records of a response. */
  readonly isIsolated: boolean;
}

export interface SharePartitionOptions {
  readonly ports: DeliveryPorts;
  readonly key: SharePartitionKey;
  /** Led by this node. */
  readonly partition: Partition;
  readonly counters: DeliveryCounters;
  onClosed(): void;
}

interface Loaded {
  readonly records: InFlightRecords;
  readonly writer: StateWriter;
  readonly archiver: Archiver;
}

/**
 * One partition as consumed by one share group, on the partition's leader. It connects the record state to the log, the
 * share coordinator, timers and waiting fetches.
 *
 * It closes when this node's leadership ends, when the share coordinator fences it, or when it has no sessions, locks
 * (including those of ended sessions), backoffs, pending dead letters or writes in flight. A closed instance is never used again. If the leader epoch is
 * bumped under the same leader, no other node can have used the state, so it continues in the new epoch.
 */
export class SharePartition implements PartitionContext, SharePartitionView {
  readonly ports: DeliveryPorts;
  readonly key: SharePartitionKey;
  readonly partition: Partition;
  /** The latest epoch of the leadership in which it was opened. */
  leaderEpoch: number;
  /** Identifies that leadership. */
  readonly leadingSinceEpoch: number;
  readonly counters: DeliveryCounters;
  readonly readSize = new ReadSize();
  /** The fetches that wait for records, oldest first. */
  readonly waiters = new Set<{ wake(): void }>();
  readonly #onClosed: () => void;
  readonly #epochCheck = new EpochCheck(this);
  readonly #compacted: CompactedOffsets;
  #loaded: Loaded | null = null;
  #closeError: number | null = null;
  #sessionCount = 0;
  #isReserved = false;
  #isScheduled = false;
  #expiry: { readonly atMs: number; readonly timer: TimerHandle } | null = null;

  constructor({ ports, key, partition, counters, onClosed }: SharePartitionOptions) {
    this.ports = ports;
    this.key = key;
    this.partition = partition;
    this.leaderEpoch = partition.leadingEpoch!;
    this.leadingSinceEpoch = partition.leadingSinceEpoch!;
    this.counters = counters;
    this.#onClosed = onClosed;
    this.#compacted = new CompactedOffsets(ports.decompression);
    partition.addFetchWaiter(this);
    loadState(this, (state) => this.#onLoaded(state));
  }

  get topic(): string {
    return this.partition.topic;
  }

  get inFlightCount(): number {
    return this.#loaded?.records.acquiredCount ?? 0;
  }

  /** The first offset that is not complete; 0 until the state is loaded. */
  get startOffset(): number {
    return this.#loaded?.records.ranges.startOffset ?? 0;
  }

  get hasSessions(): boolean {
    return this.#sessionCount > 0;
  }

  /** The state of the records from the start offset up to the last one that was delivered. It must be loaded. */
  get ranges(): Pick<RecordRanges, "all" | "endOffset"> {
    return this.#loaded!.records.ranges;
  }

  get isLoaded(): boolean {
    return this.#loaded !== null;
  }

  get isClosed(): boolean {
    return this.#closeError !== null;
  }

  /** Why it was closed; null while it is open. */
  get closeError(): number | null {
    return this.#closeError;
  }

  /** Implements `FetchWaiter`. */
  get isOver(): boolean {
    return this.isClosed;
  }

  /** Called when the partition's high watermark, log start offset or leadership changes. */
  wake(): void {
    const { leadingSinceEpoch, image } = this.partition;
    if (leadingSinceEpoch !== this.leadingSinceEpoch) return this.close(errorCodes.NOT_LEADER_OR_FOLLOWER);
    if (image.leaderEpoch !== this.leaderEpoch && this.inFlightCount > 0) {
      SIMULATION: globalThis.chronikSometimes?.("acquisition locks outlast a leader epoch");
    }
    this.leaderEpoch = image.leaderEpoch;
    if (this.waiters.size > 0 || this.#isBehindLogStart) this.changed();
  }

  /** Registers a session, and returns its ticket for {@link admits}. */
  attach(): number {
    this.#sessionCount++;
    return this.#epochCheck.takeTicket();
  }

  detach(): void {
    this.#sessionCount--;
    this.changed();
  }

  /** Whether the state is loaded, and was current at some time after the session attached. */
  admits(ticket: number): boolean {
    return this.#epochCheck.hasPassed(ticket);
  }

  /** Returns null if no record can be acquired now. */
  offer(): Offer | null {
    if (this.#loaded === null || this.isClosed || this.#isReserved) return null;
    const { records } = this.#loaded;
    const { partition } = this;
    const { isReadCommitted, deliveryCountLimit, pausedTopics } = this.#settings();
    if (pausedTopics.includes(partition.topic)) return null;
    const { firstOffset: offset, lastOffset, deliveryCount } = records.nextAvailable(partition.startOffset);
    const limitOffset = Math.max(records.windowEndOffset, deliveryCount > 0 ? lastOffset + 1 : 0);
    const endOffset = isReadCommitted ? partition.lastStableOffset : partition.highWatermark;
    const count = Math.min(lastOffset + 1, limitOffset, endOffset) - offset;
    if (count <= 0) return null;
    return { offset, count, countMax: limitOffset - offset, isIsolated: isSuspect(deliveryCount, deliveryCountLimit) };
  }

  /** Withholds offers until the returned function is called, so that two fetches do not read the same records. */
  reserve(): () => void {
    this.#isReserved = true;
    return () => {
      this.#isReserved = false;
      this.changed();
    };
  }

  /** Chooses records from what was read for an offer. Pass the result to {@link acquire} at once, or discard it. */
  select(read: ReadBatches, limits: Omit<SelectionLimits, "deliveryCountLimit">): Selection {
    const { deliveryCountLimit } = this.#settings();
    this.readSize.observe(read.bytes);
    this.changed();
    return selectRecords(this.#loaded!.records, read, { ...limits, deliveryCountLimit, compacted: this.#compacted });
  }

  /** Whether the selection has redelivered records, all of whose earlier deliveries ended with a release. */
  wereReleased({ ranges }: Selection): boolean {
    const first = ranges.find(({ deliveryCount }) => deliveryCount > 1);
    return first !== undefined && first.firstOffset >= this.#loaded!.records.abandonedEndOffset;
  }

  acquire(owner: string, { ranges }: Selection): void {
    this.#loaded!.records.acquire(owner, ranges);
  }

  /**
   * Applies the acknowledgements at once, and calls back when they are committed or have failed, possibly
   * synchronously. An offset that is already complete is also confirmed only when that is committed.
   */
  acknowledge(owner: string, list: readonly Acknowledgement[], done: (error: ShareError | null) => void): void {
    if (this.#loaded === null) return done(invalidRecordState("This member holds no locks in the partition."));
    const { records, writer } = this.#loaded;
    const error = records.acknowledge(owner, list);
    if (error !== null) return done(error);
    this.changed();
    // Locks are not stored.
    if (list.every(({ type }) => type === acknowledgeTypes.renew)) return done(null);
    writer.whenCommitted((code) =>
      done(code === errorCodes.NONE ? null : { errorCode: clientError(code), errorMessage: null }),
    );
  }

  /**
   * Removes the waiting records in the ranges, and returns them once that is committed. After REQUEST_TIMED_OUT, they
   * may have been removed. The state must be loaded.
   */
  remove(wanted: readonly OffsetRange[], done: (result: OffsetRange[] | ShareError) => void): void {
    const { records, writer } = this.#loaded!;
    const isLeading = this.partition.leadingEpoch !== undefined;
    if (!isLeading) return done({ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, errorMessage: null });
    const removed = removeRecords(this, records, wanted);
    if (!Array.isArray(removed)) return done(removed);
    this.changed();
    const unconfirmed = { errorCode: errorCodes.REQUEST_TIMED_OUT, errorMessage: "the removal was not confirmed" };
    writer.whenCommitted((code) => done(code === errorCodes.NONE ? removed : unconfirmed));
  }

  releaseAll(owner: string): void {
    this.#loaded?.records.releaseAll(owner);
    this.changed();
  }

  storeAgain(): void {
    this.#loaded?.writer.invalidate();
    this.changed();
  }

  changed(): void {
    if (this.#isScheduled || this.isClosed) return;
    this.#isScheduled = true;
    this.ports.timers.defer(() => {
      this.#isScheduled = false;
      if (!this.isClosed) this.#settle();
    });
  }

  close(error: number): void {
    if (this.isClosed) return;
    this.#closeError = error;
    this.#expiry?.timer.cancel();
    this.#onClosed();
    // The caller may be in the middle of a leader change.
    this.ports.timers.defer(() => {
      this.#loaded?.writer.abandon(error);
      for (const waiter of [...this.waiters]) waiter.wake();
    });
  }

  get isReadCommitted(): boolean {
    return this.#settings().isReadCommitted;
  }

  #settings(): ShareGroupSettings {
    return this.ports.settings(this.key);
  }

  get #isBehindLogStart(): boolean {
    return this.#loaded !== null && this.#loaded.records.ranges.startOffset < this.partition.startOffset;
  }

  #onLoaded(state: ShareState): void {
    const { counters, ports } = this;
    const nowMs = () => ports.clientClock.monotonicMs();
    const records = new InFlightRecords(state, { counters, nowMs, settings: () => this.#settings() });
    const writer = new StateWriter(this, records, state.stateEpoch);
    // A group without members can be reset or deleted, which must end the retries.
    const archiver = new Archiver(this, records, counters, () => {
      if (this.#sessionCount === 0 && !this.isClosed) this.#epochCheck.takeTicket();
    });
    this.#loaded = { records, writer, archiver };
    this.#epochCheck.loaded(state.stateEpoch);
    this.changed();
  }

  #settle(): void {
    const loaded = this.#loaded;
    if (loaded !== null) {
      const { records, writer, archiver } = loaded;
      // Acquired records can still be acknowledged after they were deleted, and `archiving` ones still need a letter.
      if (this.#isBehindLogStart) records.skip(0, this.partition.startOffset - 1);
      records.joinComplete();
      archiver.resume();
      writer.flush();
      this.#expireAt(records.nextDeadlineMs);
      for (const waiter of [...this.waiters]) {
        if (this.offer() === null) break;
        waiter.wake();
      }
    }
    if (this.#sessionCount === 0 && !this.#isBusy) this.close(errorCodes.NOT_LEADER_OR_FOLLOWER);
  }

  get #isBusy(): boolean {
    if (this.#loaded === null) return false;
    const { records, writer, archiver } = this.#loaded;
    return writer.isWriting || archiver.isBusy || records.nextDeadlineMs < Infinity;
  }

  /** A timer that is too early is left running, so acknowledgements do not cancel and set timers. */
  #expireAt(atMs: number): void {
    if (atMs >= (this.#expiry?.atMs ?? Infinity)) return;
    const { clientClock, clientTimers } = this.ports;
    this.#expiry?.timer.cancel();
    const timer = clientTimers.set(Math.max(0, Math.ceil(atMs - clientClock.monotonicMs())), () => {
      this.#expiry = null;
      this.#loaded!.records.expire();
      this.changed();
    });
    this.#expiry = { atMs, timer };
  }
}
