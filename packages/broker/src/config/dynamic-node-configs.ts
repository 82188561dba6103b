/**
 * A node configuration that can be updated at runtime. These are Apache Kafka's "cluster-wide" dynamic configurations.
 * Of its "per-broker" configurations, which concern listeners, only the credentials are dynamic; the others require a
 * restart.
 */

import { AGREED_CONFIGS } from "./agreed-configs.ts";
import { AWAIT_REPLICAS, AWAIT_REPLICAS_CONFIG, EXPECTED_SIZE, EXPECTED_SIZE_CONFIG } from "./cluster-size-config.ts";
import {
  booleanConfig,
  type ConfigDefinition,
  intConfig,
  limitConfig,
  listConfig,
  longConfig,
  stringConfig,
} from "./config-definition.ts";
import { CORDON_CONFIG, CORDONED_LOG_DIRS } from "./cordon-config.ts";
import { foreignNodeConfig } from "./foreign-node-configs.ts";
import { FEATURE_LEVEL_HOLD, HOLD_CONFIG } from "./hold-config.ts";
import { isDynamicListenerConfig, prefixedConfig } from "./listener-configs.ts";
import { isNodeConfigName, NODE_CONFIGS, type NodeConfigName } from "./node-configs.ts";
import { SUPERSEDED, SUPERSEDED_CONFIG } from "./superseded-config.ts";
import { THROTTLED_RATE_CONFIGS } from "./throttle-configs.ts";
import { NODE_SYNONYMS, TOPIC_CONFIGS } from "./topic-configs.ts";

export interface DynamicNodeConfig {
  readonly definition: ConfigDefinition<unknown>;
  /** Whether the value is only stored and described, without effect. */
  readonly isKept: boolean;
}

/**
 * The node configurations whose dynamic updates take effect, apart from topic defaults and listener credentials. Those
 * that are not in {@link NODE_CONFIGS} cannot be set at startup.
 */
const DYNAMIC_NODE_CONFIGS = {
  "auto.replica.rebalance.enable": NODE_CONFIGS["auto.replica.rebalance.enable"],
  "auto.replica.rebalance.max.moves": NODE_CONFIGS["auto.replica.rebalance.max.moves"],
  "auto.replica.rebalance.rate": NODE_CONFIGS["auto.replica.rebalance.rate"],
  "health.accepted.risks": NODE_CONFIGS["health.accepted.risks"],
  "log.cleaner.backoff.ms": NODE_CONFIGS["log.cleaner.backoff.ms"],
  "log.cleaner.dedupe.buffer.size": NODE_CONFIGS["log.cleaner.dedupe.buffer.size"],
  "log.scrubber.io.max.bytes.per.second": NODE_CONFIGS["log.scrubber.io.max.bytes.per.second"],
  "producer.id.expiration.ms": NODE_CONFIGS["producer.id.expiration.ms"],
  ...THROTTLED_RATE_CONFIGS,
  [CORDONED_LOG_DIRS]: CORDON_CONFIG,
  [FEATURE_LEVEL_HOLD]: HOLD_CONFIG,
  [AWAIT_REPLICAS]: AWAIT_REPLICAS_CONFIG,
  [EXPECTED_SIZE]: EXPECTED_SIZE_CONFIG,
  [SUPERSEDED]: SUPERSEDED_CONFIG,
} as const;

/** The dynamic configurations that the node reads, including the topic defaults. */
const ACTED_ON: ReadonlyMap<string, ConfigDefinition<unknown>> = new Map<string, ConfigDefinition<unknown>>([
  ...Object.values(NODE_SYNONYMS).map((name) => [name, NODE_CONFIGS[name]] as const),
  ...Object.entries(DYNAMIC_NODE_CONFIGS),
]);

const TIERS = "Accepted for compatibility but has no effect: tiered storage needs no such tuning.";
const UNKNOWN = stringConfig({
  default: null,
  doc: "Stored but has no effect: Chronik does not " + "recognize this configuration.",
});
const NOTHING = "Accepted for compatibility but has no effect: Chronik has no equivalent.";

const atLeast = (min: number, standard: number, doc: string) => intConfig({ default: standard, min, doc });

