import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import {
  isLargeLong,
  isQueueConfig,
  isScheduleConfig,
  isSchemaValidationConfig,
  isTopicConfigName,
  LONG_MAX,
  splitList,
} from "../config/index.ts";
import { LEVELS } from "./feature-level.ts";

/** The topic configurations allowed below feature level `operations`, with their only allowed value (null for any). */
const KNOWN_AT_FIRST: ReadonlyMap<string, string | null> = new Map([
  ["cleanup.policy", "delete"],
  ["compression.type", "producer"],
  ["max.message.bytes", null],
  ["message.timestamp.type", null],
  ["min.insync.replicas", null],
  ["retention.bytes", "-1"],
  ["retention.ms", "-1"],
  ["segment.bytes", null],
  ["segment.ms", null],
  ["unclean.leader.election.enable", "false"],
]);

/** Added in feature level `operations`. */
const KNOWN_TO_OPERATIONS: ReadonlySet<string> = new Set([
  "delete.retention.ms",
  "flush.messages",
  "max.compaction.lag.ms",
  "min.cleanable.dirty.ratio",
  "min.compaction.lag.ms",
]);

/** Added in feature level `accidents`. */
const KNOWN_TO_ACCIDENTS: ReadonlySet<string> = new Set([
  "message.timestamp.after.max.ms",
  "message.timestamp.before.max.ms",
]);

/** Configurations that accepted exactly the maximum long as "no limit" below feature level `kafkaConfigs`. */
const LIMITS_AT_FIRST: ReadonlySet<string> = new Set([
  "flush.messages",
  "max.compaction.lag.ms",
  ...KNOWN_TO_ACCIDENTS,
]);

/**
 * The lowest feature level that accepts all these configurations. Older nodes would reject the topic and diverge, and a
 * command that was once rejected must be rejected on every replay.
 */
export function levelOfConfigs(configs: Iterable<{ readonly name: string; readonly value: string | null }>): number {
  let level: number = LEVELS.first;
  for (const { name, value } of configs) level = Math.max(level, levelOfConfig(name, value?.trim() ?? ""));
  return level;
}

function levelOfConfig(name: string, value: string): number {
  if (name === "remote.storage.enable" && value.toLowerCase() === "true") return LEVELS.backup;
  if (isQueueConfig(name)) return LEVELS.queues;
  if (isScheduleConfig(name)) return LEVELS.scheduling;
  if (name === DELETION_PROTECTION) return LEVELS.safeOperations;
  if (isSchemaValidationConfig(name)) return LEVELS.schemaRegistry;
  if (isNewValue(name, value)) return LEVELS.kafkaConfigs;
  if (KNOWN_TO_ACCIDENTS.has(name)) return LEVELS.accidents;
  if (KNOWN_TO_OPERATIONS.has(name)) return LEVELS.operations;
  const known = KNOWN_AT_FIRST.get(name);
  // An unknown name is rejected by validation.
  if (known === undefined) return isTopicConfigName(name) ? LEVELS.kafkaConfigs : LEVELS.operations;
  return known === null || known === value ? LEVELS.first : LEVELS.operations;
}

/** Whether the value is newer than its configuration. */
function isNewValue(name: string, value: string): boolean {
  switch (name) {
    case "compression.type":
      return value !== "producer";
    case "cleanup.policy":
      return splitList(value).length === 0;
    case "min.cleanable.dirty.ratio":
      return !/^\d*\.?\d+$/.test(value);
    case "retention.bytes":
      return Number(value) < -1 || isLargeLong(value);
    default:
      return isLargeLong(value) && !(LIMITS_AT_FIRST.has(name) && value === LONG_MAX);
  }
}
