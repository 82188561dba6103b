/**
 * Partition reassignment (KIP-455).
 *
 * During a reassignment the replica list holds the target replicas, followed by those being removed. New replicas catch
 * up as followers and join the ISR as usual. The reassignment completes within the command that brings the whole target
 * in sync: {@link settled} runs on every partition change, so no separate step can be missed or late. No replica is
 * removed before then, so a reassignment never reduces redundancy.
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
  if (partition.reassignment === undefined || partition.leader === NO_LEADER) return partition;
  const replicas = targetReplicas(partition);
  return replicas.every((nodeId) => partition.isr.includes(nodeId)) ? { replicas } : partition;
}

export function without(nodes: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((nodeId) => !others.includes(nodeId));
}
