import { consumerProtocolAssignment, consumerProtocolSubscription } from "@chronik/kafka-protocol";
import type { TopicPartition } from "../topics/partitions.ts";

/** Protocol name of the range assignor, which all common clients support. */
export const RANGE = "range";

export interface SubscribedMember {
  readonly memberId: string;
  /** The encoded subscription from JoinGroup. */
  readonly metadata: Uint8Array;
}

export function encodeSubscription(topics: readonly string[]): Uint8Array {
  return consumerProtocolSubscription.encode({ topics }, 0);
}

export function decodeAssignment(assignment: Uint8Array): TopicPartition[] {
  // An empty assignment may be sent as zero bytes.
  if (assignment.length === 0) return [];
  const { assignedPartitions } = consumerProtocolAssignment.decode(assignment).value;
  return assignedPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}

/** Returns the union of the members' subscriptions. */
export function subscribedTopics(members: readonly SubscribedMember[]): string[] {
  return [...new Set(members.flatMap(({ metadata }) => topicsOf(metadata)))];
}

/**
 * Assigns each member a contiguous range of every topic, like Kafka's range assignor. The first members by id get any
 * remainder.
 *
 * @param counts Partition count by topic. A missing topic has no partitions.
 */
export function assignRanges(
  members: readonly SubscribedMember[],
  counts: ReadonlyMap<string, number>,
): { readonly memberId: string; readonly assignment: Uint8Array }[] {
  const subscriptions = members
    .map(({ memberId, metadata }) => ({ memberId, topics: new Set(topicsOf(metadata)) }))
    .sort((a, b) => (a.memberId < b.memberId ? -1 : 1));
  return subscriptions.map(({ memberId, topics }) => {
    const assignedPartitions = [...topics].map((topic) => {
      const subscribers = subscriptions.filter((other) => other.topics.has(topic));
      const rank = subscribers.findIndex((other) => other.memberId === memberId);
      return { topic, partitions: rangeOf(rank, subscribers.length, counts.get(topic) ?? 0) };
    });
    const own = assignedPartitions.filter(({ partitions }) => partitions.length > 0);
    return { memberId, assignment: consumerProtocolAssignment.encode({ assignedPartitions: own }, 0) };
  });
}

function rangeOf(rank: number, subscribers: number, partitions: number): number[] {
  const each = Math.floor(partitions / subscribers);
  const more = partitions % subscribers;
  const first = rank * each + Math.min(rank, more);
  return Array.from({ length: each + (rank < more ? 1 : 0) }, (_, index) => first + index);
}

function topicsOf(metadata: Uint8Array): readonly string[] {
  return consumerProtocolSubscription.decode(metadata).value.topics;
}
