import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, NodeRegistration } from "../image.ts";

/** Returns why a node cannot write, such as "the disk of node 1 is full"; null if the metadata knows no reason. */
export function whyUnwritable(node: NodeRegistration | undefined): string | null {
  if (node?.diskFull) return `the disk of node ${node.nodeId} is full`;
  return node?.diskStalled ? `the disk of node ${node.nodeId} has stalled` : null;
}

/** Whether the node's disk is neither full nor stalled. */
export function canWrite(node: NodeRegistration | undefined): boolean {
  return node?.diskFull !== true && node?.diskStalled !== true;
}

/**
 * Filters out nodes whose disk is full or stalled, because they cannot replicate and would block producers. If none can
 * write it keeps all nodes, so that reads are still served. Returns the same list if nothing is removed.
 */
export function preferWritable(nodeIds: readonly NodeId[], nodes: MetadataImage["nodes"]): readonly NodeId[] {
  const isWritable = (nodeId: NodeId) => canWrite(nodes.get(nodeId));
  return nodeIds.every(isWritable) || !nodeIds.some(isWritable) ? nodeIds : nodeIds.filter(isWritable);
}
