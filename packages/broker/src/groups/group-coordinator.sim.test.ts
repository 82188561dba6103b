/** @module-tag long */

import { expect, test } from "vitest";
import { GroupSimulation } from "./testing/group-simulation.ts";

const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);
const STEPS = 2000;

const reached = new Set<string>();

test.each(SEEDS)("groups keep their invariants through crashes and failovers, seed %i", (seed) => {
  const simulation = new GroupSimulation(seed);
  simulation.run(STEPS);
  simulation.heal();
  for (const what of simulation.history.reached) reached.add(what);
});

test("the runs above covered the intended scenarios", () => {
  expect([...reached].sort()).toEqual([
    "assigned",
    "commit acknowledged",
    "commit in doubt",
    "commit of an old generation",
    "commit rejected",
    "fenced",
    "loaded",
    "offsets held by a transaction",
    "response from a deposed leader",
    "skipped assignment",
    "too late for a transaction",
    "transaction aborted",
    "transaction committed",
    "two failovers in a row",
  ]);
});
