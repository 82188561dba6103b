/** @module-tag long */

import { expect, test } from "vitest";
import { generate } from "./generate.ts";
import type { Plan } from "./plan.ts";
import { runPlan } from "./runner.ts";
import { hasShareGroup } from "./share-plan.ts";

const SEED = Array.from({ length: 20 }, (_, index) => index + 1).find(hasShareGroup)!;

function expectExactRewinds(how: "repair" | "election"): void {
  const drawn = generate(SEED, ["lostTail"]);
  const cluster = { nodeCount: 3, replicationFactor: 3, minInsyncReplicas: 2, clockSkewPpm: [0, 0, 0] };
  const plan: Plan = {
    ...drawn,
    knobs: { ...drawn.knobs, ...cluster, compacted: false },
    clients: drawn.clients.filter(({ kind }) => kind === "share"),
    faults: [{ atMs: 1000, kind: "lostTail", how, times: 3 }],
    safetyMs: 1500,
  };
  const { violation, marks } = runPlan(plan);
  expect(violation).toBeUndefined();
  expect(marks.get("a committed offset is rewound to where its log lost records")).toBeGreaterThan(0);
  expect(marks.get("a share partition is rewound after an unclean election")).toBeGreaterThan(0);
}

test("groups resume at the first changed record after each repair", () => {
  expectExactRewinds("repair");
});

test("groups resume at the first changed record after each unclean election", () => {
  expectExactRewinds("election");
});
