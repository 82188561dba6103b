import type { TopicId } from "../../metadata/index.ts";
import { type AssignedMember, type AssignorInput, subscribersOf } from "./assignor.ts";
import type { Partitions } from "./owned-partitions.ts";

/**
 * Assigns each subscriber a contiguous range of a topic's partitions. Topics with equal partition counts are
 * co-partitioned among members with the same subscription, so records with the same key reach the same member.
 */
export function rangeAssignor(input: AssignorInput): ReadonlyMap<string, Partitions> {
  const members = [...input.members].sort((one, other) => (rank(one) < rank(other) ? -1 : 1));
  const assigned = new Map(members.map(({ memberId }) => [memberId, new Map<TopicId, ReadonlySet<number>>()]));
  for (const [topicId, subscribers] of subscribersOf({ ...input, members })) {
    const partitionCount = input.partitionCounts.get(topicId)!;
    let first = 0;
    for (const [index, { memberId }] of subscribers.entries()) {
      const end = Math.ceil((partitionCount * (index + 1)) / subscribers.length);
      const range = Array.from({ length: end - first }, (_, i) => first + i);
      if (range.length > 0) assigned.get(memberId)!.set(topicId, new Set(range));
      first = end;
    }
  }
  return assigned;
}

/** A static member keeps its position across restarts. */
function rank({ instanceId, memberId }: AssignedMember): string {
  return instanceId ?? memberId;
}
