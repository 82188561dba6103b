/** @module-tag long */

import { expect, test } from "vitest";
import type { FaultPlan } from "./fault-plan.ts";
import { generate } from "./generate.ts";
import type { Plan } from "./plan.ts";
import { runPlan } from "./runner.ts";

/** Returns a plan with three nodes, replication factor 3 and one accident. */
function planWith(fault: FaultPlan, seed = 5): Plan {
  const drawn = generate(seed, [fault.kind]);
  const knobs = { ...drawn.knobs, nodeCount: 3, replicationFactor: 3, minInsyncReplicas: 2, clockSkewPpm: [0, 0, 0] };
  const clients: Plan["clients"] = [
    {
      kind: "producer",
      acks: -1,
      idempotent: true,
      batchRecords: 1,
      recordsPerS: 20,
      inFlightMax: 5,
      valueBytes: 0,
      lifeMs: 0,
    },
  ];
  return { ...drawn, knobs, clients, faults: [fault], safetyMs: 1500 };
}

const outage = { target: 1, away: null, ageMs: 500, end: "kill", all: true, aheadMs: 0 } as const;

test.each<FaultPlan>([
  { atMs: 300, kind: "loseDisks", targets: [2], everyMs: 0, downMs: 100 },
  { atMs: 300, kind: "loseDisks", targets: [1, 2], everyMs: 0, downMs: 100 },
  { atMs: 300, kind: "restoreFolder", copied: "stopped", ...outage },
  { atMs: 300, kind: "damageFolder", part: "index", how: "missing", ...outage },
  { atMs: 300, kind: "damageFolder", part: "meta", how: "empty", ...outage },
  { atMs: 300, kind: "raftRot", target: "raftLeader", part: "snapshot", durationMs: 100 },
  { atMs: 300, kind: "stalledNode", victim: "leader", partition: 0, how: "slow", end: "nothing" },
  { atMs: 300, kind: "stalledNode", victim: "controller", partition: 0, how: "stalled", end: "terminate" },
  { atMs: 300, kind: "stalledNode", victim: "all", partition: 0, how: "stalled", end: "nothing" },
  { atMs: 300, kind: "oddTimestamps", timestamp: "seconds", durationMs: 1000 },
])("all acknowledged records survive $kind", (fault) => {
  const { violation, stats } = runPlan(planWith(fault));
  expect(violation).toBeUndefined();
  expect(stats.faultsBegun).toBe(1);
  expect(stats.recordsAcked).toBeGreaterThan(10);
});

test("a directory that is older than the leader's tombstones does not resurrect deleted keys", () => {
  const fault = { atMs: 1000, kind: "restoreFolder", copied: "stopped", ...outage, all: false, ageMs: 5000 } as const;
  const plan = planWith(fault, 8);
  const small = { segmentBytes: 4096, checkpointIntervalMs: 700, offsetsTopicPartitionCount: 1 };
  // Members join and leave, so each member's keys are written and then permanently deleted.
  const members = { members: 2, sessionTimeoutMs: 6000, commitIntervalMs: 100, churnMs: 1000, staticMembers: false };
  const clients: Plan["clients"] = [...plan.clients, { kind: "group", protocol: "consumer", ...members }];
  const knobs = { ...plan.knobs, ...small, compacted: true };
  const { violation, marks } = runPlan({ ...plan, knobs, clients, safetyMs: 9000 });
  expect(violation).toBeUndefined();
  expect(marks.get("a follower has missed tombstones that the leader has removed")).toBeGreaterThan(0);
});
