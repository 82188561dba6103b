import {
  acknowledgeTypes,
  alterPartitionReassignments,
  alterShareGroupOffsets,
  describeShareGroupOffsets,
  electLeaders,
  errorCodes,
  findCoordinator,
  incrementalAlterConfigs,
  shareAcknowledge,
  shareAcquireModes,
  shareFetch,
} from "@chronik/kafka-protocol";
import { hostOf, split } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

/** Starts three nodes with two records in `jobs`, which the group `workers` reads from the start. */
function setUp() {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic("jobs");
  client.produceAcked("jobs", ["a", "b"]);
  const groupId = "workers";
  world.eventually(() => {
    const found = client.request(1, findCoordinator, { coordinatorKeys: [groupId] })!.coordinators[0]!;
    if (found.errorCode !== 0) return false;
    const topics = [{ topicName: "jobs", partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
    const response = client.request(found.nodeId, alterShareGroupOffsets, { groupId, topics })!;
    return response.errorCode === 0 && response.responses[0]!.partitions[0]!.errorCode === 0;
  });
  const { topicId } = [...world.cluster.inspect(1)!.log.metadata.image.topics.values()].find((t) => t.name === "jobs")!;
  const fetch = (node: number, memberId: string, shareSessionEpoch: number, maxRecords: number) => {
    const topics = [{ topicId, partitions: [{ partitionIndex: 0 }] }];
    const limits = { maxWaitMs: 5000, maxRecords, shareAcquireMode: shareAcquireModes.recordLimit };
    const request = { groupId, memberId, shareSessionEpoch, topics, ...limits };
    const response = client.request(node, shareFetch, request, { keepsConnection: true })!;
    expect(response.errorCode).toBe(0);
    return response.responses[0]?.partitions[0];
  };
  return { world, client, groupId, topicId, fetch };
}

it("locks, sessions and pending acknowledgements outlast the removal of followers from all partitions", () => {
  const { world, client, groupId, topicId, fetch } = setUp();
  const leader = client.leader("jobs", 0)!;
  expect(fetch(leader, "a", 0, 2)?.acquiredRecords).toMatchObject([{ firstOffset: 0, lastOffset: 1 }]);
  const topicsOf = () => [...world.cluster.inspect(leader)!.log.metadata.image.topics.values()];
  const before = topicsOf();
  expect(before.map(({ name }) => name).sort()).toEqual(["__consumer_offsets", "__share_group_state", "jobs"]);
  const removeFollowers = (keptCount: number) => {
    const topics = before.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partition: partitionIndex, leader: id, replicas }) => {
        return { partitionIndex, replicas: [id, ...replicas.filter((other) => other !== id).slice(0, keptCount)] };
      }),
    }));
    return client.send(leader, alterPartitionReassignments, { timeoutMs: 5000, topics });
  };
  const accept = (offset: number) => {
    const acknowledgementBatches = [
      { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [acknowledgeTypes.accept] },
    ];
    const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
    const body = { groupId, memberId: "a", shareSessionEpoch: offset + 1, topics };
    return client.request(leader, shareAcknowledge, body)?.responses[0]?.partitions[0]?.errorCode;
  };

  const removal = removeFollowers(1);
  expect(accept(0)).toBe(errorCodes.NONE);
  world.until(() => removal.settled);
  removeFollowers(0);
  world.eventually(() =>
    topicsOf().every(({ partitions }) => partitions.every(({ replicas }) => replicas.length === 1)),
  );
  expect(topicsOf().find(({ name }) => name === "jobs")!.partitions).toMatchObject([
    { leader, leaderEpoch: 2, leaderSinceEpoch: 0 },
  ]);
  expect(fetch(leader, "b", 0, 2)?.acquiredRecords).toBeUndefined();
  expect(accept(1)).toBe(errorCodes.NONE);
  expect(world.fatal).toEqual([]);
});

