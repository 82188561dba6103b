import { nearestName } from "@chronik/diagnostics";
import type { BrokerOptions } from "./broker-options.ts";
import type { ConfigValue } from "./config-definition.ts";
import { GROUP_CONFIGS, type GroupConfigName, isGroupConfigName } from "./group-configs.ts";
import { isNodeConfigName, NODE_CONFIGS } from "./node-configs.ts";
import { shareGroupOptions } from "./share-group-options.ts";

type Configs = ReadonlyMap<string, string>;
type NodeLimits = Pick<BrokerOptions, "nodeConfigs" | "shareGroups">;
type NodeOptions = NodeLimits & Pick<BrokerOptions, "consumerGroups">;
type ValueOf<Name extends GroupConfigName> = ConfigValue<(typeof GROUP_CONFIGS)[Name]>;
type NumericName = { [Name in GroupConfigName]: ValueOf<Name> extends number ? Name : never }[GroupConfigName];

/** A node setting that limits a group configuration. */
interface Limit {
  readonly name: string;
  readonly value: number;
}

export interface GroupTimeouts {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
}

/** Returns the timeouts of a consumer protocol group. */
export function effectiveGroupTimeouts(overrides: Configs | undefined, node: NodeOptions): GroupTimeouts {
  if (overrides === undefined) return node.consumerGroups;
  return withTimelyHeartbeats(clampedTimeouts("consumer", overrides, node, node.consumerGroups));
}

/** Shortens the heartbeat interval if every member would expire between two heartbeats. */
export function withTimelyHeartbeats({ sessionTimeoutMs, heartbeatIntervalMs }: GroupTimeouts): GroupTimeouts {
  if (heartbeatIntervalMs < sessionTimeoutMs) return { sessionTimeoutMs, heartbeatIntervalMs };
  return { sessionTimeoutMs, heartbeatIntervalMs: Math.ceil(sessionTimeoutMs / 3) };
}

/** Returns why a group cannot set this value, or null. Without `node`, the node's limits are not checked. */
export function validateGroupConfig(name: string, value: string, node?: NodeOptions): string | null {
  if (!isGroupConfigName(name)) {
    const meant = [name.replace(/^group\./, ""), `consumer.${name}`].find(isGroupConfigName);
    const nearest = meant ?? nearestName(name, Object.keys(GROUP_CONFIGS));
    return `unknown group configuration ${name}${nearest === undefined ? "" : `; did you mean ${nearest}?`}`;
  }
  const parsed = GROUP_CONFIGS[name].parse(value);
  if (!parsed.ok) return `${name}=${value} ${parsed.problem}`;
  if (node === undefined) return null;
  const min = limitOf("min", name, node);
  const max = limitOf("max", name, node);
  if (min && Number(parsed.value) < min.value) return `${name}=${value} must be at least ${min.name} (${min.value})`;
  if (max && Number(parsed.value) > max.value) return `${name}=${value} must be at most ${max.name} (${max.value})`;
  return null;
}

/**
 * Returns why the overrides contradict each other or the node's defaults, or null. Share group settings are checked
 * only if one of them is among the `changed` names, because earlier versions stored them unchecked.
 */
export function validateGroupConfigs(overrides: Configs, changed: readonly string[], node: NodeOptions): string | null {
  const problem = timeoutsProblem("consumer", clampedTimeouts("consumer", overrides, node, node.consumerGroups));
  if (problem !== null || !changed.some((name) => name.startsWith("share."))) return problem;
  const first = ownGroupConfig("share.release.backoff.ms", overrides) ?? 0;
  const longest = ownGroupConfig("share.release.backoff.max.ms", overrides) ?? first;
  if (longest < first) {
    return `share.release.backoff.max.ms (${longest}) must be at least share.release.backoff.ms (${first})`;
  }
  return timeoutsProblem("share", clampedTimeouts("share", overrides, node, shareGroupOptions(node)));
}

function timeoutsProblem(type: string, { sessionTimeoutMs, heartbeatIntervalMs }: GroupTimeouts): string | null {
  if (heartbeatIntervalMs < sessionTimeoutMs) return null;
  return (
    `${type}.session.timeout.ms (${sessionTimeoutMs}) must be greater than ` +
    `${type}.heartbeat.interval.ms (${heartbeatIntervalMs})`
  );
}

export function clampedTimeouts(
  type: "consumer" | "share",
  overrides: Configs,
  node: NodeLimits,
  defaults: GroupTimeouts,
): GroupTimeouts {
  return {
    sessionTimeoutMs: clampedGroupConfig(`${type}.session.timeout.ms`, overrides, node) ?? defaults.sessionTimeoutMs,
    heartbeatIntervalMs:
      clampedGroupConfig(`${type}.heartbeat.interval.ms`, overrides, node) ?? defaults.heartbeatIntervalMs,
  };
}

/** Returns the group's override, or undefined if it has none or an earlier version stored an invalid one. */
export function ownGroupConfig<Name extends GroupConfigName>(
  name: Name,
  overrides: Configs,
): ValueOf<Name> | undefined {
  const text = overrides.get(name);
  const parsed = text === undefined ? undefined : GROUP_CONFIGS[name].parse(text);
  return parsed?.ok ? (parsed.value as ValueOf<Name>) : undefined;
}

/** Like {@link ownGroupConfig}, within this node's limits. The node that validated the value may have had others. */
export function clampedGroupConfig(name: NumericName, overrides: Configs, node: NodeLimits): number | undefined {
  const value = ownGroupConfig(name, overrides);
  if (value === undefined) return undefined;
  return Math.max(limitOf("min", name, node)?.value ?? 0, Math.min(limitOf("max", name, node)?.value ?? value, value));
}

/** The limits of `<type>.<setting>` are the node's `group.<type>.min.<setting>` and `group.<type>.max.<setting>`. */
function limitOf(side: "min" | "max", config: GroupConfigName, node: NodeLimits): Limit | undefined {
  if (side === "max" && (config === "share.release.backoff.ms" || config === "share.release.backoff.max.ms")) {
    return { name: "group.share.max.release.backoff.ms", value: shareGroupOptions(node).releaseBackoffMsMax };
  }
  const name = `group.${config.replace(".", `.${side}.`)}`;
  if (!isNodeConfigName(name)) return undefined;
  const parsed = NODE_CONFIGS[name].parse(node.nodeConfigs.get(name)?.value ?? "");
  return { name, value: Number(parsed.ok ? parsed.value : NODE_CONFIGS[name].default) };
}
