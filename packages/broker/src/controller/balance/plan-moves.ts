/**
 * Plans partition reassignments. The planner is pure and deterministic, and serves both the CLI and the controller.
 *
 * Goals, in order of priority. No step makes an earlier goal worse, so planning terminates, and planning again after
 * the moves gives an empty plan.
 *
 * 1. Draining nodes have no replicas, and partitions have the requested replication factor.
 * 2. The replicas of a partition span as many machines as possible, then as many racks.
 * 3. Replica counts per node differ by at most one.
 * 4. So do the replica counts of each topic.
 * 5. Bytes per node are within a tolerance.
 * 6. Preferred leader counts per node differ by at most one. This only reorders replicas.
 *
 * Every step acts on the placement after all earlier steps and all moves in progress. Among equally good steps it takes
 * the one that adds the fewest copies, so revising an earlier step is free.
 */
import type { NodeId } from "@chronik/raft-core";
import { evenOutBytes } from "./even-out-bytes.ts";
import { evenOutCounts, evenOutTopics, startWithTopics } from "./even-out-counts.ts";
import { type Draft, Placement } from "./placement.ts";
import type { PlanInput } from "./plan-input.ts";

export type { PlanInput, PlannedNode, PlannedPartition } from "./plan-input.ts";

export interface PlannedMove {
  readonly topic: string;
  readonly partition: number;
  readonly from: readonly NodeId[];
  /** May be a mere reordering of `from`. */
  readonly to: readonly NodeId[];
}

/** A partition that misses the first goal and is left unchanged. */
export interface BlockedPartition {
  readonly topic: string;
  readonly partition: number;
  readonly reason: string;
}

export interface MovePlan {
  /** Sorted by topic and partition. */
  readonly moves: readonly PlannedMove[];
  readonly blocked: readonly BlockedPartition[];
}

export function planMoves({ nodes, partitions, scope = "all" }: PlanInput): MovePlan {
  const placement = new Placement(nodes, partitions, scope);
  const blocked: BlockedPartition[] = [];
  for (const draft of placement.drafts) {
    const reason = makeRequiredChanges(placement, draft);
    if (reason !== null) blocked.push({ topic: draft.topic, partition: draft.partition, reason });
    else improveSpread(placement, draft);
  }
  const { targets, replicas, leaders } = placement;
  startWithTopics(targets, replicas);
  while (evenOutCounts(targets, replicas) || evenOutTopics(targets, replicas) || evenOutBytes(targets, replicas));
  while (evenOutCounts(targets, leaders));
  const moves = placement.drafts
    .map((draft) => ({ topic: draft.topic, partition: draft.partition, from: draft.original, to: orderOf(draft) }))
    .filter(({ from, to }) => from.length !== to.length || from.some((nodeId, index) => nodeId !== to[index]));
  return { moves, blocked };
}

/** Puts the preferred leader first, and keeps the order of the other replicas that stay. */
function orderOf({ original, replicas, leader }: Draft): NodeId[] {
  return [...new Set([leader, ...original.filter((nodeId) => replicas.includes(nodeId)), ...replicas])];
}

/** Meets the first goal. Returns the reason if that is impossible. */
function makeRequiredChanges(placement: Placement, draft: Draft): string | null {
  const { original, replicationFactor } = draft;
  const staying = original.filter((nodeId) => placement.stateOf(nodeId) !== "draining");
  if (staying.length === original.length && original.length === replicationFactor) return null;
  const down = staying.filter((nodeId) => placement.stateOf(nodeId) === "down");
  const available = staying.length + placement.targets.filter((nodeId) => !staying.includes(nodeId)).length;
  if (available < replicationFactor) return `it needs ${replicationFactor} nodes, but only ${available} can host it`;
  // A reassignment completes only when all its target replicas are in sync.
  if (staying.length - down.length < Math.min(staying.length, replicationFactor)) {
    return `its replica on node ${down[0]} is down`;
  }
  const replicas = staying.filter((nodeId) => !down.includes(nodeId));
  while (replicas.length > replicationFactor) {
    replicas.splice(replicas.indexOf(placement.worstReplica(draft, replicas)), 1);
  }
  while (replicas.length < replicationFactor) replicas.push(placement.bestTarget(draft, replicas)!);
  placement.replace(draft, replicas);
  return null;
}

/** Moves replicas off shared machines and racks, from the busiest node first. */
function improveSpread(placement: Placement, draft: Draft): void {
  const { replicas } = placement;
  for (const from of [...draft.replicas].sort((a, b) => replicas.count(b) - replicas.count(a))) {
    const crowding = placement.crowding(from, draft.replicas, from);
    if (crowding === 0) continue;
    const to = placement.bestTarget(draft, draft.replicas, from);
    if (to === undefined || placement.crowding(to, draft.replicas, from) >= crowding) continue;
    if (!replicas.canShift(draft, from, to)) continue;
    replicas.shift(draft, from, to);
    return improveSpread(placement, draft);
  }
}
