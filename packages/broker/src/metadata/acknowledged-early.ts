/**
 * Tracks topics that have ever acknowledged records before they were on disk (`flush.messages`, ADR 19). Their replicas
 * are not trusted after a crash, even if the topic is strict again, because earlier records may still be unsynced.
 */

import { NO_LIMIT, TOPIC_CONFIGS } from "../config/index.ts";
import type { MetadataImage, TopicImage } from "./image.ts";
import { isMarkedByFlushMessages } from "./replay/flush-messages.ts";
import { followsOldRule } from "./replay/old-rules.ts";

/** Hidden configuration that marks such a topic. Clients can neither set nor see it. */
export const ACKNOWLEDGED_EARLY = "acknowledged.early";

const FLUSH_MESSAGES = "flush.messages";

type Level = Pick<MetadataImage, "featureLevel">;
type Configs = TopicImage["configs"];

export function hasAcknowledgedEarly(image: Level, configs: Configs): boolean {
  return configs.has(ACKNOWLEDGED_EARLY) || isMarkedByFlushMessages(image, configs);
}

/** Whether this `flush.messages` value syncs records before acknowledging them. */
export function isStrict(flushMessages: number): boolean {
  return flushMessages === 1 || flushMessages === NO_LIMIT;
}

/** Adds the marker to `configs` if needed. Call it whenever a topic's configurations are set. */
export function rememberEarlyAcks(image: Level, configs: Map<string, string>, before: Configs = new Map()): void {
  if (followsOldRule(image, "marksByFlushMessages")) return;
  if (hasAcknowledgedEarly(image, before) || acknowledgesEarly(configs)) configs.set(ACKNOWLEDGED_EARLY, "true");
}

function acknowledgesEarly(configs: Configs): boolean {
  const parsed = TOPIC_CONFIGS[FLUSH_MESSAGES].parse(configs.get(FLUSH_MESSAGES) ?? "1");
  return parsed.ok && !isStrict(parsed.value);
}

/** Migrates the topics to the explicit marker when the feature level is raised. */
export function withEarlyAcksRemembered(image: MetadataImage): MetadataImage["topics"] {
  let { topics } = image;
  for (const topic of image.topics.values()) {
    if (!hasAcknowledgedEarly(image, topic.configs)) continue;
    const configs = new Map(topic.configs).set(ACKNOWLEDGED_EARLY, "true");
    topics = topics.with(topic.topicId, { ...topic, configs });
  }
  return topics;
}
