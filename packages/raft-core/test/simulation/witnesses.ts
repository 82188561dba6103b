import type { SeededRandom } from "@chronik/testkit";
import type { Configuration, MemberChange, NodeId } from "../../src/index.ts";

const KINDS = ["addVoter", "addVoter", "addVoter", "addLearner", "remove"] as const;
const KINDS_WITH_WITNESS = [...KINDS, "addWitness"] as const;

/** Picks the witnesses of this run, if any. At most half of the voters are witnesses. */
export function drawWitnesses(
  random: SeededRandom,
  nodes: readonly NodeId[],
  voters: readonly NodeId[],
): readonly NodeId[] {
  if (!random.chance(0.4)) return [];
  const among = random.between(0, voters.length >> 1);
  const joining = nodes.filter((id) => !voters.includes(id) && random.chance(0.4));
  return [...[...voters].sort((a, b) => b - a).slice(0, among), ...joining].sort((a, b) => a - b);
}

/**
 * Draws a change that an operator could request. A non-member is added as its actual kind. A member may be asked to
 * become anything; a switch between witness and full member must be rejected.
 */
export function drawChange(
  random: SeededRandom,
  group: { configuration: Configuration; nodes: readonly NodeId[]; witnesses: readonly NodeId[] },
): MemberChange {
  const { configuration, nodes, witnesses } = group;
  const kind = random.pick(witnesses.length > 0 ? KINDS_WITH_WITNESS : KINDS);
  const node = random.pick(nodes);
  const { voters, votersOutgoing, learners } = configuration;
  const isMember = [voters, votersOutgoing, learners].some((list) => list.includes(node));
  if (kind === "remove" || isMember) return { kind, node };
  if (witnesses.includes(node)) return { kind: "addWitness", node };
  return { kind: kind === "addWitness" ? "addVoter" : kind, node };
}
