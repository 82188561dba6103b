import type { NodeId } from "@chronik/raft-core";
import { leastInSync, type MetadataImage, NO_LEADER, type PartitionImage } from "../metadata/index.ts";
import type { StorageFinding } from "../partitions/index.ts";

/** Whether a node is in sync and can safely be stopped, for rolling restarts. */
export interface NodeStanding {
  /** Whether the node is connected to a majority of the voters. If not, the other fields may be stale. */
  readonly reachesMajority: boolean;
  /** @deprecated Use `reachesMajority`. */
  readonly hearsMajority: boolean;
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

export function nodeStanding({ image, self, voters, isConnected, corruption }: StandingOptions): NodeStanding {
  const connected = voters.filter((node) => node === self || isConnected(node));
  const isUp = image.nodes.get(self)?.fenced === false;
  const counts = { replicas: 0, behind: 0, needing: 0, alone: 0 };
  for (const { partitions, configs } of image.topics.values()) {
    for (const partition of partitions) {
      if (!partition.replicas.includes(self)) continue;
      const others = othersPossible(partition);
      counts.replicas++;
      if (!isUp || !isInSync(partition, self)) counts.behind++;
      if (others === 0) counts.alone++;
      const wanted = Math.min(leastInSync(partition, { nodes: image.nodes, configs }) ?? 1, others);
      const isLed = partition.leader !== NO_LEADER;
      if (isLed && partition.isr.includes(self) && othersInSync(partition, self) < wanted) counts.needing++;
    }
  }
  const ready = connected.filter((node) => node !== self && image.nodes.get(node)?.fenced === false);
  const needed = Math.min(majorityOf(voters), voters.length - 1);
  const reachesMajority = connected.length >= majorityOf(voters);
  return {
    reachesMajority,
    hearsMajority: reachesMajority,
    ...counts,
    hasDecidingVote: voters.includes(self) && ready.length < needed,
    hasCorruptStartupFile: corruption.some(({ kind }) => kind === "journal" || kind === "metadataLog"),
  };
}

function majorityOf(voters: readonly NodeId[]): number {
  return Math.floor(voters.length / 2) + 1;
}

/** The maximum number of other in-sync replicas, excluding those that are being added. */
function othersPossible({ replicas, reassignment }: PartitionImage): number {
  return Math.max(0, replicas.length - (reassignment?.adding.length ?? 0) - 1);
}

function othersInSync(partition: PartitionImage, self: NodeId): number {
  return partition.isr.filter((node) => node !== self && isInSync(partition, node)).length;
}

/**
 * An unproven replica stays in the ISR but may lack records. Without a leader, the last ISR member is offline or has
 * lost its log.
 */
function isInSync({ leader, isr, unproven }: PartitionImage, node: NodeId): boolean {
  return leader !== NO_LEADER && isr.includes(node) && !unproven?.includes(node);
}
