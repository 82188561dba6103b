import type { SeededRandom } from "@chronik/wal/testing";
import { between } from "./between.ts";
import { DIRECTORY_PARTS } from "./directory-corruption.ts";
import type { FaultGenerators } from "./fault-generators.ts";
import type { Accident, Outage } from "./fault-plan.ts";
import { generateLostTail } from "./lost-tail-plan.ts";
import type { TargetPicker } from "./target-picker.ts";
import { generateUncleanElection } from "./unclean-plan.ts";

/** Random generators for accidents. */
export const ACCIDENT_GENERATORS: FaultGenerators<Accident["kind"]> = {
  loseDisks: (random, picker) => ({
    kind: "loseDisks",
    targets: picker.some(),
    everyMs: random.pick([0, 0, 200, 3000]),
    downMs: between(random, 50, 2000),
  }),
  restoreFolder: (random, picker) => ({
    kind: "restoreFolder",
    copied: random.pick(["stopped", "running"]),
    ...outage(random, picker),
  }),
  damageFolder: (random, picker) => ({
    kind: "damageFolder",
    part: random.chance(0.6) ? random.pick(["raftJournal", "journal", "checkpoint"]) : random.pick(DIRECTORY_PARTS),
    how: random.pick(["missing", "missing", "empty", "half", "old"]),
    ...outage(random, picker),
  }),
  lostTail: generateLostTail,
  uncleanElection: (random, picker) => generateUncleanElection(random, picker.partition()),
  movedWhilePaused: (random) => ({ kind: "movedWhilePaused", awayMs: between(random, 2000, 6000), priorChanges: 0 }),
  fullLeader: (_, picker) => ({ kind: "fullLeader", partition: picker.partition(), fullMs: FULL_MS }),
  stalledNode: (random, picker) => ({
    kind: "stalledNode",
    victim: random.pick(["leader", "leader", "follower", "controller", "controller", "all"]),
    partition: picker.partition(),
    how: random.pick(["stalled", "stalled", "slow"]),
    end: random.pick(["nothing", "nothing", "nothing", "kill", "terminate"]),
  }),
  batchRot: (random, picker) => {
    const during = random.pick(["nothing", "move", "move", "moreReplicas", "lowSpace", "crash"] as const);
    return {
      kind: "batchRot",
      partition: picker.partition(),
      replicas: random.pick(
        during === "crash" ? ["leader", "follower"] : ["leader", "leader", "follower", "two", "all"],
      ),
      segment: random.pick(["active", "closed"]),
      during,
      waitsForScrubber: random.chance(0.5),
    };
  },
};

/** Long enough to verify that the partition becomes and stays available. */
const FULL_MS = 3000;

function outage(random: SeededRandom, picker: TargetPicker): Outage {
  return {
    target: picker.one(),
    away: picker.another(),
    ageMs: between(random, 200, 4000),
    end: random.pick(["terminate", "kill", "powerCut"]),
    all: random.chance(0.7),
    aheadMs: random.pick([0, 1000, 4000]),
  };
}
