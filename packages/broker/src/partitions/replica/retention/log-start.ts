import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { assert } from "@chronik/wal/internal";
import type { PartitionImage } from "../../../metadata/index.ts";
import type { ReplicaState } from "../log/replica-state.ts";
import type { PartitionConfig, PartitionHost } from "../partition-host.ts";
import type { LogPin } from "./log-pin.ts";
import { expiredPart, type IsExpired, type RetentionLimit, withinLimit } from "./retention.ts";

/** A live view of the partition that owns the log. */
export interface LogStartOwner {
  readonly key: PartitionKey;
  readonly replica: ReplicaState;
  readonly config: PartitionConfig;
  readonly image: PartitionImage;
  readonly highWatermark: number;
  readonly startOffset: number;
  readonly leadingEpoch: number | undefined;
  fail(error: Error): void;
}

/** Records that retention has deleted. */
export interface RetentionDeletion {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
  readonly reasons: readonly ("size" | "age")[];
}

/** A pending DeleteRecords request. */
export interface DeletionWaiter {
  /** Records below this offset are to be deleted. */
  readonly offset: number;
  /** By the monotonic clock. */
  readonly deadlineMs: number;
  /** Called once: with 0 and the lowest log start offset of all live replicas, or with a Kafka error code and −1. */
  readonly done: (error: number, lowWatermark: number) => void;
}

/**
 * Manages a partition's log start offset, locally and (as leader) on the followers. Advancing it deletes records.
 *
 * Invariants:
 * - It only advances, and never beyond the high watermark: uncommitted records may be truncated and their offsets
 *   reused.
 * - The leader decides, and followers follow.
 * - A deletion succeeds only once it is durable on every live replica and every ELR member, and no replica joins the
 *   ISR before it has deleted what the leader has. The next leader therefore cannot bring the records back.
 *
 * Retention does not wait for the followers, so a new leader may briefly serve records that were just deleted.
 */
export class LogStart {
  readonly #owner: LogStartOwner;
  readonly #host: PartitionHost;
  readonly #changed: () => void;
  /** Each follower's reported log start offset, and the incarnation that reported it. */
  readonly #followers = new Map<NodeId, { readonly incarnation: number; readonly offset: number }>();
  #waiting: readonly DeletionWaiter[] = [];
  #pin: LogPin | null = null;
  /** The log start offset that the pin has postponed. */
  #postponedOffset = 0;

  /** @param changed Called when the log start offset advances, locally or on a follower. */
  constructor(owner: LogStartOwner, host: PartitionHost, changed: () => void) {
    this.#owner = owner;
    this.#host = host;
    this.#changed = changed;
  }

  get hasWaiters(): boolean {
    return this.#waiting.length > 0;
  }

  get pin(): LogPin | null {
    return this.#pin;
  }

  /** Whether records are deleted through the metadata, because the log may start later than the partition. */
  get isTiered(): boolean {
    const { config, image } = this.#owner;
    if (config.localRetention === undefined) return false;
    return image.tieredStartOffset !== undefined || this.#host.tier?.() !== undefined;
  }

