import type { TopicId } from "../../metadata/index.ts";
import type { MemberAssignment } from "./member.ts";
import { hasPartition, NO_PARTITIONS, type OwnedPartitions, overlap, type Partitions } from "./owned-partitions.ts";

export interface Target {
  /** The group epoch. A member that has reached its target has the same epoch. */
  readonly epoch: number;
  readonly partitions: Partitions;
  /** Whether no member owns the partition. */
  isFree(topicId: TopicId, partition: number): boolean;
  /** Partitions that the member reports as owned; null if not reported. */
  readonly owned: Partitions | null;
}

/**
 * Moves a member one step toward its target assignment (KIP-848). The member revokes partitions before it gains any,
 * and gains only unowned ones, so no partition has two owners.
 *
 * @returns The same object if no progress is possible.
 */
export function reconcile(member: MemberAssignment, target: Target): MemberAssignment {
  const { owned } = target;
  if (member.state === "stable" && member.memberEpoch === target.epoch) return member;
  if (member.state === "revoking" && (owned === null || overlap(owned, member.revoking))) return member;
  const kept = filtered(member.assigned, (topicId, partition) => hasPartition(target.partitions, topicId, partition));
  const revoking = filtered(member.assigned, (topicId, partition) => !hasPartition(kept, topicId, partition));
  if (revoking.size > 0 && (owned === null || overlap(owned, revoking))) {
    SIMULATION: globalThis.chronikSometimes?.("a member of the consumer protocol has to give up partitions");
    return { ...moved(member, member.memberEpoch), state: "revoking", assigned: kept, revoking };
  }
  const { assigned, isComplete } = withFreeOnes(kept, member.revoking, target);
  const next = moved(member, target.epoch);
  const state = isComplete ? "stable" : "waiting";
  const isSame = state === member.state && next.memberEpoch === member.memberEpoch && assigned === kept;
  return isSame && revoking.size === 0 ? member : { ...next, state, assigned, revoking: NO_PARTITIONS };
}

function moved(member: MemberAssignment, memberEpoch: number): MemberAssignment {
  return { ...member, memberEpoch, previousMemberEpoch: member.memberEpoch };
}

/** `released` are the partitions that the member has just revoked, which are free for it too. */
function withFreeOnes(
  kept: OwnedPartitions,
  released: OwnedPartitions,
  target: Target,
): { assigned: OwnedPartitions; isComplete: boolean } {
  const assigned = new Map([...kept].map(([topicId, partitions]) => [topicId, new Map(partitions)]));
  let isComplete = true;
  let isChanged = false;
  for (const [topicId, partitions] of target.partitions) {
    for (const partition of partitions) {
      if (hasPartition(kept, topicId, partition)) continue;
      if (!target.isFree(topicId, partition) && !hasPartition(released, topicId, partition)) {
        isComplete = false;
        continue;
      }
      isChanged = true;
      const ofTopic = assigned.get(topicId);
      if (ofTopic === undefined) assigned.set(topicId, new Map([[partition, target.epoch]]));
      else ofTopic.set(partition, target.epoch);
    }
  }
  return { assigned: isChanged ? assigned : kept, isComplete };
}

function filtered(owned: OwnedPartitions, accepts: (topicId: TopicId, partition: number) => boolean): OwnedPartitions {
  const left = new Map<TopicId, ReadonlyMap<number, number>>();
  for (const [topicId, partitions] of owned) {
    const some = [...partitions].filter(([partition]) => accepts(topicId, partition));
    if (some.length > 0) left.set(topicId, some.length === partitions.size ? partitions : new Map(some));
  }
  return left;
}
