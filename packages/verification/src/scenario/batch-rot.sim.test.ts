/** @module-tag long */

import { expect, test } from "vitest";
import type { Accident } from "./fault-plan.ts";
import { generate } from "./generate.ts";
import { runPlan } from "./runner.ts";

type Rot = Pick<Extract<Accident, { kind: "batchRot" }>, "replicas" | "during">;

const PRODUCER = { acks: -1, idempotent: true, batchRecords: 1, recordsPerS: 20, inFlightMax: 5 } as const;

test.each<Rot & { replicationFactor: number; mark: string }>([
  {
    replicationFactor: 1,
    replicas: "leader",
    during: "moreReplicas",
    mark: "the only copy stays in service with a corrupt batch",
  },
  { replicationFactor: 2, replicas: "all", during: "move", mark: "a partition with a corrupt batch is reassigned" },
  { replicationFactor: 3, replicas: "leader", during: "lowSpace", mark: "a nearly full disk has a corrupt batch" },
  {
    replicationFactor: 3,
    replicas: "all",
    during: "nothing",
    mark: "several replicas with different corrupt batches are repaired",
  },
])(
  "a partition with $replicationFactor replicas survives corruption of $replicas during $during",
  ({ replicationFactor, mark, ...rot }) => {
    const drawn = generate(5, ["batchRot"]);
    const { violation, marks } = runPlan({
      ...drawn,
      knobs: {
        ...drawn.knobs,
        nodeCount: 3,
        clockSkewPpm: [0, 0, 0],
        partitionCount: 1,
        replicationFactor,
        minInsyncReplicas: 1,
        compacted: false,
        segmentBytes: 1024 * 1024,
        scrubStepBytes: 64 * 1024,
      },
      clients: [{ kind: "producer", ...PRODUCER, valueBytes: 1500, lifeMs: 0 }],
      faults: [{ atMs: 1000, kind: "batchRot", partition: 0, segment: "active", waitsForScrubber: true, ...rot }],
      safetyMs: 1500,
    });
    expect(violation).toBeUndefined();
    expect([...marks.keys()]).toContain(mark);
  },
);
