/** @module-tag long */
import { once } from "node:events";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Acl, addAcls, commitOffsets, readCommitted } from "@chronik/client";
import { describeMirror, startMirror } from "@chronik/kafka-protocol/internal";
import { Kafka, logLevel } from "kafkajs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { askController, clientOf } from "../../../test/embedded-client.ts";
import { KafkaUser } from "../../../test/kafka-user.ts";
import { silentLogger } from "../silent-logger.ts";
import { startCluster, startNode } from "../start.ts";
import type { ClusterSource, NodeOptions, RunningKafka } from "../types.ts";

const HOUR_MS = 3_600_000;
const ORDERS = { name: "orders", records: ["a", "b", "c"] };

const startSource = (options: NodeOptions = {}) => startNode({ memory: true, topics: [ORDERS], ...options });
const copy = ({ brokers }: Pick<RunningKafka, "brokers">, from: Partial<ClusterSource> = {}, options?: NodeOptions) =>
  startNode({ memory: true, ...options, from: { brokers, topics: ["orders"], ...from } });
const valuesOf = async (kafka: RunningKafka, topic = "orders") =>
  (await kafka.records(topic)).map(({ offset, value }) => `${offset} ${value}`);
const commit = (kafka: RunningKafka, group: string, offset: number) =>
  KafkaUser.of(kafka, (user) => user.commit(group, "orders", offset));
const committed = async (kafka: RunningKafka, group: string) =>
  (await readCommitted(clientOf(kafka), group)).map(({ offset }) => offset);
const sockets = () => process.getActiveResourcesInfo().filter((name) => name.startsWith("TCP")).length;

test.each([
  ["startNode", startNode],
  ["startCluster", startCluster],
])("%s copies the matching topics and their offsets from a busy source, and makes them writable", async (_, start) => {
  const busy = { name: "events.eu", partitions: 3, configs: { "max.message.bytes": 4096 } };
  await using source = await startSource({ topics: [ORDERS, busy, "other"] });
  await commit(source, "billing", 2);
  let isWriting = true;
  const writing = (async () => {
    for (; isWriting; await sleep(5)) await source.produce("events.eu", ["event"]);
  })();
  const from = { brokers: source.bootstrapServers, topics: ["orders", "events.*"] };
  await using kafka = await start({ memory: true, from, topics: ["orders"] }).finally(() => (isWriting = false));
  await writing;

  expect(kafka.requests()).toEqual([]);
  expect(await kafka.records("orders")).toEqual(await source.records("orders"));
  expect(await source.records("events.eu")).toEqual(expect.arrayContaining(await kafka.records("events.eu")));
  await expect(kafka.produce("events.eu", ["x".repeat(5000)])).rejects.toThrow("MESSAGE_TOO_LARGE");
  await expect(kafka.records("other")).rejects.toThrow("there is no topic other");
  expect(await committed(kafka, "billing")).toEqual([2]);
  await kafka.produce("orders", ["d"]);
  expect(await valuesOf(kafka)).toEqual(["0 a", "1 b", "2 c", "3 d"]);
  expect(await valuesOf(source)).toHaveLength(3);
});

test("the source is not contacted again: not on request, after a restart or by a fork", async () => {
  await using source = await startSource();
  await using kafka = await copy(source);
  const requestCount = source.requests().length;
  const restart = async (node: RunningKafka) =>
    (await askController(node, startMirror, { dryRun: false })).errorMessage;

  expect((await askController(kafka, describeMirror, {})).state).toBe("none");
  expect(await restart(kafka)).toContain("the copy has ended");
  await using fork = await kafka.fork();
  expect(await restart(fork)).toContain("has no source");
  await kafka.stop();
  await kafka.start();
  expect(await restart(kafka)).toContain("has no source");
  expect(await valuesOf(kafka)).toHaveLength(3);
  expect(source.requests()).toHaveLength(requestCount);
});

