import { type Consumer, Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startNode } from "../start.ts";
import type { RunningNode } from "../types.ts";

/** Tests the controls with a real client, as an application under test would use it. */
let kafka: RunningNode;
let client: Kafka;
const consumers: Consumer[] = [];

beforeAll(async () => {
  const topics = ["orders", { name: "payments", partitions: 2 }];
  kafka = await startNode({ memory: true, topics });
  const retry = { initialRetryTime: 10, maxRetryTime: 100, retries: 100 };
  client = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING, retry });
});
afterAll(async () => {
  await Promise.all(consumers.map((consumer) => consumer.disconnect()));
  await kafka.close();
});

async function consume(groupId: string, topic: string, received: (string | undefined)[]): Promise<Consumer> {
  const consumer = client.consumer({ groupId, heartbeatInterval: 50, maxWaitTimeInMs: 50 });
  consumers.push(consumer);
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void received.push(message.value?.toString()) });
  return consumer;
}

test("a producer's retry creates no duplicate", async () => {
  const producer = client.producer({ idempotent: true });
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ value: "1" }] });
  kafka.dropNextResponse("Produce", { topic: "orders" });
  kafka.failNext("Produce", "NOT_LEADER_OR_FOLLOWER", { topic: "orders" });
  await producer.send({ topic: "orders", messages: [{ value: "2" }] });
  await producer.disconnect();
  expect((await kafka.records("orders")).map(({ value }) => value)).toEqual(["1", "2"]);
  const sent = kafka.requests({ api: "Produce", topic: "orders" });
  expect(sent.map(({ error }) => error)).toEqual(["NONE", null, "NOT_LEADER_OR_FOLLOWER", "NONE"]);
});

test("a consumer survives a rebalance, including one that it missed", async () => {
  const received: (string | undefined)[] = [];
  await consume("billing", "payments", received);
  await kafka.produce("payments", ["1", "2"]);
  await kafka.untilConsumed("billing", { timeoutMs: 60_000 });
  await consume("billing", "payments", received);
  await kafka.produce("payments", ["3", "4"]);
  await kafka.untilConsumed("billing", { timeoutMs: 60_000 });
  await kafka.advanceTime(60_000);
  await kafka.produce("payments", ["5", "6"]);
  await kafka.untilConsumed("billing", { timeoutMs: 60_000 });
  expect(new Set(received)).toEqual(new Set(["1", "2", "3", "4", "5", "6"]));
  // Including the first request, which had to wait for the coordinator to be created.
  expect(new Set(kafka.requests({ api: "FindCoordinator" }).map(({ error }) => error))).toEqual(new Set(["NONE"]));
});

test("untilConsumed ignores a trailing transaction marker, but waits for an open transaction", async () => {
  await kafka.createTopic("bills");
  const received: (string | undefined)[] = [];
  await consume("archive", "bills", received);
  const producer = client.producer({ transactionalId: "copier", idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  const write = async (value: string) => {
    const transaction = await producer.transaction();
    await transaction.send({ topic: "bills", messages: [{ value }] });
    return transaction;
  };
  await (await write("committed")).commit();
  await kafka.untilConsumed("archive", { timeoutMs: 60_000 });
  await (await write("aborted")).abort();
  await kafka.untilConsumed("archive", { timeoutMs: 60_000 });
  const open = await write("open at first");
  const committed = await kafka.records("bills", { isolationLevel: "read_committed" });
  expect(committed.map(({ value }) => value)).toEqual(["committed"]);
  expect(await kafka.records("bills")).toHaveLength(3);
  await expect(kafka.records("bills", { isolationLevel: "commited" as never })).rejects.toThrow(
    "must be read_uncommitted or",
  );
  await expect(kafka.untilConsumed("archive", { timeoutMs: 200 })).rejects.toThrow("did not consume all records");
  await open.commit();
  await kafka.untilConsumed("archive", { timeoutMs: 60_000 });
  expect(received).toEqual(["committed", "open at first"]);
  await producer.disconnect();
});
