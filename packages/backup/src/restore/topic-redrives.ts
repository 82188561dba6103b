/** Carries over which dead letters were sent back or discarded. That progress names the log to which it refers. */
import { firstLostOffset, type GroupProgress, type TopicImage } from "@chronik/broker/internal";
import {
  decodeProgress,
  encodeProgress,
  parseRedriveGroupId,
  truncateProgress,
} from "@chronik/kafka-protocol/internal";
import { chainsOf } from "./plan.ts";
import type { StoredTopic } from "./topic-groups.ts";

export function isRedriveGroup({ groupId, isShareGroup }: GroupProgress): boolean {
  return !isShareGroup && parseRedriveGroupId(groupId) !== null;
}

/**
 * Returns the progress of a redrive group in terms of the restored topic, or clients would ignore it.
 *
 * @param restored Its logs must be complete. Clients discard the progress beyond the end of its current leader epochs.
 */
export function inRestoredLog(
  group: GroupProgress,
  { point, topic }: StoredTopic,
  restored: TopicImage,
): GroupProgress {
  const chains = chainsOf(point, topic);
  const partitions = group.partitions.map((stored) => {
    const { partition } = stored;
    const { progress, history } = decodeProgress(stored);
    if (history?.topicId !== topic.topicId) return stored;
    const { endOffset } = chains[partition]!;
    const validOffset = Math.min(endOffset, firstLostOffset(topic.partitions[partition]!, history.leaderEpoch));
    const { leaderEpoch } = restored.partitions[partition]!;
    const log = { topicId: restored.topicId, leaderEpoch, epochStart: endOffset };
    return { ...stored, ...encodeProgress(truncateProgress(progress, validOffset), log) };
  });
  return { ...group, partitions };
}
