/** @module-tag long */

import { readMetrics } from "@chronik/broker/testing";
import { createTopics, deleteRecords, electLeaders, encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";

/**
 * Replicas are on nodes 1 to 3 of five. All have a and b, and nodes 1 and 2 have c. Only node 1, which was the sole ISR
 * member and is now down, has d.
 */
function setup(configs: { name: string; value: string }[] = []) {
  const world = new TestCluster({ seed: 1, knobs: { nodeCount: 5 } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
  const all = [{ name: "min.insync.replicas", value: "1" }, ...configs];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: all }];
  expect(client.request(4, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  client.produceAcked(TOPIC, ["a", "b"]);
  for (const [node, value] of [
    [3, "c"],
    [2, "d"],
  ] as const) {
    world.cluster.machine(node).kill();
    world.until(() => !world.isr(TOPIC, 1).includes(node));
    client.produceAcked(TOPIC, [value]);
  }
  expect(client.consume(TOPIC)).toEqual(["a", "b", "c", "d"]);
  world.cluster.machine(1).kill();
  world.cluster.machine(2).start();
  world.cluster.machine(3).start();
  world.until(() => world.cluster.readyNodes.length === 4);
  return { world, client };
}

const elect = (client: TestClient, { electionType = 1, node = 4 } = {}) => {
  const topicPartitions = [{ topic: TOPIC, partitions: [0] }];
  const response = client.request(node, electLeaders, { electionType, topicPartitions, timeoutMs: 5000 })!;
  return response.replicaElectionResults[0]!.partitionResult[0]!.errorCode;
};

/** Restarts node 1 and expects it to truncate the records that only it had. */
function expectOneHistory({ world, client }: ReturnType<typeof setup>): void {
  client.produceAcked(TOPIC, ["e"]);
  world.cluster.machine(1).start();
  world.until(() => world.isr(TOPIC, 2).length === 3);
  const uncleanElection = { leaderEpoch: expect.any(Number), endOffset: 3 };
  world.until(() => [1, 2, 3].every((id) => world.replica(id, TOPIC)?.highWatermark === 4));
  for (const id of [1, 2, 3]) expect(world.replica(id, TOPIC)).toMatchObject({ logEndOffset: 4, uncleanElection });
  expect(client.consume(TOPIC)).toEqual(["a", "b", "c", "e"]);
  expect(world.fatal).toEqual([]);
}

/** Returns the unclean election metric, summed over all nodes. */
function countedElections(world: TestCluster): number {
  const name = "kafka_controller_controllerstats_uncleanleaderelections_total";
  const counts = world.cluster.readyNodes.map((id) => readMetrics(world.cluster.node(id)!.metrics).get(name)!);
  return counts.reduce((sum, count) => sum + count);
}

it("a replica that may lack records is elected only on request, and the most complete one wins", () => {
  const { world, client } = setup();
  world.queue.runFor(5000);
  expect(client.leader(TOPIC, 0)).toBeUndefined();
  expect(elect(client, { electionType: 0 })).toBe(errorCodes.PREFERRED_LEADER_NOT_AVAILABLE);
  expect(elect(client)).toBe(errorCodes.NONE);
  expect(client.leader(TOPIC, 0)).toBe(2);
  expect(elect(client)).toBe(errorCodes.ELECTION_NOT_NEEDED);
  expect(countedElections(world)).toBe(1);
  expectOneHistory({ world, client });
});

it("a topic can enable unclean elections in advance", () => {
  const { world, client } = setup([{ name: "unclean.leader.election.enable", value: "true" }]);
  world.eventually(() => client.leader(TOPIC, 0) === 2);
  expectOneHistory({ world, client });
});

/** Node 1 deletes the records below an offset and fails. Node 2, which has only a and b, is elected and gets more. */
function electBelowLogStart(startOffset: number, written: string[]) {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const configs = [{ name: "min.insync.replicas", value: "1" }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  client.request(3, createTopics, { topics, timeoutMs: 5000 });
  client.produceAcked(TOPIC, ["a", "b"]);
  world.cluster.machine(2).kill();
  world.until(() => world.isr(TOPIC, 1).length === 1);
  for (const value of "cdef") client.produceAcked(TOPIC, [value]);
  const trims = [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: startOffset }] }];
  const trimmed = client.request(1, deleteRecords, { topics: trims, timeoutMs: 5000 })!;
  expect(trimmed.topics[0]!.partitions[0]!.errorCode).toBe(errorCodes.NONE);
  world.cluster.machine(1).kill();
  world.cluster.machine(2).start();
  world.until(() => world.cluster.readyNodes.includes(2));
  world.eventually(() => elect(client, { node: 3 }) === errorCodes.NONE);
  for (const value of written) client.produceAcked(TOPIC, [value]);
  world.cluster.machine(1).start();
  world.until(() => world.isr(TOPIC, 2).length === 2);
  world.eventually(() => elect(client, { electionType: 0, node: 3 }) === errorCodes.NONE);
  world.eventually(() => client.leader(TOPIC, 0) === 1 && client.offset(TOPIC, -1) !== undefined);
  return { world, client };
}

it.each([5, 6])("a replica that started at offset %i does not keep its high watermark", (startOffset) => {
  const { world, client } = electBelowLogStart(startOffset, ["g"]);
  expect([client.offset(TOPIC, -1), client.consume(TOPIC), world.fatal]).toEqual([3, [..."abg"], []]);
});

it.each([5, 6])("a replica that started at offset %i does not delete the records that reuse offsets", (startOffset) => {
  const { world, client } = electBelowLogStart(startOffset, [..."ghijk"]);
  expect([client.consume(TOPIC), world.fatal]).toEqual([[..."abghijk"], []]);
});

it("an empty replica keeps its end offset while no leader can replace its log", () => {
  const { world, client } = electBelowLogStart(6, ["g"]);
  world.cluster.machine(2).kill();
  world.until(() => world.isr(TOPIC, 1).length === 1);
  client.produceAcked(TOPIC, [..."hijk"]);
  const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: 7 }] }];
  client.request(1, deleteRecords, { topics, timeoutMs: 5000 });
  world.cluster.machine(2).start();
  world.until(() => world.isr(TOPIC, 1).length === 2);
  world.cluster.machine(2).kill();
  world.until(() => world.isr(TOPIC, 1).length === 1);
  world.cluster.machine(1).terminate();
  world.until(() => !world.cluster.machine(1).isUp);
  world.cluster.machine(2).start();
  world.until(() => world.cluster.readyNodes.includes(2));
  world.eventually(() => elect(client, { node: 3 }) === errorCodes.NONE);
  expect(client.offset(TOPIC, -1, 2)).toBe(7);
});

