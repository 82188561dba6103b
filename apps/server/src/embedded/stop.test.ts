import { Kafka, logLevel, type Producer } from "kafkajs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { startNode } from "./start.ts";
import type { RunningNode } from "./types.ts";

const PRODUCERS = 20;

let node: RunningNode;
beforeEach(async () => {
  node = await startNode({ topics: ["orders"] });
});
afterEach(() => node.close());

const clientWith = (retries: number) =>
  new Kafka({
    brokers: node.brokers,
    logLevel: logLevel.NOTHING,
    retry: { retries, initialRetryTime: 20, maxRetryTime: 100 },
  });

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setImmediate(resolve));
}

test("a stopping node acknowledges the records it has received, so that retries create no duplicates", async () => {
  const producers = await Promise.all(Array.from({ length: PRODUCERS }, () => connect(clientWith(0).producer())));
  await Promise.all(producers.map((producer) => send(producer, "first")));
  const sent = producers.map((producer) => send(producer, "second"));
  await until(() => node.requests({ api: "Produce" }).length === 2 * PRODUCERS);
  await node.stop();
  await Promise.all(sent);
  await node.start();
  expect(await node.records("orders")).toHaveLength(2 * PRODUCERS);
  await Promise.all(producers.map((producer) => producer.disconnect()));
});

test("a consumer resumes after its only node restarts, whatever it was doing at the time", async () => {
  const got = new Set<string>();
  const consumer = clientWith(1000).consumer({ groupId: "shop", maxWaitTimeInMs: 50 });
  await consumer.connect();
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void got.add(String(message.value)) });
  for (const round of [1, 2, 3]) {
    await node.produce("orders", [`${round}`]);
    // It has not committed this record yet.
    await until(() => got.size === round);
    await node.stop();
    await node.start();
  }
  // KafkaJS retries a lost commit only with the next record.
  await node.produce("orders", ["4"]);
  await node.untilConsumed("shop");
  expect([...got]).toEqual(["1", "2", "3", "4"]);
  await consumer.disconnect();
});

async function connect(producer: Producer): Promise<Producer> {
  await producer.connect();
  return producer;
}

function send(producer: Producer, value: string): Promise<unknown> {
  return producer.send({ topic: "orders", messages: [{ value }] });
}
