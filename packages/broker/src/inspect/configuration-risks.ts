import type { NodeId } from "@chronik/raft-core";
import { type StartOptions, withSharedSettings } from "../config/index.ts";
import type { Finding } from "../finding.ts";
import { checkSharedSettings, RiskCheck, type RiskInputs } from "../health/index.ts";
import { expectedSettings, type MetadataImage, sharesSettings } from "../metadata/index.ts";

export interface ConfiguredNode extends Pick<RiskInputs, "image" | "abandonedPoint"> {
  readonly options: StartOptions;
  /** `chronik.nodes` */
  readonly nodeCount: number;
}

/** Returns the authorization that a node will apply after a start with these options. */
export function expectedAcls(image: MetadataImage, options: StartOptions): StartOptions["acls"] {
  return sharesSettings(image)
    ? withSharedSettings(options, expectedSettings(image, options), "static").acls
    : options.acls;
}

/** Returns the risks that `chronik status` would report after a start with these options. */
export function configurationRisks({ options, image, nodeCount, abandonedPoint }: ConfiguredNode): Finding[] {
  const { nodeId: self, peering } = options;
  const nodes = new Map<NodeId, RiskInputs["nodes"][number]>(image.nodes);
  // The initial voters say nothing about a cluster that has run, which may have shrunk since.
  if (nodes.size === 0) for (const [nodeId, controller] of peering.voters) nodes.set(nodeId, { nodeId, controller });
  for (let nodeId = self; nodeId < self + nodeCount; nodeId++) {
    if (!nodes.has(nodeId)) nodes.set(nodeId, { nodeId, machine: self, controller: peering.address });
  }
  const joins = image.nodes.size === 0 && peering.voters.size === 0;
  const check = new RiskCheck({
    options: withSharedSettings(options, expectedSettings(image, options), "static"),
    image,
    nodes: [...nodes.values()],
    otherMachines: joins ? peering.bootstrapServers.length : 0,
    abandonedPoint,
    // The caller can read the data directory.
    mayDescribe: () => true,
  });
  for (const topic of image.topics.values()) check.add(topic);
  return [...checkSharedSettings(image, options), ...check.findings()];
}
