import { type Configuration, identityOf, type LogReader, type NodeId } from "@chronik/raft-core";
import type { MetadataImage, NodeRegistration } from "../../metadata/index.ts";
import { decodeProposal } from "../../metadata/index.ts";
import { connectionIncarnation } from "./incarnation.ts";
import type { PeerIdentity } from "./peer-connections.ts";

/**
 * Returns the directory id with which a node is a quorum member, according to the configuration (KIP-853). For an
 * initial voter whose id is not in the configuration yet, returns the registered one. Undefined if neither is known.
 *
 * The two cannot conflict, however far this node lags: a node must be removed and re-added before it registers with
 * another directory, and a configuration takes effect as soon as it is in the log.
 */
export function directoryOf(configuration: Configuration, image: MetadataImage, node: NodeId): string | undefined {
  return identityOf(configuration, node) ?? image.nodes.get(node)?.directoryId;
}

/** The fields of a registration that identify its data directory. */
export type KnownDirectory = Pick<NodeRegistration, "incarnation" | "directoryId" | "directoryStarts">;

/**
 * Returns each node's last registration in the log, committed or not. This is all that a restarted node knows about its
 * peers until it learns the commit index.
 */
export function directoriesIn(log: LogReader): ReadonlyMap<NodeId, KnownDirectory> {
  const directories = new Map<NodeId, KnownDirectory>();
  const entries = log.entries({ from: log.firstIndex(), to: log.lastIndex() + 1, bytesMax: Number.POSITIVE_INFINITY });
  for (const { kind, data } of entries) {
    if (kind !== "command") continue;
    const { command } = decodeProposal(data);
    if (command.kind === "registerNode") directories.set(command.nodeId, command);
  }
  return directories;
}

/**
 * Whether the data directory is an older copy (a backup or VM snapshot) of the registered one. A directory counts how
 * often it is opened, so a process on the newest copy has a higher count than the last registered process.
 */
export function isOutdated(nodes: ReadonlyMap<NodeId, KnownDirectory>, node: NodeId, identity: PeerIdentity): boolean {
  const known = nodes.get(node);
  if (known?.directoryStarts === undefined || identity.directoryStarts === 0) return false;
  if (known.directoryId !== identity.directoryId || identity.directoryStarts > known.directoryStarts) return false;
  return connectionIncarnation(known.incarnation) !== identity.incarnation;
}

/** The quorum configuration in this node's log. */
export interface KnownQuorum {
  readonly configuration: Configuration;
  readonly image: MetadataImage;
  /** See {@link directoriesIn}. Default: none. */
  readonly logged?: ReadonlyMap<NodeId, KnownDirectory>;
  /** Whether the configuration is known to be committed. */
  readonly isSettled: () => boolean;
  /** Whether a learner's log is known to be no longer than this node's. Default: false. */
  readonly isBehind?: (learner: NodeId) => boolean;
}

/**
 * Whether to accept Raft messages from a node that presents this data directory. A voter with a lost or outdated
 * directory has forgotten its votes and acknowledgments, so its vote could elect a node that lacks committed entries.
 *
 * A quorum of two voters is an exception, because otherwise losing one disk would end the cluster. Both voters had
 * every committed entry, so the intact one may be elected by the other and then replace it. No other node can have
 * joined unnoticed: every node starts as a learner, which would be in this node's configuration, and a learner that has
 * since been promoted would have a longer log.
 *
 * A leader of this cluster is trusted with any directory. The majority that elected it knew its directory. This node
 * may have been offline when the directory was replaced, and can only learn of that from the leader.
 */
export function isTrusted(
  { configuration, image, logged, isSettled, isBehind = () => false }: KnownQuorum,
  {
    node,
    identity,
    leads = false,
  }: { readonly node: NodeId; readonly identity: PeerIdentity | undefined; readonly leads?: boolean },
): boolean {
  if (identity?.directoryId === undefined) return true;
  const directory = directoryOf(configuration, image, node);
  const isKnown = directory === undefined || directory === identity.directoryId;
  const isOld = isOutdated(image.nodes, node, identity) || (logged !== undefined && isOutdated(logged, node, identity));
  if ((isKnown || leads) && !isOld) return true;
  const { voters, votersOutgoing, learners } = configuration;
  return voters.length === 2 && votersOutgoing.length === 0 && learners.every(isBehind) && isSettled();
}
