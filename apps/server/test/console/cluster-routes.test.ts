import { commitOffsets } from "@chronik/client";
import { createTopics } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Browser } from "./browser.ts";
import { TestConsole } from "./running-console.ts";

let node: TestConsole;
let browser: Browser;

beforeAll(async () => {
  node = await TestConsole.start({ configs: { "delegation.token.secret.key": "a secret of this test" } });
  browser = node.browser();
  await browser.open();
  const topics = ["orders", "payments", "Orders.old"].map((name, at) => ({
    name,
    numPartitions: at + 1,
    replicationFactor: 1,
    configs: at === 0 ? [{ name: "retention.ms", value: "60000" }] : [],
  }));
  const response = await node.client().request("any", createTopics, { topics, timeoutMs: 30_000 });
  expect(response.topics.map(({ errorCode }) => errorCode)).toEqual([0, 0, 0]);
});
afterAll(() => node.close());

test("shows the cluster without sign-in if the node requires no authentication", async () => {
  expect(await browser.open()).toMatchObject({
    nodeId: 1,
    clusterId: "test",
    needsSignIn: false,
    principal: "User:ANONYMOUS",
    mechanisms: [],
    problem: null,
  });
  const { status, body } = await browser.get("/api/overview");
  expect(status).toBe(200);
  expect(body).toMatchObject({
    controller: 1,
    nodes: [{ nodeId: 1, port: node.port, state: "online", leaderCount: 6, replicaCount: 6 }],
    topicCount: 3,
    partitions: { total: 6, inSync: 6, underReplicated: 0, underMinIsr: 0, offline: 0 },
    rates: { recordsInPerS: 0, bytesInPerS: 0, bytesOutPerS: 0 },
  });
});

test("lists topics by name, with search and paging", async () => {
  const names = async (query: string) => {
    const { body } = await browser.get(`/api/topics${query}`);
    return [body.total, body.topics.map(({ name }: { name: string }) => name)];
  };
  expect(await names("")).toEqual([3, ["Orders.old", "orders", "payments"]]);
  expect(await names("?search=ORDERS")).toEqual([2, ["Orders.old", "orders"]]);
  expect(await names("?offset=1&limit=1")).toEqual([3, ["orders"]]);
  expect((await browser.get("/api/topics?search=pay")).body.topics).toEqual([
    {
      name: "payments",
      isInternal: false,
      partitionCount: 2,
      replicationFactor: 1,
      underReplicated: 0,
      underMinIsr: 0,
      offline: 0,
    },
  ]);
  expect((await browser.get("/api/topics?limit=many")).status).toBe(400);
});

test("shows a topic's partitions and its settings with their sources", async () => {
  const { body } = await browser.get("/api/topics/payments?offset=1");
  expect(body).toMatchObject({ name: "payments", partitionCount: 2, configsDenied: null });
  expect(body.partitions).toEqual([
    { partition: 1, leader: 1, replicas: [1], isr: [1], startOffset: "0", endOffset: "0", recordCount: "0" },
  ]);
  const retention = (await browser.get("/api/topics/orders")).body.configs.find(
    ({ name }: { name: string }) => name === "retention.ms",
  );
  expect(retention).toMatchObject({ value: "60000", source: "topic", documentation: expect.any(String) });
});

test("explains unknown resources and invalid names", async () => {
  const sentences: Record<string, [number, string]> = {
    "/api/topics/nothing": [404, "there is no topic nothing."],
    "/api/topics/a%20b": [400, "INVALID_TOPIC_EXCEPTION"],
    "/api/topics/%zz": [400, "% must be followed by two hexadecimal digits"],
    "/api/topics/..%2f..%2fetc": [400, "INVALID_TOPIC_EXCEPTION"],
    "/api/groups/nobody": [404, "there is no group nobody."],
    "/api/configs/broker/9": [503, "node 9 is offline."],
    "/api/configs/broker/x": [400, "the node id must be a number"],
    "/api/nothing": [404, "unknown path /api/nothing."],
  };
  for (const [path, [status, words]] of Object.entries(sentences)) {
    expect(await browser.get(path), path).toEqual({ status, body: { error: expect.stringContaining(words) } });
  }
  // Viewing created no topics.
  expect((await browser.get("/api/topics")).body.total).toBe(3);
  expect(await browser.send("DELETE", "/api/overview")).toMatchObject({ status: 405 });
});

