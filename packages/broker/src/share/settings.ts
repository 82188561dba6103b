import { defaultDeadLetterTopic } from "@chronik/kafka-protocol/internal";
import { type BrokerOptions, ownGroupConfig, type ShareGroupSettings, shareGroupSettings } from "../config/index.ts";
import { hasQueueDefaults, type MetadataImage } from "../metadata/index.ts";
import type { SharePartitionKey } from "./ports.ts";

/** A share group, and optionally one of its topics. */
export type SettingsKey = Pick<SharePartitionKey, "groupId"> & Partial<Pick<SharePartitionKey, "topicId">>;

const NO_CONFIGS: ReadonlyMap<string, string> = new Map();

/**
 * Returns the settings of a group for a topic. On a queue, what the group does not set has a default that loses no job:
 * it starts at the first record, skips aborted ones, and keeps failed records as dead letters.
 */
export function settingsFor(
  image: MetadataImage,
  node: Pick<BrokerOptions, "nodeConfigs" | "shareGroups">,
  { groupId, topicId }: SettingsKey,
): ShareGroupSettings {
  const configs = image.groupConfigs.get(groupId)?.configs ?? NO_CONFIGS;
  const settings = shareGroupSettings(configs, node);
  const topic = topicId === undefined ? undefined : image.topics.get(topicId);
  if (topic === undefined || !hasQueueDefaults(image, topic, groupId)) return settings;
  const name = ownGroupConfig("errors.deadletterqueue.topic.name", configs) ?? defaultDeadLetterTopic(topic.name);
  const copiesRecord = ownGroupConfig("errors.deadletterqueue.copy.record.enable", configs) ?? true;
  const copiesHeaders = ownGroupConfig("errors.deadletterqueue.copy.headers.enable", configs) ?? true;
  return {
    ...settings,
    offsetReset: ownGroupConfig("share.auto.offset.reset", configs) ?? "earliest",
    isReadCommitted: ownGroupConfig("share.isolation.level", configs) !== "read_uncommitted",
    deadLetters: name === "" ? null : { topic: name, copiesRecord, copiesHeaders },
  };
}
