import type { TopicId } from "../../metadata/index.ts";
import { hasPartition, type Partitions } from "./owned-partitions.ts";

/** A group member as input to an assignor. */
export interface AssignedMember {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly topics: ReadonlySet<TopicId>;
  /** The previous target assignment. */
  readonly before: Partitions;
}

export interface AssignorInput {
  readonly members: readonly AssignedMember[];
  /** Partition count of each subscribed topic. */
  readonly partitionCounts: ReadonlyMap<TopicId, number>;
}

/** Computes the target assignment by member id. Each partition of a subscribed topic gets exactly one owner. */
export type Assignor = (input: AssignorInput) => ReadonlyMap<string, Partitions>;

/** Returns the subscribers of each topic, in member order. */
export function subscribersOf({ members, partitionCounts }: AssignorInput): Map<TopicId, AssignedMember[]> {
  const subscribers = new Map<TopicId, AssignedMember[]>([...partitionCounts.keys()].map((topicId) => [topicId, []]));
  for (const member of members) for (const topicId of member.topics) subscribers.get(topicId)?.push(member);
  return subscribers;
}

/** Whether the member may keep a partition that it had. */
export function mayKeep({ topics, before }: AssignedMember, topicId: TopicId, partition: number): boolean {
  return topics.has(topicId) && hasPartition(before, topicId, partition);
}