test("shows a node's settings without secrets", async () => {
  const { body } = await browser.get("/api/configs/broker/1");
  const byName = new Map(body.map((config: { name: string }) => [config.name, config]));
  expect(byName.get("offsets.topic.num.partitions")).toMatchObject({ value: "2", source: "static" });
  expect(byName.get("num.partitions")).toMatchObject({ value: "1", source: "default" });
  expect(byName.get("delegation.token.secret.key")).toMatchObject({ value: null, source: "static" });
});

test("shows consumer group lag", async () => {
  const cluster = node.client();
  const produced = await browser.send("POST", "/api/topics/orders/records", { key: null, value: "1" });
  expect(produced).toEqual({ status: 200, body: { partition: 0, offset: "0" } });
  const offsets = [
    { topic: "orders", partition: 0, offset: 0 },
    { topic: "payments", partition: 1, offset: 0 },
  ];
  await commitOffsets(cluster, { group: "billing/eu", offsets });
  expect((await browser.get("/api/groups")).body).toEqual({
    total: 1,
    groups: [{ groupId: "billing/eu", type: "classic", state: "Empty" }],
  });
  expect((await browser.get("/api/groups?search=x")).body).toEqual({ total: 0, groups: [] });
  const location = { topic: "orders", partition: 0, committed: "0", end: "1", lag: "1", memberId: null };
  expect((await browser.get("/api/groups/billing%2Feu?limit=1")).body).toEqual({
    groupId: "billing/eu",
    type: "classic",
    state: "Empty",
    coordinator: 1,
    offsetCount: 3,
    totalLag: "1",
    members: [],
    offsets: [location],
  });
  const uncommitted = { topic: "payments", partition: 0, committed: null, end: "0", lag: "0", memberId: null };
  expect((await browser.get("/api/groups/billing%2Feu")).body).toHaveProperty("offsets.1", uncommitted);
});

test("reports the size, record count and consumers of topics, and can omit internal ones", async () => {
  const cluster = node.client();
  const topics = [{ name: "used", numPartitions: 2, replicationFactor: 1 }];
  await cluster.request("any", createTopics, { topics, timeoutMs: 30_000 });
  for (const partition of [0, 1, 1]) {
    await browser.send("POST", "/api/topics/used/records", { partition, key: null, value: "x".repeat(1000) });
  }
  await commitOffsets(cluster, { group: "users", offsets: [{ topic: "used", partition: 1, offset: 1 }] });
  const [usage] = (await browser.get("/api/topic-usage?search=used")).body.topics;
  expect(usage).toMatchObject({ name: "used", recordCount: "3", groupCount: 1, groups: ["users"] });
  expect(Math.floor(usage.sizeBytes / 1000)).toBe(3);
  expect((await browser.get("/api/topics?search=__")).body).toMatchObject({ total: 1, internalCount: 1 });
  expect((await browser.get("/api/topics?search=__&internal=false")).body).toEqual({
    total: 0,
    internalCount: 1,
    topics: [],
  });
});

test("rejects an invalid record", async () => {
  const write = (topic: string, record: unknown) => browser.send("POST", `/api/topics/${topic}/records`, record);
  expect((await write("orders", { key: 5, value: "" })).body.error).toContain("key is invalid");
  expect((await write("orders", "{")).status).toBe(400);
  expect(await write("nothing", { key: null, value: "" })).toMatchObject({ status: 404 });
  expect(await write("orders", { key: null, value: "", partition: 7 })).toMatchObject({ status: 404 });
  expect(await write("orders", { key: null, value: "x".repeat(2_000_000) })).toMatchObject({ status: 413 });
  expect(await write("orders", "x".repeat(9 * 1024 * 1024))).toMatchObject({ status: 413 });
  expect((await browser.get("/api/topics/orders")).body.partitions[0].endOffset).toBe("1");
});

test.each([".", ".."])("opens the group %s", async (group) => {
  await commitOffsets(node.client(), { group, offsets: [{ topic: "orders", partition: 0, offset: 0 }] });
  expect((await browser.get(`/api/groups/$${group}`)).body).toMatchObject({ groupId: group });
});
