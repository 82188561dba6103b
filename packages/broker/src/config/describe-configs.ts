import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import { UNCLEAN_ELECTIONS } from "./agreed-configs.ts";
import { CLIENT_METRICS_CONFIGS } from "./client-metrics-configs.ts";
import type { ConfigDefinition, ConfigType } from "./config-definition.ts";
import { dynamicNodeConfig, isUnknownConfig, SHOWN_NODE_CONFIGS } from "./dynamic-node-configs.ts";
import { COPY_HEADERS_CONFIG, GROUP_CONFIGS, INTERNAL_GROUP_CONFIGS, isReleaseBackoffConfig } from "./group-configs.ts";
import { prefixedConfig } from "./listener-configs.ts";
import { isNodeConfigName, NODE_CONFIG_SYNONYMS, NODE_CONFIGS } from "./node-configs.ts";
import { isQueueGroupConfig } from "./queue-configs.ts";
import { THROTTLED_RATE_CONFIGS } from "./throttle-configs.ts";
import { TOPIC_CONFIGS, type TopicConfigName } from "./topic-configs.ts";
import { TOPIC_SETTINGS } from "./topic-settings.ts";

/** One configuration as DescribeConfigs shows it (KIP-133, KIP-226, KIP-569). */
export interface DescribedConfig {
  readonly name: string;
  readonly value: string | null;
  readonly source: ConfigSource;
  readonly type: number;
  readonly documentation: string;
  /** Cannot be changed while the node runs. */
  readonly readOnly: boolean;
  /** Whether the value is secret and therefore omitted. */
  readonly sensitive: boolean;
  /** All values that apply, in order of precedence, ending with the default. */
  readonly synonyms: readonly ConfigSynonym[];
}

export interface ConfigSynonym {
  readonly name: string;
  readonly value: string | null;
  readonly source: ConfigSource;
}

/** Kafka's ids for the configuration sources that exist in Chronik. */
export const CONFIG_SOURCE = {
  dynamicTopic: 1,
  dynamicBroker: 2,
  dynamicDefaultBroker: 3,
  staticBroker: 4,
  default: 5,
  dynamicBrokerLogger: 6,
  dynamicClientMetrics: 7,
  dynamicGroup: 8,
} as const;
export type ConfigSource = (typeof CONFIG_SOURCE)[keyof typeof CONFIG_SOURCE];

/** A node's startup configuration; see `BrokerOptions.nodeConfigs`. */
export type NodeConfigMap = ReadonlyMap<string, NodeConfigSetting>;

/** The value of a node configuration at startup, and whether the operator set it. */
export interface NodeConfigSetting {
  readonly value: string;
  /** `static`: from a file, the environment or the command line. */
  readonly source: "default" | "static";
}

/** Kafka's ids for configuration types. */
const CONFIG_TYPE: Readonly<Record<ConfigType, number>> = {
  boolean: 1,
  string: 2,
  int: 3,
  long: 5,
  double: 6,
  list: 7,
  password: 9,
};

/** Dynamic node configurations (KIP-226). */
export interface DynamicConfigs {
  /** Per-node values. */
  readonly node: ReadonlyMap<string, string>;
  /** Cluster-wide defaults, which per-node values override. */
  readonly all: ReadonlyMap<string, string>;
}

const NOTHING_SET: DynamicConfigs = { node: new Map(), all: new Map() };

const NOT_INHERITED: NodeConfigMap = new Map();

/**
 * Describes all configurations of a topic, sorted by name.
 *
 * @param inheritsUncleanDefault Whether the static value of `unclean.leader.election.enable` applies to the topic.
 */
export function describeTopicConfigs(
  overrides: ReadonlyMap<string, string>,
  nodeConfigs: NodeConfigMap,
  dynamic: DynamicConfigs = NOTHING_SET,
  inheritsUncleanDefault = false,
): DescribedConfig[] {
  const names = Object.keys(TOPIC_SETTINGS) as TopicConfigName[];
  const shown = names.filter((name) => TOPIC_SETTINGS[name].isInKafka || overrides.has(name));
  return shown.sort().map((name) => {
    const own = overrides.get(name);
    const synonym = TOPIC_SETTINGS[name].nodeName;
    const inherited = synonym === UNCLEAN_ELECTIONS && !inheritsUncleanDefault ? NOT_INHERITED : nodeConfigs;
    const synonyms = synonym === null ? [] : nodeSynonyms(synonym, inherited, dynamic);
    if (own !== undefined) synonyms.unshift({ name, value: own, source: CONFIG_SOURCE.dynamicTopic });
    // A value that is derived from another time unit has no synonym with this name.
    const value = synonyms[0]?.value ?? nodeConfigs.get(synonym ?? "")?.value ?? TOPIC_CONFIGS[name].default;
    return { ...described(name, TOPIC_CONFIGS[name], { synonyms, readOnly: false }), value };
  });
}

