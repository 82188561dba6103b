import {
  addedReplicas,
  isBeyondRepair,
  isReplicaFault,
  keyOf,
  partitionOfFinding,
  type Reassignment,
  type ReportedFinding,
} from "@chronik/client";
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

/** Returns why a move is stalled according to the nodes' findings, or null if they do not show that it is. */
export function reportedStall(move: Reassignment, findings: readonly ReportedFinding[]): string | null {
  const own = findingsAbout(move, findings);
  // No new replica can copy past records that are lost.
  const blocking = own.find((each) => each.kind === "pausedCopy" || isBeyondRepair(each));
  if (blocking !== undefined) return blocking.message;
  const stall = own.find(({ kind }) => kind === "stalledMove");
  return stall === undefined ? null : (reportedFault(move, own) ?? stall.message.replace(/^.*? is stalled: /, ""));
}

/** Describes a corrupt or failed replica of the partition, or returns null. It need not stall the move. */
export function reportedFault(move: Reassignment, findings: readonly ReportedFinding[]): string | null {
  return findingsAbout(move, findings).find(isReplicaFault)?.message ?? null;
}

function findingsAbout({ topic, partition }: Reassignment, findings: readonly ReportedFinding[]): ReportedFinding[] {
  return findings.filter((each) => each.topic === topic && partitionOfFinding(each)?.partition === partition);
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
