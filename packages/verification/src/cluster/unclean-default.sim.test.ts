import { createTopics } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

it.each([
  { disabledOn: [], leader: 3 },
  { disabledOn: [1], leader: undefined },
  { disabledOn: [3], leader: undefined },
  { disabledOn: [1, 2, 3], leader: undefined },
])("with unclean elections turned off on nodes $disabledOn, the leader is $leader", ({ disabledOn, leader }) => {
  const broker = { uncleanElections: true };
  const world = new TestCluster({ seed: 1, knobs: { broker } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [2, 3] }];
  const configs = [{ name: "min.insync.replicas", value: "1" }];
  const topics = [{ name: "t", numPartitions: -1, replicationFactor: -1, assignments, configs }];
  client.request(1, createTopics, { topics, timeoutMs: 5000 });
  const start = (node: number): void => {
    broker.uncleanElections = !disabledOn.some((disabled) => disabled === node);
    world.cluster.machine(node).start();
    world.until(() => world.cluster.readyNodes.includes(node));
  };
  world.cluster.machine(1).kill();
  start(1);
  client.produceAcked("t", ["early"]);
  world.cluster.machine(3).kill();
  world.until(() => world.isr("t", 2).length === 1);
  client.produceAcked("t", ["late"]);
  world.cluster.machine(2).kill();
  start(3);
  world.queue.runFor(10_000);
  expect(client.leader("t", 0)).toBe(leader);

  start(2);
  world.until(() => world.isr("t", 2).length === 2);
  expect(client.consume("t")).toEqual(leader === undefined ? ["early", "late"] : ["early"]);
  expect(world.fatal).toEqual([]);
});
