import type { NodeId } from "@chronik/raft-core";

/** A handshake between two nodes was rejected. Reported by the owner of the peer network. */
export interface PeerRefusalEvent {
  /** `incoming` if this node has rejected the other. */
  readonly direction: "outgoing" | "incoming";
  /** The other node; null if it did not identify itself. */
  readonly node: NodeId | null;
  /** A `RefusalReason` of `@chronik/transport-tcp`, such as `unknownNode` if the dialer is not the acceptor's peer. */
  readonly reason: string;
}
