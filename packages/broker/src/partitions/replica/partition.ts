import { errorCodes, type ProducerSnapshotEntry } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type PartitionKey, WalError } from "@chronik/wal";
import { assert, rethrowViolation } from "@chronik/wal/internal";
import { STANDARD_TOPIC_CONFIG, type TopicConfig } from "../../config/index.ts";
import {
  hasSameLeadership,
  NO_LEADER,
  neededInSync,
  type PartitionImage,
  tieredEndOffset,
} from "../../metadata/index.ts";
import { TopicTraffic } from "../../metrics/index.ts";
import { type AppendWait, AppendWaiters } from "./append/append-waiters.ts";
import { InSyncReplicas } from "./isr/in-sync-replicas.ts";
import { IsrMembership, isUnproven, type Leadership } from "./isr/isr-membership.ts";
import { isTransient } from "./log/log-failure.ts";
import type { LeaderBatch, ReplicaState } from "./log/replica-state.ts";
import type { PartitionConfig, PartitionHost } from "./partition-host.ts";
import {
  assertTransition,
  canBecome,
  faultOf,
  type PartitionState,
  type PartitionStateKind,
} from "./partition-state.ts";
import type { SequenceVerdict } from "./producers/producer-state.ts";
import type { BatchSequence } from "./producers/sequences.ts";
import { UnknownProducers } from "./producers/unknown-producers.ts";
import { type FetchWaiter, FetchWaiters } from "./read/fetch-waiters.ts";
import { type RemoteTier, UNREACHABLE_TIER } from "./read/remote-tier.ts";
import { hasMissedLoss, mustStartOver } from "./recovery/lost-history.ts";
import { LogStart } from "./retention/log-start.ts";
import {
  type HangingTransaction,
  InDoubtTransactions,
  type OpenTransaction,
  type TransactionOutcome,
} from "./transactions/in-doubt-transactions.ts";
import type { AbortedTransaction } from "./transactions/log-transactions.ts";
import { markerBatch } from "./transactions/marker-batch.ts";
import type { TransactionEnd } from "./transactions/transaction-end.ts";
import type { Verification } from "./transactions/verifications.ts";

export type AppendOutcome =
  | { readonly kind: "appended"; readonly baseOffset: number; readonly endOffset: number }
  | { readonly kind: "duplicate"; readonly baseOffset: number; readonly endOffset: number }
  | { readonly kind: "refused"; readonly error: number };

export interface FollowerLog {
  readonly startOffset: number;
  readonly endOffset: number;
  /** Monotonic time at which it was last fully caught up. */
  readonly caughtUpMs: number;
}

/**
 * The local replica of one partition. `partition-state.ts` lists its states.
 *
 * Invariants:
 * - It leads exactly while the metadata image says so, in the image's leader epoch.
 * - The high watermark is within the log. It decreases only if a follower starts over below it, because the partition
 *   has lost records. A leader derives it from what each member of the maximal ISR has on disk, or may acknowledge
 *   early (`flush.messages`). A follower adopts the leader's once the logs agree, capped at its own log end.
 * - The high watermark does not advance while the ISR is below `min.insync.replicas` (KIP-966) or has an unproven
 *   member (`metadata/apply/unproven-replicas.ts`).
 * - It does not advance while commits are paused, which lets a backup take a consistent cut of all partitions.
 * - An acks=all append succeeds only once the high watermark covers it, and only if this node led throughout.
 * - All waiters are completed when leadership ends. Only fetches wait on a non-leader.
 * - Waiting fetches are woken by any change to the high watermark, the log start offset or the partition's image.
 * - A replica with a failed log neither leads nor follows, whatever the image says, and its high watermark stays fixed.
 * - A closed replica never leads again.
 */
