/** @module-tag long */

import { expect, test } from "vitest";
import { generate } from "./generate.ts";
import type { EmptyDisks } from "./plan.ts";
import { runPlan } from "./runner.ts";

test.each<[EmptyDisks, number]>([
  ["allButOne", 3],
  ["initialVoters", 1],
  ["initialVoters", 3],
])("no second cluster serves clients after %s of %i lose their disks", (emptyDisks, nodeCount) => {
  const drawn = generate(5, ["kill"]);
  const sizes = { nodeCount, replicationFactor: nodeCount, minInsyncReplicas: 1 };
  const knobs = { ...drawn.knobs, ...sizes, clockSkewPpm: Array.from({ length: nodeCount }, () => 0) };
  const { violation } = runPlan({ ...drawn, knobs, clients: [], faults: [], safetyMs: 500, emptyDisks });
  expect(violation).toBeUndefined();
});
