import type { BrokerOptions, TopicConfig } from "../config/index.ts";
import { shareGroupOptions } from "../config/index.ts";
import type { TopicImage } from "./image.ts";

/** The topic that holds committed offsets and group metadata. */
export const OFFSETS_TOPIC = "__consumer_offsets";

/** The topic that holds transaction state. */
export const TRANSACTIONS_TOPIC = "__transaction_state";

/** The topic that holds the delivery state of share groups. */
export const SHARE_STATE_TOPIC = "__share_group_state";

/** Kafka's name for the metadata log, which is not a topic. Clients cannot create a topic of this name. */
export const METADATA_TOPIC = "__cluster_metadata";

/** The topic of the schema registry. Not internal: an external registry may own it, and clients may mirror it. */
export const SCHEMAS_TOPIC = "_schemas";

const COORDINATOR_TOPICS: ReadonlySet<string> = new Set([OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARE_STATE_TOPIC]);

/** Kafka's default of `max.message.bytes`. A snapshot of a share partition must fit, whatever the node's default is. */
const SHARE_STATE_BATCH_BYTES = 1_048_588;

type Topic = Pick<TopicImage, "name" | "internal">;

/**
 * Whether a coordinator owns the topic. Clients may read it but not write to it. Excludes a topic named
 * {@link TRANSACTIONS_TOPIC} or {@link SHARE_STATE_TOPIC} that a client created before the name was reserved.
 */
export function isInternalTopic({ name, internal }: Topic): boolean {
  return name === OFFSETS_TOPIC || internal === true;
}

/**
 * Whether coordinators create a topic of this name on demand. Clients can create it in advance, but not write to it. A
 * topic that had the name before it was reserved can still be read and deleted, and keeps its own retention.
 */
export function isCoordinatorTopic(name: string): boolean {
  return COORDINATOR_TOPICS.has(name);
}

/** Whether the topic holds the state of a coordinator or of a schema registry. */
export function isProtectedByDefault(topic: Topic): boolean {
  return isInternalTopic(topic) || topic.name === SCHEMAS_TOPIC;
}

/** The retention settings that a topic has instead of the node's defaults. Empty for a user's topic. */
export function builtInRetention(topic: Topic): ReadonlyMap<string, string> {
  if (!isProtectedByDefault(topic)) return new Map();
  const configs = new Map(Object.entries({ "retention.ms": "-1", "retention.bytes": "-1" }));
  return isInternalTopic(topic) ? configs.set("cleanup.policy", isPrunedTopic(topic) ? "delete" : "compact") : configs;
}

/** Whether the topic's coordinator deletes the superseded records itself. Compaction would lose some that it needs. */
export function isPrunedTopic(topic: Topic): boolean {
  return topic.name === SHARE_STATE_TOPIC && isInternalTopic(topic);
}

/** The defaults for a topic. Internal topics are compacted, unless their coordinator prunes them. */
export function topicDefaults(topic: Topic, options: InternalTopicOptions): TopicConfig {
  const { topicDefaults: defaults } = options;
  if (topic.name === SCHEMAS_TOPIC) return { ...defaults, retentionMs: -1, retentionBytes: -1 };
  if (!isInternalTopic(topic)) return defaults;
  if (isPrunedTopic(topic)) {
    return {
      ...defaults,
      segmentBytes: segmentBytes(topic, options),
      cleanupPolicy: new Set(["delete"]),
      retentionMs: -1,
      messageBytesMax: Math.max(defaults.messageBytesMax, SHARE_STATE_BATCH_BYTES),
    };
  }
  const compacted = { ...defaults, segmentBytes: segmentBytes(topic, options), cleanupPolicy: new Set(["compact"]) };
  if (topic.name === OFFSETS_TOPIC) return compacted as TopicConfig;
  return { ...compacted, compression: { ...defaults.compression, type: "uncompressed" } } as TopicConfig;
}

/** The overrides to show to clients. As in Kafka, an internal topic shows its built-in settings as overrides. */
export function shownTopicConfigs(
  topic: Pick<TopicImage, "name" | "internal" | "configs">,
  options: SegmentOptions,
): ReadonlyMap<string, string> {
  if (topic.name === SCHEMAS_TOPIC) return new Map([...builtInRetention(topic), ...topic.configs]);
  if (!isInternalTopic(topic)) return topic.configs;
  const own = {
    ...(isPrunedTopic(topic) ? { "cleanup.policy": "delete", "retention.ms": "-1" } : { "cleanup.policy": "compact" }),
    "compression.type": topic.name === TRANSACTIONS_TOPIC ? "uncompressed" : "producer",
    "segment.bytes": String(segmentBytes(topic, options)),
  };
  return new Map([...Object.entries(own), ...topic.configs]);
}

function segmentBytes({ name }: Topic, options: SegmentOptions): number {
  if (name === OFFSETS_TOPIC) return options.offsetsTopicSegmentBytes;
  return (name === TRANSACTIONS_TOPIC ? options.transactions : shareGroupOptions(options)).topicSegmentBytes;
}

interface SegmentOptions extends Pick<BrokerOptions, "offsetsTopicSegmentBytes" | "shareGroups"> {
  readonly transactions: Pick<BrokerOptions["transactions"], "topicSegmentBytes">;
}

/** The options that determine topic defaults, including those of internal topics. */
export type InternalTopicOptions = SegmentOptions & Pick<BrokerOptions, "topicDefaults">;
