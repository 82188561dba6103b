import { expect, test } from "vitest";
import { generate } from "./generate.ts";
import type { Plan } from "./plan.ts";
import { runPlan } from "./runner.ts";

function planWith(snapshots: Pick<Plan["knobs"], "raftSnapshotEntries">): Plan {
  const drawn = generate(8, ["movedWhilePaused"]);
  const cluster = { nodeCount: 3, replicationFactor: 3, minInsyncReplicas: 2, clockSkewPpm: [0, 0, 0] };
  const compaction = { compacted: true, segmentBytes: 4096, checkpointIntervalMs: 700 };
  const durability = { uncleanElections: false, flushMessages: 1 };
  const knobs = { ...drawn.knobs, ...cluster, ...compaction, ...durability, ...snapshots };
  const faults = [{ atMs: 1000, kind: "movedWhilePaused", awayMs: 6000 }] as const;
  return { ...drawn, knobs, clients: [], faults, safetyMs: 16_000 };
}

function expectDeletedKeyToStayDeleted(plan: Plan): void {
  const { violation, marks } = runPlan(plan);
  expect(violation).toBeUndefined();
  expect(marks.get("a follower has missed tombstones that the leader has removed")).toBeGreaterThan(0);
}

test("a deleted key stays deleted on a replica that misses its own removal through a metadata snapshot", () => {
  expectDeletedKeyToStayDeleted(planWith({ raftSnapshotEntries: 10 }));
});

test("a deleted key stays deleted on a replica that applies its removal and its return in one turn", () => {
  expectDeletedKeyToStayDeleted(planWith({}));
});
