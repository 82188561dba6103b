/**
 * Tracks which nodes await an automatic rebalance (`controller/duties/auto-rebalance.ts`). The state is replicated, so
 * a new controller continues, and the log orders the controller's steps with an operator's commands.
 *
 * Only a node's first registration counts as joining, so a drained node that restarts is not refilled.
 */

import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { without } from "./reassignment.ts";

/** A node that joins before the first topic exists gets its share when topics are created. */
export function withJoined(image: MetadataImage, nodeId: NodeId): MetadataImage {
  if (followsOldRule(image, "ignoresJoinedNodes") || image.topics.size === 0) return image;
  const { joined = [], hasStarted = false } = image.pendingRebalance ?? {};
  return { ...image, pendingRebalance: { joined: [...joined, nodeId], hasStarted } };
}

/** Drops these nodes, or all, from the pending rebalance. */
export function withoutJoined(image: MetadataImage, nodeIds?: readonly NodeId[]): MetadataImage {
  if (image.pendingRebalance === undefined) return image;
  const { pendingRebalance, ...rest } = image;
  const joined = without(pendingRebalance.joined, nodeIds ?? pendingRebalance.joined);
  return joined.length === 0 ? rest : { ...rest, pendingRebalance: { ...pendingRebalance, joined } };
}
