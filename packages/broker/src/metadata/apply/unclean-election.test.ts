import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { createTopic, FIRST_PARTITION, TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";

const ASKS = [{ name: "unclean.leader.election.enable", value: "true" }];

/** Node 1 of three was the last in-sync replica, and is down. */
function offline(configs: { name: string; value: string }[] = []): TestCluster {
  const cluster = new TestCluster().register(1, 2, 3);
  cluster.do(createTopic({ assignments: [[1, 2, 3]], configs }));
  cluster.changeIsr(1);
  cluster.fence(1);
  expect(cluster.state).toBe("-1@1 [1]");
  return cluster;
}

function request(cluster: TestCluster): void {
  cluster.do({ kind: "electLeaders", partitions: FIRST_PARTITION, unclean: true });
}

/** Offers the node's log, at the current epochs unless they are overridden. */
function offer(
  cluster: TestCluster,
  nodeId: number,
  [lastEpoch, endOffset]: [number, number],
  { leaderEpoch } = cluster.partition(),
): void {
  const { nodeEpoch } = cluster.node(nodeId);
  const replicas = [{ topicId: TOPIC_ID, partition: 0, leaderEpoch, lastEpoch, endOffset }];
  cluster.do({ kind: "offerReplicas", nodeId, nodeEpoch, replicas });
}

describe("an unclean election", () => {
  it("is held if the topic enables it, once all live replicas have offered their logs", () => {
    const cluster = offline(ASKS);
    offer(cluster, 2, [0, 5]);
    expect(cluster.state).toBe("-1@1 [1]");
    offer(cluster, 3, [0, 7]);
    expect(cluster.state).toBe("3@2 [3]");
    expect(cluster.partition().unclean).toEqual({
      requested: false,
      offers: [],
      last: { leaderEpoch: 2, endOffset: 7 },
    });
  });

  it("is held on request", () => {
    const cluster = offline();
    offer(cluster, 2, [0, 5]);
    offer(cluster, 3, [0, 5]);
    expect(cluster.partition().unclean).toBeUndefined();
    request(cluster);
    offer(cluster, 2, [0, 5]);
    offer(cluster, 3, [0, 5]);
    expect(cluster.state).toBe("2@2 [2]");
  });

  it("prefers a later last epoch to a longer log, and any batch to none", () => {
    const cluster = offline(ASKS);
    offer(cluster, 2, [-1, 0]);
    offer(cluster, 3, [0, 1]);
    expect(cluster.state).toBe("3@2 [3]");
    cluster.fence(3);
    cluster.unfence(1);
    offer(cluster, 1, [0, 100]);
    offer(cluster, 2, [2, 3]);
    expect(cluster.state).toBe("2@4 [2]");
  });

  it("neither waits for a node that has gone offline nor counts its offer", () => {
    const cluster = offline(ASKS);
    offer(cluster, 2, [0, 5]);
    cluster.fence(2);
    expect(cluster.state).toBe("-1@1 [1]");
    cluster.unfence(2);
    offer(cluster, 3, [0, 3]);
    cluster.fence(2);
    expect(cluster.state).toBe("3@2 [3]");
  });

  it("forgets what an earlier process has offered", () => {
    const cluster = offline(ASKS);
    offer(cluster, 2, [0, 5]);
    cluster.restart(2);
    offer(cluster, 3, [0, 3]);
    expect(cluster.state).toBe("-1@1 [1]");
    offer(cluster, 2, [0, 2]);
    expect(cluster.state).toBe("3@2 [3]");
  });

  it("waits for a failed replica to offer its intact prefix, and may elect it", () => {
    const cluster = offline(ASKS);
    offer(cluster, 2, [0, 5]);
    cluster.fail(2);
    offer(cluster, 3, [0, 3]);
    expect(cluster.state).toBe("-1@1 [1] failed 2");
    offer(cluster, 2, [0, 4]);
    expect([cluster.state, cluster.partition().unclean?.last?.endOffset]).toEqual(["2@2 [2]", 4]);
  });

  it("ends without a leader if the only candidate has failed and can read nothing", () => {
    const cluster = offline();
    cluster.fence(3);
    cluster.fail(2);
    request(cluster);
    offer(cluster, 2, [-1, 0]);
    expect([cluster.state, cluster.partition().unclean]).toEqual(["-1@1 [1] failed 2", undefined]);
  });

  it("does not elect a failed replica below feature level safeRecovery", () => {
    const cluster = offline(ASKS);
    cluster.image = { ...cluster.image, featureLevel: OLD_LEVELS.safeRecovery - 1 };
    offer(cluster, 2, [0, 5]);
    cluster.fail(2);
    offer(cluster, 3, [0, 3]);
    expect(cluster.state).toBe("3@2 [3] failed 2");
  });

  it("is not needed if a complete replica returns", () => {
    const cluster = offline();
    request(cluster);
    offer(cluster, 2, [0, 5]);
    cluster.unfence(1);
    expect(cluster.state).toBe("1@2 [1]");
    expect(cluster.partition().unclean).toBeUndefined();
    cluster.fence(1);
    offer(cluster, 2, [0, 5]);
    offer(cluster, 3, [0, 5]);
    expect(cluster.state).toBe("-1@3 [1]");
  });

  it("does not count an offer from before the partition last had a leader", () => {
    const cluster = offline(ASKS);
    const before = cluster.partition();
    cluster.unfence(1);
    cluster.fence(1);
    offer(cluster, 2, [0, 5], before);
    offer(cluster, 3, [0, 5], before);
    expect(cluster.state).toBe("-1@3 [1]");
  });

  it("is canceled when the last candidate goes offline, and is not held for a later one", () => {
    const cluster = offline();
    request(cluster);
    cluster.fence(2, 3);
    expect(cluster.partition().unclean).toBeUndefined();
    cluster.unfence(3);
    offer(cluster, 3, [0, 5]);
    expect(cluster.state).toBe("-1@1 [1]");
  });

  it("does not affect a partition that has a leader", () => {
    const cluster = new TestCluster().register(1, 2).topicOn(1, 2);
    const before = cluster.partition();
    request(cluster);
    offer(cluster, 2, [0, 5]);
    expect(cluster.partition()).toBe(before);
  });

  it("starts again after the next loss of the ISR, and the last election stays recorded", () => {
    const cluster = offline(ASKS);
    cluster.fence(2);
    offer(cluster, 3, [0, 3]);
    cluster.fence(3);
    expect(cluster.state).toBe("-1@3 [3]");
    expect(cluster.partition().unclean?.last).toEqual({ leaderEpoch: 2, endOffset: 3 });
    cluster.unfence(2);
    offer(cluster, 2, [0, 1]);
    expect(cluster.partition().unclean?.last).toEqual({ leaderEpoch: 4, endOffset: 1 });
  });

  it("rejects an offer from another process of the node", () => {
    const cluster = offline(ASKS);
    const rejected = cluster.apply({ kind: "offerReplicas", nodeId: 2, nodeEpoch: 1, replicas: [] });
    expect(rejected.error).toBe(errorCodes.STALE_BROKER_EPOCH);
  });
});
