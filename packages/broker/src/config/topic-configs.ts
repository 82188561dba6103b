import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import { TIERING_CONFIGS } from "./backup-configs.ts";
import { type CleanupPolicy, cleanupPolicyConfig } from "./cleanup-policy.ts";
import type { CompactionConfig } from "./compaction-config.ts";
import {
  booleanConfig,
  type ConfigDefinition,
  type ConfigValue,
  choiceConfig,
  doubleConfig,
  intConfig,
  limitConfig,
  longConfig,
} from "./config-definition.ts";
import { FORMER_TOPIC_CONFIGS, KEPT_TOPIC_CONFIGS } from "./kept-topic-configs.ts";
import { QUEUE_TOPIC_CONFIGS } from "./queue-configs.ts";
import { SCHEDULE_CONFIGS } from "./schedule-configs.ts";
import { SCHEMA_VALIDATION_CONFIGS } from "./schema-validation-configs.ts";
import { THROTTLED_REPLICAS_CONFIGS } from "./throttle-configs.ts";

/** 1 to 9, and −1 for the library's default. */
const gzipLevelConfig: ConfigDefinition<number, string> = {
  type: "int",
  default: "-1",
  doc: "The compression level to use if compression.type is gzip: 1 to 9, or -1 for the gzip default.",
  parse(text) {
    if (/^(-1|\+?[1-9])$/.test(text.trim())) return { ok: true, value: Number(text) };
    return { ok: false, problem: "must be an integer from 1 to 9, or -1" };
  },
};

/** Topic configurations that take effect. */
const IMPLEMENTED = {
  "errors.deadletterqueue.group.enable": booleanConfig({
    default: false,
    doc: "Whether share groups may use the topic as their dead-letter topic.",
  }),
  ...QUEUE_TOPIC_CONFIGS,
  ...SCHEDULE_CONFIGS,
  ...SCHEMA_VALIDATION_CONFIGS,
  ...THROTTLED_REPLICAS_CONFIGS,
  "cleanup.policy": cleanupPolicyConfig,
  "compression.gzip.level": gzipLevelConfig,
  "compression.type": choiceConfig({
    choices: ["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"],
    default: "producer",
    doc:
      "The compression codec for stored batches. The leader recompresses batches that use a different codec. The " +
      "value producer retains the producer's codec.",
  }),
  "compression.zstd.level": intConfig({
    default: 3,
    min: -131_072,
    max: 22,
    doc: "The compression level to use if compression.type is zstd.",
  }),
  "delete.retention.ms": longConfig({
    default: 86_400_000,
    min: 0,
    doc:
      "The time in milliseconds that a compacted log retains a tombstone after removing the records that it " +
      "deletes. A consumer that reads from the beginning must reach the end within this time.",
  }),
  [DELETION_PROTECTION]: booleanConfig({
    default: false,
    doc:
      "Whether requests are rejected that delete the topic or its records, add partitions, or shorten its retention. " +
      "The default is true for internal topics and _schemas.",
  }),
  "flush.messages": limitConfig({
    min: 1,
    doc:
      "Limits unflushed data: fewer than this many records may be acknowledged before they are on disk, and a " +
      "node that crashes loses them. With 1, or with Kafka's default (the maximum value), records are always on " +
      "disk before they are acknowledged.",
  }),
  "max.compaction.lag.ms": limitConfig({
    min: 1,
    doc: "The maximum time in milliseconds that a record remains uncompacted, regardless of the dirty ratio.",
  }),
  "max.message.bytes": intConfig({
    default: 1_048_588,
    min: 0,
    doc:
      "The largest record batch that the topic accepts, in bytes, after compression and including headers. A " +
      "batch is also limited by socket.request.max.bytes and to 256 MiB.",
  }),
  "message.timestamp.after.max.ms": limitConfig({
    default: 3_600_000,
    min: 0,
    doc:
      "The maximum time in milliseconds that a record's timestamp may be ahead of the leader's clock. Records " +
      "with later timestamps are rejected, because retention would not expire them.",
  }),
  "message.timestamp.before.max.ms": limitConfig({
    min: 0,
    doc:
      "The maximum time in milliseconds that a record's timestamp may be behind the leader's clock. " +
      "Older records are rejected.",
  }),
  "message.timestamp.type": choiceConfig({
    choices: ["CreateTime", "LogAppendTime"],
    default: "CreateTime",
    doc:
      "Whether a record's timestamp is set by the producer (CreateTime) or by the leader when it appends " +
      "the record (LogAppendTime).",
  }),
  "min.cleanable.dirty.ratio": doubleConfig({
    default: 0.5,
    min: 0,
    max: 1,
    doc: "The minimum fraction of a log that must be uncompacted before the log is compacted again.",
  }),
  "min.compaction.lag.ms": longConfig({
    default: 0,
    min: 0,
    doc: "The minimum time in milliseconds that a record remains uncompacted.",
  }),
  "min.insync.replicas": intConfig({
    default: 1,
    min: 1,
    doc:
      "The minimum number of in-sync replicas, including the leader, that must have a batch for a produce " +
      "request with acks=all to succeed.",
  }),
  ...TIERING_CONFIGS,
  "retention.bytes": longConfig({
    default: -1,
    min: -Number.MAX_SAFE_INTEGER,
    doc:
      "The size in bytes to retain per partition. The oldest segments are deleted as long as at least this much " +
      "remains. Set to -1 for no size limit.",
  }),
  "retention.ms": longConfig({
    default: 604_800_000,
    min: -1,
    doc:
      "The minimum time in milliseconds to retain records, measured from their timestamps. Only whole segments " +
      "are deleted. Set to -1 for no time limit.",
  }),
  "segment.bytes": intConfig({
    default: 1_073_741_824,
    min: 1_048_576,
    doc: "The size in bytes at which a new log segment is rolled.",
  }),
  "segment.ms": longConfig({
    default: 604_800_000,
    min: 1,
    doc:
      "The time in milliseconds after which a new log segment is rolled, measured from the timestamp of the " +
      "segment's first batch to that of the new batch.",
  }),
  "unclean.leader.election.enable": booleanConfig({
    default: false,
    doc:
      "Whether a replica that may lack acknowledged records can be elected leader as a last resort. Any " +
      "records that it lacks are lost.",
  }),
};