/** Static node configurations whose dynamic updates are accepted but have no effect. */
const KEPT_NAMES: readonly NodeConfigName[] = [
  "background.threads",
  "compression.gzip.level",
  "compression.lz4.level",
  "compression.zstd.level",
  "group.coordinator.cached.buffer.max.bytes",
  "log.cleaner.io.buffer.load.factor",
  "log.cleaner.io.buffer.size",
  "log.cleaner.io.max.bytes.per.second",
  "log.cleaner.threads",
  "log.flush.interval.messages",
  "log.flush.interval.ms",
  "log.index.interval.bytes",
  "log.index.size.max.bytes",
  "log.preallocate",
  "log.roll.jitter.ms",
  "log.segment.delete.delay.ms",
  "max.connection.creation.rate",
  "max.connections",
  "max.connections.per.ip",
  "max.connections.per.ip.overrides",
  "max.decompressed.message.bytes",
  "num.io.threads",
  "num.network.threads",
  "num.recovery.threads.per.data.dir",
  "num.replica.fetchers",
];

/** All dynamic configurations that have no effect, with Kafka's defaults. */
const KEPT: ReadonlyMap<string, ConfigDefinition<unknown>> = new Map<string, ConfigDefinition<unknown>>([
  ...KEPT_NAMES.map((name): [string, ConfigDefinition<unknown>] => [name, NODE_CONFIGS[name]]),
  ["follower.fetch.last.tiered.offset.enable", booleanConfig({ default: false, doc: TIERS })],
  ["group.consumer.assignment.interval.ms", atLeast(0, 1000, NOTHING)],
  ["group.share.assignment.interval.ms", atLeast(0, 1000, NOTHING)],
  ["group.streams.assignment.interval.ms", atLeast(0, 1000, NOTHING)],
  ["metric.reporters", listConfig({ default: "org.apache.kafka.common.metrics.JmxReporter", doc: NOTHING })],
  ["remote.fetch.max.wait.ms", atLeast(1, 500, TIERS)],
  ["remote.list.offsets.request.timeout.ms", longConfig({ default: 30_000, min: 1, doc: TIERS })],
  ["remote.log.index.file.cache.total.size.bytes", longConfig({ default: 1_073_741_824, min: 1, doc: TIERS })],
  ["remote.log.manager.copier.thread.pool.size", atLeast(1, 10, TIERS)],
  ["remote.log.manager.copy.max.bytes.per.second", limitConfig({ min: 1, doc: TIERS })],
  ["remote.log.manager.expiration.thread.pool.size", atLeast(1, 10, TIERS)],
  ["remote.log.manager.fetch.max.bytes.per.second", limitConfig({ min: 1, doc: TIERS })],
  ["remote.log.manager.follower.thread.pool.size", atLeast(1, 2, TIERS)],
  ["remote.log.reader.threads", atLeast(1, 10, TIERS)],
  ["replica.alter.log.dirs.io.max.bytes.per.second", limitConfig({ min: 0, doc: NOTHING })],
  ["share.coordinator.cached.buffer.max.bytes", atLeast(524_288, 1_048_588, NOTHING)],
  ["transaction.partition.verification.enable", booleanConfig({ default: true, doc: NOTHING })],
]);

/** Returns undefined if the configuration cannot be updated at runtime. */
export function dynamicNodeConfig(name: string): DynamicNodeConfig | undefined {
  const agreed = AGREED_CONFIGS.find((one) => one === name);
  // A cluster-wide value applies to all nodes, so they agree on it by construction.
  if (agreed !== undefined) return { definition: TOPIC_CONFIGS[agreed], isKept: false };
  if (isDynamicListenerConfig(name)) return { definition: prefixedConfig(name)!, isKept: false };
  const actedOn = ACTED_ON.get(name);
  if (actedOn !== undefined) return { definition: actedOn, isKept: actedOn.kept === true };
  if (isUnknownConfig(name)) return { definition: UNKNOWN, isKept: true };
  if (!KEPT.has(name)) return undefined;
  return { definition: isNodeConfigName(name) ? NODE_CONFIGS[name] : KEPT.get(name)!, isKept: true };
}

/**
 * Returns whether the name is a custom one that neither Kafka nor Chronik defines. As in Kafka, its value is stored but
 * not described, because it may be a secret.
 */
export function isUnknownConfig(name: string): boolean {
  const isKnown =
    isNodeConfigName(name) ||
    prefixedConfig(name) !== undefined ||
    KEPT.has(name) ||
    AGREED_CONFIGS.some((one) => one === name);
  return !isKnown && foreignNodeConfig(name) === undefined;
}

/** Sorted names of the dynamic configurations and of {@link NODE_CONFIGS}. */
export const SHOWN_NODE_CONFIGS: readonly string[] = [
  ...new Set([...Object.keys(NODE_CONFIGS), ...ACTED_ON.keys(), ...KEPT.keys()]),
].sort();

/** Returns whether the value must be hidden. */
export function isSecretConfig(name: string): boolean {
  return isUnknownConfig(name) || dynamicNodeConfig(name)?.definition.type === "password";
}
