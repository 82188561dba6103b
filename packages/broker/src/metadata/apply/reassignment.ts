/**
 * Partition reassignment (KIP-455).
 *
 * During a reassignment the replica list holds the target replicas, followed by those being removed. New replicas catch
 * up as followers and join the ISR as usual. The reassignment completes within the command that brings the whole target
 * in sync: {@link settled} runs on every partition change, so no separate step can be missed or late. No replica is
 * removed before then, so a reassignment never reduces redundancy.
 *
 * A new replica verifies every batch that it copies. If nothing is left to copy, the removed replicas could have the
 * only intact copy of a batch. Such a reassignment continues until a remaining replica has verified its whole log
 * (`partitions/scrubber/removal-verifier.ts`).
 */
import type { NodeId } from "@chronik/raft-core";
import { NO_LEADER, type PartitionImage } from "../image.ts";

/** A partition's replicas and its ongoing reassignment. */
export type Assignment = Pick<PartitionImage, "replicas" | "reassignment">;

/** The replicas before the ongoing reassignment. */
export function originalReplicas({ replicas, reassignment }: Assignment): readonly NodeId[] {
  return reassignment === undefined ? replicas : without(replicas, reassignment.adding);
}

/** The replicas after the ongoing reassignment. */
export function targetReplicas({ replicas, reassignment }: Assignment): readonly NodeId[] {
  return reassignment === undefined ? replicas : without(replicas, reassignment.removing);
}

/** Starts a reassignment from the original replicas. Drops unwanted replicas that an earlier reassignment added. */
export function towards(present: Assignment, target: readonly NodeId[]): Assignment {
  const original = originalReplicas(present);
  const adding = without(target, original);
  const removing = without(original, target);
  const replicas = [...target, ...removing];
  return adding.length + removing.length === 0 ? { replicas } : { replicas, reassignment: { adding, removing } };
}

/**
 * Returns the final assignment once the whole target is in sync, otherwise the same object. Nothing is removed while
 * there is no leader, because an out-of-sync replica may be the only copy left.
 */
export function settled(partition: PartitionImage): Assignment {
  if (partition.reassignment === undefined || partition.reassignment.needsVerification) return partition;
  return isTargetInSync(partition) ? { replicas: targetReplicas(partition) } : partition;
}

/** Whether the assignment removes replicas from the partition without making a new copy first. */
export function removesWithoutCopy({ isr, elr = [] }: PartitionImage, { reassignment }: Assignment): boolean {
  if (reassignment === undefined || reassignment.removing.length === 0) return false;
  return without(reassignment.adding, [...isr, ...elr]).length === 0;
}

/** Whether the partition's reassignment waits for nothing but the verification of a remaining replica. */
export function awaitsVerification(partition: PartitionImage): boolean {
  return partition.reassignment?.needsVerification === true && isTargetInSync(partition);
}

function isTargetInSync(partition: PartitionImage): boolean {
  return partition.leader !== NO_LEADER && targetReplicas(partition).every((nodeId) => partition.isr.includes(nodeId));
}

export function without(nodes: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((nodeId) => !others.includes(nodeId));
}
