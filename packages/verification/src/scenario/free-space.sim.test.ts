/** @module-tag long */

import { expect, test } from "vitest";
import { generate } from "./generate.ts";
import { runPlan } from "./runner.ts";

test("a move to a nearly full disk waits for space, and completes when there is some", () => {
  const drawn = generate(5, ["diskFull"]);
  const cluster = { nodeCount: 3, clockSkewPpm: [0, 0, 0], replicationFactor: 2, minInsyncReplicas: 1 };
  const producer = { acks: -1, idempotent: true, batchRecords: 1, recordsPerS: 20, inFlightMax: 5 } as const;
  const { violation, marks } = runPlan({
    ...drawn,
    knobs: { ...drawn.knobs, ...cluster, partitionCount: 4, reportsFreeSpace: true },
    clients: [
      { kind: "producer", ...producer, valueBytes: 50, lifeMs: 0 },
      { kind: "mover", intervalMs: 200 },
    ],
    faults: [{ atMs: 300, kind: "diskFull", target: 3, freeBytes: 2000, durationMs: 3500 }],
    safetyMs: 4000,
  });
  expect(violation).toBeUndefined();
  expect([...marks.keys()]).toContain("a new replica waits for disk space");
});
