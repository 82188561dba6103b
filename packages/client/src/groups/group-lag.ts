/** Consumer lag, computed the same way for the commands and the console. */
import { groupBy } from "@chronik/common";
import { EARLIEST, LATEST } from "../topics/offsets.ts";
import { comparePartitions, keyOf, type TopicPartition } from "../topics/partitions.ts";
import type { CommittedOffset } from "./group-offsets.ts";
import type { GroupMemberView } from "./group-view.ts";

/** What determines the lag of a group. */
export interface GroupPositions {
  readonly committed: readonly CommittedOffset[];
  readonly members: readonly Pick<GroupMemberView, "topics">[];
}

export interface PartitionLag extends TopicPartition {
  /** Null if the group has not committed an offset. */
  readonly committed: number | null;
  /** Null if the partition was deleted or is offline. */
  readonly end: number | null;
  /** Without a committed offset, all records of the partition count. Null if the log's offsets are unknown. */
  readonly lag: number | null;
}

/** Returns the {@link EARLIEST} or {@link LATEST} offsets, keyed by {@link keyOf}. May omit partitions that are offline. */
type LookUpOffsets<Partition> = (
  partitions: readonly Partition[],
  timestamp: number,
) => Promise<ReadonlyMap<string, number>>;

/** Returns the topics that a group has committed offsets for or that its members subscribe to. */
export function consumedTopics({ committed, members }: GroupPositions): string[] {
  return [...new Set([...committed.map(({ topic }) => topic), ...members.flatMap(({ topics }) => topics)])];
}

/**
 * Returns each group's lag on every partition of its {@link consumedTopics}, and on deleted partitions for which it
 * still has an offset. Calls `lookUp` at most twice, regardless of the number of groups.
 *
 * @param existing At least the partitions of those topics.
 */
export async function readLags<Partition extends TopicPartition>(
  groups: readonly GroupPositions[],
  existing: readonly Partition[],
  lookUp: LookUpOffsets<Partition>,
): Promise<PartitionLag[][]> {
  const byTopic = groupBy(existing, ({ topic }) => topic);
  const consumed = new Set<Partition>();
  const uncommitted = new Set<Partition>();
  const positions = groups.map((group) => {
    const own = new Map<string, TopicPartition & { readonly offset: number | null }>(
      group.committed.map((each) => [keyOf(each), each]),
    );
    for (const each of consumedTopics(group).flatMap((topic) => byTopic.get(topic) ?? [])) {
      consumed.add(each);
      if (own.has(keyOf(each))) continue;
      uncommitted.add(each);
      own.set(keyOf(each), { ...each, offset: null });
    }
    return [...own.values()].sort(comparePartitions);
  });
  const find = async (partitions: ReadonlySet<Partition>, timestamp: number) =>
    partitions.size === 0 ? new Map<string, number>() : lookUp([...partitions], timestamp);
  const [starts, ends] = await Promise.all([find(uncommitted, EARLIEST), find(consumed, LATEST)]);
  return positions.map((own) =>
    own.map(({ topic, partition, offset: committed }) => {
      const key = keyOf({ topic, partition });
      const from = committed ?? starts.get(key) ?? null;
      const end = ends.get(key) ?? null;
      return { topic, partition, committed, end, lag: from === null || end === null ? null : Math.max(0, end - from) };
    }),
  );
}
