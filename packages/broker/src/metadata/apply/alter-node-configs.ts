import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { AGREED_CONFIGS, TOPIC_CONFIGS } from "../../config/index.ts";
import type { AlterNodeConfigs } from "../command.ts";
import { ALL_NODES, type MetadataImage } from "../image.ts";
import { withAgreedSettings } from "./agree-on-settings.ts";
import { changeConfig, isSameConfigs } from "./change-config.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome, reject } from "./outcome.ts";

const NONE: ReadonlyMap<string, string> = new Map();

/**
 * Values are validated by the proposer and by each node that uses them, because versions may disagree. Only settings
 * that affect elections are validated here, since every node must reach the same result.
 */
export function applyAlterNodeConfigs(image: MetadataImage, command: AlterNodeConfigs): Outcome {
  const { nodeId, replace, changes } = command;
  if (nodeId !== ALL_NODES && !image.nodes.has(nodeId)) {
    return reject(image, errorCodes.BROKER_ID_NOT_REGISTERED, `there is no node ${nodeId}`);
  }
  const before = image.nodeConfigs.get(nodeId) ?? NONE;
  const configs = new Map(replace ? NONE : before);
  for (const change of changes) {
    const problem = changeConfig(configs, change, change.listDefault);
    if (problem !== null) return reject(image, errorCodes.INVALID_CONFIG, problem);
  }
  const invalid = validateAgreedConfigs(nodeId, configs);
  if (invalid !== null) return reject(image, errorCodes.INVALID_CONFIG, invalid);
  if (isSameConfigs(configs, before)) return accept(image);
  const changed = withAgreedSettings(image, { ...image, nodeConfigs: withNodeConfigs(image, nodeId, configs) });
  const decidesSame = nodeId !== ALL_NODES || AGREED_CONFIGS.every((name) => configs.get(name) === before.get(name));
  if (decidesSame) return accept(changed);
  // A new `min.insync.replicas` can invalidate an ELR, and unclean elections may now be allowed.
  return accept(mapPartitions(changed, (partition, context) => updatePartition(partition, {}, context)));
}

/** Replaces one node's configurations. Returns the same object if nothing changes. */
export function withNodeConfigs(
  { nodeConfigs }: Pick<MetadataImage, "nodeConfigs">,
  nodeId: NodeId,
  configs: ReadonlyMap<string, string>,
): MetadataImage["nodeConfigs"] {
  if (configs.size === 0 && !nodeConfigs.has(nodeId)) return nodeConfigs;
  const changed = new Map(nodeConfigs).set(nodeId, configs);
  if (configs.size === 0) changed.delete(nodeId);
  return changed;
}

function validateAgreedConfigs(nodeId: NodeId, configs: ReadonlyMap<string, string>): string | null {
  for (const name of AGREED_CONFIGS) {
    const value = configs.get(name);
    if (value === undefined) continue;
    if (nodeId !== ALL_NODES)
      return `${name} cannot be set for one node: set it for all (--cluster, or --entity-default in kafka-configs), or for a topic`;
    const parsed = TOPIC_CONFIGS[name].parse(value);
    if (!parsed.ok) return `${name}=${value} ${parsed.problem}`;
  }
  return null;
}
