import { assert } from "../errors.ts";
import { requireOptions } from "../input/options.ts";
import { requirePort } from "../input/ports.ts";
import { requireBytes, requireInteger, requireIntegerIn, requireKey, requireObject } from "../input/values.ts";
import type { Timers } from "../ports.ts";
import { repairFor } from "./divergence.ts";
import { Follow, NO_SESSION } from "./follow.ts";
import { LeaderLink } from "./leader-link.ts";
import { type SinkDelays, sinkDelays } from "./limits.ts";
import { asError, isBadBatch, isRetriable } from "./log-error.ts";
import type { Batches, Diverged, PartitionKey, Refused, ToFollower } from "./message.ts";
import { PartitionMap } from "./partition-map.ts";
import type { ReplicaLog, ReplicationNetwork, SinkHost, TurnEnd } from "./ports.ts";
import { TurnWork } from "./turn-work.ts";

/** The leader to follow, and the local log to append to. */
export interface LeaderOf {
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly log: ReplicaLog;
}

// Invariants:
// - No batch is duplicated or skipped. A batch is appended only in the latest session, in the followed epoch, and at
//   the log end (`baseOffset === logEndOffset`). A mismatched offset starts a new session.
// - An acknowledgement covers durable bytes of a log that matches the leader's. None is sent before the leader accepts
//   the subscription, and everything appended after that came from the leader.
// - A repair is durable before the follower resubscribes. The leader's high watermark is used only once the logs match
//   (KAFKA-14704), is capped at the local durable offset, and never decreases within an epoch.
// - Every wait is bounded: a pending subscription, a rejection and a lost connection each have a timer.
// - A failed log stops only its own partition. Rejecting an invalid batch is not a log failure.

/**
 * The follower side of replication for one node. Follows all partitions that other nodes lead.
 *
 * Events only update state and the local log. Messages are sent at the end of the turn, with one cumulative
 * acknowledgement per partition.
 */
export class ReplicationSink {
  readonly #network: ReplicationNetwork;
  readonly #host: SinkHost;
  readonly #timers: Timers & TurnEnd;
  readonly #delays: SinkDelays;
  readonly #follows = new PartitionMap<Follow>();
  readonly #links = new Map<number, LeaderLink>();
  readonly #flushes: TurnWork<LeaderLink>;
  readonly #onDurable = (follow: Follow, error: Error | null): void => this.#appendDone(follow, error);
  readonly #nextSession = (): number => this.#session++;
  #session: number;

  /**
   * `firstSession` must be a safe integer well above every session of this node's earlier incarnations. Use the wall
   * clock at startup in microseconds, or a startup count times 2³².
   */
  constructor(options: {
    readonly network: ReplicationNetwork;
    readonly host: SinkHost;
    readonly timers: Timers & TurnEnd;
    readonly firstSession: number;
    readonly delays?: Partial<SinkDelays>;
  }) {
    requireOptions("the options of ReplicationSink", options, ["network", "host", "timers", "firstSession", "delays"]);
    requirePort("network", options.network, ["send"]);
    requirePort("host", options.host, ["leaderProgress", "durableAdvanced", "followFailed", "batchesRefused"]);
    requirePort("timers", options.timers, ["set", "defer"]);
    requireIntegerIn("firstSession", options.firstSession, 0);
    this.#network = options.network;
    this.#host = options.host;
    this.#timers = options.timers;
    this.#session = options.firstSession;
    this.#flushes = new TurnWork({ turnEnd: options.timers, work: (link) => link.flush() });
    this.#delays = sinkDelays(options.delays);
  }

