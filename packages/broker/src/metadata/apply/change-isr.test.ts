import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { ChangeIsr } from "../command.ts";
import { createTopic, TestCluster, TOPIC_ID } from "../testing/cluster.ts";

/** Node 1 leads, nodes 1 and 2 are in sync, node 3 has re-registered and may rejoin, and node 4 is not a replica. */
function cluster(): TestCluster {
  const cluster = new TestCluster().register(1, 2, 3, 4).topicOn(1, 2, 3);
  cluster.restart(3, "new-disk");
  expect(cluster.state).toBe("1@0 [1,2]");
  return cluster;
}

function changeIsr(cluster: TestCluster, isr: number[], overrides: Partial<ChangeIsr> = {}): ChangeIsr {
  const { leader, leaderEpoch, partitionEpoch } = cluster.partition();
  const members = isr.map((nodeId) => ({ nodeId, nodeEpoch: cluster.image.nodes.get(nodeId)?.nodeEpoch ?? 0 }));
  const base = { kind: "changeIsr" as const, topicId: TOPIC_ID, partition: 0, isr: members };
  return { ...base, leader, leaderEpoch, partitionEpoch, ...overrides };
}

describe("changeIsr", () => {
  it("sets the ISR in replica order and bumps only the partition epoch", () => {
    const image = cluster();
    image.do(changeIsr(image, [3, 2, 1]));
    expect(image.partition()).toMatchObject({ isr: [1, 2, 3], leader: 1, leaderEpoch: 0, partitionEpoch: 2 });
    image.do(changeIsr(image, [1]));
    expect(image.partition()).toMatchObject({ isr: [1], leader: 1, leaderEpoch: 0, partitionEpoch: 3 });
  });

  it("applies once: a repeated command has a stale partition epoch", () => {
    const image = cluster();
    const command = changeIsr(image, [1, 2, 3]);
    image.do(command);
    expect(image.apply(command).error).toBe(errorCodes.INVALID_UPDATE_VERSION);
  });

  it("rejects a member that has restarted since it was in sync (KIP-903)", () => {
    const image = cluster();
    const command = changeIsr(image, [1, 2, 3]);
    image.restart(3, "newer-disk");
    expect(image.apply(command).error).toBe(errorCodes.INELIGIBLE_REPLICA);
    expect(image.state).toBe("1@0 [1,2]");
  });

  it("rejects a fenced member (KIP-841)", () => {
    const image = cluster();
    const command = changeIsr(image, [1, 2, 3]);
    image.fence(3);
    expect(image.apply(command).error).toBe(errorCodes.INELIGIBLE_REPLICA);
  });

  it.each<[string, number, number[], Partial<ChangeIsr>]>([
    ["an unknown topic", errorCodes.UNKNOWN_TOPIC_OR_PARTITION, [1], { topicId: "f".repeat(32) }],
    ["an unknown partition", errorCodes.UNKNOWN_TOPIC_OR_PARTITION, [1], { partition: 1 }],
    ["a fractional partition", errorCodes.UNKNOWN_TOPIC_OR_PARTITION, [1], { partition: 0.5 }],
    ["another leader", errorCodes.FENCED_LEADER_EPOCH, [1, 2], { leader: 2 }],
    ["an earlier leader epoch", errorCodes.FENCED_LEADER_EPOCH, [1], { leaderEpoch: -1 }],
    ["a later leader epoch", errorCodes.FENCED_LEADER_EPOCH, [1], { leaderEpoch: 1 }],
    ["another partition epoch", errorCodes.INVALID_UPDATE_VERSION, [1], { partitionEpoch: 0 }],
    ["an ISR without the leader", errorCodes.INVALID_REQUEST, [2], {}],
    ["an empty ISR", errorCodes.INVALID_REQUEST, [], {}],
    ["a duplicate member", errorCodes.INVALID_REQUEST, [1, 1], {}],
    ["a member that is not a replica", errorCodes.INELIGIBLE_REPLICA, [1, 4], {}],
    ["a member that is not registered", errorCodes.INELIGIBLE_REPLICA, [1, 9], {}],
  ])("rejects %s", (_, error, isr, overrides) => {
    const image = cluster();
    const { topics } = image.image;
    expect(image.apply(changeIsr(image, isr, overrides)).error).toBe(error);
    expect(image.image.topics).toBe(topics);
  });

  it("is rejected while there is no leader", () => {
    const image = new TestCluster().register(1).topicOn(1);
    image.fence(1);
    const leaderless = changeIsr(image, [1]);
    expect(image.apply({ ...leaderless, leader: 1 }).error).toBe(errorCodes.FENCED_LEADER_EPOCH);
    expect(image.apply(leaderless).error).not.toBe(errorCodes.NONE);
  });
});

describe("changeIsrs", () => {
  it("decides each partition independently and lists the rejected ones", () => {
    const image = new TestCluster().register(1, 2);
    image.do(createTopic({ assignments: Array(3).fill([1, 2]) }));
    const { kind: _, ...request } = changeIsr(image, [1]);
    const changes = [request, { ...request, partition: 1, partitionEpoch: 7 }, { ...request, partition: 2 }];
    const result = image.apply({ kind: "changeIsrs", changes });
    expect(image.topic().partitions.map(({ isr }) => isr)).toEqual([[1], [1, 2], [1]]);
    const refused = { topicId: TOPIC_ID, partition: 1, error: errorCodes.INVALID_UPDATE_VERSION };
    expect(result).toEqual({ error: 0, message: null, refused: [expect.objectContaining(refused)] });
  });

  it("rejects a duplicate partition", () => {
    const image = cluster();
    const { kind: _, ...request } = changeIsr(image, [1]);
    const { refused } = image.apply({ kind: "changeIsrs", changes: [request, request] });
    expect(refused?.map(({ error }) => error)).toEqual(Array(2).fill(errorCodes.INVALID_REQUEST));
    expect(image.state).toBe("1@0 [1,2]");
  });
});
