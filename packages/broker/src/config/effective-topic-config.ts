import { type ConfigDefinition, NO_LIMIT } from "./config-definition.ts";
import { ConfigError } from "./config-error.ts";
import { TOPIC_CONFIGS, type TopicConfig } from "./topic-configs.ts";

/** The built-in defaults, used if neither the topic nor the node sets a value. */
export const STANDARD_TOPIC_CONFIG: Required<TopicConfig> = {
  minInsyncReplicas: standard("min.insync.replicas"),
  segmentBytes: standard("segment.bytes"),
  segmentMs: standard("segment.ms"),
  messageBytesMax: standard("max.message.bytes"),
  flushMessages: standard("flush.messages"),
  messageTimestampType: standard("message.timestamp.type"),
  messageTimestampAfterMaxMs: standard("message.timestamp.after.max.ms"),
  messageTimestampBeforeMaxMs: standard("message.timestamp.before.max.ms"),
  retentionMs: standard("retention.ms"),
  retentionBytes: standard("retention.bytes"),
  localRetentionMs: standard("local.retention.ms"),
  localRetentionBytes: standard("local.retention.bytes"),
  cleanupPolicy: standard("cleanup.policy"),
  compaction: {
    dirtyRatioMin: standard("min.cleanable.dirty.ratio"),
    lagMsMin: standard("min.compaction.lag.ms"),
    lagMsMax: standard("max.compaction.lag.ms"),
    deleteRetentionMs: standard("delete.retention.ms"),
  },
  compression: {
    type: standard("compression.type"),
    gzipLevel: standard("compression.gzip.level"),
    zstdLevel: standard("compression.zstd.level"),
  },
};

function standard<Name extends keyof Table>(name: Name): ValueOf<Name> {
  return ownTopicConfig(name, new Map([[name, TOPIC_CONFIGS[name].default]]))!;
}

type Table = typeof TOPIC_CONFIGS;
type ValueOf<Name extends keyof Table> = Table[Name] extends ConfigDefinition<infer Value> ? Value : never;

/**
 * Returns a topic's effective configuration: the node's defaults with the topic's overrides applied.
 *
 * `overrides` come from the metadata image, so they have passed `validateTopicConfigs`. Unknown names, which a newer
 * node may have accepted, are ignored.
 *
 * @throws ConfigError if a validated value does not parse, which means that the image is corrupt.
 */
export function effectiveTopicConfig(nodeDefaults: TopicConfig, overrides: ReadonlyMap<string, string>): TopicConfig {
  if (overrides.size === 0) return nodeDefaults;
  const timestampDistance = formerTimestampDistance(overrides);
  const compression = nodeDefaults.compression ?? STANDARD_TOPIC_CONFIG.compression;
  return {
    minInsyncReplicas: ownTopicConfig("min.insync.replicas", overrides) ?? nodeDefaults.minInsyncReplicas,
    segmentBytes: ownTopicConfig("segment.bytes", overrides) ?? nodeDefaults.segmentBytes,
    segmentMs: ownTopicConfig("segment.ms", overrides) ?? nodeDefaults.segmentMs,
    messageBytesMax: ownTopicConfig("max.message.bytes", overrides) ?? nodeDefaults.messageBytesMax,
    flushMessages: ownTopicConfig("flush.messages", overrides) ?? nodeDefaults.flushMessages,
    retentionMs: ownTopicConfig("retention.ms", overrides) ?? nodeDefaults.retentionMs,
    retentionBytes: ownTopicConfig("retention.bytes", overrides) ?? nodeDefaults.retentionBytes,
    localRetentionMs: ownTopicConfig("local.retention.ms", overrides) ?? nodeDefaults.localRetentionMs ?? -2,
    localRetentionBytes: ownTopicConfig("local.retention.bytes", overrides) ?? nodeDefaults.localRetentionBytes ?? -2,
    messageTimestampType: ownTopicConfig("message.timestamp.type", overrides) ?? nodeDefaults.messageTimestampType,
    messageTimestampAfterMaxMs:
      ownTopicConfig("message.timestamp.after.max.ms", overrides) ??
      timestampDistance ??
      nodeDefaults.messageTimestampAfterMaxMs ??
      STANDARD_TOPIC_CONFIG.messageTimestampAfterMaxMs,
    messageTimestampBeforeMaxMs:
      ownTopicConfig("message.timestamp.before.max.ms", overrides) ??
      timestampDistance ??
      nodeDefaults.messageTimestampBeforeMaxMs ??
      STANDARD_TOPIC_CONFIG.messageTimestampBeforeMaxMs,
    cleanupPolicy: ownTopicConfig("cleanup.policy", overrides) ?? nodeDefaults.cleanupPolicy,
    compaction: {
      dirtyRatioMin: ownTopicConfig("min.cleanable.dirty.ratio", overrides) ?? nodeDefaults.compaction.dirtyRatioMin,
      lagMsMin: ownTopicConfig("min.compaction.lag.ms", overrides) ?? nodeDefaults.compaction.lagMsMin,
      lagMsMax: ownTopicConfig("max.compaction.lag.ms", overrides) ?? nodeDefaults.compaction.lagMsMax,
      deleteRetentionMs: ownTopicConfig("delete.retention.ms", overrides) ?? nodeDefaults.compaction.deleteRetentionMs,
    },
    compression: {
      type: ownTopicConfig("compression.type", overrides) ?? compression.type,
      gzipLevel: ownTopicConfig("compression.gzip.level", overrides) ?? compression.gzipLevel,
      zstdLevel: ownTopicConfig("compression.zstd.level", overrides) ?? compression.zstdLevel,
    },
  };
}

/** Kafka 3's single limit for both directions. Its default, no limit, counts as unset. */
function formerTimestampDistance(overrides: ReadonlyMap<string, string>): number | undefined {
  const distance = ownTopicConfig("message.timestamp.difference.max.ms", overrides);
  return distance === NO_LIMIT ? undefined : distance;
}

/** Returns the topic's override, or undefined if it has none. Throws like {@link effectiveTopicConfig}. */
export function ownTopicConfig<Name extends keyof Table>(
  name: Name,
  overrides: ReadonlyMap<string, string>,
): ValueOf<Name> | undefined {
  const text = overrides.get(name);
  if (text === undefined) return undefined;
  const parsed = TOPIC_CONFIGS[name].parse(text);
  if (!parsed.ok) throw new ConfigError(`the metadata contains ${name}=${text}, which ${parsed.problem}`);
  return parsed.value as ValueOf<Name>;
}
