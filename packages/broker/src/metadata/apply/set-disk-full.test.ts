import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TestCluster } from "../testing/cluster.ts";

const clusterOf = (...replicas: number[]) => new TestCluster().register(1, 2, 3).topicOn(...replicas);

describe("a node whose disk is full", () => {
  it("hands leadership to an in-sync replica and leaves the ISR, so that producers do not wait for it", () => {
    const cluster = clusterOf(1, 2, 3);
    cluster.fill(1);
    expect(cluster.state).toBe("2@1 [2,3]");
    cluster.fill(3);
    expect(cluster.state).toBe("2@1 [2]");
  });

  it("keeps leading partitions that only it can, so that reads continue", () => {
    const cluster = clusterOf(1, 2);
    cluster.fill(1, 2);
    expect(cluster.state).toBe("2@1 [2]");
    const alone = clusterOf(1);
    alone.fill(1);
    expect(alone.state).toBe("1@0 [1]");
  });

  it("rejoins an ISR only once it has free space, through the leader as usual", () => {
    const cluster = clusterOf(1, 2, 3);
    cluster.fill(1);
    expect(cluster.changeIsr(1, 2, 3)).toMatchObject({
      error: errorCodes.INELIGIBLE_REPLICA,
      message: "the disk of node 1 is full",
    });
    cluster.clear(1);
    expect(cluster.state).toBe("2@1 [2,3]");
    cluster.changeIsr(1, 2, 3);
    expect(cluster.state).toBe("2@1 [1,2,3]");
  });

  it("hands over to the first in-sync follower with free space", () => {
    const cluster = clusterOf(1, 2, 3);
    cluster.fill(1, 2, 3);
    expect(cluster.state).toBe("3@2 [3]");
    cluster.clear(2);
    expect(cluster.state).toBe("3@2 [3]");
    cluster.changeIsr(2, 3);
    expect(cluster.state).toBe("2@3 [2]");
  });

  it("stays eligible, but is elected after eligible replicas with free space", () => {
    const cluster = new TestCluster();
    cluster.registerWithMinIsr(3, 1, 2, 3);
    cluster.topicOn(1, 2, 3);
    cluster.fill(1);
    cluster.fence(2);
    expect(cluster.state).toBe("3@2 [3] eligible 1,2");
    cluster.unfence(2);
    cluster.fence(3);
    expect(cluster.state).toBe("2@3 [2] eligible 1,3");
    cluster.fence(2);
    expect(cluster.state).toBe("1@4 [1] eligible 2,3");
  });

  it("loses the flag when it re-registers, and must report it again", () => {
    const cluster = clusterOf(1, 2);
    cluster.fill(1);
    cluster.restart(1);
    expect(cluster.node(1).diskFull).toBeUndefined();
  });

  it("neither leads nor blocks new partitions if other nodes are available", () => {
    const cluster = new TestCluster().register(1, 2, 3);
    cluster.fill(1);
    cluster.topicOn(1, 2, 3);
    expect(cluster.state).toBe("2@0 [2,3]");
  });

  it("changes nothing by repeating its report, and cannot report for a later process", () => {
    const cluster = clusterOf(1, 2);
    const { nodeEpoch } = cluster.node(1);
    cluster.fill(1);
    const { topics, nodes } = cluster.image;
    cluster.fill(1);
    expect([cluster.image.topics, cluster.image.nodes]).toEqual([topics, nodes]);
    cluster.restart(1);
    const stale = { kind: "setDiskFull", nodeId: 1, nodeEpoch, diskFull: true } as const;
    expect(cluster.apply(stale).error).toBe(errorCodes.STALE_BROKER_EPOCH);
  });
});

describe("nodes whose disks have stalled", () => {
  function record(cluster: TestCluster, diskStalled: boolean, ...nodeIds: number[]): void {
    const nodes = nodeIds.map((nodeId) => ({ nodeId, nodeEpoch: cluster.node(nodeId).nodeEpoch }));
    cluster.do({ kind: "setDisksStalled", nodes, diskStalled });
  }

  it("keep a partition that only they have, until the first of them recovers", () => {
    const cluster = clusterOf(1, 2);
    record(cluster, true, 1, 2);
    expect(cluster.state).toBe("1@0 [1,2]");
    record(cluster, false, 2);
    expect(cluster.state).toBe("2@1 [2]");
  });

  it("are not recorded for an earlier process", () => {
    const cluster = clusterOf(1, 2, 3);
    const nodes = [{ nodeId: 1, nodeEpoch: cluster.node(1).nodeEpoch - 1 }];
    cluster.do({ kind: "setDisksStalled", nodes, diskStalled: true });
    expect(cluster.state).toBe("1@0 [1,2,3]");
  });
});