test("since leaves out old records, except of compacted topics, and groups continue at the first copied one", async () => {
  const old = (value: string) => ({ key: value, value, timestamp: Date.now() - 2 * HOUR_MS });
  const records = [old("a"), old("b")];
  const users = { name: "users", configs: { "cleanup.policy": "compact" }, records };
  await using source = await startSource({ topics: [{ name: "orders", records }, { name: "idle", records }, users] });
  await source.produce("orders", ["c", "d"]);
  await commit(source, "behind", 1);
  await commit(source, "ahead", 3);
  await using kafka = await copy(source, { topics: ["*"], since: "1h" });

  expect([await committed(kafka, "behind"), await committed(kafka, "ahead")]).toEqual([[2], [3]]);
  const offsets = await KafkaUser.of(kafka, ({ admin }) => admin.fetchTopicOffsets("orders"));
  expect(offsets).toMatchObject([{ low: "2", high: "4" }]);
  expect(await valuesOf(kafka)).toEqual(["2 c", "3 d"]);
  expect(await valuesOf(kafka, "users")).toEqual(["0 a", "1 b"]);
  await kafka.produce("idle", ["new"]);
  expect(await valuesOf(kafka, "idle")).toEqual(["2 new"]);
});

test("the source's schema ids resolve in the registry, which accepts new schemas", async () => {
  const register = async ({ schemaRegistryUrl }: RunningKafka, subject: string, schema: string) => {
    const init = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ schema }) };
    const response = await fetch(`${schemaRegistryUrl}/subjects/${subject}/versions`, init);
    return ((await response.json()) as { id: number }).id;
  };
  await using source = await startSource({ schemaRegistry: true, topics: ["orders"] });
  const id = await register(source, "orders-value", '"string"');
  await source.produce("orders", [Buffer.from([0, 0, 0, 0, id, 4, ...Buffer.from("hi")])]);
  await using kafka = await copy(source, { since: "1h" }, { schemaRegistry: true });

  expect(await kafka.records("orders", { decode: true })).toMatchObject([{ value: "hi" }]);
  expect(await register(kafka, "other-value", '"long"')).toBeGreaterThan(id);
});

describe("the start fails", () => {
  test("above maxBytes, stops fetching, and leaves nothing running", async () => {
    await using source = await startSource();
    for (let count = 0; count < 40; count++) await source.produce("orders", [Buffer.alloc(900_000)]);
    const before = sockets();
    await expect(copy(source, { maxBytes: 1024 * 1024 })).rejects.toThrow(
      /exceed 1(\.0)? MiB, and topic orders .* from\.since .* fewer topics, or raise from\.maxBytes/,
    );
    expect(source.requests({ api: "Fetch" })).toHaveLength(1);
    await vi.waitFor(() => expect(sockets()).toBeLessThanOrEqual(before), 10_000);
  });

  test("if a topic is missing or internal", async () => {
    await using source = await startSource();
    await commit(source, "billing", 1);
    await expect(copy(source, { topics: ["orders", "odrers"] })).rejects.toThrow("no topic that matches odrers");
    await expect(copy(source, { topics: ["__consumer_offsets"] })).rejects.toThrow("not copied: __consumer_offsets");
  });

  test("if the source does not speak Kafka, or the properties file is missing", async () => {
    await using server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
    await once(server, "listening");
    const brokers = [`127.0.0.1:${(server.address() as AddressInfo).port}`];
    await expect(copy({ brokers })).rejects.toThrow(new RegExp(`cannot copy from the cluster: .*${brokers[0]}`));
    await expect(copy({ brokers }, { commandConfig: "missing.properties" })).rejects.toThrow("missing.properties");
  });

  test("if a transaction stays open, although another topic keeps receiving records", async () => {
    await using source = await startSource({ topics: [ORDERS, "busy"] });
    const client = new Kafka({ brokers: source.brokers, logLevel: logLevel.NOTHING });
    const producer = client.producer({ transactionalId: "open" });
    await producer.connect();
    await (await producer.transaction()).send({ topic: "orders", messages: [{ value: "open" }] });
    await producer.disconnect();
    let isWriting = true;
    const writing = (async () => {
      for (; isWriting; await sleep(100)) await source.produce("busy", ["event"]);
    })();
    const copying = copy(source, { topics: ["*"] }).finally(() => (isWriting = false));
    await expect(copying).rejects.toThrow("no progress for 5 s; a transaction is open in orders-0");
    await writing;
  });

  test("if the source deletes a topic during the copy", async () => {
    await using source = await startSource();
    source.failNext("Fetch", "NOT_LEADER_OR_FOLLOWER", { times: Number.POSITIVE_INFINITY });
    const failing = expect(copy(source)).rejects.toThrow(/topic orders: .*(deleted at the source|no such partition)/);
    await vi.waitFor(() => expect(source.requests({ api: "Fetch" })).not.toEqual([]), 10_000);
    await source.deleteTopic("orders");
    await failing;
  });
});