/** Describes the protection that a topic has without an override. Tools do not copy defaults to other clusters. */
export function describeDefaultProtection(): DescribedConfig {
  const synonyms = [{ name: DELETION_PROTECTION, value: "true", source: CONFIG_SOURCE.default }];
  return described(DELETION_PROTECTION, TOPIC_CONFIGS[DELETION_PROTECTION], { synonyms, readOnly: false });
}

/** Describes all configurations of a group, sorted by name. Their defaults are the node's `group.*` settings. */
export function describeGroupConfigs(
  overrides: ReadonlyMap<string, string>,
  nodeConfigs: NodeConfigMap,
  dynamic: DynamicConfigs = NOTHING_SET,
): DescribedConfig[] {
  const isInKafka = (name: string) =>
    !INTERNAL_GROUP_CONFIGS.has(name) &&
    !isReleaseBackoffConfig(name) &&
    !isQueueGroupConfig(name) &&
    name !== COPY_HEADERS_CONFIG;
  const shown = Object.entries(GROUP_CONFIGS).filter(([name]) => isInKafka(name) || overrides.has(name));
  return shown.map(([name, definition]) => {
    const synonyms = nodeSynonyms(`group.${name}`, nodeConfigs, dynamic);
    if (synonyms.at(-1)?.source !== CONFIG_SOURCE.default && definition.default !== null) {
      synonyms.push({ name, value: definition.default, source: CONFIG_SOURCE.default });
    }
    const own = overrides.get(name);
    if (own !== undefined) synonyms.unshift({ name, value: own, source: CONFIG_SOURCE.dynamicGroup });
    return described(name, definition, { synonyms, readOnly: false });
  });
}

/** Describes all configurations of a client metrics subscription, sorted by name. */
export function describeClientMetrics(own: ReadonlyMap<string, string> | undefined): DescribedConfig[] {
  return Object.entries(CLIENT_METRICS_CONFIGS).map(([name, definition]) => {
    const value = own?.get(name);
    const synonyms = value === undefined ? [] : [{ name, value, source: CONFIG_SOURCE.dynamicClientMetrics }];
    return { ...described(name, definition, { synonyms, readOnly: false }), value: value ?? definition.default };
  });
}

/** Describes all configurations of a node, sorted by name. */
export function describeNodeConfigs(
  nodeConfigs: NodeConfigMap,
  dynamic: DynamicConfigs = NOTHING_SET,
): DescribedConfig[] {
  const set = [...nodeConfigs.keys(), ...dynamic.node.keys(), ...dynamic.all.keys()];
  const more = set.filter((name) => prefixedConfig(name) !== undefined || isUnknownConfig(name));
  const names = more.length === 0 ? SHOWN_NODE_CONFIGS : [...new Set([...SHOWN_NODE_CONFIGS, ...more])].sort();
  return names.map((name) => describedOfNode(name, nodeSynonyms(name, nodeConfigs, dynamic)));
}

const THROTTLES = [...Object.keys(THROTTLED_RATE_CONFIGS), "replica.alter.log.dirs.io.max.bytes.per.second"];

/**
 * Adds Kafka's second names of a node's configurations, and omits the throttles that are not set: Kafka's tools take a
 * listed throttle for one that is in effect.
 */
