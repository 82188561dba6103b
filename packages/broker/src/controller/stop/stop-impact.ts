/** Computes what stopping a set of nodes would do to the partitions and the quorum. */
import type { NodeId } from "@chronik/raft-core";
import {
  electionContext,
  leastInSync,
  type MetadataImage,
  machineOf,
  NO_LEADER,
  type PartitionImage,
} from "../../metadata/index.ts";

export interface StopScenario {
  readonly image: MetadataImage;
  readonly voters: readonly NodeId[];
  /** The nodes that stop together. */
  readonly stopping: readonly NodeId[];
  /** Other nodes that may stop at any time, although the metadata shows them as up. Default: none. */
  readonly absent?: readonly NodeId[];
  /** Whether a voter is connected. Default: all are. */
  readonly isConnected?: (node: NodeId) => boolean;
}

/** The harm that waiting can avoid. A partition with two replicas, for example, never keeps more than one. */
export interface StopImpact {
  /** Number of partitions that would lose their leader or reject acks=all writes. */
  readonly needing: number;
  /** Whether the quorum would lose its majority. */
  readonly hasDecidingVote: boolean;
}

export function stopImpact({ image, voters, stopping, absent = [], isConnected }: StopScenario): StopImpact {
  const stops = (node: NodeId): boolean => stopping.includes(node);
  const remains = (node: NodeId): boolean => !stops(node) && !absent.includes(node);
  let needing = 0;
  for (const topic of image.topics.values()) {
    const context = electionContext(image, topic);
    for (const partition of topic.partitions) {
      if (partition.leader === NO_LEADER || !partition.isr.some(stops)) continue;
      const least = leastInSync(partition, context) ?? 1;
      const left = partition.isr.filter((node) => remains(node) && isInSync(partition, node));
      if (left.length < Math.min(least, othersPossible(partition, stopping))) needing++;
    }
  }
  const others = voters.filter((node) => !stops(node));
  const ready = others.filter((node) => remains(node) && canVote(image, node) && (isConnected?.(node) ?? true));
  const needed = Math.min(majorityOf(voters), others.length);
  return { needing, hasDecidingVote: voters.some(stops) && ready.length < needed };
}

/** Returns the reason not to stop, or null. The preStop hooks of installed pods match these words: do not change them. */
export function describeImpact({ needing, hasDecidingVote }: StopImpact): string | null {
  if (hasDecidingVote) return "the remaining voters would not form a majority";
  return needing > 0 ? `${needing} partitions have too few other replicas in sync` : null;
}

/**
 * Returns the nodes that may stop when this one does. The first node of a host stands for all of them, because they are
 * one service with the first node's ports.
 */
export function stopsWith({ nodes }: MetadataImage, node: NodeId): NodeId[] {
  const others = [...nodes.values()].filter((each) => each.nodeId !== node && machineOf(each) === node);
  return [node, ...others.map(({ nodeId }) => nodeId)];
}

/** Whether a voter can take part in elections and commits, as far as the metadata tells. */
export function canVote({ nodes }: MetadataImage, node: NodeId): boolean {
  const registration = nodes.get(node);
  return registration?.fenced === false && registration.diskStalled !== true;
}

export function majorityOf(voters: readonly NodeId[]): number {
  return Math.floor(voters.length / 2) + 1;
}

/** Returns whether a node and the peers that it reaches include a majority of the voters. */
export function formsMajority(voters: readonly NodeId[], self: NodeId, reaches: (node: NodeId) => boolean): boolean {
  return voters.filter((node) => node === self || reaches(node)).length >= majorityOf(voters);
}

/** Returns the maximum number of in-sync replicas on other nodes, excluding those that are being added. */
export function othersPossible({ replicas, reassignment }: PartitionImage, nodes: readonly NodeId[]): number {
  const others = replicas.filter((node) => !nodes.includes(node));
  return Math.max(0, others.length - (reassignment?.adding.length ?? 0));
}

/**
 * An unproven replica stays in the ISR but may lack records. Without a leader, the last ISR member is offline or has
 * lost its log.
 */
export function isInSync({ leader, isr, unproven }: PartitionImage, node: NodeId): boolean {
  return leader !== NO_LEADER && isr.includes(node) && !unproven?.includes(node);
}