export class Partition {
  readonly key: PartitionKey;
  readonly topic: string;
  readonly replica: ReplicaState;
  readonly logStart: LogStart;
  /** Shared by the replicas of the topic on this node. */
  readonly traffic: TopicTraffic;
  /** Set while a backup copies the whole log, which a compaction pass would invalidate. No pass starts meanwhile. */
  isCompactionHeld = false;
  #config: PartitionConfig;
  #leadingSinceMs = 0;
  readonly #host: PartitionHost;
  readonly #appendWaiters = new AppendWaiters(() => this.#highWatermark);
  /** Appends that wait for the local disk only. */
  readonly #leaderWaiters = new AppendWaiters(() => this.replica.log.ackableEndOffset);
  readonly #fetchWaiters = new FetchWaiters<Partition>();
  readonly #unknownProducers = new UnknownProducers(this);
  readonly #inDoubt = new InDoubtTransactions(this);
  readonly #membership: IsrMembership;
  #image: PartitionImage;
  #state: PartitionState = { kind: "follower" };
  #highWatermark: number;
  /** Whether {@link prepareToFollow} has run. Independent of the state, since a replica may lead before it follows. */
  #hasFollowed = false;

  constructor(options: {
    key: PartitionKey;
    topic: string;
    replica: ReplicaState;
    config: PartitionConfig;
    image: PartitionImage;
    host: PartitionHost;
    traffic?: TopicTraffic;
  }) {
    this.key = options.key;
    this.topic = options.topic;
    this.replica = options.replica;
    this.traffic = options.traffic ?? new TopicTraffic(options.topic);
    this.#config = options.config;
    this.#image = options.image;
    this.#host = options.host;
    this.#highWatermark = options.replica.logStartOffset;
    this.replica.isCompacted = () => this.#config.compaction !== null;
    this.replica.mustStartOver = (offset) => {
      const isCompacted = this.replica.isCompacted();
      return mustStartOver({ self: this.#host.self, log: this.replica.log, image: this.#image, isCompacted }, offset);
    };
    this.replica.expiredUntilMs = () => this.#host.nowMs() - (this.#host.producerIdleMsMax?.() ?? Infinity);
    this.replica.hasMissedLoss = () =>
      hasMissedLoss({ self: this.#host.self, log: this.replica.log, image: this.#image });
    this.replica.onReset = () => this.#lowerHighWatermark();
    this.#membership = new IsrMembership(this, options.host, {
      leadership: () => this.#leadership,
      rejected: () => this.#advanceHighWatermark(),
    });
    this.logStart = new LogStart(this, options.host, () => {
      this.replica.forgetDeleted();
      // Wake waiting fetches: their offsets may now be below the log start offset.
      this.#fetchWaiters.wakeAll(this);
      this.#membership.expand();
    });
  }

  /** The replica's current role. */
  get state(): PartitionStateKind {
    return this.#state.kind;
  }

  get #leadership(): Leadership | null {
    return this.#state.kind === "leader" ? this.#state.leadership : null;
  }

  /** The configuration that {@link configure} has last applied. */
  get config(): PartitionConfig {
    return this.#config;
  }

  /** The effective topic configuration. Prefer a member of {@link config} if there is one: it may be adjusted. */
  get topicConfig(): Required<TopicConfig> {
    return this.#config.topic ?? STANDARD_TOPIC_CONFIG;
  }

  /** The metadata that {@link update} has last applied. */
  get image(): PartitionImage {
    return this.#image;
  }

  /** The end of the committed records, as far as this replica knows. */
  get highWatermark(): number {
    return this.#highWatermark;
  }

  /** The first offset that consumers can read. In a tiered partition, it may precede the log. */
  get startOffset(): number {
    return Math.min(this.#image.tieredStartOffset ?? Number.POSITIVE_INFINITY, this.replica.logStartOffset);
  }

  /** Has the records between {@link startOffset} and the log. */
  get tier(): RemoteTier<Partition> {
    return this.#host.tier?.() ?? UNREACHABLE_TIER;
  }

  /**
   * The first offset of an open or not yet committed transaction, capped at the high watermark. The two change
   * together, so read both in the same event loop turn.
   */
  get lastStableOffset(): number {
    const firstUnstable = this.#read(() => this.replica.firstUnstableOffset) ?? this.replica.logStartOffset;
    return Math.min(this.#highWatermark, Math.max(firstUnstable, this.replica.logStartOffset));
  }

  /** The epoch in which this node leads; undefined if it does not lead or its log has failed. */
  get leadingEpoch(): number | undefined {
    return this.#leadership?.epoch;
  }

  /**
   * The epoch in which this node began to lead; undefined if it does not lead. Unlike {@link leadingEpoch}, it stays
   * the same when the epoch is bumped under this leader. No other node has led since, and no record was truncated.
   */
  get leadingSinceEpoch(): number | undefined {
    const state = this.#state;
    return state.kind === "leader" || state.kind === "reelected" ? state.sinceEpoch : undefined;
  }

  /** As leader: the time since {@link leadingSinceEpoch} began. */
  get leadingForMs(): number {
    return this.#host.monotonicMs() - this.#leadingSinceMs;
  }

  /** The log's failure, or null. The end offset of a failed log is meaningless. */
  get fault(): Error | null {
    return faultOf(this.#state);
  }

  /** The in-sync replicas, without any change that is only proposed. */
  get isr(): readonly NodeId[] {
    return this.#leadership?.inSync.committed ?? this.#image.isr;
  }

  /** As leader: whether the high watermark waits for the follower, which is in the ISR or proposed for it. */
  waitsFor(node: NodeId): boolean {
    return this.isr.includes(node) || this.#leadership?.inSync.pending?.includes(node) === true;
  }

  /** As leader: the log range of an in-sync follower; undefined if it has not reported. */
  followerLog(node: NodeId): FollowerLog | undefined {
    const progress = this.#leadership?.inSync.progressOf(node, this.#incarnationOf(node));
    if (progress === undefined) return undefined;
    const { durableEndOffset: endOffset, caughtUpMs } = progress;
    return { startOffset: this.logStart.startOf(node), endOffset, caughtUpMs };
  }

  /** As leader: the log end offset of any follower; undefined if it has not reported. */
  followerEndOffset(node: NodeId): number | undefined {
    return this.#leadership?.inSync.endOffsetOf(node);
  }

  /** The log end offset when this node became leader; undefined if it does not lead. */
  get epochStartOffset(): number | undefined {
    return this.#leadership?.startOffset;
  }

  /** Applies the topic's configuration. */
  configure(config: PartitionConfig): void {
    this.#config = config;
    const { rollBytes: segmentBytesMax = config.segmentBytes, segmentMs: segmentAgeMsMax, unsyncedRecordsMax } = config;
    this.replica.log.configure({ segmentBytesMax, segmentAgeMsMax, unsyncedRecordsMax });
    this.#advanceHighWatermark();
  }

  /** Called when node registrations change. */
  nodesChanged(): void {
    this.#advanceHighWatermark();
    this.#membership.expand();
    this.logStart.settle();
  }

  /** Applies the partition's new image. The owner subscribes or unsubscribes this replica as a follower. */
  update(image: PartitionImage): void {
    const before = this.#image;
    this.#image = image;
    const state = this.#state;
    const isElected = image.leader === this.#host.self;
    if (state.kind === "leader" && (!isElected || image.leaderEpoch !== state.leadership.epoch)) {
      // For its readers, such as share groups and schedules, the leadership of a deleted topic has ended.
      const isReelected = isElected && hasSameLeadership(before, image) && this.#config.isDeleted !== true;
      this.#resign(isReelected ? { kind: "reelected", sinceEpoch: state.sinceEpoch } : { kind: "follower" });
    }
    // Resigning calls the waiters, which may read the log and find that it has failed.
    if (isElected && canBecome(this.#state, "leader")) this.#lead();
    else if (this.#leadership !== null && image.partitionEpoch > before.partitionEpoch) {
      this.#leadership.inSync.commit(image.isr);
    }
    this.#membership.dismissUnproven();
    this.#advanceHighWatermark();
    const isTierChanged = image.tieredStartOffset !== before.tieredStartOffset || image.sealed !== before.sealed;
    if (image.partitionEpoch !== before.partitionEpoch || isTierChanged) this.#fetchWaiters.wakeAll(this);
  }

  /**
   * Appends one validated batch as leader. The batch is in the log and has its offsets when this returns. Unless the
   * outcome is `refused`, `onCommitted` is called once with 0 or an error code, possibly synchronously. For a
   * `leader` wait, that happens when the batch is durable locally, or earlier if the topic allows it.
   */
  append(batch: LeaderBatch, wait: AppendWait, onCommitted: (error: number) => void): AppendOutcome {
    const outcome = this.#append(batch, wait, onCommitted);
    this.#unknownProducers.decided(batch, outcome.kind);
    return outcome;
  }

  /** Whether the log already has this batch of an idempotent producer. */
  isDuplicate(header: BatchSequence & { readonly recordsCount: number }): boolean {
    const batch = { ...header, bytes: new Uint8Array(), recordCount: header.recordsCount, maxTimestamp: 0 };
    return this.#read(() => this.replica.checkSequence(batch))?.kind === "duplicate";
  }

  /** Returns the remembered writes below the offset, or null if the log cannot be read now. */
  producersBefore(offset: number): readonly ProducerSnapshotEntry[] | null {
    return this.#read(() => this.replica.producersBefore(offset));
  }

  /** Records that a batch failed with a retriable error before {@link append}, so that later ones cannot overtake it. */
  expectRetry(batch: BatchSequence): void {
    if (this.#leadership !== null) this.#read(() => this.#unknownProducers.decided(batch, "refused"));
  }

  /**
   * Appends batches of another log as leader, in a topic that is being restored or mirrored. They must continue the
   * log, in the current epoch; see `append/copied-batches.ts`. Returns 0 or an error code.
   */
  appendCopied(payload: Uint8Array): number {
    const rejection = this.#rejection("all", true);
    if (rejection !== errorCodes.NONE) return rejection;
    const baseOffset = this.replica.logEndOffset;
    this.replica.appendStamped(payload, (error) => (error ? this.#onAppendError(error) : this.#onDurable(null)));
    const endOffset = this.replica.logEndOffset;
    if (this.fault !== null || endOffset === baseOffset) return errorCodes.KAFKA_STORAGE_ERROR;
    this.#announce({ baseOffset, endOffset, payload });
    return errorCodes.NONE;
  }

  /** Returns the error for any batch that is appended now, or 0. */
  #rejection(acks: AppendWait["acks"], isCopy: boolean): number {
    const { isDeleted = false, isRestoring = false, isMirror = false } = this.#config;
    if (this.fault !== null) return errorCodes.KAFKA_STORAGE_ERROR;
    if (this.#leadership === null || isDeleted) return errorCodes.NOT_LEADER_OR_FOLLOWER;
    // Producers and coordinators retry after this error, and a coordinator keeps its state.
    if (this.#host.areWritesHeld?.(this.key)) return errorCodes.NOT_ENOUGH_REPLICAS;
    // Any other batch would shift the offsets of the copied ones.
    if (isCopy !== (isRestoring || isMirror)) {
      return isMirror ? errorCodes.POLICY_VIOLATION : errorCodes.LEADER_NOT_AVAILABLE;
    }
    // No replica could take over. A request that waited would delay those behind it on its connection, and a growing
    // log would keep a follower from catching up and taking over.
    if (this.#host.disk?.isStalled === true && !this.#host.canWrite(this.#host.self)) {
      return errorCodes.KAFKA_STORAGE_ERROR;
    }
    if (acks !== "all" || !this.#underMinIsr()) return errorCodes.NONE;
    SIMULATION: globalThis.chronikSometimes?.("a batch is rejected because of too few in-sync replicas");
    // A node with a full disk leads only if all disks are full; report that cause instead of the small ISR.
    return this.#host.canWrite(this.#host.self) ? errorCodes.NOT_ENOUGH_REPLICAS : errorCodes.KAFKA_STORAGE_ERROR;
  }

  #announce(run: Parameters<PartitionHost["appended"]>[1]): void {
    this.#host.appended(this.key, run);
    // Otherwise the durability callback does this.
    if (this.replica.ackableEndOffset >= run.endOffset) this.durableAdvanced();
  }

  #append(batch: LeaderBatch, wait: AppendWait, onCommitted: (error: number) => void): AppendOutcome {
    const error = this.#rejection(wait.acks, false);
    if (error !== errorCodes.NONE) return { kind: "refused", error };
    const leadership = this.#leadership!;
    const verdict = this.#checkSequence(batch);
    if (verdict.kind === "refused") return verdict;
    if (verdict.kind === "duplicate") {
      SIMULATION: globalThis.chronikSometimes?.("a duplicate batch is acknowledged");
      const endOffset = verdict.baseOffset + batch.recordCount;
      this.#await(endOffset, wait, onCommitted);
      // It may already be committed, in which case nothing else would complete it.
      this.#completeWaiters();
      return { kind: "duplicate", baseOffset: verdict.baseOffset, endOffset };
    }
    const baseOffset = this.replica.logEndOffset;
    const endOffset = baseOffset + batch.recordCount;
    assert(leadership.epoch === this.#image.leaderEpoch, "a leader appends only in its current epoch");
    assert(baseOffset >= leadership.startOffset, "a leader's log never shrinks");
    try {
      this.replica.appendAsLeader(batch, leadership.epoch, (error) => this.#onDurable(error));
    } catch (error) {
      return this.#onAppendError(error);
    }
    assert(this.replica.logEndOffset === endOffset, "a batch gets the offsets that its producer is told");
    this.#await(endOffset, wait, onCommitted);
    this.#announce({ baseOffset, endOffset, payload: batch.bytes });
    return { kind: "appended", baseOffset, endOffset };
  }

  /**
   * Aborted transactions that may have records in `[fromOffset, endOffset)`, by first offset. Throws if the log cannot
   * be read: returning none would expose aborted records.
   */
  abortedTransactions(fromOffset: number, endOffset: number): readonly AbortedTransaction[] {
    return this.replica.abortedTransactions(fromOffset, endOffset);
  }

  /**
   * Returns the token that the batch needs in order to be appended once the coordinator has verified its transaction.
   * An intervening marker invalidates the token. Null if the transaction is already open here, or if the batch can be
   * rejected without asking.
   */
  verification(batch: BatchSequence): Verification | null {
    if (this.#leadership === null || this.isInDoubt(batch.producerId)) return null;
    return this.#read(() => this.replica.verification(batch));
  }

  /** Returns whether the producer's writes must wait because an unclean election may have lost its last marker. */
  isInDoubt(producerId: number): boolean {
    return this.#read(() => this.#inDoubt.blocks(producerId)) ?? false;
  }

  /** Lists the transactions for which {@link isInDoubt} is true. Returns null if the log cannot be read now. */
  inDoubtTransactions(): readonly OpenTransaction[] | null {
    return this.#read(() => this.#inDoubt.list());
  }

  /** Whether a transaction marker that an unclean election may have lost has yet to be rewritten and replicated. */
  get lacksMarkers(): boolean {
    return this.#read(() => this.#inDoubt.lacksMarkers(this.#highWatermark)) ?? true;
  }

  /** Lists the open transactions whose outcome is unknown, or whose producer has not written since that time. */
  hangingTransactions(idleSinceMs: number): readonly HangingTransaction[] {
    if (this.#leadership === null) return [];
    const { replica } = this;
    const list = (): HangingTransaction[] => {
      const undecided = this.#inDoubt.undecided();
      return Array.from(new Set([...undecided, ...replica.idleInTransaction(idleSinceMs)]), (producerId) => {
        const cause = undecided.includes(producerId) ? "unknownOutcome" : "idle";
        return { producerId, startOffset: replica.openSince(producerId)!, cause };
      });
    };
    return this.#read(list) ?? [];
  }

  /** Records the outcome of an in-doubt transaction. If it has ended, the caller must write the marker. */
  resolveInDoubt(producerId: number, outcome: TransactionOutcome): void {
    this.#inDoubt.resolve(producerId, outcome);
  }

  /**
   * Writes a transaction marker. Calls `done` once, asynchronously: with 0 when the high watermark covers the marker,
   * otherwise with an error code.
   */
  endTransaction(end: TransactionEnd, done: (error: number) => void): void {
    const wait = { acks: "all", deadlineMs: Number.POSITIVE_INFINITY } as const;
    const complete = (error: number) => this.#host.defer(() => done(error));
    // The transaction has no records here: they were rejected, or went to a deleted topic of the same name.
    if (this.#config.isRestoring === true || this.#config.isMirror === true) return complete(errorCodes.NONE);
    const outcome = this.#append(markerBatch(end, this.#host.nowMs()), wait, complete);
    if (outcome.kind === "refused") complete(outcome.error);
  }

  /**
   * Calls `done(0)` once the high watermark covers the current log end, or with an error code if this node no longer
   * leads in that epoch or its log has failed. May call back synchronously.
   */
  whenCommitted(leaderEpoch: number, done: (error: number) => void): void {
    if (this.leadingEpoch !== leaderEpoch) return done(errorCodes.NOT_LEADER_OR_FOLLOWER);
    this.#appendWaiters.add({ requiredOffset: this.replica.logEndOffset, deadlineMs: Number.POSITIVE_INFINITY, done });
    this.#advanceHighWatermark();
  }

  /**
   * As leader: calls back once when the log is durable locally up to the offset and once when it is committed, with an
   * error code on failure or timeout.
   */
  watch(endOffset: number, deadlineMs: number, on: Record<"durable" | "committed", (error: number) => void>): void {
    this.#await(endOffset, { acks: "leader", deadlineMs }, on.durable);
    this.#await(endOffset, { acks: "all", deadlineMs }, on.committed);
    this.#completeWaiters();
  }

  /** Records the durable end offset of a follower whose log agrees with ours in this epoch. */
  followerDurable(node: NodeId, durableEndOffset: number): void {
    const leadership = this.#leadership;
    const incarnation = this.#host.connectedIncarnation(node);
    if (leadership === null || incarnation === undefined) return;
    leadership.inSync.followerDurable({
      node,
      incarnation,
      durableEndOffset,
      logEndOffset: this.replica.logEndOffset,
      nowMs: this.#host.monotonicMs(),
    });
    this.#advanceHighWatermark();
    this.#membership.expand();
  }

  /** Called when more of the log is durable, including appends made as a follower, for which a leader also waits. */
  durableAdvanced(): void {
    if (this.#leadership === null) return;
    this.#advanceHighWatermark();
    this.#completeWaiters();
  }

  /** Called when a follower's replication connection closes. */
  followerDisconnected(node: NodeId): void {
    this.#leadership?.inSync.forget(node);
  }

  /** A follower that has stopped, for example because it is corrupt, must not join the ISR on its earlier progress. */
  followerUnsubscribed(node: NodeId): void {
    if (!this.image.isr.includes(node)) this.followerDisconnected(node);
  }

  /**
   * Call this before subscribing to a leader. An empty log is never truncated, so it is checked here whether it must
   * start over. That is safe only the first time, when no leader can be adding this replica to the ISR. It is also
   * enough, because the owner recreates a follower after each loss.
   *
   * After a loss, an empty replica thus resets its log end to 0 each time it returns, until it reaches a leader. If
   * that leader has just failed, an unclean election of this replica reuses all offsets.
   */
  prepareToFollow(): void {
    if (this.#hasFollowed) return;
    this.#hasFollowed = true;
    const { logStartOffset, logEndOffset } = this.replica;
    if (logStartOffset < logEndOffset || !this.replica.mustStartOver(logEndOffset)) return;
    this.replica.resetTo(0, (error) => error !== null && this.fail(error));
  }

  /** As follower: adopts the leader's high watermark and log start offset, once the logs agree. */
  leaderProgress({ highWatermark, logStartOffset }: { highWatermark: number; logStartOffset: number }): void {
    if (this.#state.kind !== "follower") return;
    this.#raiseHighWatermark(Math.min(highWatermark, this.replica.logEndOffset));
    this.logStart.follow(logStartOffset);
  }

  /**
   * Periodic work. A leader expires waiters and shrinks or expands the ISR. Every replica releases retained segments.
   */
  tick(nowMs: number): void {
    if (this.fault === null) {
      const { leader, isr } = this.#image;
      this.replica.log.retained?.release(leader !== NO_LEADER && isr.includes(this.#host.self));
    }
    if (this.#leadership === null) return;
    for (const waiters of [this.#appendWaiters, this.#leaderWaiters])
      waiters.expire(nowMs, errorCodes.REQUEST_TIMED_OUT);
    this.logStart.expire(nowMs);
    this.#membership.dismissUnproven();
    this.#membership.shrink(nowMs);
    this.#membership.dismissUnreachable(neededInSync(this.#image, this.#config.minInsyncReplicas));
    this.#membership.expand();
  }

  /** Wakes all fetches that wait for this partition. */
  wakeFetches(): void {
    this.#fetchWaiters.wakeAll(this);
  }

  /** Registers a fetch that waits for this partition to change. */
  addFetchWaiter(waiter: FetchWaiter<Partition>): void {
    this.#fetchWaiters.add(waiter);
  }

  /**
   * Takes the replica offline unless the error is transient. It neither leads nor follows until it is recreated.
   *
   * @param options `reported`: whether the metadata already records the failure. Default false.
   */
  fail(error: Error, options: { readonly reported?: boolean } = {}): void {
    rethrowViolation(error);
    if (this.fault !== null || isTransient(error)) return;
    this.#enter({ kind: this.#state.kind === "closed" ? "closed" : "failed", fault: error });
    this.#failWaiters(errorCodes.KAFKA_STORAGE_ERROR);
    const { key, replica } = this;
    const reported = options.reported ?? false;
    this.#host.failed({ key, replica, error, reported });
  }

  /** Ends any leadership and completes all waiters. Called when the replica is torn down (`lifecycle/teardown.ts`). */
  close(): void {
    this.#enter({ kind: "closed", fault: this.fault });
    this.#failWaiters(errorCodes.NOT_LEADER_OR_FOLLOWER);
  }

  #enter(state: PartitionState): void {
    assertTransition(this.#state, state);
    this.#state = state;
  }

  #await(requiredOffset: number, wait: AppendWait, done: (error: number) => void) {
    const waiters = wait.acks === "all" ? this.#appendWaiters : this.#leaderWaiters;
    waiters.add({ requiredOffset, deadlineMs: wait.deadlineMs, done });
  }

  /** Returns null, and takes the replica offline, if the log cannot be read. */
  #read<Result>(read: () => Result): Result | null {
    try {
      return read();
    } catch (error) {
      this.fail(error as Error);
      return null;
    }
  }

  #checkSequence(batch: LeaderBatch): SequenceVerdict {
    try {
      // Producers and coordinators retry after this error.
      if (!this.#inDoubt.admits(batch)) return { kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS };
      const verdict = this.replica.checkSequence(batch);
      if (verdict.kind === "unknownProducer") return this.#unknownProducers.check(batch);
      const isOutOfOrder = verdict.kind === "refused" && verdict.error === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER;
      return isOutOfOrder ? this.#unknownProducers.rejectOutOfOrder(batch) : verdict;
    } catch (error) {
      this.fail(error as Error);
      return { kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR };
    }
  }

  /** The log is unchanged. A full or overloaded disk is transient; any other error takes the replica offline. */
  #onAppendError(error: unknown): AppendOutcome {
    // `max.message.bytes` may allow more than a journal file holds.
    if (error instanceof WalError && error.code === "appendTooLarge") {
      return { kind: "refused", error: errorCodes.MESSAGE_TOO_LARGE };
    }
    this.fail(error as Error);
    return { kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR };
  }

  #onDurable(error: Error | null): void {
    if (error !== null) return this.fail(error);
    if (this.#leadership === null) return this.#host.durableAdvanced(this.key);
    this.durableAdvanced();
  }

  #completeWaiters(): void {
    this.#leaderWaiters.committed(this.replica.ackableEndOffset);
    this.#appendWaiters.committed(this.#highWatermark);
  }

  #lead(): void {
    // The last replica leads without an election, even if a crash or a repair has shortened its log.
    const tieredOffset = tieredEndOffset(this.#image);
    if (this.replica.logEndOffset < tieredOffset) {
      this.replica.resetTo(tieredOffset, (error) => (error === null ? this.durableAdvanced() : this.fail(error)));
      if (!canBecome(this.#state, "leader")) return;
    }
    if (this.replica.logEndOffset > this.#highWatermark) {
      SIMULATION: globalThis.chronikSometimes?.("a new leader does not know the high watermark");
    }
    // Only committed records are ever deleted.
    this.#raiseHighWatermark(this.replica.logStartOffset);
    // That wakes the waiting fetches, which may find that the log has failed.
    if (!canBecome(this.#state, "leader")) return;
    // A leader has no replica to ask, so what it knows must do.
    this.replica.addEarlierProducers([]);
    this.#inDoubt.reset();
    const { self } = this.#host;
    if (this.#state.kind !== "reelected") this.#unknownProducers.reset();
    if (this.leadingSinceEpoch === undefined) this.#leadingSinceMs = this.#host.monotonicMs();
    const leadership: Leadership = {
      epoch: this.#image.leaderEpoch,
      startOffset: this.replica.logEndOffset,
      inSync: new InSyncReplicas({ self, isr: this.#image.isr, nowMs: this.#host.monotonicMs() }),
    };
    this.#enter({ kind: "leader", leadership, sinceEpoch: this.leadingSinceEpoch ?? leadership.epoch });
  }

  #resign(next: PartitionState): void {
    if (this.#appendWaiters.count > 0) {
      SIMULATION: globalThis.chronikSometimes?.("a leader resigns while producers wait");
    }
    this.#enter(next);
    this.#failWaiters(errorCodes.NOT_LEADER_OR_FOLLOWER);
  }

  #failWaiters(error: number): void {
    this.#appendWaiters.failAll(error);
    this.#leaderWaiters.failAll(error);
    this.logStart.resign(error);
    this.#fetchWaiters.wakeAll(this);
  }

  #advanceHighWatermark(): void {
    const leadership = this.#leadership;
    if (leadership === null) return;
    if (this.#underMinIsr()) {
      // KIP-966: records on fewer than min.insync.replicas replicas are neither committed nor visible to consumers.
      this.#appendWaiters.failBounded(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
      return;
    }
    if (this.#image.isr.some((node) => isUnproven(this.#image, node))) return;
    const least = leadership.inSync.leastDurable(this.replica.ackableEndOffset, this.#incarnationOf);
    if (this.#host.areCommitsPaused?.() !== true && this.#raiseHighWatermark(least))
      this.#host.highWatermarkAdvanced(this.key);
    this.#appendWaiters.committed(this.#highWatermark);
  }

  #underMinIsr(): boolean {
    return this.isr.length < neededInSync(this.#image, this.#config.minInsyncReplicas);
  }

  #raiseHighWatermark(to: number): boolean {
    if (to <= this.#highWatermark) return false;
    assert(this.fault === null, "the high watermark of a failed log stays fixed");
    assert(to <= this.replica.logEndOffset, "the high watermark is within the log");
    if (this.#leadership !== null) {
      assert(to <= this.replica.ackableEndOffset, "a leader commits only what is durable in its own log");
      assert(!this.#underMinIsr(), "nothing is committed on fewer than min.insync.replicas replicas");
    }
    this.#highWatermark = to;
    this.replica.committed(to);
    this.#fetchWaiters.wakeAll(this);
    return true;
  }

  /** Otherwise this replica would, as leader, acknowledge the offsets up to it without waiting for followers. */
  #lowerHighWatermark(): void {
    if (this.#highWatermark <= this.replica.logEndOffset) return;
    this.#highWatermark = this.replica.logEndOffset;
    this.replica.committed(this.#highWatermark);
  }

  readonly #incarnationOf = (node: NodeId): number | undefined => this.#host.liveIncarnation(node);
}

/** Returns the fields that identify a partition in a log message. */
export function fieldsOf({ topic, key }: Partition): { topic: string; partition: number } {
  return { topic, partition: key.partition };
}
