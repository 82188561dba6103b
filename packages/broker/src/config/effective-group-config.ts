import type { BrokerOptions } from "./broker-options.ts";
import { GROUP_CONFIGS, GROUP_LIMIT_CONFIGS, isGroupConfigName } from "./group-configs.ts";
import { nearestName } from "./nearest-name.ts";

type Configs = ReadonlyMap<string, string>;
type NodeOptions = Pick<BrokerOptions, "nodeConfigs" | "consumerGroups">;

/** The `consumer.*` configurations that `group.consumer.min.*` and `group.consumer.max.*` limit. */
const LIMITED = ["session.timeout.ms", "heartbeat.interval.ms", "assignment.interval.ms"] as const;
type Limited = (typeof LIMITED)[number];

export interface GroupTimeouts {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
}

/**
 * Returns the timeouts of a consumer protocol group. Its overrides are clamped to this node's limits, because they may
 * have been validated by a node with other limits.
 */
export function effectiveGroupTimeouts(overrides: Configs | undefined, node: NodeOptions): GroupTimeouts {
  if (overrides === undefined) return node.consumerGroups;
  const { sessionTimeoutMs, heartbeatIntervalMs } = clampedTimeouts(overrides, node);
  if (heartbeatIntervalMs < sessionTimeoutMs) return { sessionTimeoutMs, heartbeatIntervalMs };
  // Otherwise every member would expire between two heartbeats.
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
  const setting = LIMITED.find((one) => name === `consumer.${one}`);
  if (setting === undefined || node === undefined) return null;
  const [min, max] = [limitOf("min", setting, node), limitOf("max", setting, node)];
  if (Number(parsed.value) < min) return `${name}=${value} must be at least group.consumer.min.${setting} (${min})`;
  if (Number(parsed.value) > max) return `${name}=${value} must be at most group.consumer.max.${setting} (${max})`;
  return null;
}

/** Returns why the overrides contradict each other or the node's defaults, or null. */
export function validateGroupTimeouts(overrides: Configs, node: NodeOptions): string | null {
  const { sessionTimeoutMs, heartbeatIntervalMs } = clampedTimeouts(overrides, node);
  if (heartbeatIntervalMs < sessionTimeoutMs) return null;
  return (
    `consumer.session.timeout.ms (${sessionTimeoutMs}) must be greater than ` +
    `consumer.heartbeat.interval.ms (${heartbeatIntervalMs})`
  );
}

function clampedTimeouts(overrides: Configs, node: NodeOptions): GroupTimeouts {
  const clamped = (setting: Limited): number | undefined => {
    const parsed = GROUP_CONFIGS[`consumer.${setting}`].parse(overrides.get(`consumer.${setting}`) ?? "");
    if (!parsed.ok) return undefined;
    return Math.max(limitOf("min", setting, node), Math.min(limitOf("max", setting, node), parsed.value));
  };
  return {
    sessionTimeoutMs: clamped("session.timeout.ms") ?? node.consumerGroups.sessionTimeoutMs,
    heartbeatIntervalMs: clamped("heartbeat.interval.ms") ?? node.consumerGroups.heartbeatIntervalMs,
  };
}

function limitOf(side: "min" | "max", setting: Limited, { nodeConfigs }: NodeOptions): number {
  const name = `group.consumer.${side}.${setting}` as const;
  const parsed = GROUP_LIMIT_CONFIGS[name].parse(nodeConfigs.get(name)?.value ?? "");
  return parsed.ok ? parsed.value : Number(GROUP_LIMIT_CONFIGS[name].default);
}
