import { SeededRandom } from "@chronik/wal/testing";
import type { Accident, FaultKind } from "./fault-plan.ts";
import { type Knobs, movesPartitions, type Plan } from "./plan.ts";

export function generateLostTail(random: SeededRandom): Extract<Accident, { kind: "lostTail" }> {
  return { kind: "lostTail", how: random.pick(["repair", "election"]), times: random.pick([1, 2, 3]) };
}

/**
 * Ends a sixth of the suitable plans with the accident, mostly with elections if the cluster allows them. It comes
 * last, because no other fault starts during an accident.
 */
export function withLostTail(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x5bd1e995));
  if (only !== undefined || !suitsLostTail(plan) || !random.chance(1 / 6)) return plan;
  const how = suitsElections(plan.knobs) && random.chance(0.8) ? "election" : "repair";
  return { ...plan, faults: [...plan.faults, { atMs: plan.safetyMs - 1, ...generateLostTail(random), how }] };
}

/** Returns whether the groups' internal topics stay writable while a node is down. */
export function suitsElections({ replicationFactor, minInsyncReplicas }: Knobs): boolean {
  return replicationFactor >= 3 && minInsyncReplicas < replicationFactor;
}

/** Losses are tracked by offset, the topic must stay on its nodes, and a wrong clock can expire committed offsets. */
export function suitsLostTail(plan: Plan): boolean {
  return !plan.knobs.compacted && !movesPartitions(plan) && plan.faults.every(({ kind }) => kind !== "wrongClock");
}
