import type { TopicId } from "../metadata/index.ts";

/** A group's record in `__consumer_offsets`: the state that survives a failover. */
export interface GroupMetadata {
  readonly generationId: number;
  /** Null for a group that never had members. */
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  /** Null for an empty group, and for one that was downgraded from the consumer protocol and must rebalance. */
  readonly leaderId: string | null;
  /** Wall-clock time of the last state change; -1 in old record versions. */
  readonly stateSinceMs: number;
  /** Empty for an empty group. */
  readonly members: readonly StoredMember[];
}

export interface StoredMember {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** The member's metadata under the group's protocol. */
  readonly subscription: Uint8Array;
  readonly assignment: Uint8Array;
}

/** The value of an offset commit record. */
export interface CommittedOffset {
  readonly offset: number;
  /** Distinguishes a recreated topic from its predecessor. The zero UUID if unknown. */
  readonly topicId: TopicId;
  /** -1 if the client did not send it. */
  readonly leaderEpoch: number;
  /** The leader epoch of the partition's last loss of records before this commit; absent if there was none. */
  readonly lossEpoch?: number;
  /** Present if a mirror has copied the offset: the time at which its source had it. */
  readonly mirroredAtMs?: number;
  readonly metadata: string;
  /** Wall-clock time. */
  readonly commitTimestampMs: number;
  /** Wall-clock expiry time requested by the client (OffsetCommit up to v4); -1 to use the broker's retention. */
  readonly expireTimestampMs: number;
}
