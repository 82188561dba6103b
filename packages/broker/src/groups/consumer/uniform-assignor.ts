import type { TopicId } from "../../metadata/index.ts";
import { type AssignedMember, type AssignorInput, mayKeep, subscribersOf } from "./assignor.ts";
import type { Partitions } from "./owned-partitions.ts";

/** The partitions assigned to one member. */
class Share {
  readonly partitions = new Map<TopicId, Set<number>>();
  size = 0;

  has(topicId: TopicId): boolean {
    return (this.partitions.get(topicId)?.size ?? 0) > 0;
  }

  add(topicId: TopicId, partition: number): void {
    const ofTopic = this.partitions.get(topicId);
    if (ofTopic === undefined) this.partitions.set(topicId, new Set([partition]));
    else ofTopic.add(partition);
    this.size++;
  }

  /** Removes and returns a partition of the topic. The share must contain one. */
  take(topicId: TopicId): number {
    const ofTopic = this.partitions.get(topicId)!;
    const partition = Math.max(...ofTopic);
    ofTopic.delete(partition);
    if (ofTopic.size === 0) this.partitions.delete(topicId);
    this.size--;
    return partition;
  }
}

/**
 * Balances partitions as evenly as the subscriptions allow, and keeps each with its current owner if possible.
 *
 * Invariant of the result: moving a partition to another subscriber of its topic cannot improve the balance between the
 * two members.
 */
export function uniformAssignor(input: AssignorInput): ReadonlyMap<string, Partitions> {
  const shares = new Map(input.members.map(({ memberId }) => [memberId, new Share()]));
  const shareOf = ({ memberId }: AssignedMember) => shares.get(memberId)!;
  const free = keepWhatCanStay(input, shareOf);
  const [wanted, ...others] = new Set(input.members.map(({ topics }) => topics));
  if (wanted !== undefined && others.every((topics) => isSameSet(topics, wanted)))
    shareEqually([...shares.values()], wanted, free);
  else {
    const topics = [...subscribersOf(input)]
      .filter(([, subscribers]) => subscribers.length > 0)
      .map(([topicId, subscribers]) => ({ topicId, subscribers: subscribers.map(shareOf) }));
    for (const { topicId, subscribers } of topics) giveOut(partitionsIn(topicId, free), subscribers);
    while (topics.filter(({ topicId, subscribers }) => level(topicId, subscribers)).length > 0);
  }
  return new Map([...shares].map(([memberId, { partitions }]) => [memberId, partitions]));
}

function isSameSet(one: ReadonlySet<TopicId>, other: ReadonlySet<TopicId>): boolean {
  return one.size === other.size && [...one].every((topicId) => other.has(topicId));
}

/** Returns the unassigned partitions by topic. */
function keepWhatCanStay(
  { members, partitionCounts }: AssignorInput,
  shareOf: (member: AssignedMember) => Share,
): Map<TopicId, number[]> {
  const owners = new Map<TopicId, Map<number, AssignedMember>>();
  for (const member of members) {
    for (const [topicId, partitions] of member.before) {
      const ofTopic = owners.getOrInsertComputed(topicId, () => new Map());
      for (const partition of partitions) if (mayKeep(member, topicId, partition)) ofTopic.set(partition, member);
    }
  }
  const free = new Map<TopicId, number[]>();
  for (const [topicId, partitionCount] of partitionCounts) {
    const left: number[] = [];
    for (let partition = 0; partition < partitionCount; partition++) {
      const owner = owners.get(topicId)?.get(partition);
      if (owner === undefined) left.push(partition);
      else shareOf(owner).add(topicId, partition);
    }
    free.set(topicId, left);
  }
  return free;
}

type TopicPartition = readonly [topicId: TopicId, partition: number];

function partitionsIn(topicId: TopicId, free: ReadonlyMap<TopicId, readonly number[]>): TopicPartition[] {
  return free.get(topicId)!.map((partition) => [topicId, partition]);
}

/**
 * Balances members that subscribe to the same topics. Members above their quota release the surplus, and no member both
 * loses and gains partitions.
 */
function shareEqually(
  shares: readonly Share[],
  wanted: ReadonlySet<TopicId>,
  free: ReadonlyMap<TopicId, readonly number[]>,
): void {
  const given = [...free.keys()].filter((topicId) => wanted.has(topicId)).flatMap((id) => partitionsIn(id, free));
  const count = shares.reduce((sum, { size }) => sum + size, given.length);
  const least = Math.floor(count / shares.length);
  const withOneMore = count % shares.length;
  for (const [index, share] of [...shares].sort((one, other) => other.size - one.size).entries()) {
    while (share.size > least + (index < withOneMore ? 1 : 0)) {
      const [topicId] = [...share.partitions.keys()].slice(-1);
      given.push([topicId!, share.take(topicId!)]);
    }
  }
  giveOut(given, shares);
}

/** Assigns each partition to the least loaded member. */
function giveOut(partitions: readonly TopicPartition[], shares: readonly Share[]): void {
  if (shares.length === 0) return;
  const byLoad = [...shares].sort((one, other) => one.size - other.size);
  let next = 0;
  for (const [topicId, partition] of partitions) {
    if (next === byLoad.length || byLoad[next]!.size >= byLoad[0]!.size) next = 0;
    byLoad[next]!.add(topicId, partition);
    next++;
  }
}

/** Moves partitions of one topic from the most to the least loaded members. Returns whether any moved. */
function level(topicId: TopicId, subscribers: readonly Share[]): boolean {
  let hasMoved = false;
  for (;;) {
    let most: Share | undefined;
    let least = subscribers[0]!;
    for (const share of subscribers) {
      if (share.size < least.size) least = share;
      if (share.size > (most?.size ?? 0) && share.has(topicId)) most = share;
    }
    if (most === undefined || most.size <= least.size + 1) return hasMoved;
    least.add(topicId, most.take(topicId));
    hasMoved = true;
  }
}
