/**
 * Names the copies through which deleted topics return to a queue that a client has re-created. The command
 * restores each copy, merges it into the re-created topic, and deletes it.
 */
import { deletedTopicsByName, scheduleTarget, type TopicImage, topicNamed } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { timeText } from "../bucket/catalog.ts";
import type { Companion } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { readFinalPoints } from "./deleted-topics.ts";
import { type FoundTopic, listThroughHead } from "./find-topic.ts";
import { scheduleTopicOf } from "./topic-schedules.ts";

const ID_LENGTH = 8;

/**
 * Returns null if the topic has been merged already, which the deletion of its copy shows. The backup keeps that
 * deletion for longer than the topic's own.
 */
export function* findCopyToMerge(node: BackupNode, found: FoundTopic): Task<Companion | null> {
  const { topic } = found;
  const name = copyNameOf(topic);
  const copy = { topic: topic.name, name, atMs: found.name.timeMs, deletedAtMs: deletionTimeOf(found) };
  const image = node.host.image();
  if (topicNamed(image, name) !== undefined) return copy;
  if (deletedTopicsByName(image).has(name)) return null;
  const { finals } = yield* readFinalPoints(node.retryingBucket, yield* listThroughHead(node), name);
  return finals.length > 0 ? null : copy;
}

/**
 * Explains how to recover the jobs of a queue whose copy was deleted. The deletion does not prove that all of them were
 * merged: an operator may have deleted the copy of an interrupted merge, or merged an earlier state with `--at`.
 */
export function deletedCopyAdvice(found: FoundTopic): string {
  const { topic } = found;
  const timeMs = deletionTimeOf(found);
  return (
    `its copy ${copyNameOf(topic)} was deleted, which marks the end of a merge. If jobs are missing, because the copy ` +
    "was deleted by hand or the merge had an earlier --at, restore them to a separate queue, which will also have the " +
    `jobs that were merged: chronik restore --topic ${topic.name} --at ${timeText(timeMs)} --as ${topic.name}-recovered`
  );
}

/** Returns the time of the restored state if the backup has no final point of the topic. */
function deletionTimeOf({ name, topic, finals }: FoundTopic): number {
  return (finals.find(({ topicId }) => topicId === topic.topicId) ?? name).timeMs;
}

function copyNameOf(topic: TopicImage): string {
  const target = scheduleTarget(topic.configs);
  const own = `${target ?? topic.name}.restored-${topic.topicId.slice(0, ID_LENGTH)}`;
  // No topic has the name of this copy's target, so the copy delivers no jobs while it is being read.
  return target === undefined ? own : scheduleTopicOf(own);
}
