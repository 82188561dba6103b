import { encodeBatch, metadata, produce } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { AdminClient } from "../../test/admin-client.ts";
import { startCluster, startNode } from "./start.ts";

const clientOf = (port: number) => new AdminClient([{ host: "127.0.0.1", port }]);

test("a node stops and starts again, on its port and with its data", async () => {
  const kafka = await startNode({ memory: true, topics: [{ name: "orders", records: ["1"] }] });
  const { port } = kafka;
  await Promise.all([kafka.stop(), kafka.stop()]);
  await expect(clientOf(port).ask(metadata, { topics: null })).rejects.toThrow(/ECONNREFUSED|closed the connection/);
  await expect(kafka.records("orders")).rejects.toThrow("no node is running: all are stopped or paused");
  expect(() => kafka.pause()).toThrow("node 1 is not running");
  await kafka.start();
  await kafka.start();
  expect(kafka.port).toBe(port);
  expect((await clientOf(port).ask(metadata, { topics: null })).topics).toHaveLength(1);
  expect(await kafka.records("orders")).toMatchObject([{ value: "1" }]);
  await kafka.stop();
  await kafka.close();
  await expect(kafka.start()).rejects.toThrow("this Kafka is closed");
});

test("a paused node responds after it resumes", async () => {
  const kafka = await startNode({ memory: true });
  kafka.pause();
  let hasResponded = false;
  const pending = clientOf(kafka.port)
    .ask(metadata, { topics: null })
    .finally(() => {
      hasResponded = true;
    });
  await expect(kafka.records("orders")).rejects.toThrow("no node is running");
  // A node that is not paused would have responded in this time.
  const other = await startNode({ memory: true });
  await other.close();
  expect(hasResponded).toBe(false);
  kafka.resume();
  await pending;
  kafka.pause();
  await kafka.close();
});

test("other nodes take over from a paused node, and advanceTime affects all of them", { tags: "long" }, async () => {
  const configs = { "broker.session.timeout.ms": 1000 };
  const kafka = await startCluster({ memory: true, configs, topics: [{ name: "orders", partitions: 3 }] });
  await kafka.produce("orders", ["1", "2", "3"]);
  const [paused, ...others] = kafka.nodes;
  paused!.pause();
  await kafka.produce("orders", ["4", "5", "6"]);
  expect(await kafka.records("orders")).toHaveLength(6);
  paused!.resume();
  // Repeat, because a node that becomes leader meanwhile has missed the retention check.
  do await kafka.advanceTime(8 * 86_400_000);
  while ((await kafka.records("orders")).length > 0);
  await others[0]!.stop();
  await kafka.produce("orders", ["7"]);
  await others[0]!.start();
  expect(await kafka.records("orders")).toMatchObject([{ value: "7" }]);
  await kafka.close();
});

test("a paused follower keeps the large batches that arrive meanwhile", async () => {
  const errors: string[] = [];
  const logger = { debug() {}, info() {}, warn() {}, error: (message: string) => errors.push(message) };
  const configs = { "leader.only.acks.enable": "true" };
  const kafka = await startCluster({ memory: true, logger, topics: [{ name: "orders", partitions: 3, configs }] });
  const values = Array.from({ length: 6 }, (_, at) => String(at).repeat(20_000));
  await kafka.produce("orders", values);
  const client = clientOf(kafka.nodes[0]!.port);
  const { topics } = await client.ask(metadata, { topics: [{ name: "orders" }] });
  const index = topics[0]!.partitions.find(({ leaderId }) => leaderId === 1)!.partitionIndex;
  const send = async (acks: number, value: string) => {
    const records = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value: Buffer.from(value) }] });
    const topicData = [{ name: "orders", topicId: topics[0]!.topicId, partitionData: [{ index, records }] }];
    const { responses } = await client.ask(produce, { acks, timeoutMs: 30_000, topicData });
    expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
  };
  kafka.nodes[2]!.pause();
  for (const value of values) await send(1, value);
  kafka.nodes[2]!.resume();
  await send(-1, "last");
  expect(await kafka.records("orders")).toHaveLength(13);
  await kafka.close();
  expect(errors).toEqual([]);
});

test("a cluster can be closed while its nodes are waiting", async () => {
  const kafka = await startCluster({ memory: true });
  const [first, second, third] = kafka.nodes;
  await first!.stop();
  await second!.stop();
  third!.pause();
  await third!.stop();
  // It waits for a quorum.
  const starting = first!.start();
  const rejection = expect(starting).rejects.toThrow("the node was stopped while it was starting");
  await new Promise((resolve) => setImmediate(resolve));
  await kafka.close();
  await rejection;
});
