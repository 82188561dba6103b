import { Cluster } from "@chronik/client";
import { createTopics, errorCodes, joinGroup, metadata } from "@chronik/kafka-protocol";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from "vitest";
import { AdminClient } from "../../../test/admin-client.ts";
import { startNode } from "../start.ts";
import type { RunningNode } from "../types.ts";
import { errorIn } from "./error-response.ts";
import { apiNamed } from "./named.ts";

let kafka: RunningNode;
let client: AdminClient;
beforeAll(async () => {
  kafka = await startNode({ memory: true, topics: ["orders"] });
  client = new AdminClient([{ host: "127.0.0.1", port: kafka.port }]);
});
afterEach(() => kafka.resetFaults());
afterAll(() => kafka.close());

/** Returns the result of a client's metadata request for a topic. */
async function ask(topic = "orders"): Promise<string | number> {
  const response = await client.ask(metadata, { topics: [{ name: topic }] }).catch((error: Error) => error.message);
  return typeof response === "string" ? response : response.topics[0]!.errorCode;
}

async function create(name: string): Promise<string | number> {
  const topics = [{ name, numPartitions: 1, replicationFactor: 1 }];
  const response = await client.ask(createTopics, { topics }).catch((error: Error) => error.message);
  return typeof response === "string" ? response : response.topics[0]!.errorCode;
}

test("fails the given number of requests, then handles them normally", async () => {
  kafka.failNext("Metadata", "LEADER_NOT_AVAILABLE", { times: 2 });
  kafka.failNext("metadata", 7);
  expect([await ask(), await ask(), await ask(), await ask()]).toEqual([5, 5, 7, 0]);
  kafka.failNext("Metadata", "LEADER_NOT_AVAILABLE", { times: Number.POSITIVE_INFINITY });
  expect([await ask(), await ask()]).toEqual([5, 5]);
  kafka.resetFaults();
  expect(await ask()).toBe(0);
});

test("a failed request has no effect", async () => {
  kafka.failNext("CreateTopics", "POLICY_VIOLATION");
  expect(await create("refused")).toBe(errorCodes.POLICY_VIOLATION);
  await expect(kafka.records("refused")).rejects.toThrow("there is no topic refused");
});

test("fails only requests that match the filter", async () => {
  kafka.failNext("Metadata", "LEADER_NOT_AVAILABLE", { topic: "payments" });
  kafka.failNext("Metadata", "UNKNOWN_SERVER_ERROR", { clientId: "another-client" });
  expect([await ask(), await ask("payments")]).toEqual([0, 5]);
  // Requests of the test controls never match.
  kafka.failNext("Metadata", "LEADER_NOT_AVAILABLE");
  expect(await kafka.records("orders")).toEqual([]);
  expect(await ask()).toBe(5);
});

test.each([
  "DescribeHealth",
  "DescribeQueue",
  "CheckReassignments",
  "CancelReassignments",
  "CreateRestorePoint",
  "RestoreTopic",
  "DescribeTopicRestore",
])("selects Chronik's own request %s by its name", async (operation) => {
  const cluster = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => cluster.close());
  const api = apiNamed(operation);
  const topics = [{ name: "orders", partitions: [{ partitionIndex: 0 }] }];
  kafka.failNext("Produce", "UNKNOWN_SERVER_ERROR");
  kafka.failNext(operation, "POLICY_VIOLATION");
  expect(errorIn(api, await cluster.request(1, api, { topics }))).toBe(errorCodes.POLICY_VIOLATION);
  expect(kafka.requests({ api: operation }).at(-1)).toMatchObject({ api: operation, error: "POLICY_VIOLATION" });
});

test("closes the connection before or after the request takes effect", async () => {
  kafka.disconnectNext("CreateTopics");
  expect(await create("before")).toMatch(/closed the connection/);
  await expect(kafka.records("before")).rejects.toThrow("there is no topic before");
  kafka.dropNextResponse("CreateTopics");
  expect(await create("after")).toMatch(/closed the connection/);
  expect(await kafka.records("after")).toEqual([]);
});

test("delays a response, and drops it if Kafka is closed", async () => {
  kafka.delayNext("Metadata", 50);
  expect(await ask()).toBe(0);
  const other = await startNode({ memory: true });
  other.delayNext("Metadata", 2 ** 31 - 1);
  const pending = new AdminClient([{ host: "127.0.0.1", port: other.port }]).ask(metadata, { topics: null });
  const outcome = expect(pending).rejects.toThrow("closed the connection");
  while (other.requests({ api: "Metadata" }).length === 0) await new Promise(setImmediate);
  await other.close();
  await outcome;
  expect(() => other.failNext("Metadata", 5)).toThrow("this Kafka is closed");
  await expect(other.records("orders")).rejects.toThrow("this Kafka is closed");
});

test("records client requests and their errors", async () => {
  const known = kafka.requests().length;
  kafka.failNext("JoinGroup", "GROUP_MAX_SIZE_REACHED");
  await client.ask(joinGroup, { groupId: "billing", sessionTimeoutMs: 10_000 });
  await ask("orders");
  const requests = kafka.requests().slice(known);
  // Each request has its own connection, which begins with ApiVersions.
  expect(requests).toMatchObject([
    { api: "ApiVersions" },
    {
      api: "JoinGroup",
      clientId: "test",
      nodeId: 1,
      error: "GROUP_MAX_SIZE_REACHED",
      body: { groupId: "billing" },
    },
    { api: "ApiVersions" },
    { api: "Metadata", version: metadata.versionMax, error: "NONE", body: { topics: [{ name: "orders" }] } },
  ]);
  expect(kafka.requests({ api: "Metadata", topic: "orders" }).at(-1)).toBe(requests[3]);
  expect(kafka.requests({ clientId: "another-client" })).toEqual([]);
});

test("rejects unknown APIs, unknown errors and invalid numbers", () => {
  expect(() => kafka.failNext("Offsets", 5)).toThrow('unknown API "Offsets"; supported APIs: ListOffsets, ');
  expect(() => kafka.failNext("Produce", "NO_LEADER")).toThrow('unknown error "NO_LEADER"');
  expect(() => kafka.failNext("Produce", 999)).toThrow("unknown error 999");
  expect(() => kafka.failNext("Produce", 6, { times: 0 })).toThrow("times must be an integer of at least 1, not 0");
  expect(() => kafka.delayNext("Produce", -1)).toThrow("delayMs must be an integer of at least 0, not -1");
  expect(() => kafka.requests({ api: "Offsets" })).toThrow("unknown API");
});