  /**
   * Starts following a leader in a new session, replacing any earlier leader or epoch of the partition. If leader,
   * epoch and log are unchanged, it only skips a pending retry delay. Throws if the epoch is older than the current
   * one.
   */
  follow(key: PartitionKey, { leader, leaderEpoch, log }: LeaderOf): void {
    requireKey(key);
    requireInteger("leader", leader);
    requireInteger("leaderEpoch", leaderEpoch);
    requireObject("log", log);
    const before = this.#follows.get(key);
    if (before?.leader === leader && before.leaderEpoch === leaderEpoch && before.log === log) {
      if (before.phase === "waiting") this.#subscribe(before);
      return;
    }
    assert(before === undefined || before.leaderEpoch <= leaderEpoch, "a partition's leader epoch never goes back");
    const follow = new Follow({ key, leader, leaderEpoch, log, onDurable: this.#onDurable });
    if (before !== undefined) this.#leave(before, { unsubscribe: before.leader !== leader });
    this.#follows.set(key, follow);
    this.#link(leader).follows.add(follow);
    if (before?.phase === "truncating" && before.log === log) {
      follow.phase = "truncating";
      follow.repair = before.repair;
    } else this.#subscribe(follow);
  }

  /** Stops following a partition. Does nothing if it is not followed. */
  unfollow(key: PartitionKey): void {
    const follow = this.#follows.get(key);
    if (follow !== undefined) this.#leave(follow, { unsubscribe: true });
  }

  /** Returns whether the partition's log matches its leader's, and the leader is sending it new batches. */
  isStreaming(key: PartitionKey): boolean {
    return this.#follows.get(key)?.phase === "streaming";
  }

  /**
   * Notifies the sink that batches appended while this node was leader became durable, or that the log start advanced,
   * so that it can acknowledge them. Does nothing if the partition is not followed.
   */
  durableAdvanced(key: PartitionKey): void {
    const follow = this.#follows.get(key);
    if (follow?.phase !== "streaming") return;
    this.#acknowledge(follow);
    this.#reportProgress(follow);
  }

  /** Handles a message from a leader node. */
  receive(node: number, message: ToFollower): void {
    requireInteger("node", node);
    requireKey(message);
    if (message.kind === "batches") requireBytes("the message's payload", message.payload);
    const follow = this.#follows.get(message);
    if (follow === undefined || follow.leader !== node) {
      this.#decline(node, message);
      return;
    }
    if (follow.session === NO_SESSION || message.session !== follow.session) return;
    switch (message.kind) {
      case "batches":
        this.#batches(follow, message);
        return;
      case "diverged":
        this.#diverged(follow, message);
        return;
      case "refused":
        this.#rejected(follow, message);
        return;
    }
  }

  /** Reports that a connection to or from the node broke, possibly some time ago. In-flight messages may be lost. */
  nodeDown(node: number): void {
    for (const follow of this.#links.get(node)?.follows ?? []) {
      if (follow.phase === "streaming" || follow.phase === "subscribing") this.#retryLater(follow);
    }
  }

  /** Reports that the node is connected. */
  nodeUp(node: number): void {
    const link = this.#links.get(node);
    if (link === undefined) return;
    for (const follow of link.follows) {
      follow.failures = 0;
      if (follow.phase === "waiting") this.#subscribe(follow);
    }
    this.writable(node);
  }

  /** Reports that the network accepts messages for the node again. */
  writable(node: number): void {
    const link = this.#links.get(node);
    if (link === undefined) return;
    link.blocked = false;
    this.#wake(link);
  }

  #batches(follow: Follow, message: Batches): void {
    if (message.leaderEpoch !== follow.leaderEpoch) return;
    if (message.baseOffset !== follow.log.logEndOffset) {
      this.#retryLater(follow);
      return;
    }
    if (follow.phase === "subscribing") this.#accepted(follow);
    assert(follow.phase === "streaming", "a follower appends only after its log has matched the leader's");
    follow.leaderHighWatermark = Math.max(follow.leaderHighWatermark, message.highWatermark);
    follow.leaderLogStartOffset = Math.max(follow.leaderLogStartOffset, message.logStartOffset);
    if (message.payload.byteLength === 0) follow.failures = 0;
    else if (!this.#append(follow, message)) return;
    this.#reportProgress(follow);
  }

  /** Called when the leader has accepted the subscription, which means that the logs match. */
  #accepted(follow: Follow): void {
    follow.phase = "streaming";
    follow.cancelTimer();
    this.#acknowledge(follow);
  }

  /** Returns false if the session has ended. */
  #append(follow: Follow, { payload, baseOffset }: Batches): boolean {
    try {
      follow.log.appendAsFollower(payload, follow.onDurable);
      if (follow.log.logEndOffset > baseOffset) {
        if (follow.log.ackableEndOffset > follow.acknowledgedOffset) this.#acknowledge(follow);
        return true;
      }
      // The append was rejected. `done` reports the reason.
      if (!follow.failed && follow.phase !== "waiting") {
        // If the disk is full, applying the leader's deletions frees space.
        this.#reportProgress(follow);
        this.#retryLater(follow);
      }
    } catch (thrown) {
      this.#logFailed(follow, asError(thrown));
    }
    return false;
  }

