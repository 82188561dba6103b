import type { FenceNode } from "../command.ts";
import { type MetadataImage, NO_LEADER } from "../image.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";
import { registrationOf } from "./registration-of.ts";

/**
 * Removes the node from all leaderships and from every ISR with other members. If it is the only in-sync replica it
 * stays in the ISR, since the others may lack acknowledged records, and the partition is offline unless it has an ELR.
 */
export function applyFenceNode(image: MetadataImage, command: FenceNode): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;
  if (found.node.fenced) return accept(image);

  const { nodeId } = command;
  // A node that has died cannot clear this flag, and one that returns with a stalled disk reports it again.
  const { diskStalled: _, ...node } = found.node;
  const nodes = new Map(image.nodes).set(nodeId, { ...node, fenced: true });
  const changed = mapPartitions({ ...image, nodes }, (partition, context) => {
    // An offline partition may have been waiting for this node's offer.
    if (!partition.isr.includes(nodeId) && partition.leader !== NO_LEADER) return partition;
    const isr = partition.isr.length > 1 ? partition.isr.filter((member) => member !== nodeId) : partition.isr;
    return updatePartition(partition, { isr, endsLeadership: partition.leader === nodeId }, context);
  });
  return accept(changed);
}
