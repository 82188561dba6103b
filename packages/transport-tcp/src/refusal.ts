/**
 * Why a node refuses a connection.
 *
 * - `unsupportedVersion`: the two do not speak the same version of the peer protocol
 * - `wrongCluster`: they belong to different clusters
 * - `wrongNode`: the dialer looks for another node than the one that listens at this address
 * - `unknownNode`: the acceptor does not know the dialer as a peer (yet, or any more)
 * - `superseded`: another process with the same node id is connected to the acceptor
 * - `unencrypted`: the dialler uses no TLS, and the acceptor lets in only who does
 * - `untrusted`: the dialler's certificate makes it no node of the cluster
 */
export type RefusalReason =
  | "unsupportedVersion"
  | "wrongCluster"
  | "wrongNode"
  | "unknownNode"
  | "superseded"
  | "unencrypted"
  | "untrusted";

/** A refusal in words, as the refused side sees it: "node 2 at … refuses us: …". */
export const REFUSAL_TEXTS: Readonly<Record<RefusalReason, string>> = {
  unsupportedVersion: "it speaks another version of the peer protocol",
  wrongCluster: "it belongs to another cluster",
  wrongNode: "another node listens at that address",
  unknownNode: "it does not know this node as a member of the cluster",
  superseded: "another process with this node id is connected to it; stop this process, or give it an unused node id",
  unencrypted:
    "it takes only encrypted connections; set chronik.cluster.secret, or certificates, as on the other nodes",
  untrusted: "it does not trust this node's certificate",
};