  /** As leader of a tiered partition: raises its start to at least the offset, and calls `done` with an error code. */
  advanceTiered(offset: number, done: (error: number) => void): void {
    const { key, image, startOffset } = this.#owner;
    // A deletion from before the topic was tiered may be waiting for the pin.
    const start = Math.max(offset, image.tieredStartOffset ?? Math.max(startOffset, this.#postponedOffset));
    if (start === image.tieredStartOffset) return done(errorCodes.NONE);
    this.#host.proposeTieredStart!({ ...key, leaderEpoch: image.leaderEpoch, offset: start }, done);
  }

  /** As leader: sets the pin, which ends with the leader epoch. */
  setPin(pin: LogPin): void {
    this.#pin = pin;
  }

  /** Does nothing if the pin has already ended. */
  releasePin(pin: LogPin): void {
    if (this.#pin !== pin) return;
    const offset = this.#postponedOffset;
    this.#pin = null;
    this.#postponedOffset = 0;
    this.follow(offset);
  }

  /** As leader: applies the topic's retention. Returns null if there is nothing to delete. */
  deleteExpired(isExpired: IsExpired, limit?: RetentionLimit): RetentionDeletion | null {
    const { replica, highWatermark, config, leadingEpoch } = this.#owner;
    if (leadingEpoch === undefined || config.retention === null) return null;
    const from = replica.logStartOffset;
    const expired = expiredPart({ segments: replica.log.segments(), highWatermark }, config.retention, isExpired);
    const { surplusEndOffset } = expired;
    // What is pinned is left to a later check, because the retention may change until then.
    const to = Math.min(withinLimit(expired.endOffset, limit), this.#pin?.fromOffset ?? expired.endOffset);
    if (to <= from) return null;
    this.follow(to);
    const isSurplus = surplusEndOffset > from;
    const isOld = to > surplusEndOffset;
    return { from, to, reasons: [...(isSurplus ? ["size" as const] : []), ...(isOld ? ["age" as const] : [])] };
  }

  /** As leader: handles DeleteRecords (KIP-107). */
  deleteRecords(wanted: DeletionWaiter): void {
    const { highWatermark, leadingEpoch } = this.#owner;
    if (leadingEpoch === undefined) return wanted.done(errorCodes.NOT_LEADER_OR_FOLLOWER, -1);
    if (wanted.offset > highWatermark) return wanted.done(errorCodes.OFFSET_OUT_OF_RANGE, -1);
    if (!this.isTiered) return this.#deleteFromLogs(wanted);
    const done: DeletionWaiter["done"] = (error, low) => wanted.done(error, Math.min(low, this.#owner.startOffset));
    this.advanceTiered(wanted.offset, (error) => {
      const code = this.#owner.leadingEpoch === leadingEpoch ? error : errorCodes.NOT_LEADER_OR_FOLLOWER;
      if (code === errorCodes.NONE) this.#deleteFromLogs({ ...wanted, done });
      else wanted.done(code, -1);
    });
  }

  #deleteFromLogs(wanted: DeletionWaiter): void {
    this.#waiting = [...this.#waiting, wanted];
    this.#host.deletionWaits();
    this.follow(wanted.offset);
    this.settle();
  }

  /** Advances the log start offset, at most to the high watermark. Does nothing if it is already higher. */
  follow(logStartOffset: number): void {
    const { key, replica, highWatermark } = this.#owner;
    const wanted = Math.min(logStartOffset, highWatermark);
    const offset = Math.min(wanted, this.#pin?.fromOffset ?? wanted);
    if (offset < wanted) this.#postponedOffset = Math.max(this.#postponedOffset, wanted);
    if (offset <= replica.logStartOffset) return;
    assert(offset <= this.#owner.highWatermark, "only committed records are deleted");
    SIMULATION: globalThis.chronikSometimes?.("records are deleted from the start of a log");
    replica.deleteBefore(offset, (error) => {
      if (error !== null) return this.#owner.fail(error);
      this.#host.durableAdvanced(key);
      this.settle();
    });
    this.#changed();
    if (this.#owner.leadingEpoch !== undefined) this.#host.highWatermarkAdvanced(key);
  }

  /** Records a follower's log start offset. */
  followerStart(node: NodeId, offset: number): void {
    const incarnation = this.#host.connectedIncarnation(node);
    if (this.#owner.leadingEpoch === undefined || incarnation === undefined) return;
    this.#followers.set(node, { incarnation, offset });
    this.#changed();
    this.settle();
  }

  /** Whether a follower has deleted everything that this replica has deleted. */
  isFollowedBy(node: NodeId): boolean {
    return this.startOf(node) >= this.#owner.replica.logStartOffset;
  }

  /**
   * Completes the deletions that all relevant replicas have applied. Also call it when node liveness changes: offline
   * nodes do not count, unless they are in the ELR.
   */
  settle(): void {
    if (this.#waiting.length === 0) return;
    const { replica, image } = this.#owner;
    let lowWatermark = replica.durableStartOffset;
    for (const node of image.replicas) {
      if (node === this.#host.self) continue;
      const counts = image.elr?.includes(node) === true || this.#host.liveIncarnation(node) !== undefined;
      if (counts) lowWatermark = Math.min(lowWatermark, this.startOf(node));
    }
    for (const { done } of this.#take(({ offset }) => offset <= lowWatermark)) done(errorCodes.NONE, lowWatermark);
  }

  /** Fails the deletions whose deadline has passed. */
  expire(nowMs: number): void {
    const late = this.#take(({ deadlineMs }) => deadlineMs <= nowMs);
    for (const { done } of late) done(errorCodes.REQUEST_TIMED_OUT, -1);
  }

  /** Fails all pending deletions when this node stops leading. */
  resign(error: number): void {
    this.#followers.clear();
    this.#pin = null;
    this.#postponedOffset = 0;
    for (const { done } of this.#take(() => true)) done(error, -1);
  }

  /** A follower's reported log start offset; 0 if unknown. */
  startOf(node: NodeId): number {
    const follower = this.#followers.get(node);
    return follower !== undefined && follower.incarnation === this.#host.liveIncarnation(node) ? follower.offset : 0;
  }

  #take(matches: (waiter: DeletionWaiter) => boolean): readonly DeletionWaiter[] {
    const taken = this.#waiting.filter(matches);
    if (taken.length > 0) this.#waiting = this.#waiting.filter((waiter) => !taken.includes(waiter));
    return taken;
  }
}
