/** Identifies a partition by topic id, which is independent of renames and of re-creation under the same name. */
export interface PartitionKey {
  /** 16 bytes as 32 lower-case hexadecimal digits. */
  readonly topicId: string;
  readonly partition: number;
}

/** Returns a string that identifies the partition, for use as a map key. */
export function keyOf({ topicId, partition }: PartitionKey): string {
  return `${topicId}/${partition}`;
}

/**
 * A message between leader and follower about one partition.
 *
 * `leaderEpoch` is the sender's current epoch for the partition and is used for fencing (KIP-320). The follower chooses
 * `session`, which increases with each subscription and is echoed in every response. Messages of earlier sessions are
 * dropped, so a reconnect can neither duplicate nor skip a batch.
 */
export type ReplicationMessage = ToLeader | ToFollower;

/** What `ReplicationSource` receives. */
export type ToLeader = Subscribe | Unsubscribe | Acknowledge;

/** What `ReplicationSink` receives. */
export type ToFollower = Diverged | Refused | Batches;

interface Envelope extends PartitionKey {
  readonly leaderEpoch: number;
  readonly session: number;
}

/** Follower → leader: requests the batches after the follower's log end. */
export interface Subscribe extends Envelope {
  readonly kind: "subscribe";
  readonly logEndOffset: number;
  /** Epoch of the follower's last batch, or −1 if its log is empty. */
  readonly lastEpoch: number;
  /** The follower's durable end, at most `logEndOffset`. Counts as an {@link Acknowledge} if the logs match. */
  readonly durableEndOffset: number;
}

/** Follower → leader: ends the subscription. */
export interface Unsubscribe extends Envelope {
  readonly kind: "unsubscribe";
}

/**
 * Leader → follower: the logs diverge. Carries the leader's largest epoch ≤ the follower's `lastEpoch` and its end
 * offset (KIP-101, KIP-279). The follower truncates according to its own epochs and subscribes again.
 */
export interface Diverged extends Envelope {
  readonly kind: "diverged";
  readonly epoch: number;
  readonly endOffset: number;
  /** Base offset of the leader's first batch. A follower whose log ends before it resets to this offset. */
  readonly logStartOffset: number;
}

/**
 * Leader → follower: the subscription was rejected or has ended. After `sessionEnded` (for example, a broken
 * connection) the follower resubscribes immediately. Otherwise it retries after a metadata change or a delay.
 */
export interface Refused extends Envelope {
  readonly kind: "refused";
  readonly reason: "notLeader" | "fencedEpoch" | "unknownEpoch" | "unknownPartition" | "logError" | "sessionEnded";
}

/**
 * Leader → follower: whole batches and the current high watermark. `payload` is empty if only the high watermark or the
 * log start moved, or to accept a subscription that is already caught up.
 */
export interface Batches extends Envelope {
  readonly kind: "batches";
  /** Offset at which `payload` starts. If it is not the follower's log end offset, the follower resubscribes. */
  readonly baseOffset: number;
  readonly highWatermark: number;
  readonly logStartOffset: number;
  /** Owned by the receiver after delivery; on the sending side it must not change until it is written out. */
  readonly payload: Uint8Array;
}

/** Follower → leader: everything below `durableEndOffset` is durable on the follower. Cumulative. */
export interface Acknowledge extends Envelope {
  readonly kind: "acknowledge";
  readonly durableEndOffset: number;
  /** The follower's durable log start offset. */
  readonly logStartOffset: number;
}
