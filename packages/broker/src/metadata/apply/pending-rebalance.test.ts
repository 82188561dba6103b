import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { decodeSnapshot, encodeSnapshot } from "../snapshot-codec.ts";
import { registerNode, TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";

function joinedBy(nodeId: number, featureLevel: number = OLD_LEVELS.balancing): TestCluster {
  const cluster = new TestCluster();
  cluster.image = { ...cluster.image, featureLevel };
  for (const initial of [1, 2]) cluster.do(registerNode(initial));
  cluster.topicOn(1).do(registerNode(nodeId));
  return cluster;
}

function step(cluster: TestCluster, ...target: number[]): number {
  const reassignments = target.length === 0 ? [] : [{ topicId: TOPIC_ID, partition: 0, target }];
  const command = { reassignments, keepsReplicationFactor: true, rebalancesFor: [3] };
  return cluster.apply({ kind: "alterReassignments", ...command }).error;
}

describe("a pending rebalance", () => {
  it("is not recorded while older nodes may be members", () => {
    expect(joinedBy(3, OLD_LEVELS.mixedGroups).image.pendingRebalance).toBeUndefined();
  });

  it("survives a snapshot, and stays pending for a node that joined after the last plan", () => {
    const cluster = joinedBy(3);
    expect(step(cluster, 3)).toBe(errorCodes.NONE);
    cluster.crash(2);
    cluster.do(registerNode(4));
    const { image } = decodeSnapshot(encodeSnapshot({ image: cluster.image, appliedRequests: [] }));
    expect(image.pendingRebalance).toEqual({ joined: [3, 4], hasStarted: true });
    step(cluster);
    expect(cluster.image.pendingRebalance?.joined).toEqual([4]);
  });

  it("ends with a manual reassignment, which a step that is already in flight cannot undo", () => {
    const cluster = joinedBy(3);
    cluster.reassign(2);
    expect(step(cluster, 3)).toBe(errorCodes.INVALID_REQUEST);
    expect(cluster.partition().replicas).toEqual([2, 1]);
  });

  it("ends when the joined node is removed", () => {
    const cluster = joinedBy(3);
    cluster.do({ kind: "unregisterNode", nodeId: 3, nodeEpoch: cluster.node(3).nodeEpoch });
    expect(cluster.image.pendingRebalance).toBeUndefined();
  });
});
