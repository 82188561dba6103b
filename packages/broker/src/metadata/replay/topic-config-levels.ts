/**
 * The feature levels up to `LEVELS.oldest` that introduced a topic configuration or some of its values. A command that
 * was once rejected for such a value must be rejected on every replay.
 */
import { isLargeLong, isLargeNegativeLong, LONG_MAX, splitList, type TopicConfigName } from "../../config/index.ts";

const FIRST = 1;
/** Added retention and compaction. */
const OPERATIONS = 3;
/** Added the limits of timestamps. */
const TIMESTAMPS = 5;
/** Added all other configurations of Kafka, and the longs from 2^53 upward. */
const KAFKA = 8;
const SCHEMAS = 16;
const PROTECTION = 18;
const SCHEDULES = 19;
const TIERING = 22;
const QUEUES = 25;
/** Added the remaining ways in which Java writes a number. */
const JAVA_NUMBERS = 26;

/** The configurations that are not listed came with level {@link KAFKA}. */
const LEVELS_BY_NAME: { readonly [Name in TopicConfigName]?: number | ((value: string) => number) } = {
  "chronik.queue.enable": QUEUES,
  "chronik.schedule.max.jobs": SCHEDULES,
  "chronik.schedule.source": SCHEDULES,
  "chronik.schedule.target": SCHEDULES,
  "cleanup.policy": (value) => {
    if (splitList(value).length === 0) return KAFKA;
    return value === "delete" ? FIRST : OPERATIONS;
  },
  "compression.gzip.level": (value) => (/^[+-]?0+[1-9]$/.test(value) ? JAVA_NUMBERS : KAFKA),
  "compression.type": (value) => (value === "producer" ? FIRST : KAFKA),
  "confluent.key.schema.validation": SCHEMAS,
  "confluent.key.subject.name.strategy": SCHEMAS,
  "confluent.value.schema.validation": SCHEMAS,
  "confluent.value.subject.name.strategy": SCHEMAS,
  "delete.retention.ms": OPERATIONS,
  "deletion.protection.enable": PROTECTION,
  "flush.messages": (value) => levelOfLimit(OPERATIONS, value),
  "max.compaction.lag.ms": (value) => levelOfLimit(OPERATIONS, value),
  "max.message.bytes": FIRST,
  "message.timestamp.after.max.ms": (value) => levelOfLimit(TIMESTAMPS, value),
  "message.timestamp.before.max.ms": (value) => levelOfLimit(TIMESTAMPS, value),
  "message.timestamp.type": FIRST,
  "min.cleanable.dirty.ratio": (value) => {
    if (/[\d.][df]$/i.test(value)) return JAVA_NUMBERS;
    return /^\d*\.?\d+$/.test(value) ? OPERATIONS : KAFKA;
  },
  "min.compaction.lag.ms": OPERATIONS,
  "min.insync.replicas": FIRST,
  "remote.storage.enable": (value) => (value.toLowerCase() === "true" ? TIERING : KAFKA),
  "retention.bytes": (value) => {
    if (isLargeNegativeLong(value)) return JAVA_NUMBERS;
    return Number(value) < -1 ? KAFKA : firstIf("-1", value);
  },
  "retention.ms": (value) => firstIf("-1", value),
  "segment.bytes": FIRST,
  "segment.ms": FIRST,
  "unclean.leader.election.enable": (value) => firstIf("false", value),
};

/** Returns the lowest feature level that accepted the value, which must be valid and trimmed. */
export function oldLevelOfConfig(name: TopicConfigName, value: string): number {
  const level = LEVELS_BY_NAME[name] ?? KAFKA;
  if (typeof level === "function") return level(value);
  return isLargeLong(value) ? Math.max(level, KAFKA) : level;
}

/** For a configuration that at first accepted just the value `only`. */
function firstIf(only: string, value: string): number {
  if (isLargeLong(value)) return KAFKA;
  return value === only ? FIRST : OPERATIONS;
}

/** For a limit that accepted exactly the maximum long as "no limit" before it accepted the other large ones. */
function levelOfLimit(level: number, value: string): number {
  return isLargeLong(value) && value !== LONG_MAX ? KAFKA : level;
}
