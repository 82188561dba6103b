/** Converts between a node's options and the values of the [shared settings](./shared-settings.ts). */
import { STANDARD_AUTHORIZER } from "./acl-configs.ts";
import type { AclOptions, BrokerOptions } from "./broker-options.ts";
import { type ConfigDefinition, LONG_MAX, NO_LIMIT } from "./config-definition.ts";
import { type NodeConfigSetting, unitsOf } from "./describe-configs.ts";
import { NODE_CONFIGS, type NodeConfigName } from "./node-configs.ts";
import {
  ALLOW_EVERYONE,
  AUTHORIZER,
  type SettingValues,
  SHARED_SETTINGS,
  SUPER_USERS,
  unsetValue,
} from "./shared-settings.ts";

/** The options that a node has before its data directory is opened. */
export type StartOptions = Omit<BrokerOptions, "clusterId" | "incarnation" | "directoryId">;

/** Part of the statement of a node whose client listeners all require credentials. It is not a shared setting. */
export const REQUIRES_CREDENTIALS = "requires.credentials";
/** Takes its place for a node that also has open listeners, and names the others. */
export const SECURED_LISTENERS = "secured.listeners";

type Members = Readonly<Record<string, unknown>>;

/** Returns the values that the operator has set, or that differ from their defaults. */
export function statedSettings(options: StartOptions): SettingValues {
  const stated = new Map<string, string>();
  for (const name of SHARED_SETTINGS.keys()) {
    const value = ownValue(options, name);
    const isSet = unitsOf(name).some((unit) => options.nodeConfigs.get(unit)?.source === "static");
    if (isSet || value !== unsetValue(name)) stated.set(name, value);
  }
  if (options.openListeners?.length === 0) stated.set(REQUIRES_CREDENTIALS, "true");
  else if (options.securedListeners?.length) stated.set(SECURED_LISTENERS, options.securedListeners.join());
  return stated;
}

/**
 * Returns the options with the cluster's values in place of the node's own.
 *
 * @param source What DescribeConfigs reports as the origin of those values.
 */
export function withSharedSettings<Options extends StartOptions>(
  options: Options,
  shared: SettingValues,
  source: NodeConfigSetting["source"],
): Options {
  const nodeConfigs = new Map(options.nodeConfigs);
  let result: Members = { ...options, nodeConfigs, acls: aclOptionsOf(shared) };
  for (const [name, { option }] of SHARED_SETTINGS) {
    const value = shared.get(name);
    const isDescribed = value === undefined || nodeConfigs.has(name);
    if ((value ?? unsetValue(name)) === ownValue(options, name) && isDescribed) continue;
    const text = value ?? NODE_CONFIGS[name].default;
    const parsed = text === null ? ({ ok: true, value: null } as const) : definitionOf(name).parse(text);
    // A program can give another node an option that no setting could have, such as a fraction of a millisecond.
    if (!parsed.ok) continue;
    if (option !== null) result = withMember(result, option.split("."), parsed.value);
    for (const unit of unitsOf(name)) nodeConfigs.delete(unit);
    if (text !== null) nodeConfigs.set(name, { value: text, source: value === undefined ? "default" : source });
  }
  return result as Options;
}

function aclOptionsOf(shared: SettingValues): AclOptions | undefined {
  if (!shared.get(AUTHORIZER)) return undefined;
  const superUsers = (shared.get(SUPER_USERS) ?? "").split(";").filter((user) => user !== "");
  return { superUsers: new Set(superUsers), allowsEveryoneWithoutAcl: shared.get(ALLOW_EVERYONE) === "true" };
}

/** Returns the value that the node's own configuration gives a setting, in canonical form. */
export function ownValue(options: StartOptions, name: NodeConfigName): string {
  const { acls, nodeConfigs } = options;
  if (name === AUTHORIZER) return acls === undefined ? "" : STANDARD_AUTHORIZER;
  if (name === SUPER_USERS && acls !== undefined) return [...acls.superUsers].sort().join(";");
  if (name === ALLOW_EVERYONE && acls !== undefined) return String(acls.allowsEveryoneWithoutAcl);
  const { option } = SHARED_SETTINGS.get(name)!;
  const parsed = definitionOf(name).parse(nodeConfigs.get(name)?.value ?? unsetValue(name));
  const described = parsed.ok ? parsed.value : null;
  const value = option === null ? described : option.split(".").reduce(memberOf, options);
  if (value instanceof Set) return [...value].sort().join(",");
  if (Array.isArray(value)) return value.toSorted().join(";");
  if (typeof value === "number") return value >= NO_LIMIT ? LONG_MAX : String(Math.max(value, -1));
  return String(value ?? unsetValue(name));
}

function definitionOf(name: NodeConfigName): ConfigDefinition<unknown> {
  return NODE_CONFIGS[name];
}

function memberOf(parent: unknown, key: string): unknown {
  return (parent as Members | undefined)?.[key];
}

function withMember(parent: Members | undefined, [key, ...rest]: readonly string[], value: unknown): Members {
  return { ...parent, [key!]: rest.length === 0 ? value : withMember(parent?.[key!] as Members, rest, value) };
}
