/**
 * Tracks topics that have ever acknowledged records before they were on disk (`flush.messages`, ADR 19). Their replicas
 * are not trusted after a crash, even if the topic is strict again, because earlier records may still be unsynced.
 */
import { NO_LIMIT, TOPIC_CONFIGS } from "../config/index.ts";
import { LEVELS } from "./feature-level.ts";
import type { MetadataImage, TopicImage } from "./image.ts";

/** Hidden configuration that marks such a topic. Clients can neither set nor see it. */
export const ACKNOWLEDGED_EARLY = "acknowledged.early";

const FLUSH_MESSAGES = "flush.messages";

type Level = Pick<MetadataImage, "featureLevel">;
type Configs = TopicImage["configs"];

export function hasAcknowledgedEarly({ featureLevel }: Level, configs: Configs): boolean {
  return configs.has(ACKNOWLEDGED_EARLY) || (featureLevel < LEVELS.kafkaConfigs && configs.has(FLUSH_MESSAGES));
}

/** Whether this `flush.messages` value syncs records before acknowledging them. */
export function isStrict(flushMessages: number): boolean {
  return flushMessages === 1 || flushMessages === NO_LIMIT;
}

/** Adds the marker to `configs` if needed. Call it whenever a topic's configurations are set. */
export function rememberEarlyAcks(image: Level, configs: Map<string, string>, before: Configs = new Map()): void {
  if (image.featureLevel < LEVELS.kafkaConfigs) return;
  if (hasAcknowledgedEarly(image, before) || acknowledgesEarly(configs)) configs.set(ACKNOWLEDGED_EARLY, "true");
}

function acknowledgesEarly(configs: Configs): boolean {
  const parsed = TOPIC_CONFIGS[FLUSH_MESSAGES].parse(configs.get(FLUSH_MESSAGES) ?? "1");
  return parsed.ok && !isStrict(parsed.value);
}

/**
 * Below feature level `kafkaConfigs`, the presence of `flush.messages` is the marker, so it is set to 1 instead of
 * being deleted. At those levels the maximum value (Kafka's default) did not yet mean 1.
 */
export function keepFlushMessages(before: Configs, configs: Map<string, string>): void {
  if (before.has(FLUSH_MESSAGES) && !configs.has(FLUSH_MESSAGES)) configs.set(FLUSH_MESSAGES, "1");
}

/** Migrates the topics to the explicit marker when that level is reached. */
export function withEarlyAcksRemembered(image: MetadataImage): MetadataImage["topics"] {
  let { topics } = image;
  for (const topic of image.topics.values()) {
    if (!hasAcknowledgedEarly(image, topic.configs)) continue;
    const configs = new Map(topic.configs).set(ACKNOWLEDGED_EARLY, "true");
    topics = topics.with(topic.topicId, { ...topic, configs });
  }
  return topics;
}
