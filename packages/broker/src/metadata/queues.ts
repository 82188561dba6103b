/** Derives from configurations which topics are job queues, and which share groups work on them (ADR 58). */
import { defaultDeadLetterTopic, QUEUE_ENABLE, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { ownGroupConfig, ownTopicConfig } from "../config/index.ts";
import { type MetadataImage, type TopicImage, topicNamed } from "./image.ts";
import { scheduleSource } from "./schedule-topics.ts";

export interface QueueGroup {
  readonly groupId: string;
  /**
   * When the group counts before it has read the topic.
   *
   * - `declared`: always.
   * - `default`: if no other group counts. Only names link it to the topic, so the workers may use another group.
   * - `possible`: never. It is configured like a worker's group, but nothing links it to the topic.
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
  readonly unlisted: Set<string>;
}

const indexes = new WeakMap<MetadataImage["groupConfigs"], GroupIndex>();

/** Returns no groups unless the topic is a queue. */
export function queueGroups(image: MetadataImage, topic: TopicImage): QueueGroup[] {
  const { name, configs } = topic;
  const isEnabled = ownTopicConfig(QUEUE_ENABLE, configs);
  if (isEnabled === false) return [];
  const { earlier, earlierByDeadLetterTopic, unlisted } = indexOf(image);
  // The list of a group says nothing about a topic that only clients of an earlier release have used.
  const undeclared = isEnabled ? unlisted : earlier;
  const roles = new Map<string, QueueGroup["role"]>();
  if (earlier.has(name) || (isEnabled && !isExcluded(image, name))) roles.set(name, "default");
  const deadLetterTopic = topicNamed(image, defaultDeadLetterTopic(name));
  for (const groupId of (deadLetterTopic && earlierByDeadLetterTopic.get(deadLetterTopic.name)) ?? []) {
    if (undeclared.has(groupId)) roles.set(groupId, "default");
  }
  for (const groupId of listingGroups(image, topic)) roles.set(groupId, "declared");
  if (roles.size === 0 && !isEnabled && !hasOwnScheduleTopic(topic)) return [];
  for (const groupId of undeclared) if (!roles.has(groupId)) roles.set(groupId, "possible");
  return Array.from(roles, ([groupId, role]) => ({ groupId, role }));
}

/** Returns whether the queue's defaults apply to the group. A queue of an earlier release keeps its behavior. */
export function hasQueueDefaults(image: MetadataImage, topic: TopicImage, groupId: string): boolean {
  const isEnabled = ownTopicConfig(QUEUE_ENABLE, topic.configs);
  if (isEnabled === true && groupId === topic.name && !isExcluded(image, groupId)) return true;
  return isEnabled !== false && listingGroups(image, topic).includes(groupId);
}

/** Whether the group has an empty list. */
function isExcluded({ groupConfigs }: MetadataImage, groupId: string): boolean {
  return groupConfigs.get(groupId)?.configs.get(QUEUE_TOPICS)?.trim() === "";
}

/** A topic must agree, or one group could keep the records of every topic that it lists. */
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
    unlisted: new Set(),
  };
  for (const { groupId, configs } of groupConfigs.values()) {
    const topics = ownGroupConfig(QUEUE_TOPICS, configs);
    for (const topic of topics ?? []) index.listing.getOrInsert(topic, []).push(groupId);
    if (topics?.length !== 0 && configs.has("share.auto.offset.reset")) {
      index.earlier.add(groupId);
      if (topics === undefined) index.unlisted.add(groupId);
      const deadLetterTopic = ownGroupConfig("errors.deadletterqueue.topic.name", configs);
      if (deadLetterTopic) index.earlierByDeadLetterTopic.getOrInsert(deadLetterTopic, []).push(groupId);
    }
  }
  indexes.set(groupConfigs, index);
  return index;
}
