import { type RunningNode, startNode } from "@chronik/server";
import { Kafka, type Producer } from "kafkajs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { placeOrder } from "../src/place-order.js";

let kafka: RunningNode;
let producer: Producer;

beforeAll(async () => {
  kafka = await startNode({ memory: true, topics: ["orders"] });
  producer = new Kafka({ brokers: kafka.brokers }).producer();
  await producer.connect();
});

afterAll(async () => {
  await producer.disconnect();
  await kafka.close();
});

test("publishes an order keyed by its customer", async () => {
  await placeOrder(producer, "ada", 500);
  expect(await kafka.records("orders")).toMatchObject([{ key: "ada", value: "500" }]);
});

test("rejects an order without a positive amount", async () => {
  const before = await kafka.records("orders");
  await expect(placeOrder(producer, "ada", 0)).rejects.toThrow("must be positive");
  expect(await kafka.records("orders")).toEqual(before);
});
