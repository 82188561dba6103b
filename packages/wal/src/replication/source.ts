import { isCorruptBatch } from "../errors.ts";
import { requireOptions } from "../input/options.ts";
import { requireFraming, requirePort } from "../input/ports.ts";
import { requireInteger, requireKey } from "../input/values.ts";
import type { BatchFraming, Buffers, TimerHandle, Timers } from "../ports.ts";
import { BatchReader, type BatchRun } from "./batch-reader.ts";
import { CatchUpPace } from "./catch-up-pace.ts";
import { divergencePoint } from "./divergence.ts";
import { FollowerStream } from "./follower-stream.ts";
import { type SourceLimits, sourceLimits } from "./limits.ts";
import { asError } from "./log-error.ts";
import type { Acknowledge, Diverged, PartitionKey, Refused, Subscribe, ToLeader, Unsubscribe } from "./message.ts";
import { PartitionMap } from "./partition-map.ts";
import type { Leading, ReplicationNetwork, SourceHost, SourceThrottle, TurnEnd } from "./ports.ts";
import { StreamSender } from "./stream-sender.ts";
import { Subscription } from "./subscription.ts";
import { TurnWork } from "./turn-work.ts";

/** Retry delay for a log that is not readable yet. */
const UNREADABLE_DELAY_MS = 5;

/** A subscription, or a request for one. */
type SubscriptionKey = PartitionKey & { readonly session: number; readonly leaderEpoch: number };

// Invariants:
// - A follower is served, and its acknowledgements count, only in the leader's epoch (KIP-320) and after the logs match
//   (KIP-101, KIP-279, KAFKA-13141). A subscription exists exactly in that state.
// - A follower node has at most one subscription per partition: its latest.
// - A subscription ends with its epoch, with its connection, or at the follower's request. The follower is notified
//   unless it requested the end.
// - No follower waits for another. Each node has its own window and queue, plus a second pair for its out-of-sync
//   partitions, which are throttled in favor of producers (see catch-up-pace.ts) and by the `SourceThrottle`.

/**
 * The leader side of replication for one node. Serves all followers of all partitions that the node leads.
 *
 * Events only update state. Messages are sent at the end of the turn, one per follower and partition.
 */
export class ReplicationSource {
  readonly #host: SourceHost;
  readonly #timers: Timers & TurnEnd;
  readonly #limits: SourceLimits;
  readonly #reader: BatchReader;
  readonly #sender: StreamSender;
  readonly #streams = new Map<number, FollowerStream>();
  readonly #followers = new PartitionMap<Map<number, Subscription>>();
  readonly #flushes: TurnWork<FollowerStream>;
  readonly #unreadable = new Set<Subscription>();
  #readTimer: TimerHandle | null = null;
  /** Streams with more catch-up data than fit in this turn. */
  readonly #resuming = new Set<FollowerStream>();
  /** Streams whose new high watermarks wait for another message. */
  readonly #delayed = new Set<FollowerStream>();
  readonly #pace: CatchUpPace;

