/**
 * The topic configurations of Apache Kafka that decide which records a topic accepts, how it stores them and how long it
 * keeps them. Two clusters that hold the same topic must agree on these. The others describe one cluster's hardware
 * and layout: replication, segments, indexes, flushing and tiering.
 */
export const RECORD_TOPIC_CONFIGS: readonly string[] = [
  "cleanup.policy",
  "compression.gzip.level",
  "compression.lz4.level",
  "compression.type",
  "compression.zstd.level",
  "delete.retention.ms",
  "max.compaction.lag.ms",
  "max.message.bytes",
  "message.timestamp.after.max.ms",
  "message.timestamp.before.max.ms",
  "message.timestamp.type",
  "min.cleanable.dirty.ratio",
  "min.compaction.lag.ms",
  "retention.bytes",
  "retention.ms",
];
