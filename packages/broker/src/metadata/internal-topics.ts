import type { BrokerOptions } from "../config/broker-options.ts";
import type { TopicConfig } from "../config/topic-configs.ts";
import { LEVELS } from "./feature-level.ts";
import type { MetadataImage, TopicImage } from "./image.ts";

/** The topic that holds committed offsets and group metadata. */
export const OFFSETS_TOPIC = "__consumer_offsets";

/** The topic that holds transaction state. */
export const TRANSACTIONS_TOPIC = "__transaction_state";

/** Kafka coordinator topics that Chronik does not use. */
const RESERVED_TOPICS: readonly string[] = ["__share_group_state"];

type Topic = Pick<TopicImage, "name" | "internal">;

/**
 * Whether a coordinator owns the topic. Clients may read it but not change or delete it. Excludes a topic named
 * {@link TRANSACTIONS_TOPIC} that a client created before the name was reserved.
 */
export function isInternalTopic({ name, internal }: Topic): boolean {
  return name === OFFSETS_TOPIC || internal === true;
}

/** Whether coordinators create a topic of this name on demand. */
export function isInternalName(name: string): boolean {
  return name === OFFSETS_TOPIC || name === TRANSACTIONS_TOPIC;
}

/**
 * Whether the name is reserved, so that clients can neither create nor write to the topic. An older client-created
 * topic of that name can still be read and deleted, and keeps its own retention.
 */
export function isCoordinatorTopic(name: string): boolean {
  return isInternalName(name) || RESERVED_TOPICS.includes(name);
}

/** Whether the feature level allows creating this internal topic. */
export function canBeCreated(name: string, { featureLevel }: Pick<MetadataImage, "featureLevel">): boolean {
  return name === OFFSETS_TOPIC || (name === TRANSACTIONS_TOPIC && featureLevel >= LEVELS.transactions);
}

/** The defaults for a topic. Internal topics are compacted, since only the last record per key matters. */
export function topicDefaults(topic: Topic, options: InternalTopicOptions): TopicConfig {
  const { topicDefaults: defaults } = options;
  if (!isInternalTopic(topic)) return defaults;
  const compacted = { ...defaults, segmentBytes: segmentBytes(topic, options), cleanupPolicy: new Set(["compact"]) };
  if (topic.name === OFFSETS_TOPIC) return compacted as TopicConfig;
  return { ...compacted, compression: { ...defaults.compression, type: "uncompressed" } } as TopicConfig;
}

/** The overrides to show to clients. As in Kafka, an internal topic shows its built-in settings as overrides. */
export function shownTopicConfigs(
  topic: Pick<TopicImage, "name" | "internal" | "configs">,
  options: SegmentOptions,
): ReadonlyMap<string, string> {
  if (!isInternalTopic(topic)) return topic.configs;
  const own = {
    "cleanup.policy": "compact",
    "compression.type": topic.name === OFFSETS_TOPIC ? "producer" : "uncompressed",
    "segment.bytes": String(segmentBytes(topic, options)),
  };
  return new Map([...Object.entries(own), ...topic.configs]);
}

function segmentBytes({ name }: Topic, { offsetsTopicSegmentBytes, transactions }: SegmentOptions): number {
  return name === OFFSETS_TOPIC ? offsetsTopicSegmentBytes : transactions.topicSegmentBytes;
}

interface SegmentOptions extends Pick<BrokerOptions, "offsetsTopicSegmentBytes"> {
  readonly transactions: Pick<BrokerOptions["transactions"], "topicSegmentBytes">;
}

/** The options that determine topic defaults, including those of internal topics. */
export type InternalTopicOptions = SegmentOptions & Pick<BrokerOptions, "topicDefaults">;
