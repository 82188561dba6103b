import { assert } from "../errors.ts";
import type { BatchReader, BatchRun } from "./batch-reader.ts";
import type { FollowerStream } from "./follower-stream.ts";
import type { SourceLimits } from "./limits.ts";
import { asError } from "./log-error.ts";
import type { Batches } from "./message.ts";
import type { Leading, ReplicationNetwork, SourceThrottle } from "./ports.ts";
import type { Subscription } from "./subscription.ts";

const NO_BYTES = new Uint8Array(0);

/** Events that the sender reports to {@link ReplicationSource}. */
export interface SenderEvents {
  /**
   * Returns the partition if it is still led in the subscription's epoch. Otherwise ends the subscription and returns
   * null.
   */
  stillLeading(subscription: Subscription): Leading | null;
  /** The follower's next batch is not readable yet. */
  unreadable(subscription: Subscription): void;
  /** The follower's next batch was deleted from the start of the log. */
  fellBehind(subscription: Subscription): void;
  readFailed(subscription: Subscription, error: Error): void;
  /** The catch-up allowance is exhausted, and more data remains. */
  exhausted(stream: FollowerStream): void;
  /** A catch-up prefetch has completed. */
  loaded(stream: FollowerStream): void;
  /** This turn's catch-up budget is spent, and more data remains. */
  yielded(stream: FollowerStream): void;
}

/**
 * Sends the queued messages for one follower node, in this order: replies, batches of in-sync partitions (round-robin,
 * while the window is open), empty messages (which use no window), and small portions for out-of-sync partitions.
 *
 * Invariants:
 * - State advances only if the network accepted the message.
 * - Nothing past the leader's log end, or from another epoch, is sent.
 * - Batches are sent only while less than `windowBytesMax` is unacknowledged, and are read to fit the remainder, so the
 *   window is exceeded by at most one batch. The same holds for the catch-up window.
 */
export class StreamSender {
  readonly #network: ReplicationNetwork;
  readonly #reader: BatchReader;
  readonly #events: SenderEvents;
  readonly #limits: SourceLimits;
  readonly #throttle: SourceThrottle | undefined;

  constructor(options: {
    network: ReplicationNetwork;
    reader: BatchReader;
    events: SenderEvents;
    limits: SourceLimits;
    throttle: SourceThrottle | undefined;
  }) {
    this.#network = options.network;
    this.#reader = options.reader;
    this.#events = options.events;
    this.#limits = options.limits;
    this.#throttle = options.throttle;
  }

  flush(stream: FollowerStream): void {
    if (stream.blocked) return;
    const taken =
      this.#sendReplies(stream) && this.#sendBacklog(stream) && this.#sendNotices(stream) && this.#sendBehind(stream);
    stream.blocked = !taken;
  }

  #sendReplies(stream: FollowerStream): boolean {
    if (stream.replies.size === 0) return true;
    for (const reply of stream.replies.values()) {
      if (!this.#network.send(stream.node, reply)) return false;
      stream.replies.delete(reply);
    }
    return true;
  }

  #sendBacklog(stream: FollowerStream): boolean {
    // A Set iterator revisits items that are deleted and re-added, so this loops until the backlog is empty or the
    // window is full.
    for (const subscription of stream.backlog) {
      const leading = this.#events.stillLeading(subscription);
      if (leading === null) continue;
      const isBehind = !leading.inSync.includes(stream.node);
      stream.sort(subscription, { isBehind });
      if (isBehind) continue;
      const bytesMax = this.#limits.windowBytesMax - stream.inflightBytes;
      if (bytesMax <= 0) return true;
      if (this.#sendBatches(stream, subscription, { leading, bytesMax }) === null) return false;
    }
    return true;
  }

