/** @module-tag long */

import { seeds } from "@chronik/testkit/test-size";
import { expect, test } from "vitest";
import { TransactionSimulation } from "./testing/transaction-simulation.ts";

const SEEDS = seeds(30);
const STEPS = 2000;

const reached = new Set<string>();

test.each(SEEDS)("transactions keep their invariants through crashes and failovers, seed %i", (seed) => {
  const simulation = new TransactionSimulation(seed);
  simulation.run(STEPS);
  simulation.heal();
  for (const what of simulation.history.reached) reached.add(what);
});

test("the runs above covered the intended scenarios", () => {
  expect([...reached].sort()).toEqual([
    "aborted",
    "another producer id",
    "committed",
    "continued after an error",
    "fenced",
    "loaded while a transaction ends",
    "record in doubt",
    "response was lost",
    "timed out",
  ]);
});
