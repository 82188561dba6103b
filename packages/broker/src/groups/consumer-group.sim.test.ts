/** @module-tag long */

import { describe, expect, test } from "vitest";
import { ConsumerSimulation } from "./testing/consumer-simulation.ts";

const SEEDS = Array.from({ length: 15 }, (_, i) => i + 1);
const STEPS = 1500;

const reached = new Set<string>();

describe("consumer protocol groups keep their invariants", () => {
  test.each(SEEDS)("seed %i", (seed) => {
    const simulation = new ConsumerSimulation(seed);
    simulation.run(STEPS);
    simulation.heal();
    for (const what of simulation.history.reached) reached.add(what);
  });
});

test("the runs above covered the intended scenarios", () => {
  expect([...reached].sort()).toEqual([
    "commit acknowledged",
    "commit in doubt",
    "commit rejected",
    "fenced",
    "instance id not released",
    "left",
    "left temporarily",
    "partitions revoked",
    "removed by an operator",
    "removed without knowing",
    "response from a deposed leader",
    "response lost",
  ]);
});
