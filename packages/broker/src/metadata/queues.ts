/** Derives from configurations which topics are job queues, and which share groups work on them (ADR 58). */
import { defaultDeadLetterTopic, QUEUE_ENABLE, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { ownGroupConfig, ownTopicConfig } from "../config/index.ts";
import type { MetadataImage, TopicImage } from "./image.ts";
import { scheduleSource } from "./schedule-topics.ts";

export interface QueueGroup {
  readonly groupId: string;
  /**
   * When the group counts before it has read the topic.
   *
   * - `declared`: always.
   * - `default`: if no other group counts. It is named after the topic, but the workers may use another group.
   * - `possible`: never. It is configured like a worker's group, but its configuration names no topic.
   */
  readonly role: "declared" | "default" | "possible";
}

interface GroupIndex {
  /** The groups that list a topic. */
  readonly listing: Map<string, string[]>;
  /** The groups that a worker or `setup()` of an earlier release has configured, and those by dead-letter topic. */
  readonly earlier: Set<string>;
  readonly earlierByDeadLetterTopic: Map<string, string[]>;
  /** The earlier groups that list no topic. */
  readonly unlisted: string[];
  /** The groups with an empty list. */
  readonly excluded: Set<string>;
}

const indexes = new WeakMap<MetadataImage["groupConfigs"], GroupIndex>();

/** Returns no groups unless the topic is a queue. */
export function queueGroups(image: MetadataImage, topic: TopicImage): QueueGroup[] {
  const { name, configs } = topic;
  const isEnabled = ownTopicConfig(QUEUE_ENABLE, configs);
  if (isEnabled === false) return [];
  const { earlier, earlierByDeadLetterTopic, unlisted, excluded } = indexOf(image);
  const roles = new Map<string, QueueGroup["role"]>();
  if (earlier.has(name) || (isEnabled && !excluded.has(name))) roles.set(name, "default");
  for (const groupId of earlierByDeadLetterTopic.get(defaultDeadLetterTopic(name)) ?? []) {
    if (groupId !== name) roles.set(groupId, "declared");
  }
  for (const groupId of listingGroups(image, topic)) roles.set(groupId, "declared");
  if (roles.size === 0 && !isEnabled && !hasOwnScheduleTopic(topic)) return [];
  for (const groupId of unlisted) if (!roles.has(groupId)) roles.set(groupId, "possible");
  return Array.from(roles, ([groupId, role]) => ({ groupId, role }));
}

/** Returns whether the queue's defaults apply to the group. A queue of an earlier release keeps its behavior. */
export function hasQueueDefaults(image: MetadataImage, topic: TopicImage, groupId: string): boolean {
  const isEnabled = ownTopicConfig(QUEUE_ENABLE, topic.configs);
  if (isEnabled === false || indexOf(image).excluded.has(groupId)) return false;
  return (isEnabled === true && groupId === topic.name) || listingGroups(image, topic).includes(groupId);
}

/** A topic must agree, or a client that may configure any group could keep the records of every topic. */
function listingGroups(image: MetadataImage, topic: TopicImage): readonly string[] {
  const groups = indexOf(image).listing.get(topic.name) ?? [];
  if (ownTopicConfig(QUEUE_ENABLE, topic.configs) || hasOwnScheduleTopic(topic)) return groups;
  return groups.filter((groupId) => groupId === topic.name);
}

/** `setup()` creates this link. */
function hasOwnScheduleTopic({ name, configs }: TopicImage): boolean {
  return scheduleSource(configs) === `${name}.scheduled`;
}

function indexOf({ groupConfigs }: MetadataImage): GroupIndex {
  const known = indexes.get(groupConfigs);
  if (known !== undefined) return known;
  const index: GroupIndex = {
    listing: new Map(),
    earlier: new Set(),
    earlierByDeadLetterTopic: new Map(),
    unlisted: [],
    excluded: new Set(),
  };
  for (const { groupId, configs } of groupConfigs.values()) {
    const topics = ownGroupConfig(QUEUE_TOPICS, configs);
    for (const topic of topics ?? []) addTo(index.listing, topic, groupId);
    if (topics?.length === 0) index.excluded.add(groupId);
    else if (configs.has("share.auto.offset.reset")) {
      index.earlier.add(groupId);
      if (topics !== undefined) continue;
      index.unlisted.push(groupId);
      const deadLetterTopic = ownGroupConfig("errors.deadletterqueue.topic.name", configs);
      if (deadLetterTopic) addTo(index.earlierByDeadLetterTopic, deadLetterTopic, groupId);
    }
  }
  indexes.set(groupConfigs, index);
  return index;
}

function addTo(lists: Map<string, string[]>, key: string, value: string): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
