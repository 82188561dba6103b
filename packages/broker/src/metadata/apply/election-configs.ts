/**
 * Two topic configurations decide who may lead, so all nodes must agree on them: `min.insync.replicas` and
 * `unclean.leader.election.enable`. If a topic does not set them, the cluster-wide value applies. They cannot be set
 * per node.
 */
import { AGREED_CONFIGS } from "../../config/index.ts";
import { ALL_NODES, type MetadataImage, type TopicImage } from "../image.ts";
import { sharedMinIsr } from "../shared-settings.ts";
import type { ElectionContext } from "./eligible-replicas.ts";

/** The topic's configurations over the cluster-wide ones. Only {@link AGREED_CONFIGS} may be read from the result. */
export function electionConfigs(
  { nodeConfigs }: Pick<MetadataImage, "nodeConfigs">,
  { configs }: Pick<TopicImage, "configs">,
): TopicImage["configs"] {
  const defaults = nodeConfigs.get(ALL_NODES);
  if (defaults === undefined || !AGREED_CONFIGS.some((name) => defaults.has(name))) return configs;
  return configs.size === 0 ? defaults : new Map([...defaults, ...configs]);
}

/** Returns the context for elections in a topic. The image must already contain any change to the nodes. */
export function electionContext(image: MetadataImage, topic: Pick<TopicImage, "configs">): ElectionContext {
  const { nodes, featureLevel } = image;
  return { nodes, configs: electionConfigs(image, topic), sharedMinIsr: sharedMinIsr(image), featureLevel };
}
