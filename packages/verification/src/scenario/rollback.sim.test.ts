/** @module-tag long */

// A rollback discards committed metadata on purpose. These runs therefore check only that no producer id is issued
// twice and, after a quorum recovery, that no epoch is reused.
import { expect, test } from "vitest";
import { generate } from "./generate.ts";
import type { Plan, Rollback } from "./plan.ts";
import { runPlan } from "./runner.ts";

function planWith(rollback: Rollback, seed = 5): Plan {
  const drawn = generate(seed);
  const knobs = {
    ...drawn.knobs,
    nodeCount: 3,
    replicationFactor: 3,
    minInsyncReplicas: 2,
    flushMessages: 1,
    clockSkewPpm: [0, 0, 0],
  };
  const rates = { batchRecords: 1, recordsPerS: 20, inFlightMax: 5, valueBytes: 0, lifeMs: 0 };
  const clients: Plan["clients"] = [{ kind: "producer", acks: -1, idempotent: true, ...rates }];
  return { ...drawn, knobs, clients, faults: [], safetyMs: 500, rollback };
}

test("no producer id is issued twice after all nodes are restored from a backup", () => {
  expect(runPlan(planWith("restoreAll")).violation).toBeUndefined();
});

test("no producer id or epoch is reused after the quorum is recovered from a stale node", () => {
  expect(runPlan(planWith("recoverStale")).violation).toBeUndefined();
});
