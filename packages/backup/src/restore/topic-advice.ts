/** Tells the operator what to do if a client has re-created a deleted topic. */
import { type MetadataImage, queueGroups, scheduleTarget, type TopicImage, topicNamed } from "@chronik/broker/internal";
import type { RestoreTopicRequest } from "../messages.ts";

export function holdsJobs(image: MetadataImage, topic: TopicImage): boolean {
  return scheduleTarget(topic.configs) !== undefined || queueGroups(image, topic).length > 0;
}

/** A running producer re-creates a deleted topic at once, so the topic in the way may have acknowledged records. */
export function nameInUse(current: MetadataImage, { topic, name }: RestoreTopicRequest): string {
  if (name !== topic) return `topic ${name} exists; choose another name for --as`;
  const target = scheduleTarget(topicNamed(current, name)?.configs ?? new Map());
  if (target !== undefined) {
    return `topic ${name} exists; if a client has re-created it, run chronik restore --topic ${target}`;
  }
  return (
    `topic ${name} exists; restore it under another name with --as. If a client has re-created it, do not delete it ` +
    "before you have saved its new records: stop the clients, run chronik backup now, and then " +
    `chronik restore --topic ${name} --as ${name}-new`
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
    `producers of ${queue} do not see the jobs of ${name}, and ${name} does not list the earlier dead letters`,
  ];
}
