import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createTopics, metadata } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, expect, test } from "vitest";
import { AdminClient, expectSuccess } from "../../test/admin-client.ts";
import { holdPort } from "../adapters/held-port.ts";
import { RAFT_LISTENER } from "../node/peer-network.ts";
import { startCluster, startNode } from "./start.ts";
import type { NodeOptions, RunningKafka } from "./types.ts";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "embedded-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

function clientOf({ brokers }: RunningKafka): AdminClient {
  return new AdminClient(brokers.map((broker) => ({ host: "127.0.0.1", port: Number(broker.split(":")[1]) })));
}

async function createTopic(kafka: RunningKafka, name: string): Promise<void> {
  const topic = { name, numPartitions: -1, replicationFactor: -1 };
  const response = await clientOf(kafka).ask(createTopics, { topics: [topic], timeoutMs: 30_000 });
  for (const each of response.topics) expectSuccess(each);
}

async function topicsOf(kafka: RunningKafka): Promise<(string | null)[]> {
  const response = await clientOf(kafka).ask(metadata, { topics: null });
  return response.topics.map(({ name }) => name);
}

test("a node serves on a free port, and close() is idempotent", async () => {
  const kafka = await startNode();
  expect(kafka.brokers).toEqual([`127.0.0.1:${kafka.port}`]);
  expect(kafka.bootstrapServers).toBe(`127.0.0.1:${kafka.port}`);
  await createTopic(kafka, "orders");
  expect(await topicsOf(kafka)).toEqual(["orders"]);
  await kafka.close();
  await kafka.close();
  await expect(topicsOf(kafka)).rejects.toMatchObject({ code: "ECONNREFUSED" });
});

test("two nodes in one process are independent", async () => {
  const [one, other] = await Promise.all([startNode(), startNode()]);
  await createTopic(one, "orders");
  expect(await topicsOf(other)).toEqual([]);
  await Promise.all([one.close(), other.close()]);
});

test("a node with a data directory keeps its topics across restarts", async () => {
  const dataDir = join(directory, "kept");
  const first = await startNode({ dataDir });
  await createTopic(first, "orders");
  await first.close();
  const second = await startNode({ dataDir });
  expect(await topicsOf(second)).toEqual(["orders"]);
  await second.close();
  expect(existsSync(dataDir)).toBe(true);
});

test("a cluster runs in one process and forms again after a restart", async () => {
  const dataDir = join(directory, "cluster");
  const first = await startCluster({ dataDir });
  expect(first.nodes.map(({ nodeId }) => nodeId)).toEqual([1, 2, 3]);
  await createTopic(first, "orders");
  await first.close();
  const second = await startCluster({ dataDir });
  expect(await topicsOf(second)).toEqual(["orders"]);
  await second.close();
});

test("reports a port in use and invalid options", async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as { port: number };
  await expect(startNode({ port })).rejects.toThrow(/^Kafka listener PLAINTEXT: port \d+ is in use/);
  server.close();
  await expect(startNode({ configs: { "num.partitions": "many" } })).rejects.toThrow(/num\.partitions/);
  await expect(startNode({ configs: "num.partitions=3" as never })).rejects.toThrow("configs must be an object");
  await expect(startNode({ logger: console.log as never })).rejects.toThrow("like console");
  await expect(startNode({ dataDir: "" })).rejects.toThrow("dataDir must be the path of a directory, not ''");
  await expect(startNode({ port: 99_999 })).rejects.toThrow("port must be an integer from 0 to 65535, not 99999");
  await expect(startNode(null as never)).rejects.toThrow("startNode() takes an object");
  await expect(startCluster({ nodes: 0 })).rejects.toThrow("nodes must be an integer of at least 1, not 0");
});

test("a node that cannot start rejects startCluster() with its error, and the others are closed", async () => {
  const held = await holdPort({ host: "127.0.0.1", port: 0 }, RAFT_LISTENER);
  await held.release();
  const options = { dataDir: join(directory, "conflict"), configs: { "chronik.admin.port": held.port } };
  await expect(startCluster(options)).rejects.toThrow(`admin listener: port ${held.port} is in use`);
  await expect(fetch(`http://127.0.0.1:${held.port}/healthz`)).rejects.toThrow();
  await using cluster = await startCluster({ dataDir: options.dataDir });
  expect(cluster.nodes).toHaveLength(3);
});

test("an unknown name of the data directory is rejected, so that no data goes to a temporary one", async () => {
  await expect(startNode({ dataFolder: directory } as NodeOptions)).rejects.toThrow("dataFolder");
});
