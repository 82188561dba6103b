import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { AlterReassignments, Move, Reassignment } from "../command.ts";
import type { MetadataImage, PartitionImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { type Rejection, validateReplicas } from "./assignments.ts";
import { changeEach } from "./change-each.ts";
import { updatePartition } from "./election.ts";
import { type ElectionContext, leastInSync } from "./eligible-replicas.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import { withoutJoined } from "./pending-rebalance.ts";
import {
  type Assignment,
  originalReplicas,
  removesWithoutCopy,
  targetReplicas,
  towards,
  without,
} from "./reassignment.ts";

/**
 * Starts, retargets or cancels each partition's reassignment. A rejected or duplicate partition is left unchanged. A
 * new target applies to the original replicas, not to the intermediate state of an unfinished reassignment. A manual
 * target also becomes the desired replica count, so the partition does not grow beyond it automatically.
 *
 * Any manual command ends a pending automatic rebalance, which would otherwise undo it.
 */
export function applyAlterReassignments(image: MetadataImage, command: AlterReassignments): Outcome {
  const { grows, rebalancesFor, reassignments } = command;
  if (rebalancesFor === undefined) return reassignEach(grows ? image : withoutJoined(image), command);
  const joined = image.pendingRebalance?.joined ?? [];
  if (!rebalancesFor.every((nodeId) => joined.includes(nodeId))) {
    return reject(image, errorCodes.INVALID_REQUEST, "the automatic rebalance has ended in the meantime");
  }
  if (reassignments.length === 0) return accept(withoutJoined(image, rebalancesFor));
  return reassignEach({ ...image, pendingRebalance: { joined, hasStarted: true } }, command);
}

function reassignEach(image: MetadataImage, command: AlterReassignments): Outcome {
  return changeEach(image, command.reassignments, (partition, reassignment, context) =>
    reassign(image, partition, { ...command, ...reassignment }, context),
  );
}

function reassign(
  image: MetadataImage,
  partition: PartitionImage,
  wanted: AlterReassignments & Reassignment,
  context: ElectionContext,
): PartitionImage | Rejection {
  const target = wanted.target ?? originalReplicas(partition);
  const rejection =
    validateExpectedMove(partition, wanted.expected) ??
    (wanted.target === null ? validateCancel(partition) : validateTarget(image, partition, { ...wanted, target }));
  if (rejection !== null) return rejection;
  const assignment = assignmentFor(image, partition, target);
  const staysIn = (nodes: readonly NodeId[]) => nodes.filter((nodeId) => assignment.replicas.includes(nodeId));
  const holders = [...partition.isr, ...(partition.elr ?? [])];
  const needed = followsOldRule(image, "keepsOneCopy") ? 1 : copiesNeeded(partition, assignment, context);
  if (staysIn(partition.isr).length === 0 || staysIn(holders).length < needed) {
    const have = holders.length === 1 ? `node ${holders} has` : `nodes ${holders} have`;
    const message =
      `${have} all records, and ${staysIn(holders).join() || "none"} of them would remain ` +
      `replicas: at least ${needed} must remain, one of them in sync`;
    return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message };
  }
  const isManual = !wanted.grows && wanted.rebalancesFor === undefined && !followsOldRule(image, "forgetsReplicaCount");
  return updatePartition(partition, { assignment, ...(isManual && { replicasWanted: target.length }) }, context);
}

function assignmentFor(image: MetadataImage, partition: PartitionImage, target: readonly NodeId[]): Assignment {
  const assignment = towards(partition, target);
  if (followsOldRule(image, "removesUnverified") || !removesWithoutCopy(partition, assignment)) return assignment;
  return { ...assignment, reassignment: { ...assignment.reassignment!, needsVerification: true } };
}

/**
 * Added replicas may hold records that the original replicas missed while offline. Enough complete replicas must
 * therefore remain to satisfy the minimum ISR.
 */
function copiesNeeded(partition: PartitionImage, assignment: Assignment, context: ElectionContext): number {
  const { reassignment: _, ...settled } = partition;
  const least = leastInSync({ ...settled, ...assignment }, context) ?? 1;
  return Math.max(1, Math.min(least, partition.isr.length + (partition.elr?.length ?? 0)));
}

/** Returns null if no move is expected, or if that move is in progress. */
function validateExpectedMove(partition: PartitionImage, expected: Move | undefined): Rejection | null {
  if (expected === undefined) return null;
  const [from, to] = [originalReplicas(partition), targetReplicas(partition)];
  const hasSameOrigin = from.length === expected.from.length && without(from, expected.from).length === 0;
  const isSame = hasSameOrigin && to.join() === expected.to.join();
  const message = `its move has been replaced by one from nodes ${from} to ${to}, which continues`;
  return validateCancel(partition) ?? (isSame ? null : { error: errorCodes.INVALID_REQUEST, message });
}

function validateCancel({ reassignment }: PartitionImage): Rejection | null {
  if (reassignment !== undefined) return null;
  return { error: errorCodes.NO_REASSIGNMENT_IN_PROGRESS, message: "no reassignment is in progress" };
}

function validateTarget(
  image: MetadataImage,
  partition: PartitionImage,
  { target, keepsReplicationFactor, grows }: AlterReassignments & { readonly target: readonly NodeId[] },
): Rejection | null {
  const invalid = validateReplicas(image, target) ?? (grows ? validateGrowth(partition, target) : null);
  if (invalid !== null) return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message: invalid };
  const factor = targetReplicas(partition).length;
  if (!keepsReplicationFactor || target.length === factor) return null;
  const message = `the replication factor is ${factor} and would become ${target.length}`;
  return { error: errorCodes.INVALID_REPLICATION_FACTOR, message };
}

/** The proposer may have seen an older image; a later manual reassignment takes precedence. */
function validateGrowth(
  { replicas, reassignment, replicasWanted = Number.POSITIVE_INFINITY }: PartitionImage,
  target: readonly NodeId[],
): string | null {
  const adds = target.length > replicas.length && replicas.every((nodeId) => target.includes(nodeId));
  return adds && reassignment === undefined && target.length <= replicasWanted
    ? null
    : "its replicas have changed in the meantime";
}
