import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type PartitionKey, WalError } from "@chronik/wal";
import { neededInSync } from "../metadata/apply/eligible-replicas.ts";
import { NO_LEADER, type PartitionImage } from "../metadata/image.ts";
import { TopicTraffic } from "../metrics/topic-traffic.ts";
import { type AppendWait, AppendWaiters } from "./append-waiters.ts";
import { type FetchWaiter, FetchWaiters } from "./fetch-waiters.ts";
import { InDoubtTransactions, type OpenTransaction, type TransactionOutcome } from "./in-doubt-transactions.ts";
import { InSyncReplicas } from "./in-sync-replicas.ts";
import { IsrMembership, isUnproven, type Leadership } from "./isr-membership.ts";
import { isPassing } from "./log-failure.ts";
import { LogStart } from "./log-start.ts";
import type { AbortedTransaction } from "./log-transactions.ts";
import { markerBatch } from "./marker-batch.ts";
import type { PartitionConfig, PartitionHost } from "./partition-host.ts";
import type { SequenceVerdict } from "./producer-state.ts";
import type { LeaderBatch, ReplicaState } from "./replica-state.ts";
import type { TransactionEnd } from "./transaction-end.ts";
import { UnknownProducers } from "./unknown-producers.ts";
import type { Verification } from "./verifications.ts";

export type AppendOutcome =
  | { readonly kind: "appended"; readonly baseOffset: number; readonly endOffset: number }
  | { readonly kind: "duplicate"; readonly baseOffset: number; readonly endOffset: number }
  | { readonly kind: "refused"; readonly error: number };

export interface FollowerLog {
  readonly startOffset: number;
  readonly endOffset: number;
  /** When it last had all that the leader had, by the monotonic clock. */
  readonly caughtUpMs: number;
}

/**
 * One replica of one partition on this node.
 *
 * Invariants:
 * - It leads exactly while the metadata image says so, under the epoch that the image says.
 * - The high watermark never falls while the process lives. As leader it is derived from what each member of the maximal ISR has
 *   on disk, or may acknowledge before that (`flush.messages`); as follower it is what the leader said, once the logs agree, never
 *   beyond the own log's end.
 * - The high watermark does not move while the ISR has fewer than `min.insync.replicas` members (KIP-966), or one that is unproven after a
 *   crash (`metadata/apply/unproven-replicas.ts`).
 * - An acks=all append is answered with success only when the high watermark covers it, and this node led all the time in
 *   between.
 * - Whoever waits is answered when leadership ends: nobody but consumers waits on a partition that does not lead.
 * - Whoever fetches is woken by all that may change the answer: the high watermark, the log's start, and what the image says.
 * - A log that has failed is neither led nor followed from, whatever the image says, and raises no high watermark.
 */
