/** @module-tag long */

import { describe, expect, test } from "vitest";
import { ConsumerSimulation } from "./testing/consumer-simulation.ts";

const SEEDS = Array.from({ length: 8 }, (_, i) => i + 1);
const STEPS = 1500;

describe("groups keep their invariants while their members switch protocols", () => {
  test.each(SEEDS)("seed %i", (seed) => {
    const simulation = new ConsumerSimulation(seed, { isMixed: true });
    simulation.run(STEPS);
    const reached = [...simulation.history.reached];
    simulation.heal();
    expect(reached).toEqual(expect.arrayContaining(["classic member stored", "downgrade stored"]));
  });
});
