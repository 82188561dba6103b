import { STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import {
  alterPartitionReassignments,
  createTopics,
  errorCodes,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import { SMALL_STORAGE } from "@chronik/simulator/internal";
import { expect } from "vitest";
import { TestClient } from "./test-client.ts";
import { TestCluster } from "./test-cluster.ts";

export const TOPIC = "t";
export const VALUES = Array.from({ length: 20 }, (_, index) => `record-${index}.`);
export const SCRUBBER = { stepBytes: 1024, bytesPerSecond: 64 * 1024, intervalMs: 500 };

/** A partition with {@link VALUES} in several segments on the given nodes. The first one leads. */
export function corruptibleCluster(
  brokerIds: number[],
  { minInsyncReplicas = 2, scrubber = SCRUBBER, checkpointIntervalMs = 100, nodeCount = 3, segmentBytes = 512 } = {},
) {
  const topicDefaults = { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas, segmentBytes, retentionMs: -1 };
  const storage = { ...SMALL_STORAGE, wal: { checkpointIntervalMs }, replication: { messageBytesMax: 100 } };
  const world = new TestCluster({ seed: 1, knobs: { nodeCount, storage, broker: { topicDefaults, scrubber } } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  expect(client.request(1, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  for (const value of VALUES) client.produceAcked(TOPIC, [value]);
  world.queue.runFor(300);
  const machine = (node: number) => world.cluster.machine(node);
  const scrubberOf = (node: number) => world.cluster.inspect(node)!.maintenance.scrubber!;
  const segments = (node: number) =>
    [...machine(node).disk.files()]
      .filter(([path]) => path.startsWith(`/data/${TOPIC}-0/`) && path.endsWith(".log"))
      .map(([path, bytes]) => ({ path, text: Buffer.from(bytes).toString("latin1") }));
  const isIntact = (node: number) => {
    const texts = segments(node).map(({ text }) => text);
    return VALUES.every((value) => texts.some((text) => text.includes(value)));
  };
  /** The smallest ISR that any node has seen since the setup. */
  let isrSizeMin = brokerIds.length;
  for (const node of world.cluster.ids) {
    world.cluster.inspect(node)!.log.metadata.onChange((_, { topics }) => {
      for (const { partitions } of topics.values()) isrSizeMin = Math.min(isrSizeMin, partitions[0]!.isr.length);
    });
  }
  return {
    world,
    client,
    machine,
    scrubberOf,
    isrSizeMin: () => isrSizeMin,
    states: () => brokerIds.map((node) => world.replica(node, TOPIC)?.logState),
    corrupt(node: number, record: number): void {
      const { path, text } = segments(node).find(({ text }) => text.includes(VALUES[record]!))!;
      machine(node).rot(path, text.indexOf(VALUES[record]!));
    },
    /** Replaces the segment that has the record with an empty file. Only a refill repairs that. */
    lose(node: number, record: number): void {
      const { path } = segments(node).find(({ text }) => text.includes(VALUES[record]!))!;
      machine(node).disk.remove(path);
      machine(node).disk.open(path, "create").close();
    },
    move(replicas: number[]): void {
      const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, replicas }] }];
      const response = client.request(1, alterPartitionReassignments, { topics, timeoutMs: 5000 })!;
      expect(response.responses[0]!.partitions[0]!.errorCode).toBe(errorCodes.NONE);
    },
    untilRepaired(nodes = brokerIds): void {
      world.eventually(() => world.isr(TOPIC, nodes[0]!).length === nodes.length && nodes.every(isIntact));
      expect([client.consume(TOPIC), world.fatal]).toEqual([VALUES, []]);
    },
    setRate(value: string): void {
      const configs = [{ name: "log.scrubber.io.max.bytes.per.second", configOperation: 0, value }];
      const resources = [{ resourceType: 4, resourceName: "", configs }];
      const response = client.request(1, incrementalAlterConfigs, { resources, validateOnly: false })!;
      expect(response.responses[0]!.errorCode).toBe(errorCodes.NONE);
    },
  };
}

export const PAUSED = { scrubber: { ...SCRUBBER, bytesPerSecond: 0 } };
