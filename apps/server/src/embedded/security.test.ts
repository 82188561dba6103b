/** @module-tag long */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { alterClientQuotas, apiVersions } from "@chronik/kafka-protocol";
import { TcpPeerNetwork } from "@chronik/transport-tcp";
import { Kafka, type KafkaConfig, logLevel } from "kafkajs";
import { expect, onTestFinished, test } from "vitest";
import { sendRequest } from "../../test/send-request.ts";
import { connect } from "./connect.ts";
import { silentLogger } from "./silent-logger.ts";
import { startCluster, startNode } from "./start.ts";
import type { NodeOptions } from "./types.ts";

async function topicsSeenWith(settings: KafkaConfig): Promise<string[]> {
  const admin = new Kafka({ ...settings, logLevel: logLevel.NOTHING, retry: { retries: 0 } }).admin();
  try {
    await admin.connect();
    return await admin.listTopics();
  } finally {
    await admin.disconnect();
  }
}

function closed<Running extends { close(): Promise<void> }>(kafka: Running): Running {
  onTestFinished(() => kafka.close());
  return kafka;
}

test.each<NodeOptions["security"] & {}>([
  "SSL",
  { protocol: "SASL_PLAINTEXT", username: "ada lovelace", password: 'a"b\\c;,]' },
  { protocol: "SASL_SSL", mechanism: "SCRAM-SHA-512" },
])("the client settings for %j work after a restart and in a fork", async (security) => {
  const kafka = closed(await startNode({ memory: true, security, topics: [{ name: "orders", records: ["tea"] }] }));
  const settings = kafka.clientSettings.kafkajs;
  await kafka.stop();
  await kafka.start();
  expect(await topicsSeenWith(settings)).toEqual(["orders"]);
  const copy = closed(await kafka.fork());
  expect(await topicsSeenWith(copy.clientSettings.kafkajs)).toEqual(["orders"]);
  expect(await copy.records("orders")).toHaveLength(1);
  await expect(topicsSeenWith({ brokers: kafka.brokers })).rejects.toThrow();
});

test("every node of a cluster authenticates the user, and rejects a wrong password", async () => {
  const security = { protocol: "SASL_SSL", mechanism: "SCRAM-SHA-256", password: "secret" } as const;
  const cluster = closed(await startCluster({ memory: true, security }));
  const { kafkajs, librdkafka } = cluster.clientSettings;
  for (const broker of cluster.brokers) expect(await topicsSeenWith({ ...kafkajs, brokers: [broker] })).toEqual([]);
  const sasl = { ...cluster.clientSettings.kafkajs.sasl!, password: "wrong" };
  await expect(topicsSeenWith({ ...kafkajs, sasl })).rejects.toThrow(/SASL/);
  await expect(topicsSeenWith({ ...kafkajs, ssl: true })).rejects.toThrow(/self.signed/);
  expect(librdkafka).toEqual({
    "bootstrap.servers": cluster.bootstrapServers,
    "security.protocol": "sasl_ssl",
    "ssl.ca.pem": kafkajs.ssl!.ca[0],
    "sasl.mechanism": "SCRAM-SHA-256",
    "sasl.username": "test",
    "sasl.password": "secret",
  });
});

test("a SCRAM user is added to an existing data directory", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "security-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  await (await startNode({ dataDir, topics: ["orders"] })).close();
  const kafka = closed(await startNode({ dataDir, security: { protocol: "SASL_SSL", mechanism: "SCRAM-SHA-256" } }));
  expect(await topicsSeenWith(kafka.clientSettings.kafkajs)).toEqual(["orders"]);
});

test.each([startNode, startCluster])("a listener in configs needs no advertised address (%#)", async (start) => {
  const configs = {
    listeners: "SASL_PLAINTEXT://127.0.0.1:0",
    "sasl.enabled.mechanisms": "SCRAM-SHA-256",
    "chronik.bootstrap.users": "SCRAM-SHA-256=[name=admin,password=secret]",
  };
  const { brokers } = closed(await start({ memory: true, topics: ["orders"], configs }));
  const sasl = { mechanism: "scram-sha-256", username: "admin", password: "secret" } as const;
  expect(await topicsSeenWith({ brokers, sasl })).toEqual(["orders"]);
});

test.each([
  [{ security: "TLS" }, "security.protocol must be one of PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL; not 'TLS'"],
  [{ security: true }, "security takes an object"],
  [{ security: { protocol: "SASL_SSL", user: "ada" } }, "security has no option 'user'"],
  [{ security: { protocol: "SSL", username: "ada" } }, "SSL does not use SASL; use SASL_SSL"],
  [{ security: { protocol: "SASL_SSL", password: 1234 } }, /^security.password must be a non-empty string\D*$/],
  [{ security: "SSL", configs: { listeners: "PLAINTEXT://localhost:0" } }, "cannot be combined with listeners"],
])("rejects %j", async (options, message) => {
  await expect(startNode(options as NodeOptions)).rejects.toThrow(message);
});

test("a node enforces the connection rate quota of an address", async () => {
  const node = { host: "127.0.0.1", port: closed(await startNode({ memory: true })).port };
  const connect = () => Promise.allSettled(Array.from({ length: 40 }, () => sendRequest(node, apiVersions, {}, 0)));
  expect(await connect()).not.toContainEqual(expect.objectContaining({ status: "rejected" }));
  const entity = [{ entityType: "ip", entityName: null }];
  const ops = [{ key: "connection_creation_rate", value: 1, remove: false }];
  const { entries } = await sendRequest(node, alterClientQuotas, { entries: [{ entity, ops }] });
  expect(entries).toMatchObject([{ errorCode: 0 }]);
  expect(await connect()).toContainEqual(expect.objectContaining({ status: "rejected" }));
});

test.each([startNode, startCluster])("the controller listeners of %o reject plaintext", async (start) => {
  const ports: number[] = [];
  const info = (message: string) =>
    void ports.push(...(/receiver listens on .*:(\d+)/.exec(message) ?? []).slice(1).map(Number));
  closed(await start({ memory: true, security: "SASL_PLAINTEXT", logger: { ...silentLogger, info } }));
  expect(ports).toHaveLength(start === startNode ? 1 : 3);
  const peers = new Map(ports.map((port, index) => [index + 1, { host: "127.0.0.1", port }]));
  const listen = { host: "127.0.0.1", port: 0 };
  const guest = closed(new TcpPeerNetwork({ clusterId: "any", nodeId: 9, listen, peers, handlers: {} }));
  await guest.listen();
  guest.start();
  const errors = () => guest.status().map(({ error }) => error?.message);
  const rejections = ports.map(() => expect.stringContaining("accepts only encrypted connections"));
  await expect.poll(errors, { timeout: 30_000 }).toEqual(rejections);
});

test("the controls of a secured node are served only to callers that know their URL", async () => {
  const kafka = closed(await startNode({ memory: true, security: "SASL_PLAINTEXT", httpControls: true }));
  const url = kafka.controlUrl!;
  expect((await connect(url)).clientSettings).toEqual(kafka.clientSettings);
  await expect(connect(new URL(url).origin)).rejects.toThrow("offers no test controls");
});
