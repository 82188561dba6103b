import type { NodeId } from "@chronik/raft-core";

/** Liveness of the other nodes. A node that has never sent anything counts as silent since this process started. */
export interface Liveness {
  /** Takes one snapshot for all nodes: the milliseconds since each node's last message. */
  silences(): (nodeId: NodeId) => number;
  /** Milliseconds since the node closed its connection; null if it is connected, has never been, or has timed out. */
  disconnectedMs(nodeId: NodeId): number | null;
  /** Whether the node's host refuses connections to it. Default: false. */
  isPortClosed?(nodeId: NodeId): boolean;
}