/**
 * All topic configurations, under their Kafka names. Defaults come from the node configurations in
 * {@link NODE_SYNONYMS}.
 */
export const TOPIC_CONFIGS = { ...IMPLEMENTED, ...KEPT_TOPIC_CONFIGS, ...FORMER_TOPIC_CONFIGS };

export type TopicConfigName = keyof typeof TOPIC_CONFIGS;

/**
 * Maps a topic configuration to the node configuration that holds its default. `flush.messages` has none, because each
 * topic must opt in to early acknowledgments.
 */
export const NODE_SYNONYMS = {
  "cleanup.policy": "log.cleanup.policy",
  "compression.gzip.level": "compression.gzip.level",
  "compression.lz4.level": "compression.lz4.level",
  "compression.type": "compression.type",
  "compression.zstd.level": "compression.zstd.level",
  "delete.retention.ms": "log.cleaner.delete.retention.ms",
  "file.delete.delay.ms": "log.segment.delete.delay.ms",
  "flush.ms": "log.flush.interval.ms",
  "index.interval.bytes": "log.index.interval.bytes",
  "local.retention.bytes": "log.local.retention.bytes",
  "local.retention.ms": "log.local.retention.ms",
  "max.compaction.lag.ms": "log.cleaner.max.compaction.lag.ms",
  "max.message.bytes": "message.max.bytes",
  "message.timestamp.after.max.ms": "log.message.timestamp.after.max.ms",
  "message.timestamp.before.max.ms": "log.message.timestamp.before.max.ms",
  "message.timestamp.type": "log.message.timestamp.type",
  "min.cleanable.dirty.ratio": "log.cleaner.min.cleanable.ratio",
  "min.compaction.lag.ms": "log.cleaner.min.compaction.lag.ms",
  "min.insync.replicas": "min.insync.replicas",
  preallocate: "log.preallocate",
  "remote.copy.lag.bytes": "log.remote.copy.lag.bytes",
  "remote.copy.lag.ms": "log.remote.copy.lag.ms",
  "retention.bytes": "log.retention.bytes",
  "retention.ms": "log.retention.ms",
  "segment.bytes": "log.segment.bytes",
  "segment.index.bytes": "log.index.size.max.bytes",
  "segment.jitter.ms": "log.roll.jitter.ms",
  "segment.ms": "log.roll.ms",
  "unclean.leader.election.enable": "unclean.leader.election.enable",
} as const satisfies Partial<Record<TopicConfigName, string>>;

/** Compression settings for stored batches. */
export interface StoredCompression {
  readonly type: ConfigValue<(typeof TOPIC_CONFIGS)["compression.type"]>;
  readonly gzipLevel: number;
  readonly zstdLevel: number;
}

/** The effective configuration of a topic. */
export interface TopicConfig {
  readonly minInsyncReplicas: number;
  readonly segmentBytes: number;
  readonly segmentMs: number;
  readonly messageBytesMax: number;
  /** Fewer than this many records may be acknowledged before they are on disk. */
  readonly flushMessages: number;
  /** −1 for no time limit. */
  readonly retentionMs: number;
  /** −1 for no size limit. */
  readonly retentionBytes: number;
  /** What a tiered topic keeps on the nodes' disks. Default: −2, which means the total retention. */
  readonly localRetentionMs?: number;
  readonly localRetentionBytes?: number;
  readonly messageTimestampType: ConfigValue<(typeof TOPIC_CONFIGS)["message.timestamp.type"]>;
  /** How far a record's timestamp may be from the leader's clock. Default: Kafka's. */
  readonly messageTimestampAfterMaxMs?: number;
  readonly messageTimestampBeforeMaxMs?: number;
  readonly cleanupPolicy: CleanupPolicy;
  /** Applies if `cleanupPolicy` includes `compact`. */
  readonly compaction: CompactionConfig;
  /** Compression of stored batches. Default: the producer's codec is retained. */
  readonly compression?: StoredCompression;
}

export function isTopicConfigName(name: string): name is TopicConfigName {
  return Object.hasOwn(TOPIC_CONFIGS, name);
}
