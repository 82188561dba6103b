/**
 * The rule that keeps a reassignment from deleting the only intact copy of a record.
 *
 * A change may delete replicas if it keeps one that has no known corruption, or whose corruption starts after the end
 * of every deleted log. A move that waits for a new replica needs no check, because that replica verifies every batch
 * that it copies.
 */
import type { NodeId } from "@chronik/raft-core";
import {
  NO_LEADER,
  originalReplicas,
  type PartitionImage,
  removesWithoutCopy,
  towards,
  without,
} from "../../../metadata/index.ts";
import type { ReplicaCondition } from "./ports.ts";

const NO_LEADER_REASON =
  "the partition is offline, so a replica that would be deleted may have the only intact copy. First bring an " +
  "in-sync replica back; if it is permanently lost, start all other replicas and run chronik partitions elect " +
  "<topic> <partition> --unclean, which continues with the longest live log and discards the rest";
const CORRUPTION_ADVICE =
  "Wait until chronik status no longer reports it, follow the advice there, or keep other replicas. If their nodes " +
  "are permanently lost, first drop the corrupt batches with chronik log repair --drop-corrupt";

/** Replicas that are deleted without a new copy being made first. */
export interface Deletion {
  readonly deleted: readonly NodeId[];
  /** The remaining replicas that have all committed records at the time of the deletion. */
  readonly kept: readonly NodeId[];
}

/** `down` is a fenced node, and `unknown` one that has not reported the replica. */
export type ConditionOf = (node: NodeId) => ReplicaCondition | "down" | "unknown";

export interface Objection {
  readonly message: string;
  /** Whether a report that is missing could remove the objection. */
  readonly awaitsReport: boolean;
}

/** @param target Null for a cancellation. */
export function deletionsOf(partition: PartitionImage, target: readonly NodeId[] | null): Deletion[] {
  const { replicas, isr, unproven = [] } = partition;
  const assignment = towards(partition, target ?? originalReplicas(partition));
  const { replicas: remaining, reassignment: { removing = [] } = {} } = assignment;
  // The copies of a canceled or replaced move are deleted at once.
  const now = { deleted: without(replicas, remaining), kept: remaining.filter((node) => isr.includes(node)) };
  // The original replicas are deleted once the whole target is in sync.
  const later = {
    deleted: removesWithoutCopy(partition, assignment) ? removing : [],
    kept: without(remaining, removing),
  };
  return [now, later]
    .filter(({ deleted }) => deleted.length > 0)
    .map(({ deleted, kept }) => ({ deleted, kept: without(kept, unproven) }));
}

/** Returns why the replicas must not be deleted now, or null if they may be. */
export function objectionTo(
  { deleted, kept }: Deletion,
  { leader }: Pick<PartitionImage, "leader">,
  conditionOf: ConditionOf,
): Objection | null {
  // The last in-sync replica may be up, but with an empty disk.
  if (leader === NO_LEADER) return { message: NO_LEADER_REASON, awaitsReport: false };
  const endOffset = Math.max(...deleted.map((node) => endOffsetOf(conditionOf(node))));
  const conditions = kept.map(conditionOf);
  const known = conditions.filter((condition) => typeof condition !== "string");
  if (known.some(({ corruptOffset }) => corruptOffset === null || corruptOffset >= endOffset)) return null;
  const causes = kept.map((node, index) => describeKept(node, conditions[index]!));
  const cause = causes.join(", ") || "no remaining replica is known to have all records";
  const advice = known.length > 0 ? CORRUPTION_ADVICE : "Wait until a remaining replica is up and in sync";
  const risk = `node ${deleted.join(" or ")}, whose replica would be deleted, may have the only intact copy`;
  return {
    message: `${cause}; ${risk}. ${advice}`,
    awaitsReport: conditions.includes("unknown") || (known.length > 0 && deleted.map(conditionOf).includes("unknown")),
  };
}

function endOffsetOf(condition: ReturnType<ConditionOf>): number {
  return (typeof condition === "string" ? null : condition.endOffset) ?? Number.POSITIVE_INFINITY;
}

function describeKept(node: NodeId, condition: ReturnType<ConditionOf>): string {
  if (condition === "down") return `node ${node} is down`;
  if (condition === "unknown") return `node ${node} has not reported the condition of its replica`;
  return `the replica on node ${node} is unreadable at or after offset ${condition.corruptOffset}`;
}
