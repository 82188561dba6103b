import { offsetCommit, offsetFetch } from "@chronik/kafka-protocol";
import { listLocalGroups } from "../controls/local-groups.ts";
import type { LocalNodes } from "../controls/local-nodes.ts";
import { expectNoError } from "../controls/retry.ts";
import { readableParts } from "../controls/topic-offsets.ts";
import { partitionsOf } from "../controls/topic-partitions.ts";

/** The last version of OffsetFetch and OffsetCommit that identifies topics by name. */
const VERSION = 9;

/**
 * Raises the committed offsets that are below the first copied offset. A consumer would find them out of range, and by
 * default continue at the end, without the copied records.
 *
 * @throws ControlError NOT_NOW while a leader or a coordinator is not ready.
 */
export async function raiseToFirstOffsets(nodes: LocalNodes, topics: readonly string[]): Promise<void> {
  const starts = new Map<string, number[]>();
  for (const topic of topics) {
    const parts = await readableParts(nodes, await partitionsOf(nodes, topic));
    starts.set(
      topic,
      parts.map(({ start }) => start),
    );
  }
  for (const { groupId, coordinator } of await listLocalGroups(nodes)) {
    const what = `cannot move group ${groupId} to the first copied offsets`;
    const { groups } = await nodes.request(coordinator, offsetFetch, { groups: [{ groupId, topics: null }] }, VERSION);
    expectNoError(what, groups[0]!);
    for (const { name, partitions: committed } of groups[0]!.topics) {
      const partitions = committed.flatMap(({ partitionIndex, committedOffset, metadata }) => {
        const start = starts.get(name)?.[partitionIndex] ?? 0;
        return committedOffset < start ? { partitionIndex, committedOffset: start, committedMetadata: metadata } : [];
      });
      if (partitions.length === 0) continue;
      const body = { groupId, memberId: "", topics: [{ name, partitions }] };
      const response = await nodes.request(coordinator, offsetCommit, body, VERSION);
      for (const result of response.topics[0]!.partitions) expectNoError(what, result);
    }
  }
}
