/** The broker settings that decide how safe records are. A Kafka data directory does not record the static ones. */
import { NODE_SYNONYMS, TOPIC_CONFIGS } from "@chronik/broker/internal";
import { parseProperties, UsageError } from "@chronik/common";
import { readKafkaText } from "./kafka-text.ts";

/** Topic configurations for which a wrong value removes records too early. */
export const CLEANUP_CONFIGS = [
  "cleanup.policy",
  "retention.ms",
  "retention.bytes",
  "delete.retention.ms",
  "min.compaction.lag.ms",
] as const;

export type CleanupConfig = (typeof CLEANUP_CONFIGS)[number];

/** Alternatives to `log.retention.ms` in order of precedence, with their units in milliseconds. */
const RETENTION_UNITS = [
  ["log.retention.minutes", 60_000n],
  ["log.retention.hours", 3_600_000n],
] as const;

/**
 * Returns the defaults that a KRaft broker's `server.properties` gives to topics, by the topic configuration's name.
 *
 * @throws UsageError if the file is not the configuration of a KRaft broker, or has an invalid value.
 */
export function readBrokerDefaults(path: string): ReadonlyMap<string, string> {
  const { settings, problems } = parseProperties(readKafkaText(path), path);
  if (problems.length > 0) throw new UsageError(problems.join("; "));
  const values = new Map(settings.map(({ name, value }) => [name, value.trim()]));
  // Any other file would seem to confirm the built-in retention of seven days.
  if (!values.get("process.roles")?.includes("broker")) {
    throw new UsageError(
      `${path} does not set process.roles=broker; pass the server.properties of a KRaft broker, or use --topic-configs`,
    );
  }
  for (const [name, unitMs] of RETENTION_UNITS) {
    const value = values.get(name);
    if (value === undefined || values.has("log.retention.ms")) continue;
    if (!/^[+-]?\d+$/.test(value)) throw new UsageError(`${path}: ${name}=${value} must be an integer`);
    values.set("log.retention.ms", String(BigInt(value) * unitMs));
  }
  // Kafka treats every negative retention time as unlimited.
  if (/^-\d+$/.test(values.get("log.retention.ms") ?? "")) values.set("log.retention.ms", "-1");
  return new Map(
    [...CLEANUP_CONFIGS, "min.insync.replicas" as const].map((name) => {
      // Kafka's default minimum is lower than Chronik's.
      const standard = name === "min.insync.replicas" ? "1" : TOPIC_CONFIGS[name].default;
      const value = values.get(NODE_SYNONYMS[name]) ?? standard;
      const parsed = TOPIC_CONFIGS[name].parse(value);
      if (!parsed.ok) throw new UsageError(`${path}: ${NODE_SYNONYMS[name]}=${value} ${parsed.problem}`);
      return [name, value];
    }),
  );
}