describe("with ACLs at the source", () => {
  type Grant = [Acl["operation"], Acl["resourceType"], string];
  const CONSUMER: Grant[] = [
    ["READ", "TOPIC", "orders"],
    ["READ", "GROUP", "own"],
  ];

  /** Returns a source with the groups `own` and `other`, and a function that copies it as a user with these grants. */
  async function prepare(...grants: Grant[]) {
    const login = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    const source = await startSource({
      security: { protocol: "SASL_PLAINTEXT", username: "admin", password: "admin-secret" },
      configs: {
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:admin",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config": `${login} user_admin="admin-secret" user_dev="secret";`,
      },
    });
    const directory = mkdtempDisposableSync(join(tmpdir(), "copy-"));
    onTestFinished(() => source.close().finally(directory.remove));
    const admin = clientOf(source);
    const offsets = [{ topic: "orders", partition: 0, offset: 1 }];
    for (const group of ["own", "other"]) await commitOffsets(admin, { group, offsets });
    const common = { principal: "User:dev", permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
    const acls = grants.map(([operation, resourceType, resourceName]) => ({ operation, resourceType, resourceName }));
    await addAcls(
      admin,
      acls.map((acl) => ({ ...common, ...acl })),
    );
    const commandConfig = join(directory.path, "client.properties");
    const jaas = `sasl.jaas.config=${login} username="dev" password="secret";`;
    writeFileSync(commandConfig, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n${jaas}\n`);
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
    const copyAsUser = (from: Partial<ClusterSource> = {}) => copy(source, { commandConfig, ...from }, { logger });
    return { source, warnings, copyAsUser };
  }

  test("a consumer gets the records and its own offsets, but since needs DescribeConfigs", async () => {
    const { warnings, copyAsUser } = await prepare(...CONSUMER);
    await using kafka = await copyAsUser();
    expect(await valuesOf(kafka)).toHaveLength(3);
    expect([await committed(kafka, "own"), await committed(kafka, "other")]).toEqual([[1], []]);
    expect(warnings).toContainEqual(expect.stringMatching(/DescribeConfigs .* default settings: orders$/));
    await expect(copyAsUser({ since: "1h" })).rejects.toThrow("grant DescribeConfigs on them at the source, or remove");
  });

  test("a group that is listed but may not be described is left out, with a warning", async () => {
    const { warnings, copyAsUser } = await prepare(...CONSUMER, ["DESCRIBE", "CLUSTER", "kafka-cluster"]);
    await using kafka = await copyAsUser();
    expect(await committed(kafka, "own")).toEqual([1]);
    expect(warnings).toContainEqual(expect.stringMatching(/offsets are not copied: other$/));
  });

  test("the error names the missing permission or the missing credentials", async () => {
    const { source, copyAsUser } = await prepare(["DESCRIBE", "TOPIC", "orders"]);
    await expect(copyAsUser()).rejects.toThrow("cannot read topic orders; grant Read on it");
    await expect(copy(source)).rejects.toThrow("SASL_PLAINTEXT in the file of from.commandConfig");
  });
});

test("the mirror lists the source's users with an empty list, because Kafka never responds if it denies null", async () => {
  await using source = await startSource();
  await using _ = await copy(source);
  const requests = source.requests({ api: "DescribeUserScramCredentials" });
  expect(requests.map(({ body }) => body)).toEqual([{ users: [] }]);
});
