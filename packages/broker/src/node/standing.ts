import type { NodeId } from "@chronik/raft-core";
import {
  type ClusterServices,
  describeImpact,
  formsMajority,
  isInSync,
  othersPossible,
  type PeerConnections,
  type StopVerdict,
  stopImpact,
  stopsWith,
} from "../controller/index.ts";
import { isOnlyNode, type MetadataImage, partitionsOn } from "../metadata/index.ts";
import type { Scrubber, StorageFinding } from "../partitions/index.ts";

/** Whether a node is in sync and can safely be stopped, according to its own view of the cluster. */
export interface NodeStanding {
  /** Whether the node is connected to a majority of the voters. If not, the other fields may be stale. */
  readonly reachesMajority: boolean;
  /** Replicas on this node. */
  readonly replicas: number;
  /** Replicas on this node that are out of sync. */
  readonly behind: number;
  /**
   * Partitions that would lose their leader or reject acks=all writes if the node stopped now, but not if it waited.
   */
  readonly needing: number;
  /** Partitions without another replica, which are unavailable while the node is down. */
  readonly alone: number;
  /** Whether the quorum would lose its majority if the node stopped now, but not if it waited. */
  readonly hasDecidingVote: boolean;
  /** Whether a file that the next start needs is corrupt. The node can rewrite it only while it runs. */
  readonly hasCorruptStartupFile: boolean;
}

export interface StandingOptions {
  readonly image: MetadataImage;
  readonly self: NodeId;
  readonly voters: readonly NodeId[];
  /** Whether another node is connected. */
  readonly isConnected: (node: NodeId) => boolean;
  readonly corruption: readonly StorageFinding[];
}

/** Returns a function that reads this node's current view of the cluster. */
export function standingOf(
  { image, options, quorum }: ClusterServices,
  connections: PeerConnections,
  scrubber: Scrubber,
): () => StandingOptions {
  return () => ({
    image: image(),
    self: options.nodeId,
    voters: quorum.configuration.voters,
    isConnected: (node) => connections.isConnected(node),
    corruption: scrubber.findings,
  });
}

export function nodeStanding({ image, self, voters, isConnected, corruption }: StandingOptions): NodeStanding {
  const isUp = image.nodes.get(self)?.fenced === false;
  const counts = { replicas: 0, behind: 0, alone: 0 };
  for (const { partitions } of image.topics.values()) {
    for (const partition of partitions) {
      if (!partition.replicas.includes(self)) continue;
      counts.replicas++;
      if (!isUp || !isInSync(partition, self)) counts.behind++;
      if (othersPossible(partition, [self]) === 0) counts.alone++;
    }
  }
  const reachesMajority = formsMajority(voters, self, isConnected);
  return {
    reachesMajority,
    ...counts,
    ...stopImpact({ image, voters, stopping: [self], isConnected }),
    hasCorruptStartupFile: corruption.some(({ kind }) => kind === "journal" || kind === "metadataLog"),
  };
}

/** Returns whether the node may stop, or null if only the controller can decide that. */
export function localStopVerdict(options: StandingOptions, isDiskStalled = false): StopVerdict | null {
  const { image, self, voters } = options;
  const standing = nodeStanding(options);
  if (standing.hasCorruptStartupFile) {
    return { ok: false, reason: "a file that the next start needs is corrupt; see chronik status" };
  }
  const isAlone = isOnlyNode(image, self) && voters.every((voter) => voter === self);
  const isUnused = (node: NodeId): boolean => !voters.includes(node) && partitionsOn(image, node).length === 0;
  if (isAlone || stopsWith(image, self).every(isUnused)) return { ok: true, reason: "" };
  // The other disks have probably stalled too, and the node could not start again to serve reads.
  if (isDiskStalled && image.nodes.get(self)?.diskStalled !== true) {
    return { ok: false, reason: "the disk of this node has stalled, and no other node has taken over" };
  }
  if (!standing.reachesMajority) return { ok: false, reason: "this node cannot reach a majority of the voters" };
  const reason = describeImpact(standing);
  return reason === null ? null : { ok: false, reason };
}
