import { parseBootstrapServers, parseDuration } from "@chronik/client";
import { formatValue, invalid } from "../controls/control-error.ts";
import { expectOptions } from "../controls/known-options.ts";
import { expectInteger } from "../controls/named.ts";
import { timeOf } from "../start-options.ts";
import type { ClusterSource, KafkaOptions } from "../types.ts";

export const MIRROR_SERVERS = "chronik.mirror.bootstrap.servers";
export const MIRROR_FILE = "chronik.mirror.command.config";

const TIMESTAMP_MIN = 100_000_000_000;
const BYTES_MAX_DEFAULT = 256 * 1024 * 1024;

/** A validated {@link ClusterSource}, with its defaults. */
export interface CopyOptions {
  /** Separated by commas. */
  readonly brokers: string;
  readonly topics: readonly string[];
  /** Null to copy all records. */
  readonly sinceMs: number | null;
  readonly commandConfig: string | null;
  readonly bytesMax: number;
}

/** Tells the two forms of `from` apart. Any other value is taken for a backup, whose validation rejects it. */
export function isClusterSource(from: unknown): from is ClusterSource {
  return typeof from === "object" && from !== null && "brokers" in from;
}

/** @throws ControlError that describes the expected value. The message never contains credentials. */
export function resolveCopyOptions(from: ClusterSource, configs: KafkaOptions["configs"] = {}): CopyOptions {
  if ("ssl" in from || "sasl" in from) {
    throw invalid(
      "from has no options ssl and sasl; set from.commandConfig to the path of a Kafka client properties file " +
        "with security.protocol and the credentials",
    );
  }
  expectOptions("from with brokers", from);
  const conflict = [MIRROR_SERVERS, MIRROR_FILE].find((name) => name in configs);
  if (conflict !== undefined) throw invalid(`from.brokers cannot be combined with ${conflict} in configs; remove one`);
  const { topics, since, commandConfig, maxBytes = BYTES_MAX_DEFAULT } = from;
  if (!isListOfNames(topics)) {
    throw invalid(`from.topics must list the topics to copy, like ["orders", "billing-*"]; not ${formatValue(topics)}`);
  }
  if (commandConfig !== undefined && (typeof commandConfig !== "string" || commandConfig.trim() === "")) {
    throw invalid("from.commandConfig must be the path of a Kafka client properties file");
  }
  return {
    brokers: brokersOf(from.brokers),
    topics,
    sinceMs: since === undefined ? null : sinceMsOf(since),
    commandConfig: commandConfig ?? null,
    bytesMax: expectInteger("from.maxBytes", maxBytes, 1),
  };
}

function isListOfNames(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && value.every((each) => typeof each === "string" && each !== "");
}

function brokersOf(brokers: ClusterSource["brokers"]): string {
  const text = isListOfNames(brokers) ? brokers.join(",") : brokers;
  if (typeof text !== "string") {
    throw invalid('from.brokers must be a list like ["kafka-1:9092"], or a string of addresses separated by commas');
  }
  // Checked first, because the other problems quote the text.
  if (text.includes("@")) throw invalid("from.brokers cannot contain credentials; use from.commandConfig");
  const parsed = parseBootstrapServers(text);
  if (!parsed.ok) throw invalid(`from.brokers: ${parsed.problem}`);
  return text;
}

function sinceMsOf(since: NonNullable<ClusterSource["since"]>): number {
  if (typeof since === "number" && since > 0 && since < TIMESTAMP_MIN) {
    throw invalid(`from.since is ${since}, which as a timestamp lies before 1974; write a duration like "1h"`);
  }
  const ageMs = typeof since === "string" ? parseDuration(since) : null;
  const timeMs = ageMs === null ? timeOf("from.since", since, 'a duration like "1h", a Date') : Date.now() - ageMs;
  // Kafka gives negative timestamps special meanings.
  return Math.max(0, Math.ceil(timeMs));
}
