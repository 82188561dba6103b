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
import { scheduleTopicOf } from "./topic-schedules.ts";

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
 * Returns the advice to restore a deleted topic beside the one that has its name now. For a queue, this needs no pause,
 * and copying the jobs from one topic to the other would run the finished ones again.
 */
export function restoreBesideCommand({ name: { timeMs }, image, topic }: FoundTopic): string {
  const target = scheduleTarget(topic.configs);
  const old = `${target ?? topic.name}-old`;
  const name = target === undefined ? old : scheduleTopicOf(old);
  const command = `run chronik restore --topic ${topic.name} --at ${timeText(timeMs)} --as ${name}`;
  if (!holdsJobs(image, topic)) return `to read its records, ${command}`;
  return `to finish its jobs, ${command}, and then ${workerAdvice(target ?? topic.name, old)}`;
}

/** Another group would have no progress, and would skip the retries, which name their group. */
export function workerAdvice(queue: string, name: string): string {
  return `run workers on ${name} with the group that they have on ${queue} (by default, group: "${queue}")`;
}
