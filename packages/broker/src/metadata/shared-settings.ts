/**
 * What each node states about the [shared settings](../config/shared-settings.ts), and the values that follow.
 *
 * A statement is a dynamic configuration of its node, which clients can neither see nor change. Release 0.5 stores such
 * a value without reading it, so the nodes state their settings before an upgrade is finalized. The finalization thus
 * applies the agreed values in one step, and can be previewed.
 */
import type { NodeId } from "@chronik/raft-core";
import {
  agreeOnSettings,
  MIN_ISR,
  type SettingValues,
  SHARED_SETTINGS,
  type StartOptions,
  SUPER_USERS,
  splitList,
  statedSettings,
  unsetValue,
} from "../config/index.ts";
import type { AlterNodeConfigs, ConfigChange } from "./command.ts";
import { LEVELS } from "./feature-level.ts";
import { ALL_NODES, type MetadataImage } from "./image.ts";

export const STATEMENT = "chronik.stated.settings";

const NONE: SettingValues = new Map();

type Image = Pick<MetadataImage, "nodeConfigs">;

/** Returns undefined if the node has never stated its settings. */
export function statementOf({ nodeConfigs }: Image, nodeId: NodeId): SettingValues | undefined {
  const text = nodeConfigs.get(nodeId)?.get(STATEMENT);
  return text === undefined ? undefined : new Map(new URLSearchParams(text));
}

export function setStatement(stated: SettingValues): ConfigChange {
  return { name: STATEMENT, operation: "set", value: new URLSearchParams([...stated]).toString() };
}

/** Returns the command that stores a node's statement, or null if the image needs none. */
export function missingStatement(image: MetadataImage, nodeId: NodeId, stated: SettingValues): AlterNodeConfigs | null {
  const change = setStatement(stated);
  // During an upgrade, an empty statement distinguishes the node from one that still runs the earlier release.
  const stored = image.nodeConfigs.get(nodeId)?.get(STATEMENT) ?? (sharesSettings(image) ? "" : undefined);
  if (stored === change.value) return null;
  return { kind: "alterNodeConfigs", nodeId, replace: false, changes: [change] };
}

/** Whether the nodes use the agreed values, instead of each its own. */
export function sharesSettings({ featureLevel }: Pick<MetadataImage, "featureLevel">): boolean {
  return featureLevel >= LEVELS.safeDefaults;
}

/** Returns the values on which the registered nodes agree. */
export function agreedSettings(image: MetadataImage): SettingValues {
  const nodes = [...image.nodes.keys()].sort((one, other) => one - other);
  const statements = nodes.map((nodeId) => statementOf(image, nodeId) ?? NONE);
  return agreeOnSettings(image.sharedSettings ?? NONE, statements);
}

/** Returns the values that a node uses until the upgrade is finalized: its own, and the earlier default minimum ISR. */
export function unsharedSettings(stated: SettingValues): SettingValues {
  return new Map([[MIN_ISR, "1"], ...stated]);
}

/** Returns the values that a node with this statement uses. */
export function settingsInEffect(image: MetadataImage, nodeId: NodeId, stated: SettingValues): SettingValues {
  if (!sharesSettings(image)) return unsharedSettings(stated);
  const shared = new Map(image.sharedSettings);
  if (missingStatement(image, nodeId, stated) === null) return withOwnSuperUsers(shared, stated);
  // A node that was restarted with a longer retention must not delete anything before its statement is committed.
  for (const [name, { safer }] of SHARED_SETTINGS) {
    const own = stated.get(name);
    if (own !== undefined) shared.set(name, safer?.(shared.get(name) ?? unsetValue(name), own) ?? own);
  }
  return withOwnSuperUsers(shared, stated);
}

/**
 * Returns the dynamic configurations of one node that it applies. A retention that was set while the node was alone, or
 * with an earlier release, is raised to that of the other nodes, because a leader applies it to all replicas.
 */
export function ownDynamicConfigs(image: MetadataImage, nodeId: NodeId): SettingValues {
  const own = new Map(image.nodeConfigs.get(nodeId));
  own.delete(STATEMENT);
  if (!sharesSettings(image)) return own;
  for (const [name, { safer }] of SHARED_SETTINGS) {
    if (safer === undefined || !own.has(name)) continue;
    const common = image.nodeConfigs.get(ALL_NODES)?.get(name) ?? image.sharedSettings?.get(name) ?? unsetValue(name);
    const values = [nodeId, ...image.nodes.keys()].map((each) => image.nodeConfigs.get(each)?.get(name) ?? common);
    if (new Set(values).size > 1) own.set(name, values.map((value) => splitList(value).join()).reduce(safer));
  }
  return own;
}

/**
 * A node that lists super users keeps its list, and only the other nodes inherit. Otherwise a typo in one file would
 * lock the operator out of all nodes, and restarting one node with a new super user would not end a lockout.
 */
function withOwnSuperUsers(shared: SettingValues, stated: SettingValues): SettingValues {
  const own = stated.get(SUPER_USERS);
  return own === undefined ? shared : new Map(shared).set(SUPER_USERS, own);
}

/**
 * Returns the values that the cluster will use once the node has stated its settings and an upgrade is finalized.
 * Nodes that run the earlier release are left out, because their settings are unknown.
 */
export function expectedSettings(image: MetadataImage, options: StartOptions): SettingValues {
  const stated = statedSettings(options);
  const statements = [...new Set([...image.nodes.keys(), options.nodeId])]
    .sort((one, other) => one - other)
    .map((nodeId) => (nodeId === options.nodeId ? stated : statementOf(image, nodeId)))
    .flatMap((statement) => statement ?? (sharesSettings(image) ? NONE : []));
  return withOwnSuperUsers(agreeOnSettings(image.sharedSettings ?? NONE, statements), stated);
}

/** Returns the minimum ISR of topics without a dynamic value, or undefined if each leader uses its own. */
export function sharedMinIsr(image: Pick<MetadataImage, "featureLevel" | "sharedSettings">): number | undefined {
  return sharesSettings(image) ? Number(image.sharedSettings?.get(MIN_ISR) ?? unsetValue(MIN_ISR)) : undefined;
}
