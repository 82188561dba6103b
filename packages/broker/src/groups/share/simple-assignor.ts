import type { TopicId } from "../../metadata/index.ts";
import { hasPartition, type Partitions } from "../consumer/owned-partitions.ts";

export const SHARE_ASSIGNOR = "simple";

/** A share group member as input to the assignor. */
export interface Subscriber {
  readonly memberId: string;
  readonly topics: ReadonlySet<TopicId>;
  /** The previous target assignment. */
  readonly before: Partitions;
}

interface Slot {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Number of members that the partition still needs. */
  open: number;
}

/**
 * Computes the target assignment by member id, like Kafka's `simple` assignor. Topics with the same subscribers are
 * assigned together. Each of their partitions gets `ceil(members / partitions)` members, the members' partition counts
 * differ by at most one, and members keep their partitions as far as that allows.
 */
export function assignShares(members: readonly Subscriber[], partitions: Partitions): Map<string, Partitions> {
  const pools = new Map<string, { subscribers: Subscriber[]; slots: Slot[] }>();
  for (const [topicId, indexes] of partitions) {
    const subscribers = members.filter(({ topics }) => topics.has(topicId));
    if (subscribers.length === 0) continue;
    const key = members.map(({ topics }) => Number(topics.has(topicId))).join("");
    if (!pools.has(key)) pools.set(key, { subscribers, slots: [] });
    for (const partition of indexes) pools.get(key)!.slots.push({ topicId, partition, open: 0 });
  }
  const targets = new Map(members.map(({ memberId }) => [memberId, new Map<TopicId, Set<number>>()]));
  for (const { subscribers, slots } of pools.values()) {
    for (const [{ memberId }, own] of distribute(subscribers, slots)) {
      const target = targets.get(memberId)!;
      for (const { topicId, partition } of own) target.getOrInsertComputed(topicId, () => new Set()).add(partition);
    }
  }
  return targets;
}

function distribute(members: readonly Subscriber[], slots: readonly Slot[]): Map<Subscriber, Set<Slot>> {
  const sharing = Math.ceil(members.length / slots.length);
  for (const slot of slots) slot.open = sharing;
  const quota = Math.floor((slots.length * sharing) / members.length);
  /** Number of members that still get one partition above the quota. */
  let extras = (slots.length * sharing) % members.length;
  const owned = new Map(members.map((member) => [member, new Set<Slot>()]));
  const fill = (own: Set<Slot>, size: number, accepts: (slot: Slot) => boolean): boolean => {
    for (const slot of slots) {
      if (own.size >= size) break;
      if (slot.open === 0 || own.has(slot) || !accepts(slot)) continue;
      own.add(slot);
      slot.open--;
    }
    return own.size === size;
  };
  const had = (member: Subscriber) => (slot: Slot) => hasPartition(member.before, slot.topicId, slot.partition);
  for (const [member, own] of owned) fill(own, quota, had(member));
  for (const [member, own] of owned) if (extras > 0 && fill(own, quota + 1, had(member))) extras--;
  for (const own of owned.values()) fill(own, quota, () => true);
  for (const own of owned.values()) fill(own, quota + 1, () => true);
  return owned;
}
