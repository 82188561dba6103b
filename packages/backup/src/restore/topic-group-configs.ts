/** Decides which configurations the groups of a restored queue get back. */
import {
  type BackupHost,
  type GroupProgress,
  type MetadataImage,
  queueGroups,
  splitList,
} from "@chronik/broker/internal";
import { QUEUE_PAUSED_TOPICS, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import type { StoredTopic } from "./topic-groups.ts";

type Command = Extract<Parameters<BackupHost["propose"]>[0], { kind: "alterGroupConfigs" }>;
type Change = Command["changes"][number];

const NONE: ReadonlyMap<string, string> = new Map();

/** Returns the ids of the groups that work on a queue, and none for another topic. */
function workerGroups({ image, topic }: StoredTopic, progress: readonly GroupProgress[]): string[] {
  const readers = new Set(progress.filter(({ isShareGroup }) => isShareGroup).map(({ groupId }) => groupId));
  return queueGroups(image, topic)
    .filter(({ groupId, role }) => role !== "possible" || readers.has(groupId))
    .map(({ groupId }) => groupId);
}

/**
 * Returns the commands that add what the groups have lost since the restore point. They replace no value.
 *
 * @param name The name of the restored topic.
 */
export function groupConfigCommands(
  source: StoredTopic,
  progress: readonly GroupProgress[],
  current: MetadataImage,
  name: string,
): Command[] {
  return workerGroups(source, progress).flatMap((groupId): Command[] => {
    const stored = source.image.groupConfigs.get(groupId)?.configs ?? NONE;
    const now = current.groupConfigs.get(groupId)?.configs ?? NONE;
    const had = (list: string) => splitList(stored.get(list) ?? "").includes(source.topic.name);
    const has = (list: string) => splitList(now.get(list) ?? "").includes(name);
    const append = (list: string): Change => ({ name: list, operation: "append", value: name, listDefault: "" });
    const changes = [...stored]
      .filter(([key]) => key !== QUEUE_TOPICS && key !== QUEUE_PAUSED_TOPICS && !now.has(key))
      .map(([key, value]): Change => ({ name: key, operation: "set", value }));
    // Under a new name, nothing else links the group to the queue, and retention would delete its unfinished jobs.
    const isRenamed = name !== source.topic.name && progress.some((group) => group.groupId === groupId);
    const joins = (had(QUEUE_TOPICS) || isRenamed) && !has(QUEUE_TOPICS);
    // If the group still has the queue and a list of paused topics without it, an operator has resumed it.
    const pauses = had(QUEUE_PAUSED_TOPICS) && !has(QUEUE_PAUSED_TOPICS) && (joins || !now.has(QUEUE_PAUSED_TOPICS));
    if (joins) changes.push(append(QUEUE_TOPICS));
    if (pauses) changes.push(append(QUEUE_PAUSED_TOPICS));
    return changes.length === 0
      ? []
      : [{ kind: "alterGroupConfigs", groupId, replace: false, changes, keepsValues: true }];
  });
}
