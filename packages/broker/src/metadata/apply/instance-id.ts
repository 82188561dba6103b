import type { MetadataImage, NodeRegistration } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";

/**
 * Assigns the cluster instance id as soon as the feature level allows: the incarnation of the oldest registration. It
 * is random, so another cluster bootstrapped with the same cluster id gets a different one.
 */
export function withInstanceId(image: MetadataImage): MetadataImage {
  if (image.clusterInstanceId !== undefined || followsOldRule(image, "hasNoInstanceId")) return image;
  let first: NodeRegistration | undefined;
  for (const node of image.nodes.values()) if (first === undefined || node.nodeEpoch < first.nodeEpoch) first = node;
  return first === undefined ? image : { ...image, clusterInstanceId: first.incarnation };
}