  constructor(options: {
    readonly network: ReplicationNetwork;
    readonly host: SourceHost;
    readonly timers: Timers & TurnEnd;
    readonly framing: BatchFraming;
    readonly limits?: Partial<SourceLimits>;
    readonly throttle?: SourceThrottle;
    /** The pool of the logs and of appended payloads. Default: no memory is reused. */
    readonly buffers?: Buffers | undefined;
  }) {
    const names = ["network", "host", "timers", "framing", "limits", "throttle", "buffers"];
    requireOptions("the options of ReplicationSource", options, names);
    requirePort("network", options.network, ["send"]);
    requirePort("host", options.host, ["leading", "followerDurable", "followerStart", "readFailed"]);
    requirePort("timers", options.timers, ["set", "defer"]);
    requireFraming(options.framing);
    if (options.throttle !== undefined) requirePort("throttle", options.throttle, ["allowance", "sent"]);
    this.#host = options.host;
    this.#timers = options.timers;
    this.#limits = sourceLimits(options.limits);
    this.#reader = new BatchReader(options.framing, options.buffers);
    this.#sender = new StreamSender({
      network: options.network,
      reader: this.#reader,
      throttle: options.throttle,
      events: {
        stillLeading: (subscription) => this.#stillLeading(subscription),
        unreadable: (subscription) => this.#readLater(subscription),
        fellBehind: (subscription) => this.#end(subscription, "sessionEnded"),
        readFailed: (subscription, error) => {
          this.#end(subscription, "logError");
          this.#readFailed(subscription, error);
        },
        loaded: (stream) => this.#wake(stream),
        exhausted: (stream) => this.#pace.exhausted(stream),
        yielded: (stream) => this.#resumeNextTurn(stream),
      },
      limits: this.#limits,
    });
    this.#flushes = new TurnWork({
      turnEnd: options.timers,
      work: (stream) => this.#sender.flush(stream),
      onFinished: () => this.#reader.forget(),
    });
    this.#pace = new CatchUpPace({
      timers: options.timers,
      limits: this.#limits,
      resume: (stream) => this.#wake(stream),
    });
  }

  /** Handles a message from a follower node. */
  receive(node: number, message: ToLeader): void {
    requireInteger("node", node);
    requireKey(message);
    switch (message.kind) {
      case "subscribe":
        this.#subscribe(node, message);
        return;
      case "unsubscribe":
        this.#unsubscribe(node, message);
        return;
      case "acknowledge":
        this.#acknowledge(node, message);
        return;
    }
  }

  /**
   * Reports an append to a led partition. If given, `run` must be exactly the appended batches. Its buffer is sent to
   * caught-up followers without copying, so it must not be modified afterwards. A buffer of the pool is borrowed.
   */
  appended(key: PartitionKey, run?: BatchRun): void {
    const followers = this.#followers.get(key);
    if (followers === undefined) return;
    if (run !== undefined) {
      this.#reader.offer(key, run);
      this.#pace.appended(run.payload.byteLength);
    }
    this.#flushes.expectEnd();
    for (const subscription of followers.values()) {
      const stream = this.#stream(subscription.node);
      stream.backlog.add(subscription);
      this.#wake(stream);
    }
  }

  /** Reports that the high watermark or the log start of a led partition has moved. */
  highWatermarkAdvanced(key: PartitionKey): void {
    const followers = this.#followers.get(key);
    if (followers === undefined) return;
    for (const subscription of followers.values()) {
      const leading = this.#stillLeading(subscription);
      if (leading === null) continue;
      const { highWatermarkSent, logStartOffsetSent } = subscription;
      if (leading.highWatermark === highWatermarkSent && leading.log.logStartOffset === logStartOffsetSent) continue;
      const stream = this.#stream(subscription.node);
      stream.notices.add(subscription);
      if (leading.log.logStartOffset === logStartOffsetSent) this.#wakeSoon(stream);
      else this.#wake(stream);
    }
  }

  /**
   * Reports that this node leads the partition in the epoch from {@link SourceHost.leading}. Ends subscriptions of
   * other epochs.
   */
  becameLeader(key: PartitionKey): void {
    for (const subscription of this.#followersOf(key)) this.#stillLeading(subscription);
  }

  /** Asks the {@link SourceThrottle} again for the partition's followers that it has stopped. */
  resumeThrottled(key: PartitionKey): void {
    for (const subscription of this.#followers.get(key)?.values() ?? []) {
      if (!subscription.isThrottled) continue;
      subscription.isThrottled = false;
      const stream = this.#stream(subscription.node);
      stream.backlog.add(subscription);
      this.#wake(stream);
    }
  }

  /** Reports that this node no longer leads the partition. */
  resigned(key: PartitionKey): void {
    for (const subscription of this.#followersOf(key)) this.#end(subscription, "notLeader");
  }

  /** Forgets the subscription and pending replies of a node that is no longer a replica of the partition. */
  removeFollower(node: number, key: PartitionKey): void {
    const stream = this.#streams.get(node);
    const subscription = stream?.subscriptions.get(key);
    if (subscription !== undefined) this.#remove(subscription);
    stream?.forgetReplies(key);
  }

  /**
   * Reports that a connection to or from the node broke, possibly some time ago. Its sessions end, since messages may
   * be lost. The node is notified now if possible, and after every reconnection until it subscribes or unsubscribes.
   */
  nodeDown(node: number): void {
    const stream = this.#streams.get(node);
    if (stream === undefined) return;
    for (const subscription of [...stream.subscriptions.values()]) this.#end(subscription, "sessionEnded");
  }

  /** Reports that the node is connected. */
  nodeUp(node: number): void {
    const stream = this.#streams.get(node);
    if (stream === undefined) return;
    stream.repeatEnded();
    this.writable(node);
  }

  /** Reports that the network accepts messages for the node again. */
  writable(node: number): void {
    const stream = this.#streams.get(node);
    if (stream === undefined) return;
    stream.blocked = false;
    this.#wake(stream);
  }

  #subscribe(node: number, message: Subscribe): void {
    const stream = this.#stream(node);
    const existing = stream.subscriptions.get(message);
    if (existing !== undefined) {
      if (message.session <= existing.session) return;
      this.#remove(existing);
    }
    stream.forgetReplies(message);
    stream.blocked = false;
    this.#wake(stream);
    const leading = this.#admit(message);
    if (typeof leading === "string") {
      stream.reply(this.#rejection(message, leading));
      return;
    }
    let response: Diverged | Refused | null;
    try {
      response = this.#compare(message, leading);
    } catch (thrown) {
      stream.reply(this.#rejection(message, "logError"));
      this.#readFailed(message, asError(thrown));
      return;
    }
    if (response === null) this.#accept(stream, message, leading);
    else stream.reply(response);
  }

  /** Returns null if the logs match. A log that is not readable yet is not a failure: the follower simply retries. */
  #compare(message: Subscribe, { log, leaderEpoch }: Leading): Diverged | Refused | null {
    const { topicId, partition, session, logEndOffset, lastEpoch } = message;
    let firstOffset: number | null = log.logStartOffset;
    if (logEndOffset < firstOffset) firstOffset = this.#reader.firstOffset(log);
    if (firstOffset === null) return this.#rejection(message, "logError");
    const point = divergencePoint(log, { logEndOffset, lastEpoch, firstOffset });
    if (point === null) return null;
    SIMULATION: globalThis.chronikSometimes?.("a follower's log diverges from its leader's");
    const logStartOffset = this.#reader.firstOffset(log);
    if (logStartOffset === null) return this.#rejection(message, "logError");
    return { kind: "diverged", topicId, partition, leaderEpoch, session, ...point, logStartOffset };
  }

  /** Accepts a subscription whose log matches. From now on the follower's acknowledgements count. */
  #accept(stream: FollowerStream, message: Subscribe, leading: Leading): void {
    const { topicId, partition, session, leaderEpoch, logEndOffset, durableEndOffset } = message;
    const isDurableEndValid = durableEndOffset <= logEndOffset;
    const subscription = new Subscription({
      topicId,
      partition,
      node: stream.node,
      session,
      leaderEpoch,
      logEndOffset,
      durableEndOffset: isDurableEndValid ? durableEndOffset : -1,
    });
    stream.add(subscription);
    stream.notices.add(subscription);
    if (logEndOffset < leading.log.logEndOffset) stream.backlog.add(subscription);
    let followers = this.#followers.get(message);
    if (followers === undefined) {
      followers = new Map();
      this.#followers.set(message, followers);
    }
    followers.set(stream.node, subscription);
    this.#host.followerStart(stream.node, subscription, subscription.followerStartOffset);
    if (isDurableEndValid) this.#host.followerDurable(stream.node, subscription, durableEndOffset);
  }

  #unsubscribe(node: number, message: Unsubscribe): void {
    const stream = this.#streams.get(node);
    const subscription = stream?.subscriptions.get(message);
    if (subscription?.session === message.session) this.#remove(subscription);
    if (stream?.ended.get(message)?.session === message.session) stream.forgetReplies(message);
    if (stream?.subscriptions.get(message) === undefined) this.#host.followerUnsubscribed?.(node, message);
  }

  #acknowledge(node: number, message: Acknowledge): void {
    const stream = this.#streams.get(node);
    const subscription = stream?.subscriptions.get(message);
    if (stream === undefined || subscription === undefined) return;
    if (message.session !== subscription.session || message.leaderEpoch !== subscription.leaderEpoch) return;
    if (this.#stillLeading(subscription) === null) return;
    if (message.logStartOffset > subscription.followerStartOffset) {
      subscription.followerStartOffset = message.logStartOffset;
      this.#host.followerStart(node, subscription, message.logStartOffset);
    }
    if (!stream.acknowledge(subscription, message.durableEndOffset)) return;
    if (stream.hasBacklog) this.#wake(stream);
    this.#host.followerDurable(node, subscription, message.durableEndOffset);
  }

  #stillLeading(subscription: Subscription): Leading | null {
    const leading = this.#admit(subscription);
    if (typeof leading !== "string") return leading;
    this.#end(subscription, leading);
    return null;
  }

  /**
   * Returns the partition if this node leads it in exactly that epoch, or the rejection reason. Older epochs are fenced
   * (KIP-320).
   */
  #admit(follower: SubscriptionKey): Leading | Refused["reason"] {
    const leading = this.#host.leading(follower);
    if (leading === "unknown") return "unknownPartition";
    if (leading === "notLeader" || leading === "logError") return leading;
    if (follower.leaderEpoch === leading.leaderEpoch) return leading;
    return follower.leaderEpoch < leading.leaderEpoch ? "fencedEpoch" : "unknownEpoch";
  }

  #rejection(follower: SubscriptionKey, reason: Refused["reason"]): Refused {
    const { topicId, partition, session } = follower;
    const leading = this.#host.leading(follower);
    const leaderEpoch = typeof leading === "string" ? follower.leaderEpoch : leading.leaderEpoch;
    return { kind: "refused", topicId, partition, leaderEpoch, session, reason };
  }

  /** A new leader's log is unreadable while its last truncation as a follower is in flight. This is rare and brief. */
  #readLater(subscription: Subscription): void {
    this.#stream(subscription.node).dequeue(subscription);
    this.#unreadable.add(subscription);
    this.#readTimer ??= this.#timers.set(UNREADABLE_DELAY_MS, () => {
      this.#readTimer = null;
      for (const waiting of this.#unreadable) {
        this.#unreadable.delete(waiting);
        if (!waiting.live) continue;
        const stream = this.#stream(waiting.node);
        stream.backlog.add(waiting);
        this.#wake(stream);
      }
    });
  }

  /** Resumes a stream in the next turn, so that new input is handled first. */
  #resumeNextTurn(stream: FollowerStream): void {
    this.#resuming.add(stream);
    if (this.#resuming.size > 1) return;
    this.#timers.set(0, () => {
      for (const waiting of this.#resuming) this.#wake(waiting);
      this.#resuming.clear();
    });
  }

  /** Wakes a stream within `highWatermarkDelayMs`. Any earlier flush also sends its notices. */
  #wakeSoon(stream: FollowerStream): void {
    const { highWatermarkDelayMs = 0 } = this.#limits;
    if (highWatermarkDelayMs === 0) return this.#wake(stream);
    if (this.#delayed.size === 0) {
      this.#timers.set(highWatermarkDelayMs, () => {
        for (const waiting of this.#delayed) if (waiting.notices.size > 0) this.#wake(waiting);
        this.#delayed.clear();
      });
    }
    this.#delayed.add(stream);
  }

  #readFailed(key: PartitionKey, error: Error): void {
    const { topicId, partition } = key;
    // A corrupt batch stops only the followers that need it.
    if (!isCorruptBatch(error)) for (const subscription of this.#followersOf(key)) this.#end(subscription, "logError");
    this.#host.readFailed({ topicId, partition }, error);
  }

  #end(subscription: Subscription, reason: Refused["reason"]): void {
    this.#remove(subscription);
    const stream = this.#stream(subscription.node);
    stream.ended.set(subscription, this.#rejection(subscription, reason));
    stream.repeatEnded(subscription);
    this.#wake(stream);
  }

  #remove(subscription: Subscription): void {
    const { node } = subscription;
    this.#stream(node).remove(subscription);
    const followers = this.#followers.get(subscription);
    if (followers?.get(node) !== subscription) return;
    followers.delete(node);
    if (followers.size === 0) this.#followers.delete(subscription);
  }

  #followersOf(key: PartitionKey): Subscription[] {
    return [...(this.#followers.get(key)?.values() ?? [])];
  }

  #stream(node: number): FollowerStream {
    let stream = this.#streams.get(node);
    if (stream === undefined) {
      const { repliesMax } = this.#limits;
      stream = new FollowerStream(node, { repliesMax, allowance: this.#pace.begin() });
      this.#streams.set(node, stream);
    }
    return stream;
  }

  #wake(stream: FollowerStream): void {
    if (!stream.blocked) this.#flushes.add(stream);
  }
}
