/** Derives the reason for a leader or ISR change from two successive images. */
import type { NodeId } from "@chronik/raft-core";
import { canWrite, whyUnwritable } from "./apply/unwritable-disks.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage } from "./image.ts";

/** A partition change, with the images before and after it. */
export interface PartitionHistory {
  readonly images: { readonly before: MetadataImage; readonly after: MetadataImage };
  readonly before: PartitionImage;
  readonly after: PartitionImage;
}

export function leaderReason(history: PartitionHistory): string {
  const { before, after } = history;
  if (after.unclean?.last?.leaderEpoch === after.leaderEpoch) return "unclean leader election";
  if (before.leader === NO_LEADER) return `node ${after.leader} is available again`;
  const why = exclusionReason(history, before.leader);
  if (why !== null) return why;
  return after.leader === after.replicas[0] ? "preferred leader election" : "leader election";
}

/** Why these nodes have left the ISR. */
export function shrinkReason(history: PartitionHistory, removed: readonly NodeId[]): string {
  return removed.map((node) => exclusionReason(history, node) ?? `node ${node} fell behind the leader`).join(", ");
}

/** Why the node can no longer lead or be in sync; null if it still can. */
function exclusionReason({ images, after }: PartitionHistory, nodeId: NodeId): string | null {
  const node = images.after.nodes.get(nodeId);
  if (!after.replicas.includes(nodeId)) return `the replica on node ${nodeId} was reassigned`;
  if (after.failed?.includes(nodeId)) return `the log on node ${nodeId} failed`;
  if (node === undefined || node.fenced) return `node ${nodeId} is fenced`;
  if (!canWrite(node)) return whyUnwritable(node);
  return node.nodeEpoch === images.before.nodes.get(nodeId)?.nodeEpoch ? null : `node ${nodeId} was restarted`;
}
