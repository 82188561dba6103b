import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { AGREED_CONFIGS } from "../../config/agreed-configs.ts";
import { TOPIC_CONFIGS } from "../../config/topic-configs.ts";
import type { AlterNodeConfigs } from "../command.ts";
import { ALL_NODES, type MetadataImage } from "../image.ts";
import { changeConfig, isSameConfigs } from "./change-config.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome, refuse } from "./outcome.ts";

const NONE: ReadonlyMap<string, string> = new Map();

/**
 * Whether a node can have a value is judged where the change is asked for, and by each node when it acts on it: versions may differ about it. Only what
 * elections go by is judged here, since everybody has to come to the same.
 */
export function applyAlterNodeConfigs(image: MetadataImage, command: AlterNodeConfigs): Outcome {
  const { nodeId, replace, changes } = command;
  if (nodeId !== ALL_NODES && !image.nodes.has(nodeId)) {
    return refuse(image, errorCodes.BROKER_ID_NOT_REGISTERED, `there is no node ${nodeId}`);
  }
  const before = image.nodeConfigs.get(nodeId) ?? NONE;
  const configs = new Map(replace ? NONE : before);
  for (const change of changes) {
    const problem = changeConfig(configs, change, change.listDefault);
    if (problem !== null) return refuse(image, errorCodes.INVALID_CONFIG, problem);
  }
  const invalid = whyNotAgreed(nodeId, configs);
  if (invalid !== null) return refuse(image, errorCodes.INVALID_CONFIG, invalid);
  if (isSameConfigs(configs, before)) return accept(image);
  const changed = { ...image, nodeConfigs: withNodeConfigs(image, nodeId, configs) };
  const decidesSame = nodeId !== ALL_NODES || AGREED_CONFIGS.every((name) => configs.get(name) === before.get(name));
  return accept(decidesSame ? changed : { ...changed, topics: electedAnew(changed) });
}

/** The configurations of all nodes, with others for one. The same object where nothing changes. */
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

function whyNotAgreed(nodeId: NodeId, configs: ReadonlyMap<string, string>): string | null {
  for (const name of AGREED_CONFIGS) {
    const value = configs.get(name);
    if (value === undefined) continue;
    if (nodeId !== ALL_NODES)
      return `${name} cannot be set for one node: set it for all (--entity-default), or for a topic`;
    const parsed = TOPIC_CONFIGS[name].parse(value);
    if (!parsed.ok) return `${name}=${value} ${parsed.problem}`;
  }
  return null;
}

/** Another `min.insync.replicas` may end what an ELR rests on, and other elections may be allowed. */
function electedAnew(image: MetadataImage): MetadataImage["topics"] {
  const { nodes } = image;
  return mapPartitions(image, (partition, { configs }) =>
    updatePartition(partition, {}, { nodes, configs, featureLevel: image.featureLevel }),
  );
}
