/** Consumer lag, computed the same way for the commands and the console. */

import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { OffsetGaps } from "../topics/offset-gaps.ts";
import { EARLIEST, LATEST } from "../topics/offsets.ts";
import { comparePartitions, keyOf, type TopicPartition } from "../topics/partitions.ts";
import type { GroupOffset } from "./group-offsets.ts";
import type { GroupMemberView, GroupProtocol } from "./group-view.ts";

/** What determines the lag of a group. */
export interface GroupPositions {
  /** Default: a consumer group. */
  readonly type?: GroupProtocol;
  readonly committed: readonly GroupOffset[];
  readonly members: readonly Pick<GroupMemberView, "topics">[];
}

export interface PartitionLag extends TopicPartition {
  /** The committed offset, or the start offset of a share group. Null if there is none. */
  readonly committed: number | null;
  /** Null if the partition was deleted, is offline or is being restored. */
  readonly end: number | null;
  /**
   * Counts only retained records: all of them if there is no committed offset. Null if the log's offsets are unknown,
   * or if a share group has no start offset: by default, it will skip the existing records.
   */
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
  readGaps: (partitions: readonly Partition[]) => Promise<OffsetGaps>,
): Promise<PartitionLag[][]> {
  const byTopic = Map.groupBy(existing, ({ topic }) => topic);
  const consumed = new Set<Partition>();
  const positions = groups.map((group) => {
    const own = new Map(group.committed.map((each) => [keyOf(each), each]));
    for (const each of consumedTopics(group).flatMap((topic) => byTopic.get(topic) ?? [])) {
      consumed.add(each);
      if (own.has(keyOf(each))) continue;
      own.set(keyOf(each), { topic: each.topic, partition: each.partition, offset: null });
    }
    return [...own.values()].sort(comparePartitions);
  });
  const find = async (timestamp: number) =>
    consumed.size === 0 ? new Map<string, number>() : lookUp([...consumed], timestamp);
  const [starts, ends, gaps] = await Promise.all([find(EARLIEST), find(LATEST), readGaps([...consumed])]);
  return positions.map((own, index) =>
    own.map(({ topic, partition, offset: committed, lag: reported }) => {
      const key = keyOf({ topic, partition });
      const start = starts.get(key) ?? null;
      const end = ends.get(key) ?? null;
      const isShare = groups[index]!.type === "share";
      const from = committed ?? (isShare ? null : start);
      const lag = reported ?? (from === null || end === null ? null : countOffsets(gaps.get(key), from, end));
      // Deleting records does not move a group's offset, which can therefore be before the start of the log.
      const retained =
        start !== null && end !== null ? countOffsets(gaps.get(key), start, end) : Number.POSITIVE_INFINITY;
      return { topic, partition, committed, end, lag: lag && Math.min(lag, retained) };
    }),
  );
}
