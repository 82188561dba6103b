import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { createTopic, registerNode, TestCluster, TOPIC_ID } from "../testing/cluster.ts";
import { OLD_LEVELS } from "../testing/old-levels.ts";

/** Formats `replicas +adding −removing`, followed by {@link TestCluster.state}. */
function show(cluster: TestCluster): string {
  const { replicas, reassignment } = cluster.partition();
  const moving = reassignment === undefined ? "" : ` +${reassignment.adding} -${reassignment.removing}`;
  return `${replicas}${moving} | ${cluster.state}`;
}

const clusterOn = (...replicas: number[]) => new TestCluster().register(1, 2, 3, 4, 5).topicOn(...replicas);

describe("a reassignment", () => {
  it("adds the new replicas, and removes the old ones once all of the target is in sync", () => {
    const cluster = clusterOn(1, 2);
    expect(cluster.reassign(3, 4)).toMatchObject({ error: 0 });
    expect(show(cluster)).toBe("3,4,1,2 +3,4 -1,2 | 1@0 [1,2]");
    cluster.changeIsr(1, 2, 3);
    expect(show(cluster)).toBe("3,4,1,2 +3,4 -1,2 | 1@0 [3,1,2]");
    cluster.changeIsr(1, 2, 3, 4);
    expect(show(cluster)).toBe("3,4 | 3@1 [3,4]");
  });

  it("keeps a remaining leader but bumps its epoch, which voids the removed replica's acknowledgments", () => {
    const cluster = clusterOn(1, 2, 3);
    cluster.reassign(1, 2, 4);
    cluster.changeIsr(1, 2, 3, 4);
    expect(show(cluster)).toBe("1,2,4 | 1@1 [1,2,4]");
  });

  it("reorders replicas immediately, and removes them once another one is verified", () => {
    const cluster = clusterOn(1, 2, 3);
    cluster.reassign(3, 2, 1);
    expect(show(cluster)).toBe("3,2,1 | 1@0 [3,2,1]");
    cluster.startReassignment(2);
    expect(show(cluster)).toBe("2,3,1 + -3,1 | 1@0 [2,3,1]");
    cluster.complete();
    expect(show(cluster)).toBe("2 | 2@1 [2]");
  });

  it("ignores the verification of an earlier target", () => {
    const cluster = clusterOn(1, 2);
    cluster.startReassignment(2);
    const { partitionEpoch } = cluster.partition();
    cluster.startReassignment(1);
    expect(cluster.complete(partitionEpoch)).toMatchObject({ error: errorCodes.INVALID_UPDATE_VERSION });
    expect(show(cluster)).toBe("1,2 + -2 | 1@0 [1,2]");
  });

  it("removes replicas immediately at a feature level without verification", () => {
    const cluster = clusterOn(1, 2);
    cluster.image = { ...cluster.image, featureLevel: OLD_LEVELS.verifiedRemovals - 1 };
    cluster.startReassignment(2);
    expect(show(cluster)).toBe("2 | 2@1 [2]");
  });

  it("removes nothing while a remaining replica is out of sync", () => {
    const cluster = clusterOn(1, 2, 3);
    cluster.fence(2);
    cluster.reassign(1, 2);
    cluster.complete();
    expect(show(cluster)).toBe("1,2,3 + -3 | 1@0 [1,3]");
    cluster.fence(1);
    expect(show(cluster)).toBe("1,2,3 + -3 | 3@1 [3]");
    cluster.unfence(1, 2);
    cluster.changeIsr(1, 2, 3);
    cluster.complete();
    expect(show(cluster)).toBe("1,2 | 1@2 [1,2]");
  });

  it("removes nothing while there is no leader", () => {
    const cluster = clusterOn(1, 2);
    cluster.changeIsr(1);
    cluster.fence(1, 2);
    cluster.reassign(1);
    cluster.complete();
    expect(show(cluster)).toBe("1,2 + -2 | -1@1 [1]");
    cluster.unfence(1);
    cluster.complete();
    expect(show(cluster)).toBe("1 | 1@3 [1]");
  });

  it("applies a new target to the original replicas, dropping those added by the previous one", () => {
    const cluster = clusterOn(1, 2);
    cluster.reassign(3, 4);
    cluster.changeIsr(1, 2, 3);
    cluster.reassign(5, 2);
    expect(show(cluster)).toBe("5,2,1 +5 -1 | 1@1 [2,1]");
  });

  it("is canceled by dropping the added replicas and keeping the original ones", () => {
    const cluster = clusterOn(1, 2);
    cluster.reassign(3, 4);
    cluster.changeIsr(1, 2, 3);
    expect(cluster.reassign()).toMatchObject({ error: 0 });
    expect(show(cluster)).toBe("1,2 | 1@1 [1,2]");
    expect(cluster.reassign()).toMatchObject({ error: errorCodes.NO_REASSIGNMENT_IN_PROGRESS });
  });

  it("is not canceled if only added replicas are in sync", () => {
    const cluster = clusterOn(1);
    cluster.reassign(2, 3);
    cluster.changeIsr(1, 2);
    cluster.fence(1);
    expect(cluster.reassign()).toMatchObject({ error: errorCodes.INVALID_REPLICA_ASSIGNMENT });
    expect(show(cluster)).toBe("2,3,1 +2,3 -1 | 2@1 [2]");
  });

  describe("whose new replicas have records that offline replicas lack", () => {
    it("is neither canceled nor retargeted while too few original replicas are in sync", () => {
      const made = new TestCluster();
      for (const nodeId of [1, 2, 3, 4, 5]) made.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
      made.topicOn(1, 2, 3).reassign(1, 2, 3, 4, 5);
      made.changeIsr(1, 2, 3, 4);
      made.fence(1, 2);
      const refused = { error: errorCodes.INVALID_REPLICA_ASSIGNMENT };
      const message =
        "nodes 3,4 have all records, and 3 of them would remain replicas: at least 2 must " +
        "remain, one of them in sync";
      expect(made.reassign()).toMatchObject({ ...refused, message });
      expect(made.reassign(1, 2, 3, 5)).toMatchObject(refused);
      made.unfence(1);
      made.changeIsr(1, 3, 4);
      expect(made.reassign()).toMatchObject({ error: 0 });
      expect(show(made)).toBe("1,2,3 | 3@3 [1,3]");
    });

    it("is not canceled if one of them has left the ISR but is eligible to lead", () => {
      const made = new TestCluster();
      made.registerWithMinIsr(3, 1, 2, 3, 4, 5);
      made.topicOn(1, 2, 3).reassign(1, 2, 4, 5);
      made.changeIsr(1, 2, 4);
      made.fence(4);
      expect(made.state).toBe("1@0 [1,2] eligible 4");
      expect(made.reassign()).toMatchObject({ error: errorCodes.INVALID_REPLICA_ASSIGNMENT });
    });

    it("is still canceled below the feature level of that rule", () => {
      const made = new TestCluster();
      made.image = { ...made.image, featureLevel: OLD_LEVELS.operations };
      for (const nodeId of [1, 2, 3, 4]) made.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
      made.topicOn(1, 2, 3).reassign(1, 2, 3, 4);
      made.changeIsr(3, 4);
      expect(made.reassign()).toMatchObject({ error: 0 });
    });
  });

  it("clears the failed flag of a removed replica", () => {
    const cluster = clusterOn(1, 2, 3);
    cluster.fail(3);
    cluster.reassign(1, 2);
    expect(show(cluster)).toBe("1,2 | 1@2 [1,2]");
  });

  it.each<[string, number[], number]>([
    ["a duplicate node", [1, 1], errorCodes.INVALID_REPLICA_ASSIGNMENT],
    ["an unknown node", [1, 9], errorCodes.INVALID_REPLICA_ASSIGNMENT],
    ["an invalid node id", [-1], errorCodes.INVALID_REPLICA_ASSIGNMENT],
  ])("is rejected with %s", (_, target, error) => {
    const cluster = clusterOn(1, 2);
    const before = cluster.image.topics;
    expect(cluster.reassign(...target)).toMatchObject({ error });
    expect(cluster.image.topics).toBe(before);
  });
});

