import { SeededRandom } from "@chronik/wal/testing";
import type { Accident, FaultKind } from "./fault-plan.ts";
import { movesPartitions, type Plan } from "./plan.ts";

export function generateLostTail(random: SeededRandom): Extract<Accident, { kind: "lostTail" }> {
  return { kind: "lostTail", how: random.pick(["repair", "election"]), times: random.pick([1, 2, 3]) };
}

/** Ends a tenth of all plans with the accident. It comes last, because no other fault starts during an accident. */
export function withLostTail(plan: Plan, only?: readonly FaultKind[]): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x3c6ef373));
  if (only !== undefined || !random.chance(0.1)) return plan;
  return { ...plan, faults: [...plan.faults, { atMs: plan.safetyMs - 1, ...generateLostTail(random) }] };
}

/** Losses are tracked by offset, the topic must stay on its nodes, and a wrong clock can expire committed offsets. */
export function suitsLostTail(plan: Plan): boolean {
  return !plan.knobs.compacted && !movesPartitions(plan) && plan.faults.every(({ kind }) => kind !== "wrongClock");
}