  /** Retries after a temporary error or an invalid batch. Reports other errors to the owner. */
  #logFailed(failed: Follow, error: Error): void {
    const isInvalid = isBadBatch(error);
    if (!isInvalid && !isRetriable(error)) {
      this.#fail(failed, error);
      return;
    }
    const follow = this.#follows.get(failed);
    if (isInvalid && follow?.log === failed.log) this.#host.batchesRefused(follow, error);
    if (follow?.log === failed.log && follow.phase !== "waiting") this.#retryLater(follow);
  }

  /** Truncates as far as the local epochs prove necessary, and resubscribes once that is durable (KIP-279). */
  #diverged(follow: Follow, message: Diverged): void {
    if (message.leaderEpoch !== follow.leaderEpoch || follow.phase !== "subscribing") return;
    const { log } = follow;
    const token = {};
    const done = (error: Error | null): void => this.#repairDone(follow, token, error);
    try {
      const repair = repairFor(log, message);
      if (repair.kind === "none") {
        this.#retryLater(follow);
        return;
      }
      follow.leaveSession("truncating");
      follow.cancelTimer();
      follow.repair = token;
      if (repair.kind === "truncate") {
        SIMULATION: globalThis.chronikSometimes?.("a follower truncates by its own epochs");
        log.truncateTo(repair.offset, done);
      } else {
        SIMULATION: globalThis.chronikSometimes?.("a follower resets its log");
        log.resetTo(repair.offset, done);
      }
    } catch (thrown) {
      this.#logFailed(follow, asError(thrown));
    }
  }

  #repairDone(repaired: Follow, token: object, error: Error | null): void {
    const follow = this.#follows.get(repaired);
    if (follow?.repair === token) follow.repair = null;
    else if (error === null) return;
    if (error !== null) this.#logFailed(repaired, error);
    else if (follow !== undefined) this.#subscribe(follow);
  }

  #rejected(follow: Follow, message: Refused): void {
    if (message.reason === "sessionEnded" && follow.phase === "streaming") this.#subscribe(follow);
    else this.#retryLater(follow);
  }

  /** Unsubscribes from a leader that this node does not follow. The leader missed the earlier unsubscribe. */
  #decline(node: number, message: ToFollower): void {
    const link = this.#link(node);
    link.unsubscribe(message, message);
    this.#wake(link);
  }

  #appendDone(appended: Follow, error: Error | null): void {
    if (error !== null) {
      this.#logFailed(appended, error);
      return;
    }
    const follow = this.#follows.get(appended);
    if (follow === undefined) return this.#host.durableAdvanced(appended);
    if (follow.log !== appended.log) return;
    follow.failures = 0;
    if (follow.phase !== "streaming") return;
    this.#acknowledge(follow);
    this.#reportProgress(follow);
  }

  #reportProgress(follow: Follow): void {
    const ackableEndOffset = Math.min(follow.log.ackableEndOffset, follow.log.logEndOffset);
    const highWatermark = Math.max(follow.highWatermark, Math.min(follow.leaderHighWatermark, ackableEndOffset));
    const logStartOffset = Math.max(follow.logStartOffset, Math.min(follow.leaderLogStartOffset, ackableEndOffset));
    if (highWatermark === follow.highWatermark && logStartOffset === follow.logStartOffset) return;
    follow.highWatermark = highWatermark;
    follow.logStartOffset = logStartOffset;
    this.#host.leaderProgress(follow, { highWatermark, logStartOffset });
  }

  #acknowledge(follow: Follow): void {
    const link = this.#link(follow.leader);
    link.acknowledges.add(follow);
    this.#wake(link);
  }

  #subscribe(follow: Follow): void {
    follow.leaveSession("subscribing");
    const { answerTimeoutMsMin, answerTimeoutMsMax } = this.#delays;
    this.#armTimer(follow, backOff(follow.failures, answerTimeoutMsMin, answerTimeoutMsMax));
    const link = this.#link(follow.leader);
    link.subscribes.add(follow);
    this.#wake(link);
  }

  #retryLater(follow: Follow): void {
    follow.leaveSession("waiting");
    this.#link(follow.leader).subscribes.delete(follow);
    const { retryDelayMsMin, retryDelayMsMax } = this.#delays;
    this.#armTimer(follow, backOff(follow.failures, retryDelayMsMin, retryDelayMsMax));
    follow.failures += 1;
  }

  #armTimer(follow: Follow, delayMs: number): void {
    follow.cancelTimer();
    follow.timer = this.#timers.set(delayMs, () => {
      follow.timer = null;
      if (follow.phase === "subscribing") follow.failures += 1;
      // Do not wait forever if the network never reported that it is writable again.
      this.#link(follow.leader).blocked = false;
      this.#subscribe(follow);
    });
  }

  #leave(follow: Follow, { unsubscribe }: { unsubscribe: boolean }): void {
    const { leader, leaderEpoch, session } = follow;
    const link = this.#link(leader);
    this.#follows.delete(follow);
    link.remove(follow);
    follow.cancelTimer();
    if (unsubscribe && session !== NO_SESSION) {
      link.unsubscribe(follow, { session, leaderEpoch });
      this.#wake(link);
    }
  }

  /** Handles a local log failure. It is ignored if the owner has since replaced the partition's log. */
  #fail(failed: Follow, error: Error): void {
    const { topicId, partition } = failed;
    const follow = this.#follows.get(failed);
    if (failed.failed || (follow !== undefined && follow.log !== failed.log)) return;
    failed.failed = true;
    if (follow !== undefined) {
      follow.failed = true;
      this.#leave(follow, { unsubscribe: true });
    }
    this.#host.followFailed({ topicId, partition }, error);
  }

  #link(node: number): LeaderLink {
    let link = this.#links.get(node);
    if (link === undefined) {
      link = new LeaderLink({ node, network: this.#network, nextSession: this.#nextSession });
      this.#links.set(node, link);
    }
    return link;
  }

  #wake(link: LeaderLink): void {
    if (!link.blocked) this.#flushes.add(link);
  }
}

/** `min` · 2ⁿ, at most `max`. */
function backOff(n: number, min: number, max: number): number {
  return Math.min(max, min * 2 ** Math.min(n, 30));
}
