import { readMetrics } from "@chronik/broker/testing";
import { alterPartitionReassignments, createTopics, incrementalAlterConfigs, produce } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { produceBody, TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const LEADER_RATE = "leader.replication.throttled.rate";
const FOLLOWER_RATE = "follower.replication.throttled.rate";
const ALL_LISTED = { "leader.replication.throttled.replicas": "*", "follower.replication.throttled.replicas": "*" };
const RATE = 10_000;
const [BROKER, SET, DELETE] = [4, 0, 1];

function setup() {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  const client = new TestClient(world);
  const sizeOf = (topic: string, node: number) =>
    world.cluster
      .inspect(node)!
      .services.replicas.all()
      .find((partition) => partition.topic === topic)?.replica.log.sizeBytes ?? 0;
  return {
    world,
    client,
    sizeOf,
    /** Returns the metric as a fraction of {@link RATE}. */
    byteRate: (node: number, side: string) =>
      readMetrics(world.cluster.node(node)!.metrics).get(`kafka_server_${side}replication_byte_rate`)! / RATE,
    /** Creates a topic with one partition of about 80,000 bytes. */
    fill(name: string, brokerIds: number[], { batchBytes = 2000, listed = ALL_LISTED as Record<string, string> } = {}) {
      const configs = Object.entries({ ...listed, "min.insync.replicas": "1" }).map(([name, value]) => ({
        name,
        value,
      }));
      const assignments = [{ partitionIndex: 0, brokerIds }];
      const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments, configs }];
      expect(client.request(brokerIds[0]!, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(0);
      for (let bytes = 0; bytes < 80_000; bytes += batchBytes) {
        const response = client.produce(name, ["x".repeat(batchBytes)], { node: brokerIds[0]! });
        expect(response?.errorCode).toBe(0);
      }
    },
    /** @param node Empty for all nodes. */
    setRate(node: number | "", name: string, rate: number | null) {
      const configs = [{ name, configOperation: rate === null ? DELETE : SET, value: `${rate}` }];
      const resources = [{ resourceType: BROKER, resourceName: `${node}`, configs }];
      const response = client.request(node || 1, incrementalAlterConfigs, { resources, validateOnly: false })!;
      expect(response.responses[0]!.errorCode).toBe(0);
    },
    move(targets: Record<string, number[]>) {
      const topics = Object.entries(targets).map(([name, replicas]) => ({
        name,
        partitions: [{ partitionIndex: 0, replicas }],
      }));
      expect(client.request(1, alterPartitionReassignments, { timeoutMs: 5000, topics })!.errorCode).toBe(0);
    },
    /** Returns the rate at which each replica grows over the next seconds, as a fraction of {@link RATE}. */
    growth(replicas: [topic: string, node: number][], seconds = 4): number[] {
      const before = replicas.map((replica) => sizeOf(...replica));
      world.queue.runFor(seconds * 1000);
      return replicas.map((replica, index) => (sizeOf(...replica) - before[index]!) / seconds / RATE);
    },
  };
}

/** Matches within 0.15. */
const about = (fraction: number) => expect.closeTo(fraction, -Math.log10(0.3));

describe("replication throttles", () => {
  it("share a leader's rate among partitions and followers, whatever their batch sizes", () => {
    const { world, fill, setRate, move, growth, byteRate } = setup();
    fill("a", [1], { batchBytes: 1000 });
    fill("b", [1], { batchBytes: 4000 });
    setRate(1, LEADER_RATE, RATE);
    move({ a: [1, 2], b: [1, 3] });
    const replicas: [string, number][] = [
      ["a", 2],
      ["b", 3],
    ];
    expect(growth(replicas, 11)).toEqual([about(0.5), about(0.5)]);
    expect(byteRate(1, "leader")).toEqual(about(1));
    setRate(1, LEADER_RATE, null);
    world.until(() => world.isr("a", 1).length + world.isr("b", 1).length === 4, 200);
  });

  it("hold a follower's rate across leaders, and give a slow leader's part to the others", () => {
    const { fill, setRate, move, growth, byteRate } = setup();
    fill("a", [1]);
    fill("b", [2]);
    setRate("", FOLLOWER_RATE, RATE);
    move({ a: [1, 3], b: [2, 3] });
    const replicas: [string, number][] = [
      ["a", 3],
      ["b", 3],
    ];
    expect(growth(replicas)).toEqual([about(0.5), about(0.5)]);
    setRate(2, LEADER_RATE, RATE / 10);
    expect(growth(replicas)).toEqual([about(0.9), about(0.1)]);
    expect([byteRate(3, "follower"), byteRate(1, "leader")]).toEqual([about(0.8), 0]);
  });

  it("apply only to listed replicas that are out of sync, and follow a change of the rate", () => {
    const { world, client, fill, setRate, move, growth, sizeOf } = setup();
    setRate("", LEADER_RATE, 0);
    setRate("", FOLLOWER_RATE, 0);
    fill("listed", [1, 2]);
    fill("other", [1], { listed: { "follower.replication.throttled.replicas": "0:2,1:3" } });
    move({ listed: [1, 2, 3], other: [1, 3] });
    world.until(() => world.isr("other", 1).length === 2, 200);
    const response = client.request(1, produce, produceBody("listed", ["a"]), { version: 9, withinMs: 50 });
    expect(response?.responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
    expect(sizeOf("listed", 3)).toBe(0);
    setRate(1, LEADER_RATE, 100 * RATE);
    setRate(3, FOLLOWER_RATE, RATE);
    expect(growth([["listed", 3]])).toEqual([about(1)]);
    world.until(() => world.isr("listed", 1).length === 3);
  });

  it("move a batch that is larger than a second's budget, and then wait for as long as it took", () => {
    const { world, fill, setRate, move } = setup();
    fill("a", [1], { batchBytes: 4 * RATE });
    setRate(2, FOLLOWER_RATE, RATE);
    move({ a: [2] });
    const startMs = world.queue.nowMs;
    world.until(() => world.isr("a", 2).join() === "2");
    expect((world.queue.nowMs - startMs) / 4000).toEqual(about(1));
  });
});
