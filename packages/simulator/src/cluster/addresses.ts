/** Addresses of the nodes in a simulated cluster. */
import type { PeerAddress } from "@chronik/transport-tcp";

/** The port for other nodes, as in the server. */
export const RAFT_PORT = 9192;
/** The port for clients, as in the server. */
export const KAFKA_PORT = 9092;

export const LISTENER = "PLAINTEXT";

export function hostOf(node: number): string {
  return `node${node}`;
}

/** Returns the address at which other nodes reach this node. */
export function peerAddressOf(node: number): PeerAddress {
  return { host: hostOf(node), port: RAFT_PORT };
}
