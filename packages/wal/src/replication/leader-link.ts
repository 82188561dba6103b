import { logEndOf } from "./divergence.ts";
import type { Follow } from "./follow.ts";
import type { Acknowledge, PartitionKey, Unsubscribe } from "./message.ts";
import { PartitionMap } from "./partition-map.ts";
import type { ReplicationNetwork } from "./ports.ts";

/** Maximum queued unsubscribes. More are dropped, since the leader also learns of the change through the metadata. */
const UNSUBSCRIBES_MAX = 65_536;

/**
 * The follower's state for one leader node: the partitions followed there, and the messages to send.
 *
 * Invariants:
 * - State advances only if the network accepted the message.
 * - An unsubscribe is sent before a new subscription to the same partition. It carries its session, so it cannot end a
 *   later one.
 * - An acknowledgement is built at send time, so it covers everything durable by then.
 */
export class LeaderLink {
  readonly node: number;
  readonly follows = new Set<Follow>();
  /** Partitions with a subscription to send. */
  readonly subscribes = new Set<Follow>();
  /** Partitions whose durable offset may have advanced. */
  readonly acknowledges = new Set<Follow>();
  readonly #unsubscribes = new PartitionMap<Unsubscribe>();
  readonly #network: ReplicationNetwork;
  readonly #nextSession: () => number;
  /** The network queue is full. */
  blocked = false;

  constructor(options: { node: number; network: ReplicationNetwork; nextSession: () => number }) {
    this.node = options.node;
    this.#network = options.network;
    this.#nextSession = options.nextSession;
  }

  unsubscribe(key: PartitionKey, { session, leaderEpoch }: { session: number; leaderEpoch: number }): void {
    if (this.#unsubscribes.size >= UNSUBSCRIBES_MAX) return;
    const { topicId, partition } = key;
    this.#unsubscribes.set(key, { kind: "unsubscribe", topicId, partition, leaderEpoch, session });
  }

  /** Removes a partition that is no longer followed from this node. */
  remove(follow: Follow): void {
    this.follows.delete(follow);
    this.subscribes.delete(follow);
    this.acknowledges.delete(follow);
  }

  flush(): void {
    if (this.blocked) return;
    this.blocked = !(this.#sendUnsubscribes() && this.#sendSubscribes() && this.#sendAcknowledges());
  }

  #sendUnsubscribes(): boolean {
    if (this.#unsubscribes.size === 0) return true;
    for (const message of this.#unsubscribes.values()) {
      if (!this.#network.send(this.node, message)) return false;
      this.#unsubscribes.delete(message);
    }
    return true;
  }

  #sendSubscribes(): boolean {
    for (const follow of this.subscribes) {
      const { topicId, partition, leaderEpoch, log } = follow;
      const session = this.#nextSession();
      const end = logEndOf(log);
      const durableEndOffset = Math.min(log.ackableEndOffset, end.logEndOffset);
      const envelope = { kind: "subscribe", topicId, partition, leaderEpoch, session } as const;
      const sent = this.#network.send(this.node, { ...envelope, ...end, durableEndOffset });
      if (!sent) return false;
      this.subscribes.delete(follow);
      follow.session = session;
      follow.acknowledgedOffset = durableEndOffset;
    }
    return true;
  }

  #sendAcknowledges(): boolean {
    for (const follow of this.acknowledges) {
      const { topicId, partition, leaderEpoch, session, log } = follow;
      const durableEndOffset = Math.min(log.ackableEndOffset, log.logEndOffset);
      const { durableStartOffset: logStartOffset } = log;
      const hasAdvanced =
        durableEndOffset > follow.acknowledgedOffset || logStartOffset > follow.acknowledgedStartOffset;
      if (follow.phase === "streaming" && hasAdvanced) {
        const message: Acknowledge = {
          kind: "acknowledge",
          topicId,
          partition,
          leaderEpoch,
          session,
          durableEndOffset,
          logStartOffset,
        };
        if (!this.#network.send(this.node, message)) return false;
        follow.acknowledgedOffset = durableEndOffset;
        follow.acknowledgedStartOffset = logStartOffset;
      }
      this.acknowledges.delete(follow);
    }
    return true;
  }
}
