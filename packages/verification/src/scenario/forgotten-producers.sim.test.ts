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
    // A reset often loses the response to an appended batch, which is deleted before the producer has reconnected.
    network: { latencyMs: 5, jitterMs: 0.5, fragmentBytesMax: 0 },
    disk: { syncMs: 0.05, syncJitterMs: 0.05 },
  };
  const producer = { acks: -1, idempotent: true, batchRecords: 1, recordsPerS: 40, inFlightMax: 1 } as const;
  const clients = [{ kind: "producer", ...producer, valueBytes: 0, lifeMs: 0 }] as const;
  const faults: FaultPlan[] = [
    { atMs: 0, kind: "kill", target: "followerOf0", durationMs: 20 },
    ...Array.from({ length: 14 }, (_, index): FaultPlan => {
      return { atMs: 800 + 310 * index, kind: "reset", target: "leaderOf0", clients: true };
    }),
  ];
  const { violation, marks } = runPlan({ ...drawn, knobs, clients, faults, safetyMs: 5200 });
  expect(violation).toBeUndefined();
  expect(marks.get("a duplicate batch is acknowledged")).toBeGreaterThan(0);
});
