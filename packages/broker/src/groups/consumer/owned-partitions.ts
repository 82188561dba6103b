import type { TopicId } from "../../metadata/index.ts";

/** Partitions by topic id. The sets are never empty. */
export type Partitions = ReadonlyMap<TopicId, ReadonlySet<number>>;

/** Partitions by topic id, with the member epoch in which each was assigned. */
export type OwnedPartitions = ReadonlyMap<TopicId, ReadonlyMap<number, number>>;

/** Partitions in the form used by protocol messages. */
export interface TopicPartitions {
  readonly topicId: TopicId;
  readonly partitions: readonly number[];
}

export const NO_PARTITIONS: OwnedPartitions = new Map();

export function partitionsOf(topics: readonly TopicPartitions[]): Partitions {
  const all = new Map<TopicId, Set<number>>();
  for (const { topicId, partitions } of topics) {
    if (partitions.length === 0) continue;
    const known = all.get(topicId);
    if (known === undefined) all.set(topicId, new Set(partitions));
    else for (const partition of partitions) known.add(partition);
  }
  return all;
}

/** Sorts the partitions, so that equal sets are always encoded identically. */
export function topicPartitionsOf(partitions: Partitions | OwnedPartitions): TopicPartitions[] {
  return [...partitions]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([topicId, ofTopic]) => ({ topicId, partitions: [...ofTopic.keys()].sort((one, other) => one - other) }));
}

export function hasPartition(partitions: Partitions | OwnedPartitions, topicId: TopicId, partition: number): boolean {
  return partitions.get(topicId)?.has(partition) ?? false;
}

/** Whether the two sets share a partition. */
export function overlap(some: Partitions, others: Partitions | OwnedPartitions): boolean {
  for (const [topicId, partitions] of some) {
    for (const partition of partitions) if (hasPartition(others, topicId, partition)) return true;
  }
  return false;
}

/** Whether `some` is a subset of `others`. */
export function areAmong(some: Partitions, others: Partitions | OwnedPartitions): boolean {
  for (const [topicId, partitions] of some) {
    for (const partition of partitions) if (!hasPartition(others, topicId, partition)) return false;
  }
  return true;
}

export function samePartitions(one: Partitions, other: Partitions): boolean {
  return countOf(one) === countOf(other) && areAmong(one, other);
}

export function countOf(partitions: Partitions | OwnedPartitions): number {
  let count = 0;
  for (const { size } of partitions.values()) count += size;
  return count;
}
