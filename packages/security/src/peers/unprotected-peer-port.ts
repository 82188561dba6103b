import { formatAddress, isLoopback } from "@chronik/common";
import type { PeerConfig } from "./peer-config.ts";

/**
 * Returns a warning if any host that reaches the controller listener could pose as a node. Returns null if peers are
 * authenticated or the listener is bound to loopback.
 */
export function unprotectedPeerPortWarning(config: PeerConfig, port: number): string | null {
  const { access, raftListener, raftSecurity } = config;
  if (isLoopback(raftListener.host) || access.rejectsPeers) return null;
  const address = formatAddress({ host: raftListener.host || "0.0.0.0", port });
  if (access.clusterSecrets.length === 0 && raftSecurity.protocol === "PLAINTEXT") {
    return (
      `nodes communicate without encryption at ${address}, and anyone who can reach that port can read and ` +
      "change all data: set chronik.cluster.secret to the same value on all nodes"
    );
  }
  if (!access.plaintextPeers) return null;
  return (
    `nodes may still connect without encryption at ${address}, and so may anyone who can reach that port: remove ` +
    "chronik.cluster.plaintext once all nodes have been restarted with it"
  );
}
