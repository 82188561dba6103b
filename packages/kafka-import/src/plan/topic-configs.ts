/**
 * Chooses the configurations of an imported topic.
 *
 * Invariant: a default never deletes records that Kafka would have kept. What the topic inherited in Kafka is set on
 * the topic if it differs from the built-in default, and retention is unlimited if the inherited value is unknown.
 * A retention limit of the topic itself is kept even if the cleanup policy is unknown, which needs `--accept-loss`.
 */
import { NODE_SYNONYMS, TOPIC_CONFIGS } from "@chronik/broker/internal";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { ALL_BROKERS, type KafkaMetadata } from "../source/kafka-metadata.ts";
import { CLEANUP_CONFIGS, type CleanupConfig } from "./broker-defaults.ts";
import type { DescribedTopic } from "./described-configs.ts";

/** What the operator supplies in addition to the data directories. */
export interface SuppliedConfigs {
  /** From `--topic-configs`, by topic name. */
  readonly described: ReadonlyMap<string, DescribedTopic>;
  /** From `--config`, by the name of the topic configuration. */
  readonly brokerDefaults: ReadonlyMap<string, string>;
}

export interface ChosenConfigs {
  /** Everything to set on the topic, including the two subsets below. */
  readonly configs: ReadonlyMap<string, string>;
  /** Defaults of the Kafka broker that become settings of the topic. */
  readonly inherited: ReadonlyMap<string, string>;
  /** Values that keep all records, in place of unknown ones. */
  readonly protective: ReadonlyMap<string, string>;
  /** Whether the topic has a retention limit that never applied if its unknown cleanup policy was `compact`. */
  readonly mayDeleteCompacted?: boolean;
}

/**
 * @param metadata Null for a ZooKeeper-based broker.
 * @throws ImportRejectedError if a value that controls deletion is invalid, since dropping it would apply a default.
 */
export function chooseTopicConfigs(
  topic: string,
  metadata: KafkaMetadata | null,
  supplied: SuppliedConfigs,
): ChosenConfigs {
  const described = supplied.described.get(topic);
  const overrides = metadata?.configsOf("topic", topic) ?? described?.overrides ?? new Map<string, string>();
  const known = new Map<CleanupConfig, string>();
  const inherited = new Map<string, string>();
  for (const name of CLEANUP_CONFIGS) {
    const fallback = described?.inherited.get(name) ?? supplied.brokerDefaults.get(name);
    const found = overrides.has(name)
      ? { value: overrides.get(name), isImported: true }
      : (dynamicDefault(name, metadata) ?? { value: fallback, isImported: false });
    const { value, isImported } = found;
    if (value === undefined) continue;
    const parsed = TOPIC_CONFIGS[name].parse(value);
    if (!parsed.ok) {
      throw new ImportRejectedError(
        `topic ${topic}: ${name}=${value} ${parsed.problem}; correct it, or skip the topic with --without ${topic}`,
      );
    }
    known.set(name, value);
    if (!isImported && value !== TOPIC_CONFIGS[name].default) inherited.set(name, value);
  }
  const protective = protectiveConfigs(known, { overrides, hasMetadata: metadata !== null });
  for (const name of protective.keys()) inherited.delete(name);
  const hasLimit = ["retention.ms", "retention.bytes"].some((name) => Number(overrides.get(name) ?? -1) >= 0);
  const mayDeleteCompacted = hasLimit && !known.has("cleanup.policy");
  return { configs: new Map([...overrides, ...inherited, ...protective]), inherited, protective, mayDeleteCompacted };
}

/** Returns the default that was set while Kafka ran, or null. The value is undefined if it differs between brokers. */
export function dynamicDefault(
  name: CleanupConfig | "min.insync.replicas",
  metadata: KafkaMetadata | null,
): { readonly value: string | undefined; readonly isImported: boolean } | null {
  if (metadata === null) return null;
  const valueOn = (broker: string) => metadata.configsOf("broker", broker).get(NODE_SYNONYMS[name]);
  const brokers = metadata.configured("broker").filter((broker) => valueOn(broker) !== undefined);
  if (brokers.some((broker) => broker !== ALL_BROKERS)) return { value: undefined, isImported: false };
  return brokers.length === 0 ? null : { value: valueOn(ALL_BROKERS), isImported: true };
}

function protectiveConfigs(
  known: ReadonlyMap<CleanupConfig, string>,
  { overrides, hasMetadata }: { readonly overrides: ReadonlyMap<string, string>; readonly hasMetadata: boolean },
): Map<string, string> {
  const protective = new Map<string, string>();
  const policy = known.get("cleanup.policy");
  if (policy !== undefined && !policy.includes("delete")) return protective;
  // An inherited limit may never have applied: the unknown policy could be `compact`.
  const isLimitKnown = (name: CleanupConfig) => overrides.has(name) || (known.has(name) && policy !== undefined);
  if (!isLimitKnown("retention.ms")) protective.set("retention.ms", "-1");
  // The built-in defaults of the next two keep everything. With ZooKeeper, however, the topic or a dynamic broker
  // default may have overridden the server.properties that the node is later started with.
  if (!isLimitKnown("retention.bytes") && (!hasMetadata || known.has("retention.bytes"))) {
    protective.set("retention.bytes", "-1");
  }
  // `delete` keeps everything only if neither limit applies.
  const isUnlimited = protective.has("retention.ms") && protective.has("retention.bytes");
  if (policy === undefined && !hasMetadata && isUnlimited) protective.set("cleanup.policy", "delete");
  return protective;
}
