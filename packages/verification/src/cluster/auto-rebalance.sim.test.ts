import { alterPartitionReassignments, createTopics } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const RATE = 4000;

/** Starts three nodes with four partitions of three replicas. Partition 0 takes five seconds to move. */
function setup({ enable = true } = {}) {
  const settings = { enable, "max.moves": 1, rate: RATE };
  const nodeConfigs = new Map(
    Object.entries(settings).map(([name, value]) => {
      return [`auto.replica.rebalance.${name}`, { value: `${value}`, source: "static" }] as const;
    }),
  );
  const world = new TestCluster({ seed: 1, knobs: { broker: { nodeConfigs } } });
  world.startAll();
  const client = new TestClient(world);
  const topics = [{ name: TOPIC, numPartitions: 4, replicationFactor: 3 }];
  expect(client.request(1, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(0);
  for (let batch = 0; batch < 10; batch++) client.produceAcked(TOPIC, ["x".repeat(RATE / 2)]);
  const image = () => world.cluster.inspect(world.cluster.readyNodes[0]!)!.log.metadata.image;
  const partitions = () => [...image().topics.values()].flatMap((topic) => topic.partitions);
  const moving = () => partitions().filter(({ reassignment }) => reassignment !== undefined);
  return {
    world,
    client,
    partitions,
    moving,
    counts: () => world.cluster.ids.map((id) => partitions().filter(({ replicas }) => replicas.includes(id)).length),
    join(): void {
      const machine = world.cluster.add();
      machine.start();
      world.until(() => image().nodes.has(machine.id));
    },
    untilCompleted(): void {
      world.until(() => {
        if (moving().length > 1) throw new Error("more than one partition is being moved");
        return image().pendingRebalance === undefined;
      });
    },
    reassign(partitionIndex: number, replicas: number[] | null): void {
      const body = { timeoutMs: 5000, topics: [{ name: TOPIC, partitions: [{ partitionIndex, replicas }] }] };
      expect(client.request(1, alterPartitionReassignments, body)!.responses[0]!.partitions[0]!.errorCode).toBe(0);
    },
  };
}

describe("automatic rebalancing", () => {
  it("evens out replicas and leaders at the configured rate, and continues under a new controller", () => {
    const { world, client, partitions, moving, counts, join, untilCompleted } = setup();
    join();
    world.until(() => moving()[0]?.partition === 0);
    world.queue.runFor(2000);
    const received = world.cluster.inspect(4)!.services.replicas.all()[0]!.replica.log.sizeBytes;
    expect(received / RATE).toBeGreaterThan(1.5);
    expect(received / RATE).toBeLessThan(2.6);
    const controller = world.cluster.machine(world.cluster.node(4)!.status()!.raft.leader!);
    controller.kill();
    world.queue.runFor(8000);
    expect(counts()[3], "no move starts while a node is down").toBe(1);
    controller.start();
    untilCompleted();
    expect(counts()).toEqual([3, 3, 3, 3]);
    expect(new Set(partitions().map(({ leader }) => leader)).size).toBe(4);
    expect(client.consume(TOPIC)).toHaveLength(10);
  });

  it("is off by default", { tags: "long" }, () => {
    const { world, counts, join } = setup({ enable: false });
    join();
    world.queue.runFor(6000);
    expect(counts()).toEqual([4, 4, 4, 0]);
  });

  it("ends when an operator cancels a move", () => {
    const { world, moving, counts, join, reassign } = setup();
    join();
    world.until(() => moving().length > 0);
    reassign(moving()[0]!.partition, null);
    world.queue.runFor(6000);
    expect(counts()).toEqual([4, 4, 4, 0]);
  });

  it("does not refill a drained node when it restarts or another node joins", { tags: "long" }, () => {
    const { world, moving, counts, join, untilCompleted, reassign } = setup();
    join();
    for (let partition = 0; partition < 4; partition++) reassign(partition, [1, 2, 4]);
    world.until(() => moving().length === 0);
    world.cluster.machine(3).kill();
    world.cluster.machine(3).start();
    world.queue.runFor(8000);
    expect(counts()).toEqual([4, 4, 0, 4]);
    join();
    untilCompleted();
    expect(counts()).toEqual([3, 3, 0, 3, 3]);
  });
});
