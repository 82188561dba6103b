/** Tells the operator what to do if a client has re-created a deleted topic. */
import {
  type MetadataImage,
  queueGroups,
  scheduleSource,
  scheduleTarget,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { timeText } from "../bucket/catalog.ts";
import type { RestoreTopicRequest } from "../messages.ts";
import type { FoundTopic } from "./find-topic.ts";

const QUEUE_GUIDE = "docs/operations/restore-a-queue.md";

export function holdsJobs(image: MetadataImage, topic: TopicImage): boolean {
  return scheduleTarget(topic.configs) !== undefined || queueGroups(image, topic).length > 0;
}

/** A running producer re-creates a deleted topic at once, so the topic in the way may have acknowledged records. */
export function nameInUse(current: MetadataImage, { topic, name }: RestoreTopicRequest): string {
  if (name !== topic) return `topic ${name} exists; choose another name for --as`;
  const source = scheduleSource(topicNamed(current, name)?.configs ?? new Map());
  if (source !== undefined && topicNamed(current, source) === undefined) {
    return `topic ${name} exists, but its schedule topic does not; run chronik restore --topic ${source}`;
  }
  return (
    `topic ${name} exists; restore it under another name with --as. If a client has re-created it, do not delete it ` +
    "before you have saved its new records: stop the clients, run chronik backup now, and then " +
    `chronik restore --topic ${name} --as ${name}-new`
  );
}

/**
 * Returns the advice for a deleted topic whose name a new topic has taken.
 *
 * Jobs need their own name back. Under another one, producers would not find, cancel or deduplicate them, and the queue
 * would keep the partitions and settings with which a client has re-created it.
 */
export function recreatedAdvice({ name: { timeMs }, image, topic }: FoundTopic): string {
  const command = `run chronik restore --topic ${topic.name} --at ${timeText(timeMs)}`;
  if (!holdsJobs(image, topic)) return `to read its records, ${command} --as ${topic.name}-old`;
  return (
    `to keep the jobs of both, see ${QUEUE_GUIDE}. You stop the producers and workers, delete the re-created topics, ` +
    `${command}, and then restore the re-created topics under another name`
  );
}

/**
 * Returns the warnings for a queue that is restored under another name. Another group would have no progress, and would
 * skip the retries, which name their group.
 */
export function renamedQueueWarnings(queue: string, name: string): string[] {
  return [
    `run workers on ${name} with the group that they have on ${queue} (by default, group: "${queue}"); any other ` +
      "group runs the finished jobs again",
    `producers of ${queue} do not see the jobs of ${name}, and ${name} does not list the earlier dead letters; ` +
      `see ${QUEUE_GUIDE}`,
  ];
}