it("decides each partition independently", () => {
  const cluster = new TestCluster().register(1, 2, 3);
  cluster.do(createTopic({ assignments: [[1], [1], [1]] }));
  const targets: (number[] | null)[] = [[2], null, [], [3]];
  const reassignments = targets.map((target, partition) => ({ topicId: TOPIC_ID, partition, target }));
  const { error, refused } = cluster.apply({
    kind: "alterReassignments",
    reassignments: [...reassignments, { topicId: "f".repeat(32), partition: 0, target: [1] }],
    keepsReplicationFactor: false,
  });
  expect(error).toBe(0);
  expect(refused?.map((rejection) => [rejection.partition, rejection.error])).toEqual([
    [1, errorCodes.NO_REASSIGNMENT_IN_PROGRESS],
    [2, errorCodes.INVALID_REPLICA_ASSIGNMENT],
    [3, errorCodes.UNKNOWN_TOPIC_OR_PARTITION],
    [0, errorCodes.UNKNOWN_TOPIC_OR_PARTITION],
  ]);
  expect(cluster.topic().partitions.map(({ replicas }) => replicas)).toEqual([[2, 1], [1], [1]]);
});

it("rejects a duplicate partition", () => {
  const cluster = clusterOn(1);
  const reassignments = [[2], [3]].map((target) => ({ topicId: TOPIC_ID, partition: 0, target }));
  const { refused } = cluster.apply({ kind: "alterReassignments", reassignments, keepsReplicationFactor: false });
  expect(refused?.map(({ error }) => error)).toEqual([errorCodes.INVALID_REQUEST, errorCodes.INVALID_REQUEST]);
  expect(cluster.partition().replicas).toEqual([1]);
});

