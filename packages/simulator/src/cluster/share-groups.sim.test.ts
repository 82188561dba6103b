import {
  acknowledgeTypes,
  alterPartitionReassignments,
  alterShareGroupOffsets,
  errorCodes,
  findCoordinator,
  shareAcknowledge,
  shareAcquireModes,
  shareFetch,
} from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { split } from "../network/partitions.ts";
import { hostOf } from "./addresses.ts";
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
  const { topicId } = [...world.cluster.inspect(1)!.metadata.image.topics.values()].find((t) => t.name === "jobs")!;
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
  const topicsOf = () => [...world.cluster.inspect(leader)!.metadata.image.topics.values()];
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
