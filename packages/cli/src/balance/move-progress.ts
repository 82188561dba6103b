import { addedReplicas, keyOf, type Reassignment } from "@chronik/client";
import { isLive, type NodeLayout, type Partitions } from "./layout.ts";

export interface MoveProgress extends Reassignment {
  /** The bytes that the new replicas need, and those that they have. */
  readonly bytes: number;
  readonly copiedBytes: number;
}

export function progressOf(move: Reassignment, partitions: Partitions): MoveProgress {
  const { bytes = 0, sizes, inSync } = partitions.get(keyOf(move)) ?? {};
  const copied = addedReplicas(move).map((id) => (inSync?.includes(id) ? bytes : Math.min(bytes, sizes?.get(id) ?? 0)));
  return { ...move, bytes: bytes * copied.length, copiedBytes: sum(copied) };
}

/** Returns what keeps a move from completing, or null if it only has to copy. */
export function obstacleOf(move: Reassignment, partitions: Partitions, nodes: readonly NodeLayout[]): string | null {
  const down = move.to.find((id) => !isLive(id, nodes));
  if (down !== undefined) return `node ${down} is down`;
  return partitions.get(keyOf(move))?.leader === null ? "the partition has no leader" : null;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Whether the move has nothing to copy, and waits for a remaining replica to verify its log. */
export function isVerifying(move: Reassignment, partitions: Partitions): boolean {
  const partition = partitions.get(keyOf(move));
  return partition !== undefined && partition.move !== null && move.to.every((id) => partition.inSync.includes(id));
}
