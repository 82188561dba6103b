/** @module-tag long */

import { expect, test } from "vitest";
import type { FaultPlan } from "./fault-plan.ts";
import { generate } from "./generate.ts";
import { runPlan } from "./runner.ts";

test("a leader that keeps running recognizes the retry of a batch that it has deleted", () => {
  const drawn = generate(5, ["reset"]);
  const knobs = {
    ...drawn.knobs,
    partitionCount: 1,
    compacted: false,
    retention: { ageMs: 1, sizeBytes: 0, checkIntervalMs: 10 },
    // Slow syncs, so that a reset often loses the response to a batch that was appended.
    disk: { syncMs: 10, syncJitterMs: 1 },
  };
  const producer = { acks: -1, idempotent: true, batchRecords: 1, recordsPerS: 40, inFlightMax: 1 } as const;
  const clients = [{ kind: "producer", ...producer, valueBytes: 0, lifeMs: 0 }] as const;
  const faults: FaultPlan[] = [
    { atMs: 0, kind: "kill", target: "followerOf0", durationMs: 20 },
    ...Array.from({ length: 8 }, (_, index): FaultPlan => {
      return { atMs: 800 + 250 * index, kind: "reset", target: "leaderOf0", clients: true };
    }),
  ];
  const { violation, marks } = runPlan({ ...drawn, knobs, clients, faults, safetyMs: 3000 });
  expect(violation).toBeUndefined();
  expect(marks.get("a duplicate batch is acknowledged")).toBeGreaterThan(0);
});
