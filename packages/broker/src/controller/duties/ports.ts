import type { NodeId } from "@chronik/raft-core";

/** Liveness of the other nodes. A node that has never sent anything counts as silent since this process started. */
export interface Liveness {
  /** Takes one snapshot for all nodes: the milliseconds since each node's last message. */
  silences(): (nodeId: NodeId) => number;
  /** Milliseconds since the node disconnected; null if it is connected or has never been. */
  disconnectedMs(nodeId: NodeId): number | null;
}
