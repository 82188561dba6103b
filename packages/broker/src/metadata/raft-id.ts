/**
 * Maps Kafka node ids to Raft ids. Kafka ids start at 0, but 0 means "no node" in Raft and in all stored or transmitted
 * metadata. Node 0 is therefore mapped to a number outside int32; all other ids are unchanged.
 */
import type { NodeId } from "@chronik/raft-core";

/** No known leader. Replaces raft-core's 0, which is a valid node id here. */
export const NO_NODE = -1;

const NODE_0 = 2 ** 31;

/** Converts a node id to its Raft and storage form; {@link NO_NODE} becomes 0. */
export function raftIdOf(node: NodeId): NodeId {
  if (node === 0) return NODE_0;
  return node === NO_NODE ? 0 : node;
}

/** The inverse of {@link raftIdOf}. */
export function nodeIdOf(raftId: NodeId): NodeId {
  if (raftId === NODE_0) return 0;
  return raftId === 0 ? NO_NODE : raftId;
}
