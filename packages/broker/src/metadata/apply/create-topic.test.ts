import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { CreateTopic } from "../command.ts";
import { createTopic, registerNode, TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";
import { PARTITION_COUNT_MAX } from "./assignments.ts";

const OTHER_ID = "f".repeat(32);

describe("createTopic", () => {
  it("spreads partitions over the live nodes, all of them in sync", () => {
    const cluster = new TestCluster().register(1, 2, 3, 4);
    cluster.fence(2);
    cluster.do(createTopic({ partitionCount: 6, replicationFactor: 3, placementSeed: 1 }));
    const { partitions } = cluster.topic();
    expect(partitions.map(({ leader }) => leader)).toEqual([3, 4, 1, 3, 4, 1]);
    for (const { replicas, isr, leader, leaderEpoch, partitionEpoch } of partitions) {
      expect([...replicas].sort()).toEqual([1, 3, 4]);
      expect(isr).toEqual(replicas);
      expect(leader).toBe(replicas[0]);
      expect([leaderEpoch, partitionEpoch]).toEqual([0, 0]);
    }
  });

  it("keeps the configurations and can be found by name", () => {
    const cluster = new TestCluster().register(1);
    cluster.do(createTopic({ configs: [{ name: "retention.ms", value: "7" }] }));
    expect(cluster.image.topicIdByName.get("orders")).toBe(TOPIC_ID);
    expect(cluster.topic().configs).toEqual(new Map([["retention.ms", "7"]]));
  });

  it("accepts manual assignments, with the live replicas in sync", () => {
    const cluster = new TestCluster().register(1, 2, 3);
    cluster.fence(3);
    cluster.do(
      createTopic({
        partitionCount: -1,
        replicationFactor: -1,
        assignments: [
          [3, 1],
          [2, 3],
        ],
      }),
    );
    expect(cluster.partition(0)).toMatchObject({ replicas: [3, 1], isr: [1], leader: 1 });
    expect(cluster.partition(1)).toMatchObject({ replicas: [2, 3], isr: [2], leader: 2 });
  });

  it.each<[string, number, Partial<CreateTopic>]>([
    ["a bad name", errorCodes.INVALID_TOPIC_EXCEPTION, { name: "a b" }],
    ["a colliding name", errorCodes.INVALID_TOPIC_EXCEPTION, { name: "a_b" }],
    ["a name that exists", errorCodes.TOPIC_ALREADY_EXISTS, { name: "a.b" }],
    ["a topic id that exists", errorCodes.INVALID_REQUEST, { topicId: OTHER_ID }],
    ["a malformed topic id", errorCodes.INVALID_REQUEST, { topicId: "A".repeat(32) }],
    ["no partitions", errorCodes.INVALID_PARTITIONS, { partitionCount: 0 }],
    ["a negative number of partitions", errorCodes.INVALID_PARTITIONS, { partitionCount: -1 }],
    ["too many partitions", errorCodes.INVALID_PARTITIONS, { partitionCount: PARTITION_COUNT_MAX + 1 }],
    ["no replicas", errorCodes.INVALID_REPLICATION_FACTOR, { replicationFactor: 0 }],
    ["more replicas than nodes", errorCodes.INVALID_REPLICATION_FACTOR, { replicationFactor: 4 }],
    [
      "fewer nodes than it may begin with",
      errorCodes.INVALID_REPLICATION_FACTOR,
      { replicationFactor: 5, replicationFactorMin: 4 },
    ],
    ["a negative placement seed", errorCodes.INVALID_REQUEST, { placementSeed: -1 }],
    ["an empty assignment", errorCodes.INVALID_REPLICA_ASSIGNMENT, { assignments: [] }],
    ["a partition without replicas", errorCodes.INVALID_REPLICA_ASSIGNMENT, { assignments: [[1], []] }],
    ["a duplicate node", errorCodes.INVALID_REPLICA_ASSIGNMENT, { assignments: [[1, 1]] }],
    ["an unknown node", errorCodes.INVALID_REPLICA_ASSIGNMENT, { assignments: [[1, 9]] }],
    ["partitions with unequal replicas", errorCodes.INVALID_REPLICA_ASSIGNMENT, { assignments: [[1], [1, 2]] }],
    ["fenced nodes only", errorCodes.INVALID_REPLICA_ASSIGNMENT, { assignments: [[3]] }],
    ["a bad configuration", errorCodes.INVALID_CONFIG, { configs: [{ name: "bad", value: "" }] }],
  ])("rejects %s", (_, error, overrides) => {
    const cluster = new TestCluster().register(1, 2, 3);
    cluster.fence(3);
    cluster.do(createTopic({ name: "a.b", topicId: OTHER_ID }));
    const { topics, topicIdByName } = cluster.image;
    const result = cluster.apply(createTopic(overrides));
    expect(result.error).toBe(error);
    expect(result.message).not.toBeNull();
    expect(cluster.image.topics).toBe(topics);
    expect(cluster.image.topicIdByName).toBe(topicIdByName);
  });
});

describe("createTopic while nodes are down", () => {
  it("gives them the replicas that do not fit on live nodes, but never leadership", () => {
    const cluster = new TestCluster().register(1, 2, 3, 4, 5);
    cluster.fence(2, 3);
    cluster.do(createTopic({ partitionCount: 8, replicationFactor: 4, placementSeed: 3 }));
    const { partitions } = cluster.topic();
    for (const { replicas, isr, leader } of partitions) {
      expect([...replicas.slice(0, 3)].sort()).toEqual([1, 4, 5]);
      expect([isr, leader]).toEqual([replicas.slice(0, 3), replicas[0]]);
    }
    const onDead = (nodeId: number) => partitions.filter(({ replicas }) => replicas[3] === nodeId).length;
    expect([onDead(2), onDead(3)]).toEqual([4, 4]);
  });

  it("prefers nodes whose disks are not full", () => {
    const cluster = new TestCluster().register(1, 2, 3);
    cluster.do({ kind: "setDiskFull", nodeId: 1, nodeEpoch: cluster.node(1).nodeEpoch, diskFull: true });
    cluster.do(createTopic({ partitionCount: 3, replicationFactor: 2 }));
    for (const { replicas } of cluster.topic().partitions) expect([...replicas].sort()).toEqual([2, 3]);
    cluster.do(createTopic({ name: "wide", topicId: OTHER_ID, replicationFactor: 3 }));
    expect(cluster.topic("wide").partitions[0]).toMatchObject({ replicas: [2, 3, 1], isr: [2, 3], leader: 2 });
  });

  it("prefers those in racks in which the partition has no replica yet", () => {
    const cluster = new TestCluster();
    for (const [index, rack] of ["a", "b", "a", "c"].entries()) cluster.do(registerNode(index + 1, { rack }));
    cluster.fence(3, 4);
    cluster.do(createTopic({ partitionCount: 5, replicationFactor: 3, overRacks: true }));
    for (const { replicas } of cluster.topic().partitions) expect([...replicas].sort()).toEqual([1, 2, 4]);
  });

  it("lets a replica join that was down from the start", () => {
    const cluster = new TestCluster().register(1, 2, 3);
    cluster.fence(3);
    cluster.do(createTopic({ replicationFactor: 3 }));
    expect(cluster.state).toBe("1@0 [1,2]");
    cluster.unfence(3);
    cluster.changeIsr(1, 2, 3);
    expect(cluster.state).toBe("1@0 [1,2,3]");
  });

  it("is rejected if all nodes are down", () => {
    const cluster = new TestCluster().register(1, 2);
    cluster.fence(1, 2);
    expect(cluster.apply(createTopic())).toMatchObject({
      error: errorCodes.INVALID_REPLICATION_FACTOR,
      message: "all nodes are down",
    });
  });

  it("is still rejected below the required feature level", () => {
    const cluster = new TestCluster();
    cluster.image = { ...cluster.image, featureLevel: OLD_LEVELS.keepsCopies };
    cluster.register(1, 2, 3).fence(3);
    expect(cluster.apply(createTopic({ replicationFactor: 3 })).error).toBe(errorCodes.INVALID_REPLICATION_FACTOR);
  });
});

it("starts a topic with one replica per node if allowed, and records the desired count", () => {
  const cluster = new TestCluster().register(1, 2);
  cluster.do(createTopic({ replicationFactor: 3, replicationFactorMin: 2 }));
  expect(cluster.partition()).toMatchObject({ replicas: [1, 2], isr: [1, 2], replicasWanted: 3 });
});

describe("createTopic on machines with several nodes", () => {
  /** `count` machines with two nodes each: 1 and 2, 3 and 4, … */
  const machines = (count: number) => {
    const cluster = new TestCluster();
    for (let first = 1; first < 2 * count; first += 2) {
      cluster.do(registerNode(first));
      cluster.do(registerNode(first + 1, { machine: first }));
    }
    return cluster;
  };
  const machineOf = (nodeId: number) => Math.ceil(nodeId / 2);
  const shares = (cluster: TestCluster) => cluster.topic().partitions.map(({ replicas }) => replicas.map(machineOf));

  it("puts the replicas of a partition on different ones, and gives all nodes their share", () => {
    const cluster = machines(3);
    cluster.do(createTopic({ partitionCount: 12, replicationFactor: 3 }));
    for (const share of shares(cluster)) expect([...share].sort()).toEqual([1, 2, 3]);
    const leaders = cluster.topic().partitions.map(({ leader }) => leader);
    for (const nodeId of cluster.image.nodes.keys())
      expect(leaders.filter((leader) => leader === nodeId)).toHaveLength(2);
  });

  it("prefers an offline machine to a second replica on a live one", () => {
    const cluster = machines(3);
    cluster.fence(5, 6);
    cluster.do(createTopic({ partitionCount: 6, replicationFactor: 3 }));
    for (const share of shares(cluster)) expect([...share].sort()).toEqual([1, 2, 3]);
  });

  it("puts several replicas on one machine only if the replication factor requires it", () => {
    const cluster = machines(1);
    cluster.do(createTopic({ replicationFactor: 3, replicationFactorMin: 1 }));
    expect(cluster.partition()).toMatchObject({ replicas: [expect.any(Number)], replicasWanted: 3 });
    cluster.do(createTopic({ name: "asked", topicId: OTHER_ID, replicationFactor: 2 }));
    expect([...cluster.topic("asked").partitions[0]!.replicas].sort()).toEqual([1, 2]);
  });
});

describe("deleteTopic", () => {
  it("removes the topic, and its name may be used again", () => {
    const cluster = new TestCluster().register(1).topicOn(1);
    cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID });
    expect(cluster.image.topics.size).toBe(0);
    cluster.do(createTopic({ topicId: OTHER_ID }));
    expect(cluster.image.topicIdByName.get("orders")).toBe(OTHER_ID);
  });

  it("rejects an unknown id", () => {
    const cluster = new TestCluster();
    expect(cluster.apply({ kind: "deleteTopic", topicId: TOPIC_ID }).error).toBe(errorCodes.UNKNOWN_TOPIC_ID);
  });
});
