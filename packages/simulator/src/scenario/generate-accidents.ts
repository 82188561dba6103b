import type { SeededRandom } from "@chronik/wal/testing";
import type { Aim } from "./aim.ts";
import { between } from "./between.ts";
import type { Accident, Outage } from "./fault-plan.ts";
import { FOLDER_PARTS } from "./folder-damage.ts";
import type { Makers } from "./makers.ts";

/** How accidents are drawn. */
export const ACCIDENT_MAKERS: Makers<Accident["kind"]> = {
  loseDisks: (random, aim) => ({
    kind: "loseDisks",
    targets: aim.some(),
    everyMs: random.pick([0, 0, 200, 3000]),
    downMs: between(random, 50, 2000),
  }),
  restoreFolder: (random, aim) => ({
    kind: "restoreFolder",
    copied: random.pick(["stopped", "running"]),
    ...outage(random, aim),
  }),
  damageFolder: (random, aim) => ({
    kind: "damageFolder",
    part: random.chance(0.6) ? random.pick(["raftJournal", "journal", "checkpoint"]) : random.pick(FOLDER_PARTS),
    how: random.pick(["missing", "missing", "empty", "half", "old"]),
    ...outage(random, aim),
  }),
  movedWhilePaused: (random) => ({ kind: "movedWhilePaused", awayMs: between(random, 2000, 6000), priorChanges: 0 }),
  fullLeader: (_, aim) => ({ kind: "fullLeader", partition: aim.partition(), fullMs: FULL_MS }),
};

/** As long as it takes to see that it is served, and that it goes on. */
const FULL_MS = 3000;

function outage(random: SeededRandom, aim: Aim): Outage {
  return {
    target: aim.one(),
    away: aim.another(),
    ageMs: between(random, 200, 4000),
    end: random.pick(["terminate", "kill", "powerCut"]),
    all: random.chance(0.7),
    aheadMs: random.pick([0, 1000, 4000]),
  };
}
