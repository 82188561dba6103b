/** @module-tag long */

import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, test } from "vitest";
import { generate } from "../generate.ts";
import { runPlan } from "../runner.ts";

/** The first seeds of `npm run sim -- --only-queue`. Replay a failure with `npm run sim -- --seed <seed> --trace`. */
const SEEDS = seeds(5).map((seed) => 899_999 + seed);

describe("a job queue under faults", () => {
  test.each(SEEDS)("ends every job of seed %i", (seed) => {
    const { violation, stats } = runPlan(generate(seed));
    expect(violation).toBeUndefined();
    expect(stats.queue?.jobs).toBeGreaterThan(0);
  });
});
