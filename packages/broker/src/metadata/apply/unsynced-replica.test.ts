import { describe, expect, it } from "vitest";
import { createTopic, registerNode, TestCluster, TOPIC_ID } from "../testing/cluster.ts";

function clusterOf(minInsyncReplicas: number, ...replicas: number[]): TestCluster {
  const cluster = new TestCluster();
  cluster.registerWithMinIsr(minInsyncReplicas, 1, 2, 3);
  cluster.do(createTopic({ assignments: [replicas], configs: [{ name: "flush.messages", value: "100" }] }));
  return cluster;
}

/** Restarts the node after a crash, with a log that ends at offset 7. */
function crash(cluster: TestCluster, nodeId: number, directoryId = `disk-${nodeId}`): void {
  const { nodeEpoch: previousNodeEpoch, incarnation, minInsyncReplicas } = cluster.node(nodeId);
  const life = {
    incarnation: `${incarnation}+`,
    directoryId,
    previousNodeEpoch,
    minInsyncReplicas: minInsyncReplicas!,
  };
  cluster.do(registerNode(nodeId, { ...life, unsynced: [{ topicId: TOPIC_ID, partition: 0, endOffset: 7 }] }));
}

const lastLoss = (cluster: TestCluster) => cluster.partition().unclean?.last;

describe("a replica that may lack what it acknowledged before a crash", () => {
  it("leaves an ISR with other members, leader or not, and is not eligible", () => {
    const cluster = clusterOf(3, 1, 2, 3);
    crash(cluster, 3);
    expect(cluster.state).toBe("1@0 [1,2]");
    crash(cluster, 1);
    expect(cluster.state).toBe("2@1 [2]");
    expect(lastLoss(cluster)).toBeUndefined();
  });

  it("leaves the ELR", () => {
    const cluster = clusterOf(2, 1, 2);
    cluster.fence(2);
    expect(cluster.state).toBe("1@0 [1] eligible 2");
    crash(cluster, 2);
    expect(cluster.state).toBe("1@0 [1]");
  });

  it("leads with what it has if it is the last one, as in an unclean election", () => {
    const cluster = clusterOf(1, 1, 2);
    cluster.fence(2);
    crash(cluster, 1);
    expect(cluster.state).toBe("1@1 [1]");
    expect(lastLoss(cluster)).toEqual({ leaderEpoch: 1, endOffset: 7 });
    cluster.fence(1);
    crash(cluster, 1);
    expect(cluster.state).toBe("1@3 [1]");
    expect(lastLoss(cluster)).toEqual({ leaderEpoch: 3, endOffset: 7 });
  });

  it("yields to an eligible replica, immediately or when that one returns", () => {
    const cluster = clusterOf(3, 1, 2, 3);
    cluster.fence(2, 3);
    crash(cluster, 1);
    expect(cluster.state).toBe("-1@1 [2] eligible 3");
    cluster.unfence(3);
    expect(cluster.state).toBe("3@2 [3] eligible 2");
    expect(lastLoss(cluster)).toBeUndefined();
  });

  it("does not lead from another directory, and reports possible loss when the original returns", () => {
    const cluster = clusterOf(1, 1);
    crash(cluster, 1, "empty");
    expect(cluster.state).toBe("-1@1 [1] awaits disk-1");
    crash(cluster, 1, "empty");
    expect(cluster.state).toBe("-1@1 [1] awaits disk-1");
    crash(cluster, 1);
    expect(cluster.state).toBe("1@2 [1]");
    expect(lastLoss(cluster)).toEqual({ leaderEpoch: 2, endOffset: 7 });
  });

  it("stays in the ISR if its node shut down cleanly", () => {
    const cluster = clusterOf(1, 1, 2, 3);
    cluster.restart(2);
    expect(cluster.state).toBe("1@0 [1,2,3]");
  });
});
