import { expect, test } from "vitest";
import type { ClusterStatus } from "./cluster-status.ts";
import { statusLines } from "./status-lines.ts";

function statusOf(fullNodeId: number, isLow = false): ClusterStatus {
  const nodes = [1, 2].map((nodeId) => {
    const disk = { isFull: nodeId === fullNodeId, isLow, freeBytes: 5, totalBytes: 100 };
    return { nodeId, role: "voter", state: "up", disk, catchingUp: { partitions: 0, bytes: 0 } };
  });
  const partitions = { total: 0, offline: [], belowMinInSync: [], underReplicated: [] };
  const status = {
    quorum: null,
    findings: [],
    healthy: false,
    problems: [],
    clusterId: "c",
    metadataLeader: 1,
    nodes,
    partitions,
    groups: [],
  };
  return status as unknown as ClusterStatus;
}

function diskLine(fullNodeId: number, isLow = false) {
  return statusLines(statusOf(fullNodeId, isLow)).find(({ title }) => title === "disks")!;
}

test("does not claim that all partitions are in sync while a hidden one is not", () => {
  const findings = [{ kind: "outOfSync", isProblem: true, message: "", advice: "", commands: [] }];
  const { text } = statusLines({ ...statusOf(0), findings }).find(({ title }) => title === "partitions")!;
  expect(text).toBe("0 visible; a topic that this user may not describe is out of sync");
});

test("--watch reports that another node's disk is full", () => {
  expect([diskLine(1).changeKey, diskLine(2).changeKey]).toEqual(["1", "2"]);
});

test("warns of disks that are filling up, also with --watch", () => {
  expect(diskLine(0, true).text).toBe("FILLING UP on node 1, 2; least free space on node 1: 5 bytes (5%)");
  expect(diskLine(0, true).changeKey).not.toBe(diskLine(0).changeKey);
});

test("prints why the groups are unavailable", () => {
  const lines = statusLines({ ...statusOf(0), groups: null, groupsError: "a partition of logs has no leader" });
  expect(lines.find(({ title }) => title === "groups")!.text).toBe("unavailable (a partition of logs has no leader)");
});
