/** @module-tag long */

import { addRaftVoter, createTopics, findCoordinator, ZERO_UUID } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const OFFSETS_TOPIC = "__consumer_offsets";
const FIRST_NODES = [1, 3, 5];
const PARTITION_COUNT = 6;

/** Starts three machines with two nodes each. The first node on each machine is a voter. */
function setup(seed: number) {
  const broker = { voters: FIRST_NODES, replicationFactorDefault: null, bootstrapPolicy: "majority" as const };
  const knobs = { nodeCount: 6, nodesPerMachine: 2, joinersVote: false, broker };
  return new TestCluster({ seed, knobs });
}

const machineOf = (node: number) => Math.ceil(node / 2);

/** Returns the machines that host each partition's replicas, according to a node's metadata. */
function machines(world: TestCluster, topic: string, node = 1): string[] {
  const { image } = world.cluster.inspect(node)!.log.metadata;
  const { partitions = [] } = image.topics.get(image.topicIdByName.get(topic) ?? "") ?? {};
  return partitions.map(({ replicas }) => replicas.map(machineOf).sort().join());
}

function start(world: TestCluster, ...nodes: number[]): void {
  for (const node of nodes) world.cluster.machine(node).start();
  world.until(() => nodes.every((node) => world.cluster.readyNodes.includes(node)));
}

describe.each([1, 2])("machines with two nodes each, seed %i", (seed) => {
  it("get one vote and one replica of each partition, even if one of them starts later", () => {
    const world = setup(seed);
    start(world, 1, 2, 3, 4);
    const client = new TestClient(world);
    const topics = [{ name: TOPIC, numPartitions: PARTITION_COUNT, replicationFactor: -1, assignments: [] }];
    expect(client.request(2, createTopics, { topics, timeoutMs: 5000 })?.topics[0]?.errorCode).toBe(0);
    const hasCoordinator = () =>
      client.request(4, findCoordinator, { coordinatorKeys: ["g"] })?.coordinators[0]?.errorCode === 0;
    world.eventually(hasCoordinator);
    expect(new Set([...machines(world, TOPIC), ...machines(world, OFFSETS_TOPIC)])).toEqual(new Set(["1,2"]));
    start(world, 5, 6);
    world.until(() => [...machines(world, TOPIC), ...machines(world, OFFSETS_TOPIC)].every((on) => on === "1,2,3"));
    world.queue.runFor(10_000);
    const desiredRole = { clusterId: null, voterId: 2, voterDirectoryId: ZERO_UUID, timeoutMs: 1000, listeners: [] };
    expect(client.request(4, addRaftVoter, desiredRole)?.errorMessage).toMatch(
      /^node 2 is on the same host as voter 1;/,
    );
    expect(world.cluster.inspect(1)?.voting.quorum.configuration).toMatchObject({
      voters: FIRST_NODES,
      learners: [2, 4, 6],
    });
    expect(world.fatal).toEqual([]);
  });

  it("lose no acknowledged record if one of them loses power permanently", () => {
    const world = setup(seed);
    world.startAll();
    const client = new TestClient(world);
    client.createTopic(TOPIC);
    const acked = Array.from({ length: 10 }, (_, index) => `v${index}`);
    for (const value of acked) client.produceAcked(TOPIC, [value]);
    const dying = machineOf(client.leader(TOPIC, 0)!);
    for (const node of [2 * dying - 1, 2 * dying]) world.cluster.machine(node).powerCut();
    client.produceAcked(TOPIC, ["after"]);
    expect([...new Set(client.consume(TOPIC))]).toEqual([...acked, "after"]);
  });
});
