import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage } from "../image.ts";

/**
 * Filters out nodes whose disk is full, because they cannot replicate and would block producers. If all disks are full
 * it keeps all nodes, so that reads are still served. Returns the same list if nothing is removed.
 */
export function withFreeSpace(nodeIds: readonly NodeId[], nodes: MetadataImage["nodes"]): readonly NodeId[] {
  const hasFreeSpace = (nodeId: NodeId) => nodes.get(nodeId)?.diskFull !== true;
  return nodeIds.every(hasFreeSpace) || !nodeIds.some(hasFreeSpace) ? nodeIds : nodeIds.filter(hasFreeSpace);
}
