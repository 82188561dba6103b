import { createTopics, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const BROKER = 4;
const SET = 0;

function setup() {
  const world = new TestCluster({ seed: 1, knobs: { nodeCount: 5 } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2, 3] }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments }];
  expect(client.request(4, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  const setForAll = (name: string, value: string) => {
    const configs = [{ name, configOperation: SET, value }];
    const resources = [{ resourceType: BROKER, resourceName: "", configs }];
    const response = client.request(5, incrementalAlterConfigs, { resources, validateOnly: false })!;
    expect(response.responses[0]!.errorCode).toBe(errorCodes.NONE);
  };
  return { world, client, setForAll };
}

it("leaders and elections apply a changed default consistently, so no acknowledged record is lost", () => {
  const { world, client, setForAll } = setup();
  // Every node was started with 2.
  setForAll("min.insync.replicas", "1");
  client.produceAcked(TOPIC, ["a"]);
  for (const [node, value] of [
    [3, "b"],
    [2, "c"],
  ] as const) {
    world.cluster.machine(node).kill();
    world.until(() => !world.isr(TOPIC, 1).includes(node));
    client.produceAcked(TOPIC, [value]);
  }
  world.cluster.machine(1).kill();
  world.cluster.machine(2).start();
  world.cluster.machine(3).start();
  world.until(() => world.cluster.readyNodes.length === 4);
  world.queue.runFor(5000);
  expect(client.leader(TOPIC, 0)).toBeUndefined();

  setForAll("unclean.leader.election.enable", "true");
  world.eventually(() => client.leader(TOPIC, 0) === 2);
  world.cluster.machine(1).start();
  world.until(() => world.isr(TOPIC, 2).length === 3);
  expect(client.consume(TOPIC)).toEqual(["a", "b"]);
  expect(world.fatal).toEqual([]);
});
