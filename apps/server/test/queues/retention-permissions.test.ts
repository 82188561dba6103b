import { awaitConfigs, changeConfigs, readQueueState } from "@chronik/client";
import { alterConfigs, errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { allowOnly, openQueueNode, WITH_ACLS } from "./queue-node.ts";

type Values = Readonly<Record<string, string | null>>;

const LIST = "chronik.queue.topics";
const EARLIEST = { "share.auto.offset.reset": "earliest" };
const DEAD_LETTERS = { "errors.deadletterqueue.topic.name": "dlq.orders" };
const OPTED_OUT = { ...EARLIEST, [LIST]: "" };

/** Gives a group its settings, and then leaves the client only these operations on the ordinary topic `orders`. */
async function openOrders(group: string, stored: Values, operations: Parameters<typeof allowOnly>[3]) {
  const { kafka, client } = await openQueueNode(WITH_ACLS);
  for (const topic of ["orders", "dlq.orders"]) await kafka.createTopic(topic);
  const configure = async (values: Values) => {
    const changes = Object.entries(values).map(([name, value]) => ({ name, value }));
    await changeConfigs(client, { type: "group", name: group }, changes);
    await awaitConfigs(client, { type: "group", name: group }, changes);
  };
  if (Object.keys(stored).length > 0) await configure(stored);
  await allowOnly(client, "TOPIC", "orders", ["DESCRIBE", ...operations]);
  const isQueue = async () => (await readQueueState(client, [{ topic: "orders", partition: 0 }], {}))[0]!.isQueue;
  return { client, configure, isQueue };
}

test.each<[string, string, Values, Values]>([
  ["lists the topic", "orders", {}, { [LIST]: "orders" }],
  ["is named after the topic", "orders", {}, EARLIEST],
  ["names the topic's dead-letter topic", "other", EARLIEST, DEAD_LETTERS],
  ["has named that dead-letter topic before", "other", DEAD_LETTERS, EARLIEST],
  ["deletes its empty list", "orders", OPTED_OUT, { [LIST]: null }],
  ["replaces its empty list", "orders", OPTED_OUT, { [LIST]: "jobs" }],
])("a group that %s needs a permission on the topic", async (_name, group, stored, change) => {
  const { client, configure, isQueue } = await openOrders(group, stored, []);
  await expect(configure(change)).rejects.toMatchObject({ kafkaCode: errorCodes.TOPIC_AUTHORIZATION_FAILED });
  expect(await isQueue()).toBe(false);
  await allowOnly(client, "TOPIC", "orders", ["READ"]);
  await configure(change);
  expect(await isQueue()).toBe(true);
});

test("AlterConfigs needs that permission to omit an empty list", async () => {
  const { client, isQueue } = await openOrders("orders", OPTED_OUT, []);
  const resources = [{ resourceType: 32, resourceName: "orders", configs: [] }];
  const { responses } = await client.request("any", alterConfigs, { resources });
  expect([responses[0]!.errorCode, await isQueue()]).toEqual([errorCodes.TOPIC_AUTHORIZATION_FAILED, false]);
});

test.each<[string, string, Values, Values]>([
  ["is not named after a topic", "other", {}, EARLIEST],
  ["opts out in the same request", "orders", {}, OPTED_OUT],
  ["changes an unrelated setting", "orders", {}, { "share.delivery.count.limit": "3" }],
  ["releases the topic", "orders", EARLIEST, { [LIST]: "" }],
])("a group that %s needs no permission on the topic", async (_name, group, stored, change) => {
  const { configure, isQueue } = await openOrders(group, stored, []);
  await configure(change);
  expect(await isQueue()).toBe(false);
});

test("Create on the topic is enough, because setup() needs no more for a new queue", async () => {
  const { configure, isQueue } = await openOrders("orders", {}, ["CREATE"]);
  await configure({ ...EARLIEST, ...DEAD_LETTERS });
  expect(await isQueue()).toBe(true);
});