it("a deposed leader does not deliver a record whose acknowledgement its successor has confirmed", () => {
  const { world, client, groupId, topicId, fetch } = setUp();
  const old = client.leader("jobs", 0)!;
  expect(fetch(old, "a", 0, 1)?.acquiredRecords).toMatchObject([{ firstOffset: 0, lastOffset: 0 }]);

  // Clients can still reach the old leader.
  const others = world.cluster.ids.filter((id) => id !== old);
  world.network.block(split([hostOf(old)], others.map(hostOf)));
  world.eventually(() => others.includes(client.leader("jobs", 0, others[0])!));
  world.queue.runFor(1000);
  const successor = client.leader("jobs", 0, others[0])!;
  expect(fetch(successor, "b", 0, 2)?.acquiredRecords).toMatchObject([{ firstOffset: 0, lastOffset: 1 }]);
  const acknowledgementBatches = [{ firstOffset: 0, lastOffset: 1, acknowledgeTypes: [acknowledgeTypes.accept] }];
  const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
  const accepted = client.request(successor, shareAcknowledge, {
    groupId,
    memberId: "b",
    shareSessionEpoch: 1,
    topics,
  });
  expect(accepted?.responses[0]?.partitions[0]?.errorCode).toBe(0);

  expect(fetch(old, "a", 1, 2)?.acquiredRecords).toBeUndefined();
  world.network.heal();
  expect(fetch(old, "a", 2, 2)).toMatchObject({ errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, acquiredRecords: [] });
  expect(world.fatal).toEqual([]);
});

it("a leader stores its state again after the state topic has lost it", () => {
  const { world, client, groupId, topicId, fetch } = setUp();
  const leader = client.leader("jobs", 0)!;
  const [current = 0, stale = 0] = world.cluster.ids.filter((id) => id !== leader);
  const name = "__share_group_state";
  const state = () =>
    [...world.cluster.inspect(leader)!.log.metadata.image.topics.values()].find((t) => t.name === name)!;
  const numbers = state().partitions.map(({ partition }) => partition);
  const configs = [{ name: "min.insync.replicas", configOperation: 0, value: "1" }];
  client.request(leader, incrementalAlterConfigs, {
    resources: [{ resourceType: 2, resourceName: name, configs }],
    validateOnly: false,
  });
  const partitions = numbers.map((partitionIndex) => ({ partitionIndex, replicas: [current, stale] }));
  client.request(leader, alterPartitionReassignments, { timeoutMs: 5000, topics: [{ name, partitions }] });
  world.cluster.machine(stale).kill();
  world.queue.runFor(10_000);
  fetch(leader, "a", 0, 2);
  const acknowledgementBatches = [{ firstOffset: 1, lastOffset: 1, acknowledgeTypes: [acknowledgeTypes.accept] }];
  const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
  client.request(leader, shareAcknowledge, { groupId, memberId: "a", shareSessionEpoch: 1, topics });

  world.cluster.machine(current).kill();
  world.cluster.machine(stale).start();
  world.queue.runFor(10_000);
  const topicPartitions = [{ topic: name, partitions: numbers }];
  client.request(leader, electLeaders, { electionType: 1, topicPartitions, timeoutMs: 5000 });
  world.queue.runFor(3000);
  expect(state().partitions.every(({ losses }) => losses?.length === 1)).toBe(true);
  const { nodeId } = client.request(leader, findCoordinator, { coordinatorKeys: [groupId] })!.coordinators[0]!;
  const { groups } = client.request(nodeId, describeShareGroupOffsets, { groups: [{ groupId, topics: null }] })!;
  expect(groups[0]!.topics[0]!.partitions).toMatchObject([{ startOffset: 0, lag: 1 }]);
});

it("rejects a share group id that would make its keys expensive", () => {
  const { client } = setUp();
  const groupId = "g".repeat(4097);
  const altered = client.request(1, alterShareGroupOffsets, { groupId, topics: [] })!;
  const groups = [{ groupId, topics: [{ topicName: "jobs", partitions: [0] }] }];
  const described = client.request(1, describeShareGroupOffsets, { groups })!.groups[0]!;
  expect([altered.errorCode, described.errorCode]).toEqual(Array(2).fill(errorCodes.INVALID_GROUP_ID));
});
