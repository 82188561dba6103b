import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import { TIERING_CONFIGS } from "./backup-configs.ts";
import { cleanupPolicyConfig } from "./cleanup-policy.ts";
import {
  booleanConfig,
  type ConfigDefinition,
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
import type { TopicSettings } from "./setting.ts";
import { THROTTLED_REPLICAS_CONFIGS } from "./throttle-configs.ts";

/** 1 to 9, and −1 for the library's default. */
const gzipLevelConfig: ConfigDefinition<number, string> = {
  type: "int",
  default: "-1",
  doc: "The compression level to use if compression.type is gzip: 1 to 9, or -1 for the gzip default.",
  parse(text) {
    if (/^(-0*1|\+?0*[1-9])$/.test(text.trim())) return { ok: true, value: Number(text) };
    return { ok: false, problem: "must be an integer from 1 to 9, or -1" };
  },
};

/** All topic configurations, under their Kafka names. Every other table of topic configurations is derived from it. */
export const TOPIC_SETTINGS = {
  "errors.deadletterqueue.group.enable": {
    definition: booleanConfig({
      default: false,
      doc: "Whether share groups may use the topic as their dead-letter topic.",
    }),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
  ...QUEUE_TOPIC_CONFIGS,
  ...SCHEDULE_CONFIGS,
  ...SCHEMA_VALIDATION_CONFIGS,
  ...THROTTLED_REPLICAS_CONFIGS,
  "cleanup.policy": {
    definition: cleanupPolicyConfig,
    nodeName: "log.cleanup.policy",
    member: "cleanupPolicy",
    isInKafka: true,
  },
  "compression.gzip.level": {
    definition: gzipLevelConfig,
    nodeName: "compression.gzip.level",
    member: "compression.gzipLevel",
    isInKafka: true,
  },
  "compression.type": {
    definition: choiceConfig({
      choices: ["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"],
      default: "producer",
      doc:
        "The compression codec for stored batches. The leader recompresses batches that use a different codec. The " +
        "value producer retains the producer's codec.",
    }),
    nodeName: "compression.type",
    member: "compression.type",
    isInKafka: true,
  },
  "compression.zstd.level": {
    definition: intConfig({
      default: 3,
      min: -131_072,
      max: 22,
      doc: "The compression level to use if compression.type is zstd.",
    }),
    nodeName: "compression.zstd.level",
    member: "compression.zstdLevel",
    isInKafka: true,
  },
  "delete.retention.ms": {
    definition: longConfig({
      default: 86_400_000,
      min: 0,
      doc:
        "The time in milliseconds that a compacted log retains a tombstone after removing the records that it " +
        "deletes. A consumer that reads from the beginning must reach the end within this time.",
    }),
    nodeName: "log.cleaner.delete.retention.ms",
    member: "compaction.deleteRetentionMs",
    isInKafka: true,
  },
  [DELETION_PROTECTION]: {
    definition: booleanConfig({
      default: false,
      doc:
        "Whether requests are rejected that delete the topic or its records, add partitions, or shorten its " +
        "retention. The default is true for internal topics and _schemas.",
    }),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  "flush.messages": {
    definition: limitConfig({
      min: 1,
      doc:
        "Limits unflushed data: fewer than this many records may be acknowledged before they are on disk, and a " +
        "node that crashes loses them. With 1, or with Kafka's default (the maximum value), records are always on " +
        "disk before they are acknowledged.",
    }),
    // Each topic must opt in to early acknowledgments.
    nodeName: null,
    member: "flushMessages",
    isInKafka: true,
  },
  "leader.only.acks.enable": {
    definition: booleanConfig({
      default: false,
      doc:
        "Whether a write with acks=1 is acknowledged once the leader alone has it, as in Apache Kafka. A failover " +
        "can then lose it. By default, acks=1 waits for the commit, like acks=all.",
    }),
    level: "safeDefaults",
    // Each topic must opt in to early acknowledgments.
    nodeName: null,
    member: "allowsLeaderOnlyAcks",
    isInKafka: false,
  },
  "max.compaction.lag.ms": {
    definition: limitConfig({
      min: 1,
      doc: "The maximum time in milliseconds that a record remains uncompacted, regardless of the dirty ratio.",
    }),
    nodeName: "log.cleaner.max.compaction.lag.ms",
    member: "compaction.lagMsMax",
    isInKafka: true,
  },
  "max.message.bytes": {
    definition: intConfig({
      default: 1_048_588,
      min: 0,
      doc:
        "The largest record batch that the topic accepts, in bytes, after compression and including headers. It " +
        "cannot be raised above socket.request.max.bytes or 256 MiB.",
    }),
    nodeName: "message.max.bytes",
    member: "messageBytesMax",
    isInKafka: true,
  },
  "message.timestamp.after.max.ms": {
    definition: limitConfig({
      default: 3_600_000,
      min: 0,
      doc:
        "The maximum time in milliseconds that a record's timestamp may be ahead of the leader's clock. Records " +
        "with later timestamps are rejected, because they would delay retention.",
    }),
    nodeName: "log.message.timestamp.after.max.ms",
    member: "messageTimestampAfterMaxMs",
    isInKafka: true,
  },
  "message.timestamp.before.max.ms": {
    definition: limitConfig({
      min: 0,
      doc:
        "The maximum time in milliseconds that a record's timestamp may be behind the leader's clock. " +
        "Older records are rejected.",
    }),
    nodeName: "log.message.timestamp.before.max.ms",
    member: "messageTimestampBeforeMaxMs",
    isInKafka: true,
  },
  "message.timestamp.type": {
    definition: choiceConfig({
      choices: ["CreateTime", "LogAppendTime"],
      default: "CreateTime",
      doc:
        "Whether a record's timestamp is set by the producer (CreateTime) or by the leader when it appends " +
        "the record (LogAppendTime).",
    }),
    nodeName: "log.message.timestamp.type",
    member: "messageTimestampType",
    isInKafka: true,
  },
  "min.cleanable.dirty.ratio": {
    definition: doubleConfig({
      default: 0.5,
      min: 0,
      max: 1,
      doc: "The minimum fraction of a log that must be uncompacted before the log is compacted again.",
    }),
    nodeName: "log.cleaner.min.cleanable.ratio",
    member: "compaction.dirtyRatioMin",
    isInKafka: true,
  },
  "min.compaction.lag.ms": {
    definition: longConfig({
      default: 0,
      min: 0,
      doc: "The minimum time in milliseconds that a record remains uncompacted.",
    }),
    nodeName: "log.cleaner.min.compaction.lag.ms",
    member: "compaction.lagMsMin",
    isInKafka: true,
  },
  "min.insync.replicas": {
    definition: intConfig({
      default: 2,
      min: 1,
      doc:
        "The minimum number of in-sync replicas, including the leader, that must have a batch before it is " +
        "committed. It is capped at the partition's replica count.",
    }),
    nodeName: "min.insync.replicas",
    member: "minInsyncReplicas",
    isInKafka: true,
  },
  ...TIERING_CONFIGS,
  "retention.bytes": {
    definition: longConfig({
      default: -1,
      min: -Number.MAX_SAFE_INTEGER,
      doc:
        "The size in bytes to retain per partition. The oldest segments are deleted as long as at least this much " +
        "remains. Set to -1 for no size limit.",
    }),
    nodeName: "log.retention.bytes",
    member: "retentionBytes",
    isInKafka: true,
  },
  "retention.ms": {
    definition: longConfig({
      default: 604_800_000,
      min: -1,
      doc:
        "The minimum time in milliseconds to retain records, measured from their arrival, or from their timestamps " +
        "if those are later. Downtime does not count. Only whole segments are deleted. Set to -1 for no time limit.",
    }),
    nodeName: "log.retention.ms",
    member: "retentionMs",
    isInKafka: true,
  },
  "segment.bytes": {
    definition: intConfig({
      default: 1_073_741_824,
      min: 1_048_576,
      doc: "The size in bytes at which a new log segment is rolled. The default acts as at most 1/16 of the volume.",
    }),
    nodeName: "log.segment.bytes",
    member: "segmentBytes",
    isInKafka: true,
  },
  "segment.ms": {
    definition: longConfig({
      default: 604_800_000,
      min: 1,
      doc: "The time in milliseconds after which a new log segment is rolled, measured from its first append.",
    }),
    nodeName: "log.roll.ms",
    member: "segmentMs",
    isInKafka: true,
  },
  "unclean.leader.election.enable": {
    definition: booleanConfig({
      default: false,
      doc:
        "Whether a replica that may lack acknowledged records can be elected leader as a last resort. Any " +
        "records that it lacks are lost.",
    }),
    nodeName: "unclean.leader.election.enable",
    member: null,
    isInKafka: true,
  },
  ...KEPT_TOPIC_CONFIGS,
  ...FORMER_TOPIC_CONFIGS,
} as const satisfies TopicSettings;
