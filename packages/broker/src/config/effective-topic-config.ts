import { type ConfigDefinition, NO_LIMIT } from "./config-definition.ts";
import { ConfigError } from "./config-error.ts";
import type { NodeConfigValues } from "./node-configs.ts";
import { TOPIC_CONFIGS, TOPIC_MEMBERS, type TopicConfig, type TopicMember } from "./topic-configs.ts";
import { TOPIC_SETTINGS } from "./topic-settings.ts";

type Table = typeof TOPIC_CONFIGS;
type ValueOf<Name extends keyof Table> = Table[Name] extends ConfigDefinition<infer Value> ? Value : never;
type Members = Record<string, unknown>;

/** The built-in defaults, used if neither the topic nor the node sets a value. */
export const STANDARD_TOPIC_CONFIG: Required<TopicConfig> = buildConfig(({ name }) =>
  ownTopicConfig(name, new Map([[name, TOPIC_CONFIGS[name].default]])),
);

/** Returns the defaults for topics that follow from a node's configuration. */
export function nodeTopicDefaults(values: NodeConfigValues): Required<TopicConfig> {
  return buildConfig((member) => {
    const { nodeName } = TOPIC_SETTINGS[member.name];
    return nodeName === null ? readMember(STANDARD_TOPIC_CONFIG, member) : values[nodeName];
  });
}

/**
 * Returns a topic's effective configuration: the node's defaults with the topic's overrides applied. A member that
 * neither has gets its built-in default.
 *
 * `overrides` come from the metadata image, so they have passed `validateTopicConfigs`. Unknown names, which a newer
 * node may have accepted, are ignored.
 *
 * @throws ConfigError if a validated value does not parse, which means that the image is corrupt.
 */
export function effectiveTopicConfig(
  nodeDefaults: TopicConfig,
  overrides: ReadonlyMap<string, string>,
): Required<TopicConfig> {
  if (overrides.size === 0 && isComplete(nodeDefaults)) return nodeDefaults;
  const own = withFormerTimestampDistance(overrides);
  return buildConfig(
    (member) =>
      ownTopicConfig(member.name, own) ?? readMember(nodeDefaults, member) ?? readMember(STANDARD_TOPIC_CONFIG, member),
  );
}

/** Applies Kafka 3's single limit to both directions, unless they are set. Its default, no limit, counts as unset. */
function withFormerTimestampDistance(overrides: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const distance = ownTopicConfig("message.timestamp.difference.max.ms", overrides);
  if (distance === undefined || distance === NO_LIMIT) return overrides;
  const text = String(distance);
  return new Map([["message.timestamp.after.max.ms", text], ["message.timestamp.before.max.ms", text], ...overrides]);
}

function isComplete(config: TopicConfig): config is Required<TopicConfig> {
  return TOPIC_MEMBERS.every((member) => readMember(config, member) !== undefined);
}

function readMember(config: TopicConfig, { group, key }: TopicMember): unknown {
  const parent: object | undefined = group === null ? config : Reflect.get(config, group);
  return (parent as Members | undefined)?.[key];
}

function buildConfig(read: (member: TopicMember) => unknown): Required<TopicConfig> {
  const config: Members = {};
  for (const member of TOPIC_MEMBERS) {
    const { group, key } = member;
    if (group !== null) config[group] ??= {};
    const parent = group === null ? config : (config[group] as Members);
    parent[key] = read(member);
  }
  return config as unknown as Required<TopicConfig>;
}

/** Returns the topic's override, or undefined if it has none. Throws like {@link effectiveTopicConfig}. */
export function ownTopicConfig<Name extends keyof Table>(
  name: Name,
  overrides: ReadonlyMap<string, string>,
): ValueOf<Name> | undefined {
  const text = overrides.get(name);
  if (text === undefined) return undefined;
  const parsed = TOPIC_CONFIGS[name].parse(text);
  if (!parsed.ok) throw new ConfigError(`the metadata contains ${name}=${text}, which ${parsed.problem}`);
  return parsed.value as ValueOf<Name>;
}