it("preserves the replication factor of the current target on request (KIP-860)", () => {
  const cluster = clusterOn(1, 2);
  const ask = (...target: number[]) =>
    cluster.apply({
      kind: "alterReassignments",
      reassignments: [{ topicId: TOPIC_ID, partition: 0, target }],
      keepsReplicationFactor: true,
    }).refused?.[0]?.error;
  expect(ask(3)).toBe(errorCodes.INVALID_REPLICATION_FACTOR);
  cluster.reassign(3);
  expect(ask(4)).toBeUndefined();
  expect(ask(4, 5)).toBe(errorCodes.INVALID_REPLICATION_FACTOR);
});

describe("a partition created with too few nodes", () => {
  /** Proposed by the controller, possibly based on an older image. */
  function grow(cluster: TestCluster, ...target: number[]) {
    const reassignments = [{ topicId: TOPIC_ID, partition: 0, target }];
    const command = { kind: "alterReassignments", reassignments, keepsReplicationFactor: false, grows: true } as const;
    return cluster.apply(command).refused?.[0]?.error ?? 0;
  }
  const refused = errorCodes.INVALID_REPLICA_ASSIGNMENT;

  function startedSmall(): TestCluster {
    const cluster = new TestCluster().register(1);
    cluster.do(createTopic({ replicationFactor: 3, replicationFactorMin: 1 }));
    return cluster.register(2, 3, 4);
  }

  it("gains replicas without needing a larger ISR until they catch up", () => {
    const cluster = startedSmall();
    expect(grow(cluster, 1, 2, 3)).toBe(0);
    expect(show(cluster)).toBe("1,2,3 +2,3 - | 1@0 [1]");
    cluster.changeIsr(1, 2, 3);
    expect(show(cluster)).toBe("1,2,3 | 1@0 [1,2,3]");
    expect(cluster.partition().replicasWanted).toBe(3);
  });

  it("gains them once, even if the proposal is repeated", () => {
    const cluster = startedSmall();
    grow(cluster, 1, 2, 3);
    expect(grow(cluster, 1, 2, 4)).toBe(refused);
    cluster.changeIsr(1, 2, 3);
    expect(grow(cluster, 1, 2, 4)).toBe(refused);
    expect(grow(cluster, 1, 2, 3, 4)).toBe(refused);
    expect(grow(cluster, 3, 2, 1)).toBe(refused);
    expect(show(cluster)).toBe("1,2,3 | 1@0 [1,2,3]");
  });

  it("keeps a later manual assignment", () => {
    const cluster = startedSmall();
    cluster.reassign(2);
    expect(grow(cluster, 1, 2, 3)).toBe(refused);
    cluster.changeIsr(1, 2);
    expect(grow(cluster, 1, 2, 3)).toBe(refused);
    expect(grow(cluster, 2, 1, 3)).toBe(refused);
    expect(show(cluster)).toBe("2 | 2@1 [2]");
  });

  it("stays unchanged after an operator cancels the growth", () => {
    const cluster = startedSmall();
    grow(cluster, 1, 2, 3);
    cluster.reassign();
    expect(grow(cluster, 1, 2, 3)).toBe(refused);
    expect(cluster.partition()).toMatchObject({ replicas: [1], replicasWanted: 1 });
  });

  it("records its desired replica count only from the required feature level", () => {
    const cluster = new TestCluster();
    cluster.image = { ...cluster.image, featureLevel: OLD_LEVELS.keepsCopies };
    cluster.register(1, 2).topicOn(1).reassign(2, 1);
    expect(cluster.partition()).not.toHaveProperty("replicasWanted");
  });
});
