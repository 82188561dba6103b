import type { Diverged, PartitionKey, Refused } from "./message.ts";
import { PartitionMap } from "./partition-map.ts";
import type { Subscription } from "./subscription.ts";

/** How many bytes an out-of-sync follower may be sent. */
export interface CatchUpAllowance {
  /** Negative if a batch exceeded the allowance. The excess is deducted from the next refill. */
  leftBytes: number;
  /** Total bytes produced at the time of the last refill. */
  countedBytes: number;
}

/**
 * The leader's state for one follower node: its subscriptions, send queues and flow control windows.
 *
 * Invariants:
 * - `inflightBytes` is the sum over the live in-sync subscriptions, and `catchUpInflightBytes` over the others.
 *   Removing a subscription frees its share of the window.
 * - A subscription is in `backlog`, and in `behind`, at most once. After being served it moves to the back
 *   (round-robin).
 * - An ended session is announced again after every reconnection until the follower shows that it knows. The disconnect
 *   may have lost the announcement without the follower noticing either.
 */
export class FollowerStream {
  readonly node: number;
  readonly subscriptions = new PartitionMap<Subscription>();
  /** Subscriptions with unsent batches, in serving order. */
  readonly backlog = new Set<Subscription>();
  /** Out-of-sync subscriptions with unsent batches. Served after all others. */
  readonly behind = new Set<Subscription>();
  /** Subscriptions that need a message even without batches: a subscription response or a new high watermark. */
  readonly notices = new Set<Subscription>();
  /** Responses to rejected subscriptions, and notices of ended sessions. Only the latest per partition is kept. */
  readonly replies = new PartitionMap<Refused | Diverged>();
  /** Sessions that ended on the leader and that the follower may still consider active. */
  readonly ended = new PartitionMap<Refused>();
  /** Throttle for the subscriptions in `behind`. */
  readonly allowance: CatchUpAllowance;
  /** The network queue is full. Cleared by {@link ReplicationSource.writable} or `nodeUp`. */
  blocked = false;
  /** A prefetch is running for a subscription in `behind`. Only one runs at a time, since the thread pool is small. */
  isLoading = false;
  #inflightBytes = 0;
  #catchUpInflightBytes = 0;
  readonly #repliesMax: number;

  constructor(node: number, options: { repliesMax: number; allowance: CatchUpAllowance }) {
    this.node = node;
    this.allowance = options.allowance;
    this.#repliesMax = options.repliesMax;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  get catchUpInflightBytes(): number {
    return this.#catchUpInflightBytes;
  }

  /** Whether any subscription has unsent batches. */
  get hasBacklog(): boolean {
    return this.backlog.size + this.behind.size > 0;
  }

  /** Moves a subscription with unsent batches to the in-sync or the catch-up queue. */
  sort(subscription: Subscription, { isBehind }: { readonly isBehind: boolean }): void {
    (isBehind ? this.backlog : this.behind).delete(subscription);
    (isBehind ? this.behind : this.backlog).add(subscription);
    if (subscription.isBehind === isBehind) return;
    this.#count(subscription, -subscription.inflightBytes);
    subscription.isBehind = isBehind;
    this.#count(subscription, subscription.inflightBytes);
  }

  /** Removes a subscription from the send queues. */
  dequeue(subscription: Subscription): void {
    this.backlog.delete(subscription);
    this.behind.delete(subscription);
  }

  add(subscription: Subscription): void {
    this.subscriptions.set(subscription, subscription);
  }

  /** Drops pending replies for a partition, because a newer message from the follower supersedes them. */
  forgetReplies(key: PartitionKey): void {
    this.replies.delete(key);
    this.ended.delete(key);
  }

  /** Queues a reply. Past the limit it is dropped, and the follower retries after its timeout. */
  reply(message: Refused | Diverged): void {
    if (this.replies.size < this.#repliesMax || this.replies.has(message)) this.replies.set(message, message);
  }

  sent(subscription: Subscription, run: { baseOffset: number; endOffset: number; payload: Uint8Array }): void {
    subscription.sent(run);
    this.#count(subscription, run.payload.byteLength);
  }

  /** See {@link Subscription.acknowledge}. */
  acknowledge(subscription: Subscription, durableEndOffset: number): boolean {
    const before = subscription.inflightBytes;
    if (!subscription.acknowledge(durableEndOffset)) return false;
    this.#count(subscription, subscription.inflightBytes - before);
    return true;
  }

  remove(subscription: Subscription): void {
    if (!subscription.live) return;
    subscription.live = false;
    this.#count(subscription, -subscription.inflightBytes);
    this.subscriptions.delete(subscription);
    this.dequeue(subscription);
    this.notices.delete(subscription);
  }

  /** Announces one ended session to the follower, or all of them after a reconnection. */
  repeatEnded(key?: PartitionKey): void {
    const ended = key === undefined ? this.ended.values() : [this.ended.get(key)];
    for (const refused of ended) if (refused !== undefined) this.reply(refused);
  }

  #count({ isBehind }: Subscription, bytes: number): void {
    if (isBehind) this.#catchUpInflightBytes += bytes;
    else this.#inflightBytes += bytes;
  }
}
