import { describe, expect, it } from "vitest";
import { TestCluster } from "../testing/cluster.ts";

function threeReplicas(): TestCluster {
  const cluster = new TestCluster();
  cluster.registerWithMinIsr(1, 1, 2, 3);
  return cluster.topicOn(1, 2, 3);
}

describe("a replica that has crashed", () => {
  it("gives its leadership to one that has not", () => {
    const cluster = threeReplicas();
    cluster.crash(1);
    expect(cluster.state).toBe("2@1 [1,2,3] unproven 1");
  });

  it("is proven when a leader adds it back to the ISR", () => {
    const cluster = threeReplicas();
    cluster.crash(1);
    cluster.changeIsr(2, 3);
    expect(cluster.state).toBe("2@1 [2,3]");
    cluster.changeIsr(1, 2, 3);
    expect(cluster.state).toBe("2@1 [1,2,3]");
  });

  it("leads immediately if it is the only complete replica", () => {
    const cluster = new TestCluster().register(1).topicOn(1);
    cluster.crash(1);
    expect(cluster.state).toBe("1@1 [1]");
  });

  it("keeps replicas that leave the ISR eligible, since nothing is committed while it is a member", () => {
    const cluster = threeReplicas();
    cluster.crash(1);
    cluster.fence(3);
    expect(cluster.state).toBe("2@1 [1,2] eligible 3 unproven 1");
    cluster.fence(2);
    expect(cluster.state).toBe("-1@2 [1] eligible 2,3 unproven 1");
  });
});

describe("after all nodes crash", () => {
  it("the longer of two logs leads, regardless of the previous leader", () => {
    const cluster = threeReplicas();
    cluster.crash(1, 3);
    cluster.fence(2);
    expect(cluster.partition().leader).toBe(-1);
    cluster.offer(1, 60);
    expect(cluster.partition().leader).toBe(-1);
    cluster.offer(3, 100);
    expect(cluster.state).toBe("3@3 [3]");
    expect(cluster.partition().unclean).toBeUndefined();
  });

  it("a single replica waits indefinitely for another", () => {
    const cluster = new TestCluster().register(1, 2, 3).topicOn(1, 2);
    cluster.crash(1);
    cluster.fence(2);
    cluster.offer(1, 1000);
    expect(cluster.partition().leader).toBe(-1);
    cluster.crash(2);
    cluster.offer(2, 1200);
    expect(cluster.partition().leader).toBe(2);
  });

  it("a replica that shut down cleanly leads without a comparison", () => {
    const cluster = new TestCluster().register(1, 2).topicOn(1, 2);
    cluster.crash(1);
    cluster.fence(2);
    expect(cluster.partition().leader).toBe(-1);
    cluster.restart(2);
    expect(cluster.partition().leader).toBe(2);
  });

  it("a replica leads if the other has lost its disk", () => {
    const cluster = new TestCluster().register(1, 2).topicOn(1, 2);
    cluster.crash(1);
    cluster.fence(2);
    cluster.restart(2, "new disk");
    expect(cluster.partition().leader).toBe(1);
  });

  it("an unclean election can be requested for the available replica", () => {
    const cluster = new TestCluster().register(1, 2).topicOn(1, 2);
    cluster.crash(1);
    cluster.fence(2);
    cluster.offer(1, 10);
    cluster.do({
      kind: "electLeaders",
      partitions: [{ topicId: cluster.topic().topicId, partitions: [0] }],
      unclean: true,
    });
    expect(cluster.state).toBe("1@3 [1]");
    expect(cluster.partition().unclean?.last).toEqual({ leaderEpoch: 3, endOffset: 10 });
  });
});
