import type { MemberMetadata, MemberNews } from "./member.ts";
import type { Partitions, TopicPartitions } from "./owned-partitions.ts";

/** ConsumerGroupHeartbeat without its versions. */
export interface HeartbeatRequest extends MemberNews {
  readonly groupId: string;
  readonly memberId: string;
  /** 0 joins the group, {@link LEAVES} and {@link LEFT_FOR_A_WHILE} leave it. */
  readonly memberEpoch: number;
  /** What the member owns; null where that has not changed. */
  readonly owned: Partitions | null;
  /** Whether the client may know of a topic, by its name. */
  maySee(topic: string): boolean;
}

export interface HeartbeatAnswer {
  readonly errorCode: number;
  /** Why, where the code does not say it all. */
  readonly errorMessage: string | null;
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly heartbeatIntervalMs: number;
  /** Null where it is what the member knows already. */
  readonly assignment: readonly TopicPartitions[] | null;
}

export interface ConsumerGroupDescription {
  readonly state: ConsumerGroupState;
  readonly epoch: number;
  readonly assignor: string;
  readonly members: readonly DescribedConsumerMember[];
}

/** By the names that Kafka's tools show. */
export type ConsumerGroupState = "Empty" | "Reconciling" | "Stable" | "Dead";

export interface DescribedConsumerMember {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly metadata: MemberMetadata;
  readonly assignment: readonly TopicPartitions[];
  readonly target: readonly TopicPartitions[];
}

export function refusedHeartbeat(errorCode: number, errorMessage: string | null = null): HeartbeatAnswer {
  return { errorCode, errorMessage, memberId: "", memberEpoch: 0, heartbeatIntervalMs: 0, assignment: null };
}

/** A member sends all fields when it joins, and after an error or a timeout: it may have missed its assignment. */
export function isFullRequest(request: HeartbeatRequest): boolean {
  const { memberEpoch, rebalanceTimeoutMs, topicNames, topicRegex, owned } = request;
  const hasSubscription = topicNames !== null || topicRegex !== null;
  return memberEpoch === 0 || (rebalanceTimeoutMs !== null && hasSubscription && owned !== null);
}