export class Partition {
  readonly key: PartitionKey;
  readonly topic: string;
  readonly replica: ReplicaState;
  readonly logStart: LogStart;
  /** Shared by the replicas of the topic on this node. */
  readonly traffic: TopicTraffic;
  #config: PartitionConfig;
  readonly #host: PartitionHost;
  readonly #appendWaiters = new AppendWaiters();
  readonly #fetchWaiters = new FetchWaiters<Partition>();
  readonly #unknownProducers: UnknownProducers;
  readonly #inDoubt = new InDoubtTransactions(this);
  readonly #membership: IsrMembership;
  #image: PartitionImage;
  #leadership: Leadership | null = null;
  #highWatermark: number;
  #fault: Error | null = null;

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
    this.#unknownProducers = new UnknownProducers(this, options.host.formerProducers);
    this.#membership = new IsrMembership(this, options.host, {
      leadership: () => this.#leadership,
      refused: () => this.#advanceHighWatermark(),
    });
    this.logStart = new LogStart(this, options.host, () => {
      this.replica.forgetDeleted();
      // Who waits for more of what is gone now has to hear of it.
      this.#fetchWaiters.wakeAll(this);
      this.#membership.expand();
    });
  }

  get config(): PartitionConfig {
    return this.#config;
  }

  get image(): PartitionImage {
    return this.#image;
  }

  get highWatermark(): number {
    return this.#highWatermark;
  }

  /**
   * The first offset that a transaction holds which is open, or whose end is not committed; else the high watermark. Never beyond it. Both change
   * at once: who needs the two takes them on one turn of the event loop.
   */
  get lastStableOffset(): number {
    const firstUnstable = this.#read(() => this.replica.firstUnstableOffset) ?? this.replica.logStartOffset;
    return Math.min(this.#highWatermark, Math.max(firstUnstable, this.replica.logStartOffset));
  }

  /** The epoch that this node leads in; undefined where it does not lead, or cannot because its log failed. */
  get leadingEpoch(): number | undefined {
    return this.#leadership?.epoch;
  }

  /** Why the log cannot be used; null where it can. Where such a log ends means nothing. */
  get fault(): Error | null {
    return this.#fault;
  }

  get isr(): readonly NodeId[] {
    return this.#leadership?.inSync.committed ?? this.#image.isr;
  }

  /** As leader: what an in-sync follower has of the log; undefined where it has not said. */
  followerLog(node: NodeId): FollowerLog | undefined {
    const progress = this.#leadership?.inSync.progressOf(node, this.#incarnationOf(node));
    if (progress === undefined) return undefined;
    const { durableEndOffset: endOffset, caughtUpMs } = progress;
    return { startOffset: this.logStart.startOf(node), endOffset, caughtUpMs };
  }

  /** As leader: how far a follower's log goes, in sync or not; undefined where it has not said. */
  followerEndOffset(node: NodeId): number | undefined {
    return this.#leadership?.inSync.endOffsetOf(node);
  }

  /** The log's end when this node began to lead; undefined where it does not. */
  get epochStartOffset(): number | undefined {
    return this.#leadership?.startOffset;
  }

  /** Takes over the topic's configuration. */
  configure(config: PartitionConfig): void {
    this.#config = config;
    const { segmentBytes: segmentBytesMax, segmentMs: segmentAgeMsMax, unsyncedRecordsMax } = config;
    this.replica.log.configure({ segmentBytesMax, segmentAgeMsMax, unsyncedRecordsMax });
    this.#advanceHighWatermark();
  }

  /** The registrations of nodes have changed. */
  nodesChanged(): void {
    this.#advanceHighWatermark();
    this.#membership.expand();
    this.logStart.settle();
  }

  /** Takes over what the metadata image says now. The owner (un)subscribes this replica as follower. */
  update(image: PartitionImage): void {
    const before = this.#image;
    this.#image = image;
    const leads = image.leader === this.#host.self && this.#fault === null;
    if (this.#leadership !== null && (!leads || image.leaderEpoch !== this.#leadership.epoch)) this.#resign();
    if (leads && this.#leadership === null) this.#lead();
    else if (this.#leadership !== null && image.partitionEpoch > before.partitionEpoch) {
      this.#leadership.inSync.commit(image.isr);
    }
    this.#membership.dismissUnproven();
    this.#advanceHighWatermark();
    if (image.partitionEpoch !== before.partitionEpoch) this.#fetchWaiters.wakeAll(this);
  }

  /**
   * Appends one checked batch as leader. Synchronous: the batch is in the log, and its offsets are taken, when this returns.
   * `onCommitted` is called once, with 0 or an error, where the outcome is not `refused`; before this returns where nothing
   * has to be waited for. For acks=1 it is called when this node may acknowledge the batch: where the topic does not want it sooner, when it
   * is durable.
   */
  append(batch: LeaderBatch, wait: AppendWait, onCommitted: (error: number) => void): AppendOutcome {
    const outcome = this.#append(batch, wait, onCommitted);
    this.#unknownProducers.decided(batch, outcome.kind);
    return outcome;
  }

  #append(batch: LeaderBatch, wait: AppendWait, onCommitted: (error: number) => void): AppendOutcome {
    if (this.#fault !== null) return { kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR };
    const leadership = this.#leadership;
    if (leadership === null) return { kind: "refused", error: errorCodes.NOT_LEADER_OR_FOLLOWER };
    if (wait.acks === "all" && this.#underMinIsr()) {
      SIMULATION: globalThis.chronikSometimes?.("a batch is refused for want of in-sync replicas");
      // A full disk leads where all are: that is to be mended, and not that replicas are missing.
      const hasRoom = this.#host.hasRoom(this.#host.self);
      return { kind: "refused", error: hasRoom ? errorCodes.NOT_ENOUGH_REPLICAS : errorCodes.KAFKA_STORAGE_ERROR };
    }
    const verdict = this.#checkSequence(batch);
    if (verdict.kind === "refused") return verdict;
    if (verdict.kind === "duplicate") {
      SIMULATION: globalThis.chronikSometimes?.("a duplicate batch is answered");
      const endOffset = verdict.baseOffset + batch.recordCount;
      this.#await(endOffset, wait, onCommitted);
      // It may be committed already, and then nothing else would answer.
      this.#answerWaiters();
      return { kind: "duplicate", baseOffset: verdict.baseOffset, endOffset };
    }
    const baseOffset = this.replica.logEndOffset;
    const endOffset = baseOffset + batch.recordCount;
    try {
      this.replica.appendAsLeader(batch, leadership.epoch, (error) => this.#onDurable(error));
    } catch (error) {
      return this.#appendRefused(error);
    }
    this.#await(endOffset, wait, onCommitted);
    this.#host.appended(this.key, { baseOffset, endOffset, payload: batch.bytes });
    // Else the disk will say when.
    if (this.replica.ackableEndOffset >= endOffset) this.durableAdvanced();
    return { kind: "appended", baseOffset, endOffset };
  }

  /**
   * Aborted transactions whose records may be in `[fromOffset, endOffset)`, by their first offsets. Throws where the log has to be read for that, and cannot
   * be: who took that for none would show aborted records.
   */
  abortedTransactions(fromOffset: number, endOffset: number): readonly AbortedTransaction[] {
    return this.replica.abortedTransactions(fromOffset, endOffset);
  }

  /**
   * Null where the producer's transaction is open here already, or nobody need be asked to refuse the batch. Else what the batch needs to be appended, once
   * the transaction's coordinator has agreed; a marker that comes in between makes it void.
   */
  verification(batch: Pick<LeaderBatch, "producerId" | "producerEpoch" | "baseSequence">): Verification | null {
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

  /** Records the outcome of an in-doubt transaction. If it has ended, the caller must write the marker. */
  resolveInDoubt(producerId: number, outcome: TransactionOutcome): void {
    this.#inDoubt.resolve(producerId, outcome);
  }

  /**
   * Writes the marker of a transaction that has ended. `done` is called once, never from inside this call: with 0 when the high watermark covers the marker,
   * else with why it may not be there.
   */
  endTransaction(end: TransactionEnd, done: (error: number) => void): void {
    const wait = { acks: "all", deadlineMs: Number.POSITIVE_INFINITY } as const;
    const answer = (error: number) => this.#host.defer(() => done(error));
    const outcome = this.#append(markerBatch(end, this.#host.nowMs()), wait, answer);
    if (outcome.kind === "refused") answer(outcome.error);
  }

  /**
   * `done(0)` once the high watermark covers all that the log holds now; an error code where this node no longer leads in that
   * epoch, or its log has failed. May call back at once.
   */
  whenCommitted(leaderEpoch: number, done: (error: number) => void): void {
    if (this.leadingEpoch !== leaderEpoch) return done(errorCodes.NOT_LEADER_OR_FOLLOWER);
    this.#appendWaiters.add({ requiredOffset: this.replica.logEndOffset, deadlineMs: Number.POSITIVE_INFINITY, done });
    this.#advanceHighWatermark();
  }

  /**
   * For whoever wants to know, and is not answered for it: calls back once when what the log has below the offset is durable here, and once when it is
   * committed; with an error code where that is not to be, or not in time.
   */
  watch(endOffset: number, deadlineMs: number, on: Record<"durable" | "committed", (error: number) => void>): void {
    this.#await(endOffset, { acks: "leader", deadlineMs }, on.durable);
    this.#await(endOffset, { acks: "all", deadlineMs }, on.committed);
    this.#answerWaiters();
  }

  /** A follower of this epoch, whose log agrees with ours, has everything below the offset on its disk. */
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

  /** What was appended here as a follower is durable now: as leader this replica waits for that like for the others. */
  durableAdvanced(): void {
    if (this.#leadership === null) return;
    this.#advanceHighWatermark();
    this.#answerWaiters();
  }

  /** The replication connection to a follower is gone. */
  followerGone(node: NodeId): void {
    this.#leadership?.inSync.forget(node);
  }

  /** As follower: what the leader's high watermark is, and where its log starts, once the logs agree. */
  leaderProgress({ highWatermark, logStartOffset }: { highWatermark: number; logStartOffset: number }): void {
    if (this.#leadership !== null || this.#fault !== null) return;
    this.#raiseHighWatermark(Math.min(highWatermark, this.replica.logEndOffset));
    this.logStart.follow(logStartOffset);
  }

  /** Regular work of a leader: late producers are answered, followers that lag leave the ISR, others join. Every replica releases retained segments. */
  tick(nowMs: number): void {
    if (this.#fault === null) {
      const { leader, isr } = this.#image;
      this.replica.log.retained?.release(leader !== NO_LEADER && isr.includes(this.#host.self));
    }
    if (this.#leadership === null) return;
    for (const waiters of [this.#appendWaiters, this.#leaderWaiters])
      waiters.expire(nowMs, errorCodes.REQUEST_TIMED_OUT);
    this.logStart.expire(nowMs);
    this.#membership.dismissUnproven();
    this.#membership.shrink(nowMs);
    this.#membership.expand();
  }

  addFetchWaiter(waiter: FetchWaiter<Partition>): void {
    this.#fetchWaiters.add(waiter);
  }

  /**
   * The log cannot be read or written any more, unless it is for the moment only. The replica is out of service until it begins a
   * new life: it neither leads nor follows.
   *
   * @param how `told`: the metadata knows of it. Default false.
   */
  fail(error: Error, { told }: { readonly told: boolean } = { told: false }): void {
    if (this.#fault !== null || isPassing(error)) return;
    const led = this.#leadership !== null;
    this.#fault = error;
    this.#leadership = null;
    this.#answerAll(errorCodes.KAFKA_STORAGE_ERROR);
    const { key, topic, replica } = this;
    this.#host.failed({ key, topic, replica, error, led, told });
  }

  /** The topic is deleted, or the node stops. */
  close(): void {
    this.#leadership = null;
    this.#answerAll(errorCodes.NOT_LEADER_OR_FOLLOWER);
  }

  // acks=1: waits for the local disk only.
  readonly #leaderWaiters = new AppendWaiters();

  #await(requiredOffset: number, wait: AppendWait, done: (error: number) => void) {
    const waiters = wait.acks === "all" ? this.#appendWaiters : this.#leaderWaiters;
    waiters.add({ requiredOffset, deadlineMs: wait.deadlineMs, done });
  }

  /** Null where the log cannot be read. It is out of service then. */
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
      return verdict.kind === "unknownProducer" ? this.#unknownProducers.check(batch) : verdict;
    } catch (error) {
      this.fail(error as Error);
      return { kind: "refused", error: errorCodes.KAFKA_STORAGE_ERROR };
    }
  }

  /** The log has not changed. A full or overloaded disk heals; anything else takes the replica out of service. */
  #appendRefused(error: unknown): AppendOutcome {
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

  #answerWaiters(): void {
    this.#leaderWaiters.committed(this.replica.ackableEndOffset);
    this.#appendWaiters.committed(this.#highWatermark);
  }

  #lead(): void {
    if (this.replica.logEndOffset > this.#highWatermark) {
      SIMULATION: globalThis.chronikSometimes?.("a new leader does not know what of its log is committed");
    }
    // Only what was committed is ever deleted.
    this.#raiseHighWatermark(this.replica.logStartOffset);
    this.#inDoubt.reset();
    const { self } = this.#host;
    this.#leadership = {
      epoch: this.#image.leaderEpoch,
      startOffset: this.replica.logEndOffset,
      inSync: new InSyncReplicas({ self, isr: this.#image.isr, nowMs: this.#host.monotonicMs() }),
    };
  }

  #resign(): void {
    if (this.#appendWaiters.count > 0) {
      SIMULATION: globalThis.chronikSometimes?.("a leader resigns while producers wait");
    }
    this.#leadership = null;
    this.#answerAll(errorCodes.NOT_LEADER_OR_FOLLOWER);
  }

  #answerAll(error: number): void {
    this.#appendWaiters.failAll(error);
    this.#leaderWaiters.failAll(error);
    this.logStart.resign(error);
    this.#fetchWaiters.wakeAll(this);
  }

  #advanceHighWatermark(): void {
    const leadership = this.#leadership;
    if (leadership === null) return;
    if (this.#underMinIsr()) {
      // KIP-966: what fewer than min.insync.replicas hold is not committed, and not shown to consumers.
      this.#appendWaiters.failBounded(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
      return;
    }
    if (this.#image.isr.some((node) => isUnproven(this.#image, node))) return;
    const least = leadership.inSync.leastDurable(this.replica.ackableEndOffset, this.#incarnationOf);
    if (this.#raiseHighWatermark(least)) this.#host.highWatermarkAdvanced(this.key);
    this.#appendWaiters.committed(this.#highWatermark);
  }

  #underMinIsr(): boolean {
    return this.isr.length < neededInSync(this.#image, this.#config.minInsyncReplicas);
  }

  #raiseHighWatermark(to: number): boolean {
    if (to <= this.#highWatermark) return false;
    this.#highWatermark = to;
    this.replica.committed(to);
    this.#fetchWaiters.wakeAll(this);
    return true;
  }

  readonly #incarnationOf = (node: NodeId): number | undefined => this.#host.liveIncarnation(node);
}
