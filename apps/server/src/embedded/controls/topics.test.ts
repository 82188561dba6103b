/** @module-tag long */

import { afterAll, beforeAll, expect, test } from "vitest";
import { startCluster, startNode } from "../start.ts";
import type { RunningNode } from "../types.ts";

let kafka: RunningNode;
beforeAll(async () => {
  const records = ["first", { key: "k", value: "second", headers: { trace: "7" }, partition: 2, timestamp: 5 }];
  kafka = await startNode({
    memory: true,
    topics: ["orders", { name: "payments", partitions: 3, configs: { "retention.ms": -1 }, records }],
  });
});
afterAll(() => kafka.close());

const valuesOf = async (topic: string) => (await kafka.records(topic)).map(({ value }) => value);

test("a node starts with topics and records", async () => {
  expect(await kafka.records("orders")).toEqual([]);
  expect(await kafka.records("payments")).toEqual([
    { partition: 0, offset: 0, timestamp: expect.any(Number), key: null, value: "first", headers: {} },
    { partition: 2, offset: 0, timestamp: 5, key: "k", value: "second", headers: { trace: "7" } },
  ]);
});

test("records can be written and read without a client, in any number and size", async () => {
  const many = Array.from({ length: 3000 }, (_, at) => `${at} ${"x".repeat(1000)}`);
  // A quadratic implementation would take minutes.
  for (let at = 0; at < 100_000; at++) many.push("short");
  await kafka.createTopic("logs");
  await kafka.produce("logs", many);
  expect(await valuesOf("logs")).toEqual(many);
  const bytes = Uint8Array.of(0xff, 0);
  await kafka.createTopic({ name: "bytes", records: [bytes, { key: bytes }] });
  const [value, key] = await kafka.records("bytes");
  expect([value!.valueBytes, value!.keyBytes, key!.valueBytes, key!.keyBytes]).toEqual([bytes, null, null, bytes]);
});

test("partitions by key like Kafka's clients, and spreads records without a key", async () => {
  await kafka.createTopic({ name: "spread", partitions: 4 });
  await kafka.produce("spread", ["a", "b", "c", "d", "e"]);
  expect((await kafka.records("spread")).map(({ partition }) => partition)).toEqual([0, 0, 1, 2, 3]);
  await kafka.createTopic({ name: "keyed", partitions: 100, records: [{ key: "21" }, { key: "foobar" }] });
  // The hashes come from Kafka's own tests: -973932308 and -790332482.
  const partitions = [-973932308, -790332482].map((hash) => (hash & 0x7fffffff) % 100);
  expect((await kafka.records("keyed")).map(({ key, partition }) => [key, partition]).sort()).toEqual([
    ["21", partitions[0]],
    ["foobar", partitions[1]],
  ]);
});

test("rejects unknown options", async () => {
  const typo = { name: "x", partition: 3 } as never;
  await expect(startNode({ memory: true, topic: "orders" } as never)).rejects.toThrow(
    "startNode() has no option 'topic'; valid options: configs, logger, topics, memory, dataDir, security, httpControls, schemaRegistry, port",
  );
  await expect(startCluster({ port: 0 } as never)).rejects.toThrow("startCluster() has no option 'port'");
  await expect(startNode({ memory: true, topics: [typo] })).rejects.toThrow("a topic has no option 'partition'");
  await expect(kafka.createTopic(typo)).rejects.toThrow("a topic has no option 'partition'");
  await expect(kafka.produce("orders", [{ key: "a", val: "1" } as never])).rejects.toThrow("no option 'val'");
  await expect(kafka.untilConsumed("shop", { timeout: 1 } as never)).rejects.toThrow("no option 'timeout'");
  expect(() => kafka.failNext("Fetch", 6, { time: 2 } as never)).toThrow("a request filter has no option 'time'");
  expect(() => kafka.requests("Fetch" as never)).toThrow("requests() takes an object");
  expect(await valuesOf("orders")).toEqual([]);
});

test("accepts a message object from a client library", async () => {
  await kafka.createTopic({ name: "again", records: [{ key: "a", value: "1", headers: { by: "sea" } }] });
  await kafka.produce("again", await kafka.records("again"));
  await kafka.produce("again", [{ value: "2", attributes: 0, offset: "7" } as never]);
  expect(await valuesOf("again")).toEqual(["1", "1", "2"]);
  expect((await kafka.records("again"))[1]!.headers).toEqual({ by: "sea" });
});

test("warns once about a setting that has no effect, even without a logger", async () => {
  const warnings: string[] = [];
  const onWarning = ({ message }: Error) => warnings.push(message);
  process.on("warning", onWarning);
  for (const _ of [1, 2]) await (await startNode({ memory: true, configs: { "num.partition": 3 } })).close();
  process.off("warning", onWarning);
  expect(warnings).toEqual([
    "configs: unknown configuration num.partition has no effect; did you mean num.partitions?",
  ]);
});

test("rejects invalid arguments", async () => {
  await expect(startNode({ memory: true, topics: "orders" as never })).rejects.toThrow("topics must be a list");
  await expect(startNode({ memory: true, topics: ["a b"] })).rejects.toThrow(/^topic a b cannot be created/);
  await expect(kafka.createTopic({ partitions: 3 } as never)).rejects.toThrow("a topic must have a name");
  await expect(kafka.records("oders")).rejects.toThrow("there is no topic oders");
  await expect(kafka.produce("oders", ["a"])).rejects.toThrow("there is no topic oders");
  await expect(kafka.createTopic("orders")).rejects.toThrow(/^topic orders cannot be created: .*TOPIC_ALREADY_EXISTS/);
  await expect(kafka.createTopic({ name: "x", configs: { "retention.ms": "long" } })).rejects.toThrow(/retention\.ms/);
  await expect(kafka.produce("orders", [{ value: "a", partition: 7 }])).rejects.toThrow("has no partition 7");
  await expect(kafka.produce("orders", [{ value: { id: 1 } as never }])).rejects.toThrow("use JSON.stringify()");
  await expect(kafka.produce("orders", "text" as never)).rejects.toThrow("records must be a list");
  await expect(kafka.produce("orders", [7 as never])).rejects.toThrow(
    "a record must be text, bytes, or an object like",
  );
  await expect(kafka.createTopic({ name: "x", partitions: "3" as never })).rejects.toThrow(
    "an integer of at least 1, not '3'",
  );
  expect(await valuesOf("orders")).toEqual([]);
});
