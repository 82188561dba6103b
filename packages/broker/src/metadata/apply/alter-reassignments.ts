import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { AlterReassignments } from "../command.ts";
import { LEVELS } from "../feature-level.ts";
import type { MetadataImage, PartitionImage, TopicImage } from "../image.ts";
import { type Refusal, whyNoReplicas } from "./assignments.ts";
import { changeEach } from "./change-each.ts";
import { updatePartition } from "./election.ts";
import { leastInSync, type Surroundings } from "./eligible-replicas.ts";
import type { Outcome } from "./outcome.ts";
import { type Assignment, originalReplicas, targetReplicas, towards } from "./reassignment.ts";

/**
 * Each partition begins to move, moves on to somewhere else, or is to stay where it was; or is refused, and nothing happens to it, as to
 * one that is named twice. A new target counts from the original replicas, not from what an unfinished reassignment has made of them. What
 * somebody has asked for is from then on what the partition is to have: it does not grow beyond that by itself.
 */
export function applyAlterReassignments(image: MetadataImage, command: AlterReassignments): Outcome {
  return changeEach(image, command.reassignments, (partition, reassignment, configs) =>
    reassign(image, partition, { ...command, ...reassignment, configs }),
  );
}

function reassign(
  image: MetadataImage,
  partition: PartitionImage,
  wanted: {
    readonly target: readonly NodeId[] | null;
    readonly keepsReplicationFactor: boolean;
    readonly grows?: true;
    readonly configs: TopicImage["configs"];
  },
): PartitionImage | Refusal {
  const { configs, grows } = wanted;
  const target = wanted.target ?? originalReplicas(partition);
  const refusal =
    wanted.target === null ? whyNotCancelled(partition) : whyNoTarget(image, partition, { ...wanted, target });
  if (refusal !== null) return refusal;
  const assignment = towards(partition, target);
  const surroundings = { nodes: image.nodes, configs, featureLevel: image.featureLevel };
  const staysIn = (nodes: readonly NodeId[]) => nodes.filter((nodeId) => assignment.replicas.includes(nodeId));
  const holders = [...partition.isr, ...(partition.elr ?? [])];
  const needed = image.featureLevel >= LEVELS.keepsCopies ? copiesNeeded(partition, assignment, surroundings) : 1;
  if (staysIn(partition.isr).length === 0 || staysIn(holders).length < needed) {
    const message =
      `nodes ${holders} have all records, and ${staysIn(holders).join() || "none"} of them would be replicas still: ` +
      `there have to be ${needed}, one in sync`;
    return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message };
  }
  const isAskedFor = !grows && image.featureLevel >= LEVELS.accidents;
  return updatePartition(partition, { assignment, ...(isAskedFor && { replicasWanted: target.length }) }, surroundings);
}

/**
 * What was added by a reassignment may hold records that replicas of before lack, which were away when these were acknowledged. So of those
 * that have them all as many have to stay as a record needs to be committed.
 */
function copiesNeeded(partition: PartitionImage, assignment: Assignment, surroundings: Surroundings): number {
  const { reassignment: _, ...settled } = partition;
  const least = leastInSync({ ...settled, ...assignment }, surroundings) ?? 1;
  return Math.max(1, Math.min(least, partition.isr.length + (partition.elr?.length ?? 0)));
}

function whyNotCancelled({ reassignment }: PartitionImage): Refusal | null {
  if (reassignment !== undefined) return null;
  return { error: errorCodes.NO_REASSIGNMENT_IN_PROGRESS, message: "no reassignment is in progress" };
}

function whyNoTarget(
  image: MetadataImage,
  partition: PartitionImage,
  {
    target,
    keepsReplicationFactor,
    grows,
  }: { readonly target: readonly NodeId[]; readonly keepsReplicationFactor: boolean; readonly grows?: true },
): Refusal | null {
  const invalid = whyNoReplicas(image, target) ?? (grows ? whyNotGrown(partition, target) : null);
  if (invalid !== null) return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message: invalid };
  const factor = targetReplicas(partition).length;
  if (!keepsReplicationFactor || target.length === factor) return null;
  const message = `the replication factor is ${factor} and would become ${target.length}`;
  return { error: errorCodes.INVALID_REPLICATION_FACTOR, message };
}

/** Whoever proposed it may have known an earlier state: what somebody has asked for since must stand. */
function whyNotGrown(
  { replicas, reassignment, replicasWanted = Number.POSITIVE_INFINITY }: PartitionImage,
  target: readonly NodeId[],
): string | null {
  const adds = target.length > replicas.length && replicas.every((nodeId) => target.includes(nodeId));
  return adds && reassignment === undefined && target.length <= replicasWanted
    ? null
    : "its replicas have been changed meanwhile";
}