it("a compacted replica gets back the records that only lost ones superseded", () => {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const settings = { "min.insync.replicas": "1", "cleanup.policy": "compact", "segment.ms": "1" };
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs }];
  client.request(3, createTopics, { topics, timeoutMs: 5000 });
  const write = (key: string, value: string) => {
    const record = { key: Buffer.from(key), value: Buffer.from(value), timestamp: Math.floor(world.queue.nowMs) };
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records: encodeBatch({ records: [record] }) }] }];
    const send = () => client.request(1, produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
    world.eventually(() => send()?.responses[0]?.partitionResponses[0]?.errorCode === errorCodes.NONE);
    world.queue.runFor(100);
  };
  write("key", "old");
  world.cluster.machine(2).kill();
  world.until(() => world.isr(TOPIC, 1).length === 1);
  write("key", "new");
  write("other", "last");
  world.eventually(() => !client.consume(TOPIC).includes("old"), 600_000);
  world.cluster.machine(1).kill();
  world.cluster.machine(2).start();
  world.until(() => world.cluster.readyNodes.includes(2));
  world.eventually(() => elect(client, { node: 3 }) === errorCodes.NONE);
  world.cluster.machine(1).start();
  world.until(() => world.isr(TOPIC, 2).length === 2);
  world.eventually(() => elect(client, { electionType: 0, node: 3 }) === errorCodes.NONE);
  world.eventually(() => client.leader(TOPIC, 0) === 1 && client.offset(TOPIC, -1) !== undefined);
  expect([client.consume(TOPIC), world.fatal]).toEqual([["old"], []]);
});

it("an election request fails if no replica is up", () => {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1] }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments }];
  client.request(3, createTopics, { topics, timeoutMs: 5000 });
  world.cluster.machine(1).kill();
  world.until(() => world.cluster.readyNodes.length === 2);
  world.eventually(() => client.leader(TOPIC, 0) === undefined);
  expect(elect(client, { node: 3 })).toBe(errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE);
});
