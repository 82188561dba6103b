import {
  effectiveTopicConfig,
  NO_LIMIT,
  ownTopicConfig,
  STANDARD_TOPIC_CONFIG,
  type TopicConfig,
} from "../../config/index.ts";
import type { TopicImage } from "../../metadata/index.ts";
import {
  type InternalTopicOptions,
  isInternalTopic,
  isPrunedTopic,
  isStrict,
  isTiered,
  keepsOwnRecords,
  mayHaveCopiedDefaults,
  scheduleSource,
  scheduleTarget,
  topicDefaults,
} from "../../metadata/index.ts";
import type { PartitionConfig } from "./partition-host.ts";

/** The delete horizon is a timestamp plus this value, and must stay a safe integer. */
const DELETE_RETENTION_MS_MAX = 2 ** 52;

/** The fraction of the volume for one segment, unless `segment.bytes` is changed. */
export const SEGMENT_SHARE: number = 1 / 16;

/**
 * Derives a partition's configuration from the topic's overrides and the node's defaults.
 *
 * @param volumeBytes Size of the data directory's volume. Only whole segments are deleted, and the last one is not
 * compacted, so a segment that could fill the volume would leave retention and compaction nothing to free.
 */
export function partitionConfig(
  options: InternalTopicOptions,
  topic: TopicImage,
  volumeBytes = Number.POSITIVE_INFINITY,
): PartitionConfig {
  const config = effectiveTopicConfig(topicDefaults(topic, options), topic.configs);
  // Roll segments in time for max.compaction.lag.ms, since the active segment is not compacted.
  const segmentMs = config.cleanupPolicy.has("compact")
    ? Math.min(config.segmentMs, config.compaction.lagMsMax)
    : config.segmentMs;
  const deleteRetentionMs = Math.min(config.compaction.deleteRetentionMs, DELETE_RETENTION_MS_MAX);
  const key = ownTopicConfig("confluent.key.schema.validation", topic.configs) ?? false;
  const value = ownTopicConfig("confluent.value.schema.validation", topic.configs) ?? false;
  const isDefaultSize = config.segmentBytes === STANDARD_TOPIC_CONFIG.segmentBytes;
  const rollBytesMax = isDefaultSize ? Math.ceil(volumeBytes * SEGMENT_SHARE) : Number.POSITIVE_INFINITY;
  const isRestoring = topic.restore !== undefined;
  const isDeleted = topic.deleted !== undefined;
  const { mirror } = topic;
  // The source's log start applies instead, so that the copy never lacks a record that the source still has.
  const followsDeletions = mirror !== undefined && !keepsOwnRecords(topic);
  return {
    topic: config,
    isRestoring,
    ...(mirror && { isMirror: true, keepsRecords: !followsDeletions }),
    ...(isDeleted && { isDeleted }),
    localRetention: isTiered(topic.configs) && !isRestoring ? localRetention(config, topic) : undefined,
    minInsyncReplicas: config.minInsyncReplicas,
    maxMessageBytes: config.messageBytesMax,
    unsyncedRecordsMax: isInternalTopic(topic) || isStrict(config.flushMessages) ? 0 : config.flushMessages - 1,
    segmentBytes: config.segmentBytes,
    rollBytes: Math.min(config.segmentBytes, rollBytesMax),
    segmentMs,
    logAppendTime: config.messageTimestampType === "LogAppendTime",
    timestampAfterMaxMs: distance(config.messageTimestampAfterMaxMs),
    timestampBeforeMaxMs: distance(config.messageTimestampBeforeMaxMs),
    // A tiered topic that inherits the policy `compact` alone is neither compacted nor subject to retention.
    compaction:
      config.cleanupPolicy.has("compact") && !isPrunedTopic(topic) && !isTiered(topic.configs)
        ? { ...config.compaction, deleteRetentionMs }
        : null,
    // Records of internal topics stay valid until they are superseded, so retention does not apply.
    retention:
      isRestoring || isDeleted || followsDeletions || isInternalTopic(topic) || !config.cleanupPolicy.has("delete")
        ? null
        : { ageMs: limit(config.retentionMs), sizeBytes: limit(config.retentionBytes) },
    compression: config.compression,
    schemaIds: key || value ? { key, value } : undefined,
    scheduleTarget: scheduleTarget(topic.configs),
    scheduleSource: scheduleSource(topic.configs),
    hasOnlyDefaults: topic.configs.size === 0 && !mayHaveCopiedDefaults(topic),
  };
}

function localRetention(config: Required<TopicConfig>, { configs }: TopicImage): PartitionConfig["localRetention"] {
  if (ownTopicConfig("remote.log.copy.disable", configs) === true) return null;
  // The total retention applies anyway.
  return { ageMs: limit(config.localRetentionMs), sizeBytes: limit(config.localRetentionBytes) };
}

function limit(value: number): number {
  return value < 0 ? Number.POSITIVE_INFINITY : distance(value);
}

function distance(value: number): number {
  return value === NO_LIMIT ? Number.POSITIVE_INFINITY : value;
}