export function listedAsInKafka(configs: readonly DescribedConfig[]): DescribedConfig[] {
  const listed = configs.filter(({ name, source }) => source !== CONFIG_SOURCE.default || !THROTTLES.includes(name));
  for (const name of ["broker.id", "log.dir"]) {
    // Earlier releases stored a dynamic value of such a name. It stays visible, so that it can be deleted.
    if (configs.some((config) => config.name === name)) continue;
    listed.push({ ...configs.find((config) => config.name === NODE_CONFIG_SYNONYMS.get(name))!, name });
  }
  return listed.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Describes the machine of a node that shares one, so that a client can keep replicas on separate machines. */
export function describeMachine(machine: number): DescribedConfig {
  const name = "chronik.machine.id";
  const doc = "The id of the first node on this node's machine. It is derived from chronik.nodes and cannot be set.";
  const synonyms = [{ name, value: String(machine), source: CONFIG_SOURCE.default }];
  return described(name, { type: "int", doc }, { synonyms, readOnly: true });
}

/** Describes a logger, whose value is its level. */
export function describeLogger(name: string, level: string): DescribedConfig {
  const doc = "The minimum level of the messages that this node logs. A change lasts until the node restarts.";
  const synonyms = [{ name, value: level, source: CONFIG_SOURCE.dynamicBrokerLogger }];
  return described(name, { type: "string", doc }, { synonyms, readOnly: false });
}

/** Describes where the built-in schema registry listens, so that a client can find it. */
export function describeSchemaRegistry(url: string): DescribedConfig {
  const name = "chronik.schema.registry.url";
  const doc = "The URL of this node's schema registry, with its bind address and its actual port. It cannot be set.";
  const synonyms = [{ name, value: url, source: CONFIG_SOURCE.default }];
  return described(name, { type: "string", doc }, { synonyms, readOnly: true });
}

/** Describes the dynamic cluster-wide defaults, sorted by name. */
export function describeDefaultConfigs({ all }: DynamicConfigs): DescribedConfig[] {
  return [...all].sort().map(([name, value]) => {
    return describedOfNode(name, [{ name, value, source: CONFIG_SOURCE.dynamicDefaultBroker }]);
  });
}

function describedOfNode(name: string, synonyms: readonly ConfigSynonym[]): DescribedConfig {
  const definition = definitionOf(name)!;
  const isSecret = isUnknownConfig(name) || definition.type === "password";
  const shown = isSecret ? synonyms.map((synonym) => ({ ...synonym, value: null })) : synonyms;
  const readOnly = dynamicNodeConfig(name) === undefined;
  return { ...described(name, definition, { synonyms: shown, readOnly }), sensitive: isSecret };
}

function definitionOf(name: string): ConfigDefinition<unknown> | undefined {
  if (isNodeConfigName(name)) return NODE_CONFIGS[name];
  return prefixedConfig(name) ?? dynamicNodeConfig(name)?.definition;
}

function described(
  name: string,
  definition: { readonly type: ConfigType; readonly doc: string },
  of: { synonyms: readonly ConfigSynonym[]; readOnly: boolean },
): DescribedConfig {
  const effective = of.synonyms[0];
  return {
    name,
    value: effective?.value ?? null,
    source: effective?.source ?? CONFIG_SOURCE.default,
    type: CONFIG_TYPE[definition.type],
    documentation: definition.doc,
    readOnly: of.readOnly,
    sensitive: false,
    synonyms: of.synonyms,
  };
}

/** Configurations that set one value in different units, in order of precedence. The first has no default. */
const UNITS: readonly (readonly string[])[] = [
  ["log.retention.ms", "log.retention.minutes", "log.retention.hours"],
  ["log.roll.ms", "log.roll.hours"],
];

/** Returns the configurations that set the same value as this one, including itself. */
export function unitsOf(name: string): readonly string[] {
  return UNITS.find((units) => units.includes(name)) ?? [name];
}

/**
 * Returns the values set on the node in order of precedence, followed by the default. Derived defaults come from the
 * node. As in Kafka, entries before the first one with exactly this name are omitted.
 */
function nodeSynonyms(name: string, nodeConfigs: NodeConfigMap, { node, all }: DynamicConfigs): ConfigSynonym[] {
  const names = unitsOf(name);
  const sources: readonly [ConfigSource, (name: string) => string | null | undefined][] = [
    [CONFIG_SOURCE.dynamicBroker, (one) => node.get(one)],
    [CONFIG_SOURCE.dynamicDefaultBroker, (one) => all.get(one)],
    [CONFIG_SOURCE.staticBroker, (one) => staticValue(nodeConfigs.get(one))],
    [CONFIG_SOURCE.default, (one) => defaultOf(one, nodeConfigs)],
  ];
  const synonyms = sources.flatMap(([source, read]) =>
    names.flatMap((one): ConfigSynonym[] => {
      const value = read(one) ?? null;
      return value === null ? [] : [{ name: one, value, source }];
    }),
  );
  const first = synonyms.findIndex((synonym) => synonym.name === name);
  return first === -1 ? [] : synonyms.slice(first);
}

function staticValue(setting: NodeConfigSetting | undefined): string | undefined {
  return setting?.source === "static" ? setting.value : undefined;
}

function defaultOf(name: string, nodeConfigs: NodeConfigMap): string | null | undefined {
  if (UNITS.some(([first]) => first === name)) return null;
  const setting = nodeConfigs.get(name);
  return setting?.source === "default" ? setting.value : definitionOf(name)?.default;
}
