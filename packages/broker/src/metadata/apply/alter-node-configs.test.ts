import { errorCodes } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import type { NodeConfigChange } from "../command.ts";
import { ALL_NODES } from "../image.ts";
import { createTopic, registerNode, TestCluster } from "../testing/cluster.ts";

let cluster: TestCluster;

beforeEach(() => {
  cluster = new TestCluster();
  for (const nodeId of [1, 2, 3]) cluster.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
  cluster.do(createTopic({ assignments: [[1, 2, 3]] }));
});

function alter(nodeId: number, changes: readonly NodeConfigChange[], replace = false) {
  return cluster.apply({ kind: "alterNodeConfigs", nodeId, replace, changes });
}

function set(nodeId: number, name: string, value: string) {
  return alter(nodeId, [{ name, operation: "set", value }]);
}

const remove = (name: string) => [{ name, operation: "delete" as const, value: "" }];

it("keeps per-node and cluster-wide values until they are deleted or the node leaves", () => {
  set(1, "a", "1");
  set(ALL_NODES, "a", "2");
  alter(ALL_NODES, [{ name: "list", operation: "append", value: "x", listDefault: "y" }]);
  expect(cluster.image.nodeConfigs).toEqual(
    new Map([
      [1, new Map([["a", "1"]])],
      [
        ALL_NODES,
        new Map([
          ["a", "2"],
          ["list", "y,x"],
        ]),
      ],
    ]),
  );
  alter(1, remove("a"));
  alter(ALL_NODES, [], true);
  expect(cluster.image.nodeConfigs).toEqual(new Map());
  cluster.do(registerNode(4));
  set(4, "a", "1");
  cluster.do({ kind: "unregisterNode", nodeId: 4, nodeEpoch: cluster.node(4).nodeEpoch });
  expect(cluster.image.nodeConfigs).toEqual(new Map());
});

it.each([
  ["an unknown node", 9, "a", errorCodes.BROKER_ID_NOT_REGISTERED],
  ["min.insync.replicas of one node", 1, "min.insync.replicas", errorCodes.INVALID_CONFIG],
  ["unclean.leader.election.enable of one node", 1, "unclean.leader.election.enable", errorCodes.INVALID_CONFIG],
  ["an invalid value of an election setting", ALL_NODES, "unclean.leader.election.enable", errorCodes.INVALID_CONFIG],
])("rejects %s", (_, nodeId, name, error) => expect(set(nodeId, name, "2")).toMatchObject({ error }));

describe("min.insync.replicas of all nodes", () => {
  it("overrides the leader's own value, and clears an ELR that is no longer needed", () => {
    cluster.fence(3);
    cluster.fence(2);
    expect(cluster.state).toBe("1@0 [1] eligible 2");
    set(ALL_NODES, "min.insync.replicas", "1");
    expect(cluster.state).toBe("1@0 [1]");
    alter(ALL_NODES, remove("min.insync.replicas"));
    cluster.unfence(2);
    cluster.changeIsr(1, 2);
    cluster.fence(2);
    expect(cluster.state).toBe("1@0 [1] eligible 2");
  });

  it("is overridden by the topic's value", () => {
    cluster = new TestCluster();
    for (const nodeId of [1, 2]) cluster.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
    const configs = [{ name: "min.insync.replicas", value: "2" }];
    cluster.do(createTopic({ assignments: [[1, 2]], configs }));
    set(ALL_NODES, "min.insync.replicas", "1");
    cluster.fence(2);
    expect(cluster.state).toBe("1@0 [1] eligible 2");
  });
});

it("cluster-wide unclean.leader.election.enable also applies to partitions that are already offline", () => {
  set(ALL_NODES, "min.insync.replicas", "1");
  cluster.fence(3, 2, 1);
  cluster.unfence(2);
  expect(cluster.state).toBe("-1@1 [1]");
  const { leaderEpoch } = cluster.partition();
  const offer = { topicId: cluster.topic().topicId, partition: 0, leaderEpoch, lastEpoch: 0, endOffset: 5 };
  const { nodeEpoch } = cluster.node(2);
  const command = { kind: "offerReplicas", nodeId: 2, nodeEpoch, replicas: [offer] } as const;
  cluster.do(command);
  expect(cluster.partition().leader).toBe(-1);
  set(ALL_NODES, "unclean.leader.election.enable", "true");
  cluster.do(command);
  expect(cluster.partition()).toMatchObject({ leader: 2, isr: [2] });
});
