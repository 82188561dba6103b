import { createPartitions, createTopics, deleteRecords, deleteTopics, metadata } from "@chronik/kafka-protocol";
import { describe, expect, it, vi } from "vitest";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";

/** More topics than a node starts in one event loop turn. */
const NAMES = Array.from({ length: 300 }, (_, i) => `topic-${i}`);
/** Latency of each operation on the slow disk. */
const DISK_MS = 200;

function setUp() {
  const sim = new SimNode({ seed: 5 });
  sim.start();
  const client = new SimClient(sim);
  const { scheduler } = sim;
  const slowDown = () =>
    vi.spyOn(scheduler, "complete").mockImplementation((done) => scheduler.timers.set(DISK_MS, done));
  const partitionCounts = () => client.ask(metadata, { topics: null })!.topics.map((topic) => topic.partitions.length);
  return { client, slowDown, partitionCounts };
}

const errorsOf = (results: readonly { errorCode: number }[]) => [...new Set(results.map(({ errorCode }) => errorCode))];

describe.each([0, -1])("an admin request with a timeout of %i ms, on a slow disk,", (timeoutMs) => {
  it("creates, grows and deletes all topics that it names", { tags: "long" }, () => {
    const { client, slowDown, partitionCounts } = setUp();
    slowDown();
    const made = NAMES.map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
    expect(errorsOf(client.ask(createTopics, { topics: made, timeoutMs })!.topics)).toEqual([0]);
    expect(partitionCounts()).toEqual(NAMES.map(() => 1));
    const grown = NAMES.map((name) => ({ name, count: 2, assignments: null }));
    const growth = client.ask(createPartitions, { topics: grown, timeoutMs, validateOnly: false })!;
    expect(errorsOf(growth.results)).toEqual([0]);
    expect(partitionCounts()).toEqual(NAMES.map(() => 2));
    const deleted = NAMES.map((name) => ({ name }));
    expect(errorsOf(client.ask(deleteTopics, { topics: deleted, timeoutMs })!.responses)).toEqual([0]);
    expect(partitionCounts()).toEqual([]);
  });

  it("deletes records", () => {
    const { client, slowDown } = setUp();
    client.createTopic("t");
    client.produceAcked("t", ["a", "b", "c"]);
    slowDown();
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, offset: 2 }] }];
    const response = client.ask(deleteRecords, { topics, timeoutMs })!;
    expect(response.topics[0]!.partitions).toMatchObject([{ errorCode: 0, lowWatermark: 2 }]);
  });
});
