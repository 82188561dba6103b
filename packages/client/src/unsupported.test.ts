import { alterPartitionReassignments, describeLogDirs, listOffsets } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { readNodeReport } from "./node-report.ts";
import { readQueueState } from "./queues/queue-state.ts";
import { findUnsafeRemovals } from "./reassignments/dry-run.ts";
import { FakeCluster } from "./testing/fake-cluster.ts";
import { listLosses } from "./topics/losses.ts";

/** Like Apache Kafka, a fake node advertises none of Chronik's own operations. */
async function startKafka() {
  const cluster = await FakeCluster.start(1);
  return { node: cluster.nodes[0]!, client: cluster.client() };
}

it("a node report from Apache Kafka has the directories, but no health", async () => {
  const { node, client } = await startKafka();
  node.handlers.set(describeLogDirs, () => ({ results: [{ logDir: "/data" }] }));
  const report = await readNodeReport(client, 1, { topics: [], includeHealth: true });
  expect(report).toMatchObject({ logDirs: [{ logDir: "/data" }], health: null });
});

it("the state of a queue on Apache Kafka is only its log start offset", async () => {
  const { node, client } = await startKafka();
  node.handlers.set(listOffsets, () => ({ topics: [{ name: "jobs", partitions: [{ offset: 3 }] }] }));
  expect(await readQueueState(client, [{ topic: "jobs", partition: 0 }], {})).toEqual([
    { topic: "jobs", partition: 0, logStartOffset: 3, state: null, isQueue: false, isUndeclaredGroup: false },
  ]);
});

it("the dry run of a move sends Apache Kafka no change", async () => {
  const { node, client } = await startKafka();
  const rejections = await findUnsafeRemovals(client, [{ topic: "jobs", partition: 0, from: [1, 2], to: [1] }]);
  expect(rejections.size).toBe(0);
  expect(node.received).not.toContain(alterPartitionReassignments);
});

it("a task that Apache Kafka cannot do fails with the cause", async () => {
  const { client } = await startKafka();
  await expect(listLosses(client)).rejects.toThrow("cannot acknowledge losses: the node is Apache Kafka");
});
