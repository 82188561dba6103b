import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { SetDesiredRole } from "../command.ts";
import { createTopic, registerNode, TestCluster } from "../testing/cluster.ts";

const desired = (nodeId: number, role: SetDesiredRole["role"], directoryId = `disk-${nodeId}`): SetDesiredRole => {
  return { kind: "setDesiredRole", nodeId, directoryId, role };
};

function unregister(cluster: TestCluster, nodeId: number) {
  return cluster.apply({ kind: "unregisterNode", nodeId, nodeEpoch: cluster.node(nodeId).nodeEpoch });
}

describe("unregisterNode", () => {
  it("removes a node without replicas, and remembers its directory id", () => {
    const cluster = new TestCluster().register(1, 2, 3, 4).topicOn(1, 2, 3);
    expect(unregister(cluster, 4)).toEqual({ error: errorCodes.NONE, message: null });
    expect([...cluster.image.nodes.keys()]).toEqual([1, 2, 3]);
    expect(cluster.image.desiredRoles.get(4)).toEqual({ nodeId: 4, directoryId: "disk-4", role: "removed" });
  });

  it("counts the partitions that must be moved first", () => {
    const cluster = new TestCluster().register(1, 2);
    cluster.do(createTopic({ assignments: Array(12).fill([1, 2]) }));
    const { error, message } = unregister(cluster, 2);
    expect(error).toBe(errorCodes.INVALID_REQUEST);
    expect(message).toBe("node 2 has replicas of 12 partitions, which have to be moved first");
    expect(cluster.image.nodes.size).toBe(2);
  });

  it("rejects the last node, a stale epoch and an unregistered node", () => {
    const cluster = new TestCluster().register(1);
    expect(unregister(cluster, 1).error).toBe(errorCodes.INVALID_REQUEST);
    const stale = { kind: "unregisterNode", nodeId: 1, nodeEpoch: 99 } as const;
    expect(cluster.apply(stale).error).toBe(errorCodes.STALE_BROKER_EPOCH);
    expect(cluster.apply({ ...stale, nodeId: 7 }).error).toBe(errorCodes.BROKER_ID_NOT_REGISTERED);
  });

  it("bars the directory, but admits the same node id with another one", () => {
    const cluster = new TestCluster().register(1, 2);
    unregister(cluster, 2);
    expect(cluster.apply(registerNode(2, { incarnation: "later" }))).toMatchObject({
      error: errorCodes.INVALID_REQUEST,
      message: expect.stringMatching(/needs an empty data directory/),
    });
    expect(cluster.apply(desired(2, "voter")).error).toBe(errorCodes.INVALID_REQUEST);
    cluster.do(registerNode(2, { incarnation: "later", directoryId: "new" }));
    expect(cluster.image.desiredRoles.size).toBe(0);
  });
});

describe("setDesiredRole", () => {
  it("records the latest desired role, even for an unregistered node", () => {
    const cluster = new TestCluster().register(1);
    cluster.do(desired(4, "voter"));
    cluster.do(desired(4, "learner", "other"));
    expect([...cluster.image.desiredRoles.values()]).toEqual([{ nodeId: 4, directoryId: "other", role: "learner" }]);
    const { desiredRoles } = cluster.image;
    cluster.do(desired(4, "learner", "other"));
    expect(cluster.image.desiredRoles).toBe(desiredRoles);
  });
});

describe("a registration that adds the controller address", () => {
  it("is accepted from the registered process, and changes nothing else", () => {
    const cluster = new TestCluster().register(1).topicOn(1);
    const { topics } = cluster.image;
    const before = cluster.node(1);
    const controller = { host: "one", port: 9192 };
    cluster.do(registerNode(1, { controller }));
    expect(cluster.node(1)).toEqual({ ...before, controller });
    expect(cluster.image.topics).toBe(topics);
    const { nodes } = cluster.image;
    cluster.do(registerNode(1, { controller: { ...controller } }));
    expect(cluster.image.nodes).toBe(nodes);
  });
});
