/**
 * Why a node rejects a connection.
 *
 * - `unsupportedVersion`: the nodes use different versions of the peer protocol
 * - `wrongCluster`: the nodes belong to different clusters
 * - `wrongNode`: the dialer expects a different node at this address
 * - `unknownNode`: the dialer is not currently one of the acceptor's peers
 * - `superseded`: another process with the same node id is connected to the acceptor
 * - `unencrypted`: the dialer does not use TLS, but the acceptor requires it
 * - `untrusted`: the dialer's certificate does not identify a node of the cluster
 */
export type RefusalReason =
  "unsupportedVersion" | "wrongCluster" | "wrongNode" | "unknownNode" | "superseded" | "unencrypted" | "untrusted";

/** How to enable TLS. A node without it has no `credentialName`, so this covers both kinds of reader. */
export const TLS_SETTINGS = "library: secureSockets; Chronik server: chronik.cluster.secret or certificates";

/** Each reason as the rejected side reports it: "node 2 at … rejected the connection: …". */
export const REFUSAL_TEXTS: Readonly<Record<RefusalReason, string>> = {
  unsupportedVersion: "it speaks another version of the peer protocol",
  wrongCluster: "it belongs to another cluster",
  wrongNode: "another node listens at that address",
  unknownNode: "it does not know this node as a member of the cluster",
  superseded: "another process with this node id is connected to it; stop this process, or give it an unused node id",
  unencrypted:
    `it accepts only encrypted connections; enable TLS as on the other nodes (${TLS_SETTINGS}; if that node has ` +
    "generated its secret, set chronik.cluster.secret.file to a copy of the file cluster-secret in its data directory)",
  untrusted: "it does not trust this node's certificate",
};
