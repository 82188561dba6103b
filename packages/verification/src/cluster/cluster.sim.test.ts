import { errorCodes, initProducerId, metadata } from "@chronik/kafka-protocol";
import { hostOf, split } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";

function threeNodes(seed: number): { world: TestCluster; client: TestClient } {
  const world = new TestCluster({ seed });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  world.until(() => world.cluster.ids.every((id) => world.isr(TOPIC, id).length === 3));
  return { world, client };
}

function values(from: number, count: number): string[] {
  return Array.from({ length: count }, (_, index) => `v${from + index}`);
}

describe.each(seeds(2))("three nodes, seed %i", (seed) => {
  it("elect one metadata leader and replicate a new topic to all three", () => {
    const { world } = threeNodes(seed);
    const leaders = world.cluster.ids.map((id) => world.cluster.node(id)!.status()!.raft.leader);
    expect(new Set(leaders).size).toBe(1);
    expect([...world.isr(TOPIC, 1)].sort()).toEqual([1, 2, 3]);
    expect(world.fatal).toEqual([]);
  });

  it("lose no acknowledged record when the leader loses power, and deliver each once, in order", () => {
    const { world, client } = threeNodes(seed);
    for (let i = 0; i < 10; i++) client.produceAcked(TOPIC, values(i * 5, 5));
    const dead = client.leader(TOPIC, 0)!;
    world.cluster.machine(dead).powerCut();
    for (let i = 10; i < 20; i++) client.produceAcked(TOPIC, values(i * 5, 5));
    const next = client.leader(TOPIC, 0)!;
    expect(next).not.toBe(dead);
    world.eventually(() => client.offset(TOPIC, -1, next) === 100);
    expect(client.consume(TOPIC)).toEqual(values(0, 100));
  });

  it("return a killed node to the ISR once it has caught up", () => {
    const { world, client } = threeNodes(seed);
    const leader = client.leader(TOPIC, 0)!;
    const follower = [1, 2, 3].find((id) => id !== leader)!;
    world.cluster.machine(follower).kill();
    world.until(() => world.isr(TOPIC, leader).length === 2);
    for (let i = 0; i < 20; i++) client.produceAcked(TOPIC, values(i, 1));
    world.cluster.machine(follower).start();
    world.until(() => world.isr(TOPIC, leader).length === 3);
    world.until(() => world.replica(follower, TOPIC)?.highWatermark === 20);
  });

  it("keep every acknowledged record when all three lose power at once", () => {
    const { world, client } = threeNodes(seed);
    for (let i = 0; i < 20; i++) client.produceAcked(TOPIC, values(i, 1));
    const term = () => Math.max(...world.cluster.ids.map((id) => world.cluster.node(id)?.status()?.raft.term ?? 0));
    const termBefore = term();
    for (const machine of world.cluster.machines) machine.powerCut();
    world.startAll();
    world.eventually(() => client.leader(TOPIC, 0) !== undefined);
    world.eventually(() => client.offset(TOPIC, -1) === 20);
    expect(client.consume(TOPIC)).toEqual(values(0, 20));
    expect(term()).toBeGreaterThanOrEqual(termBefore);
    client.produceAcked(TOPIC, ["after"]);
  });

  it("never elect a node with a wiped disk, and re-replicate its data", () => {
    const { world, client } = threeNodes(seed);
    for (let i = 0; i < 10; i++) client.produceAcked(TOPIC, values(i, 1));
    const leader = client.leader(TOPIC, 0)!;
    const wiped = [1, 2, 3].find((id) => id !== leader)!;
    world.cluster.machine(wiped).wipe();
    world.cluster.machine(wiped).start();
    world.until(() => world.isr(TOPIC, leader).length === 2);
    world.until(() => world.isr(TOPIC, leader).includes(wiped));
    world.until(() => world.cluster.ids.every((id) => world.cluster.inspect(id)!.voting.quorum.isVoter(wiped)));
    world.cluster.machine(leader).kill();
    client.produceAcked(TOPIC, ["after"]);
    world.eventually(() => client.offset(TOPIC, -1) === 11);
    expect(client.consume(TOPIC)).toEqual([...values(0, 10), "after"]);
  });

  it("acknowledge nothing on a leader that cannot reach the others", () => {
    const { world, client } = threeNodes(seed);
    const isolated = client.leader(TOPIC, 0)!;
    const others = [1, 2, 3].filter((id) => id !== isolated);
    const heal = world.network.block(split([hostOf(isolated)], others.map(hostOf)));
    const response = client.produce(TOPIC, ["lost"], { node: isolated });
    expect(response?.errorCode).not.toBe(errorCodes.NONE);
    world.eventually(() => client.leader(TOPIC, 0, others[0]!) !== isolated);
    const next = client.leader(TOPIC, 0, others[0]!)!;
    world.eventually(() => client.produce(TOPIC, ["kept"], { node: next })?.errorCode === errorCodes.NONE);
    heal();
    world.until(() => world.isr(TOPIC, next).includes(isolated));
    expect(client.consume(TOPIC, next)).toEqual(["kept"]);
    const replica = () => world.replica(isolated, TOPIC);
    world.until(() => replica()?.highWatermark === 1 && replica()?.logEndOffset === 1);
  });

  it("report a controller id, and on request outdated metadata, while the metadata log has no leader", () => {
    const { world, client } = threeNodes(seed);
    const controllerId = () => client.request(1, metadata, { topics: [] })!.controllerId;
    const leader = () => world.cluster.node(1)!.status()!.raft.leader;
    const isOutdated = (includeFreshness: boolean) =>
      client.request(1, metadata, { topics: [], includeFreshness })!.mayBeOutdated;
    expect([controllerId(), isOutdated(true)]).toEqual([leader(), false]);
    for (const id of [2, 3]) world.cluster.machine(id).kill();
    world.until(() => leader() === null);
    expect([controllerId(), isOutdated(true), isOutdated(false)]).toEqual([1, true, false]);
  });

  it("deduplicate a batch that its producer sent to two leaders", () => {
    const { world, client } = threeNodes(seed);
    const { producerId } = client.request(1, initProducerId, { transactionalId: null, transactionTimeoutMs: 0 })!;
    const producer = { producerId, producerEpoch: 0, baseSequence: 0 };
    const first = client.leader(TOPIC, 0)!;
    expect(client.produce(TOPIC, ["once"], { node: first, producer })?.errorCode).toBe(0);
    world.cluster.machine(first).kill();
    world.eventually(() => ![first, undefined].includes(client.leader(TOPIC, 0)));
    world.eventually(() => client.produce(TOPIC, ["once"], { producer })?.errorCode === 0);
    expect(client.consume(TOPIC)).toEqual(["once"]);
  });

  it("hand over leadership and shut down cleanly on request", () => {
    const stopped: [id: number, error: Error | null][] = [];
    const { world, client } = threeNodes(seed);
    const leader = client.leader(TOPIC, 0)!;
    world.onStopped = (id, error) => stopped.push([id, error]);
    world.cluster.machine(leader).terminate();
    world.until(() => !world.cluster.machine(leader).isUp, 5000);
    expect(stopped).toEqual([[leader, null]]);
    const other = world.cluster.readyNodes[0]!;
    const metadataNow = () => client.request(other, metadata, { topics: [{ name: TOPIC }] }, { version: 9 })!;
    expect(metadataNow().topics[0]!.partitions[0]!.leaderId).not.toBe(leader);
    expect(metadataNow().brokers.map(({ nodeId }) => nodeId)).not.toContain(leader);
    world.cluster.machine(leader).start();
    world.until(() => world.isr(TOPIC, other).includes(leader));
  });
});