  #sendBehind(stream: FollowerStream): boolean {
    let left = this.#limits.catchUpTurnBytes;
    for (const subscription of stream.behind) {
      const open = this.#limits.catchUpWindowBytesMax - stream.catchUpInflightBytes;
      if (open <= 0) return true;
      if (stream.allowance.leftBytes <= 0) {
        this.#events.exhausted(stream);
        return true;
      }
      if (left <= 0) {
        this.#events.yielded(stream);
        return true;
      }
      const leading = this.#events.stillLeading(subscription);
      if (leading === null) continue;
      const allowedBytes = this.#allowance(stream, subscription, leading);
      if (allowedBytes === 0 || this.#awaitsDisk(stream, subscription, { leading, bytesMax: allowedBytes })) continue;
      const sentBytes = this.#sendBatches(stream, subscription, {
        leading,
        bytesMax: Math.min(open, left, stream.allowance.leftBytes, allowedBytes),
      });
      if (sentBytes === null) return false;
      left -= sentBytes;
      stream.allowance.leftBytes -= sentBytes;
      if (allowedBytes === Number.POSITIVE_INFINITY) continue;
      this.#throttle?.sent(stream.node, subscription, {
        sizeBytes: sentBytes,
        hasMore: stream.behind.has(subscription),
      });
    }
    return true;
  }

  /** Returns what the throttle allows. With 0, the subscription leaves the queue, so that later flushes skip it. */
  #allowance(stream: FollowerStream, subscription: Subscription, { log }: Leading): number {
    if (this.#throttle === undefined || subscription.nextOffset >= log.logEndOffset) return Number.POSITIVE_INFINITY;
    const allowedBytes = this.#throttle.allowance(stream.node, subscription);
    subscription.isThrottled = allowedBytes === 0;
    if (subscription.isThrottled) stream.dequeue(subscription);
    return allowedBytes;
  }

  /** Whether the follower's next batches must first be prefetched. Starts the prefetch if none is running. */
  #awaitsDisk(
    stream: FollowerStream,
    subscription: Subscription,
    { leading: { log }, bytesMax }: { readonly leading: Leading; readonly bytesMax: number },
  ): boolean {
    const offset = subscription.nextOffset;
    if (log.readAhead === undefined || log.isRecent?.(offset) !== false || subscription.loaded?.offset === offset)
      return false;
    if (offset < log.logStartOffset || offset >= log.logEndOffset) return false;
    if (stream.isLoading) return true;
    SIMULATION: globalThis.chronikSometimes?.("a follower that catches up waits for the leader's disk");
    stream.isLoading = true;
    const { catchUpTurnBytes, messageBytesMax } = this.#limits;
    log.readAhead({ offset, bytesMax: Math.min(catchUpTurnBytes, messageBytesMax, bytesMax) }, (part) => {
      stream.isLoading = false;
      subscription.loaded = { offset, part };
      this.#events.loaded(stream);
    });
    return true;
  }

  /** Sends at least one batch and up to `bytesMax`. Returns the bytes sent, or null if the network is full. */
  #sendBatches(
    stream: FollowerStream,
    subscription: Subscription,
    { leading, bytesMax }: { readonly leading: Leading; readonly bytesMax: number },
  ): number | null {
    const run = this.#read(stream, subscription, { leading, bytesMax });
    if (run === null) return 0;
    if (!this.#send(subscription, leading, run.payload)) return null;
    stream.sent(subscription, run);
    stream.dequeue(subscription);
    stream.notices.delete(subscription);
    const { isBehind } = subscription;
    if (subscription.nextOffset < leading.log.logEndOffset) stream.sort(subscription, { isBehind });
    return run.payload.byteLength;
  }

  #sendNotices(stream: FollowerStream): boolean {
    for (const subscription of stream.notices) {
      const leading = this.#events.stillLeading(subscription);
      if (leading === null) continue;
      // With a backlog, the high watermark goes with the next batches, but a subscription response must not wait for
      // them.
      const hasUnsentBatches = stream.backlog.has(subscription) || stream.behind.has(subscription);
      const goesWithBatches = hasUnsentBatches && !subscription.responseDue;
      if (!goesWithBatches && !this.#send(subscription, leading, NO_BYTES)) return false;
      stream.notices.delete(subscription);
    }
    return true;
  }

  /** Returns null if there is nothing to send, in which case the subscription has left the backlog. */
  #read(
    stream: FollowerStream,
    subscription: Subscription,
    { leading: { log, staysOnline }, bytesMax }: { readonly leading: Leading; readonly bytesMax: number },
  ): BatchRun | null {
    const offset = subscription.nextOffset;
    if (offset >= log.logEndOffset) {
      stream.dequeue(subscription);
      return null;
    }
    const range: { offset: number; bytesMax: number; staysOnline?: true } = {
      offset,
      bytesMax: Math.min(this.#limits.messageBytesMax, bytesMax),
    };
    if (staysOnline === true) range.staysOnline = true;
    const loaded = subscription.loaded?.part;
    subscription.loaded = null;
    try {
      const firstOffset = offset < log.logStartOffset ? this.#reader.firstOffset(log) : offset;
      if (firstOffset !== null && offset < firstOffset) {
        this.#events.fellBehind(subscription);
        return null;
      }
      const run =
        firstOffset === null ? null : this.#reader.read(subscription, log, loaded ? { ...range, loaded } : range);
      if (run === null) this.#events.unreadable(subscription);
      return run;
    } catch (thrown) {
      this.#events.readFailed(subscription, asError(thrown));
      return null;
    }
  }

  #send(subscription: Subscription, leading: Leading, payload: Uint8Array): boolean {
    assert(subscription.leaderEpoch === leading.leaderEpoch, "a follower is served only in the leader's epoch");
    const { topicId, partition } = subscription;
    const message: Batches = {
      kind: "batches",
      topicId,
      partition,
      leaderEpoch: subscription.leaderEpoch,
      session: subscription.session,
      baseOffset: subscription.nextOffset,
      highWatermark: leading.highWatermark,
      logStartOffset: leading.log.logStartOffset,
      payload,
    };
    const onSent = this.#reader.lend(payload);
    if (!this.#network.send(subscription.node, message, onSent)) {
      onSent?.();
      return false;
    }
    subscription.responseDue = false;
    subscription.highWatermarkSent = message.highWatermark;
    subscription.logStartOffsetSent = message.logStartOffset;
    return true;
  }
}
