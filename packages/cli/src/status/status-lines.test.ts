import { expect, test } from "vitest";
import type { ClusterStatus } from "./cluster-status.ts";
import { statusLines } from "./status-lines.ts";

function diskChangeKey(fullNodeId: number) {
  const nodes = [1, 2].map((nodeId) => {
    const disk = { isFull: nodeId === fullNodeId, usableBytes: 0, totalBytes: 100 };
    return { nodeId, role: "voter", state: "up", disk, catchingUp: { partitions: 0, bytes: 0 } };
  });
  const partitions = { total: 0, offline: [], belowMinInSync: [], underReplicated: [] };
  const status = { healthy: false, problems: [], clusterId: "c", metadataLeader: 1, nodes, partitions, groups: [] };
  return statusLines(status as unknown as ClusterStatus).find(({ title }) => title === "disks")!.changeKey;
}

test("--watch reports that another node's disk is full", () => {
  expect([diskChangeKey(1), diskChangeKey(2)]).toEqual(["1", "2"]);
});
