import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTopics, errorCodes, metadata } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, expect, test } from "vitest";
import { AdminClient } from "../../../../test/admin-client.ts";
import { loadConfig } from "../../../config/load.ts";
import { ChronikNode } from "../../../node/chronik-node.ts";
import { silentLogger } from "../../silent-logger.ts";
import { controlled } from "./controlled.ts";

let directory: string;
let node: ChronikNode;
let admin: string;
let client: AdminClient;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "controls-"));
  const settings = { "log.dirs": directory, listeners: "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0" };
  const flags = Object.entries(settings).map(([name, value]) => ({ name, value, origin: "test" }));
  const { config } = loadConfig({ file: undefined, environment: {}, overrides: [], flags, workingDir: directory });
  const onFatal = (error: Error) => expect.unreachable(error.message);
  node = new ChronikNode({ config, logger: silentLogger, ...controlled(config), onFatal });
  const ports = await node.start();
  admin = `http://127.0.0.1:${ports!.admin}`;
  client = new AdminClient([{ host: "127.0.0.1", port: ports!.listeners.PLAINTEXT! }]);
});
afterAll(async () => {
  await node.stop();
  rmSync(directory, { recursive: true });
});

async function call(name: string, values?: unknown, method = "POST"): Promise<[number, unknown]> {
  const body = values === undefined ? null : typeof values === "string" ? values : JSON.stringify(values);
  const response = await fetch(`${admin}/test/${name}`, { method, body });
  return [response.status, await response.json()];
}

test("exposes the in-process controls over HTTP", async () => {
  expect(await call("createTopic", { name: "orders", partitions: 2, records: ["1"] })).toEqual([200, null]);
  expect(await call("produce", { topic: "orders", records: [{ value: "2", partition: 1 }] })).toEqual([200, null]);
  const [, records] = await call("records", { topic: "orders" });
  expect(records).toMatchObject([
    { partition: 0, value: "1" },
    { partition: 1, value: "2" },
  ]);
  expect(await call("failNext", { api: "Metadata", error: "LEADER_NOT_AVAILABLE", times: "all" })).toEqual([200, null]);
  const ask = async () => (await client.ask(metadata, { topics: [{ name: "orders" }] })).topics[0]!.errorCode;
  expect([await ask(), await ask()]).toEqual([5, 5]);
  expect(await call("resetFaults")).toEqual([200, null]);
  expect(await ask()).toBe(0);
  const [, requests] = await call("requests", { api: "Metadata" });
  expect(requests).toMatchObject([
    { error: "LEADER_NOT_AVAILABLE" },
    {},
    { error: "NONE", body: { topics: [{ name: "orders" }] } },
  ]);
  expect(await call("advanceTime", { ms: 8 * 86_400_000 })).toEqual([200, null]);
  expect(await call("records", { topic: "orders" })).toEqual([200, []]);
  expect(await call("pause")).toEqual([200, null]);
  expect(await call("records", { topic: "orders" })).toEqual([
    409,
    { error: "no node is running: all are stopped or paused" },
  ]);
  expect(await call("resume")).toEqual([200, null]);
});

test("/test/dropNextResponse applies a request and drops its response", async () => {
  expect(await call("dropNextResponse", { api: "CreateTopics" })).toEqual([200, null]);
  const request = { topics: [{ name: "dropped", numPartitions: 1, replicationFactor: 1 }], timeoutMs: 5000 };
  await expect(client.ask(createTopics, request)).rejects.toThrow();
  expect((await client.ask(createTopics, request)).topics[0]!.errorCode).toBe(errorCodes.TOPIC_ALREADY_EXISTS);
});

test("reports errors in one sentence", async () => {
  expect(await call("records", { topic: "oders" })).toEqual([409, { error: "there is no topic oders" }]);
  expect(await call("records", {})).toEqual([
    400,
    { error: "topic: Invalid input: expected string, received undefined" },
  ]);
  expect(await call("failNext", { api: "Fetch", eror: 5, error: 5 })).toEqual([
    400,
    { error: 'Unrecognized key: "eror"' },
  ]);
  expect(await call("failNext", { api: "Fetch", error: "5" })).toMatchObject([
    400,
    { error: expect.stringMatching(/^unknown error "5"/) },
  ]);
  expect(await call("failNext", "{")).toMatchObject([400, { error: expect.stringMatching(/^the body is not JSON/) }]);
  expect(await call("fail")).toMatchObject([
    404,
    { error: expect.stringMatching(/^unknown route \/test\/fail; available routes: \/test\/createTopic, /) },
  ]);
  expect(await call("records", undefined, "GET")).toEqual([405, { error: "only POST is allowed at /test/records" }]);
  expect((await fetch(`${admin}/readyz`)).status).toBe(200);
});
