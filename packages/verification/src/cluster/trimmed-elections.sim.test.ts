/**
 * Unclean elections between replicas that have deleted different records.
 *
 * @module-tag long
 */
import { createTopics, deleteRecords } from "@chronik/kafka-protocol";
import { hostOf, split } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const SEEDS = Array.from({ length: 60 }, (_, index) => index + 1);

it.each(SEEDS)("a returning replica removes only records that a client has deleted (seed %i)", (seed) => {
  const world = new TestCluster({ seed, knobs: { nodeCount: 5 } });
  world.startAll();
  const random = world.streams.stream("test");
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const configs = Object.entries({
    "min.insync.replicas": "1",
    "unclean.leader.election.enable": "true",
    "leader.only.acks.enable": "true",
  });
  const topic = { name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments };
  const topics = [{ ...topic, configs: configs.map(([name, value]) => ({ name, value })) }];
  client.request(3, createTopics, { topics, timeoutMs: 5000 });
  let count = 0;
  const deleted = new Set<string>();
  const write = (max: number) => {
    for (let left = random.below(max + 1); left > 0; left--) client.produceAcked(TOPIC, [String(count++)]);
  };
  const untilLeads = (node: number) =>
    world.eventually(() => client.leader(TOPIC, 0, 3) === node && client.offset(TOPIC, -1, node) !== undefined);
  const trim = (node: number) => {
    const offset = Math.max(0, client.offset(TOPIC, -1, node)! - random.below(3));
    const trims = [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset }] }];
    const before = client.consume(TOPIC, node);
    client.request(node, deleteRecords, { topics: trims, timeoutMs: 5000 });
    const after = client.consume(TOPIC, node);
    for (const value of before) if (!after.includes(value)) deleted.add(value);
  };
  let [leader, down] = [1, 2];
  untilLeads(leader);
  write(4);
  if (random.chance(0.5)) {
    // The first leader fails with records that were never committed.
    const heal = world.network.block(split([hostOf(leader)], [hostOf(down)]));
    for (let left = 1 + random.below(6); left > 0; left--) {
      client.produce(TOPIC, [String(count++)], { acks: 1, node: leader });
    }
    [leader, down] = [down, leader];
    world.cluster.machine(down).kill();
    heal();
  } else world.cluster.machine(down).kill();
  world.until(() => world.isr(TOPIC, leader).length === 1);
  untilLeads(leader);
  for (let elections = 1 + random.below(3); elections > 0; elections--) {
    write(6);
    if (random.chance(0.6)) trim(leader);
    world.cluster.machine(leader).kill();
    [leader, down] = [down, leader];
    world.cluster.machine(leader).start();
    untilLeads(leader);
  }
  write(9);
  const keptRecords = (node: number) => client.consume(TOPIC, node).filter((value) => !deleted.has(value));
  const before = [client.offset(TOPIC, -1, leader), keptRecords(leader)];
  world.cluster.machine(down).start();
  world.until(() => world.isr(TOPIC, leader).length === 2);
  world.cluster.machine(leader).terminate();
  untilLeads(down);
  expect([client.offset(TOPIC, -1, down), keptRecords(down)]).toEqual(before);
  expect(world.fatal).toEqual([]);
});
