/**
 * Unproven replicas: those that may have lost the end of what they acknowledged.
 *
 * A replica acknowledges only what is on disk, so a crash alone loses nothing (ADR 4). But the node cannot tell whether
 * the disk changed in the meantime: a file system that lost data, an incomplete copy, a restored snapshot. After a
 * crash a replica is therefore unproven, and leads only if that is safe:
 *
 * - A complete replica that has not crashed is preferred.
 * - Otherwise the live replicas offer their logs, and the longest leads. At least two are compared: each had every
 *   committed record, so data is lost only if both are corrupt.
 * - The only complete replica leads immediately, since there is nothing to compare it with.
 *
 * Nothing is committed while an ISR member is unproven, so replicas that leave the ISR then stay eligible
 * (`eligible-replicas.ts`). A leader removes unproven members immediately and adds them back, proven, once they have
 * caught up.
 */
import type { NodeId } from "@chronik/raft-core";
import { type MetadataImage, NO_LEADER, type PartitionImage, type ReplicaOffer } from "../image.ts";
import { type ElectionContext, eligibleAfter } from "./eligible-replicas.ts";

type Nodes = MetadataImage["nodes"];

/** The partition fields that determine who may lead. */
export type Candidates = Pick<PartitionImage, "isr"> &
  Partial<Pick<PartitionImage, "failed" | "elr" | "unproven">> & { readonly awaitsDirectoryId?: string | undefined };

const NO_NODES: readonly NodeId[] = [];

/** Minimum number of logs in a comparison. */
const COMPARED_MIN = 2;

/** Whether the partition is waiting for log offers because all possible leaders have crashed. */
export function awaitsComparison({ leader, unproven }: Pick<PartitionImage, "leader" | "unproven">): boolean {
  return leader === NO_LEADER && unproven !== undefined;
}

/** The replicas, live or not, that should have all committed records. */
export function holdersOf(partition: Candidates, nodes: Nodes): readonly NodeId[] {
  const { isr, elr = NO_NODES, failed = NO_NODES, awaitsDirectoryId } = partition;
  const hasDirectory = (nodeId: NodeId) =>
    awaitsDirectoryId === undefined || nodes.get(nodeId)?.directoryId === awaitsDirectoryId;
  return [...isr.filter(hasDirectory), ...elr].filter((nodeId) => !failed.includes(nodeId));
}

/**
 * Elects the replica with the longest log. Returns null if no comparison is needed or offers are still missing.
 *
 * @param offers The offers that live replicas have made since the partition went offline.
 */
export function electByComparison(
  partition: PartitionImage,
  offers: readonly ReplicaOffer[],
  context: ElectionContext,
): PartitionImage | null {
  if (!awaitsComparison(partition)) return null;
  const { nodes } = context;
  const live = holdersOf(partition, nodes).filter((nodeId) => nodes.get(nodeId)?.fenced === false);
  const compared = offers.filter(({ nodeId }) => live.includes(nodeId));
  if (compared.length < Math.max(live.length, COMPARED_MIN)) return null;
  SIMULATION: globalThis.chronikSometimes?.("logs are compared after a crash, and the longest one leads");
  const { nodeId: leader } = compared.reduce(further);
  const { awaitsDirectoryId: _, elr: __, unproven: ___, ...rest } = partition;
  const led = { ...rest, isr: [leader], leader, leaderEpoch: partition.leaderEpoch + 1 };
  const holders = holdersOf(partition, nodes);
  const elr = eligibleAfter(partition, led, context, (nodeId) => holders.includes(nodeId));
  const unproven = partition.unproven!.filter((nodeId) => elr?.includes(nodeId));
  return { ...led, ...(elr && { elr }), ...(unproven.length > 0 && { unproven }) };
}

/** Returns the longer log, comparing the last epoch and then the end offset, as Raft does. */
export function further(one: ReplicaOffer, other: ReplicaOffer): ReplicaOffer {
  const ahead = other.lastEpoch - one.lastEpoch || other.endOffset - one.endOffset;
  return ahead > 0 ? other : one;
}
