/**
 * Names the copies through which deleted topics return to a queue that a client has re-created (ADR 72). The command
 * restores each copy, merges it into the re-created topic, and deletes it.
 */
import { deletedTopicsByName, scheduleTarget, topicNamed } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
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
export function* findCopyToMerge(node: BackupNode, { name: { timeMs }, topic }: FoundTopic): Task<Companion | null> {
  const target = scheduleTarget(topic.configs);
  const own = `${target ?? topic.name}.restored-${topic.topicId.slice(0, ID_LENGTH)}`;
  // No topic has the name of this copy's target, so the copy delivers no jobs while it is being read.
  const name = target === undefined ? own : scheduleTopicOf(own);
  const copy = { topic: topic.name, name, atMs: timeMs };
  const image = node.host.image();
  if (topicNamed(image, name) !== undefined) return copy;
  if (deletedTopicsByName(image).has(name)) return null;
  const { finals } = yield* readFinalPoints(node.retryingBucket, yield* listThroughHead(node), name);
  return finals.length > 0 ? null : copy;
}
