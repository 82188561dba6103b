/**
 * Handles replicas that may lack acknowledged records because their topic acknowledges before syncing
 * (`flush.messages`) and their node crashed (ADR 19), or because a repair truncated them (ADR 51).
 */
import type { NodeId } from "@chronik/raft-core";
import type { PartitionImage } from "../image.ts";
import { withLoss } from "../log-losses.ts";
import type { ElectionContext } from "./eligible-replicas.ts";

/**
 * Returns the ISR without this replica; empty if no other is known to be complete. A sole member is replaced by an ELR
 * member, even an offline one, because waiting loses no data.
 */
export function successors(
  { isr, elr, awaitsDirectoryId }: PartitionImage,
  nodeId: NodeId,
  { nodes }: ElectionContext,
): readonly NodeId[] {
  if (isr.length > 1) return isr.filter((member) => member !== nodeId);
  // While a lost directory is awaited, no available replica is complete.
  if (elr === undefined || awaitsDirectoryId !== undefined) return [];
  return [elr.find((member) => nodes.get(member)?.fenced === false) ?? elr[0]!];
}

/** Records an unclean election if the last replica leads with what it has, since the high watermark may go back. */
export function ledWithLoss(
  partition: PartitionImage,
  { nodeId, endOffset }: { readonly nodeId: NodeId; readonly endOffset: number },
  { featureLevel }: ElectionContext,
): PartitionImage {
  if (partition.leader !== nodeId) return partition;
  SIMULATION: globalThis.chronikSometimes?.("the last replica leads after a crash, and may lack what it acknowledged");
  return withLoss(partition, { endOffset }, featureLevel);
}
