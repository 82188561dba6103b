/** @module-tag long */

import { expect, test } from "vitest";
import { generate } from "./generate.ts";
import type { Plan } from "./plan.ts";
import { runPlan } from "./runner.ts";

function planWith(snapshots: Pick<Plan["knobs"], "raftSnapshotEntries">, priorChanges: number): Plan {
  const drawn = generate(8, ["movedWhilePaused"]);
  const cluster = { nodeCount: 3, replicationFactor: 3, minInsyncReplicas: 2, clockSkewPpm: [0, 0, 0] };
  const compaction = { compacted: true, segmentBytes: 4096, checkpointIntervalMs: 700 };
  const durability = { uncleanElections: false, flushMessages: 1 };
  const knobs = { ...drawn.knobs, ...cluster, ...compaction, ...durability, ...snapshots };
  const faults = [{ atMs: 1000, kind: "movedWhilePaused", awayMs: 4000, priorChanges }] as const;
  return { ...drawn, knobs, clients: [], faults, safetyMs: 11_000 };
}

function expectDeletedKeyToStayDeleted(plan: Plan, snapshotsRestored: number): void {
  const { violation, marks } = runPlan(plan);
  expect(violation).toBeUndefined();
  expect(marks.get("a follower has missed tombstones that the leader has removed")).toBeGreaterThan(0);
  expect(marks.get("a node restores a snapshot of the metadata log") ?? 0).toBe(snapshotsRestored);
}

test("a deleted key stays deleted on a replica that misses its own removal through a metadata snapshot", () => {
  expectDeletedKeyToStayDeleted(planWith({ raftSnapshotEntries: 10 }, 300), 1);
});

test("a deleted key stays deleted on a replica that applies its removal and its return in one turn", () => {
  expectDeletedKeyToStayDeleted(planWith({}, 0), 0);
});
