/** @module-tag long */

import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { KafkaUser } from "../../test/kafka-user.ts";
import { startCluster, startNode } from "./start.ts";
import type { RunningKafka } from "./types.ts";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "fork-"));
});
afterAll(() => rmSync(directory, { recursive: true }));
afterEach(() => {
  vi.unstubAllEnvs();
});

const read = (kafka: RunningKafka, topic = "orders") => KafkaUser.of(kafka, (user) => user.read(topic));
const write = (kafka: RunningKafka, value: string) => KafkaUser.of(kafka, (user) => user.write("orders", value));
const clusterIdOf = (kafka: RunningKafka) =>
  KafkaUser.of(kafka, async ({ admin }) => (await admin.describeCluster()).clusterId);

function prepare(kafka: RunningKafka): Promise<void> {
  return KafkaUser.of(kafka, async (user) => {
    await user.write("orders", "one", "two");
    await user.commit("billing", "orders", 1);
  });
}

const ways = [
  { where: "in memory", memory: true },
  { where: "on disk", memory: false },
];

describe.each(ways)("a node $where", ({ memory }) => {
  test("forks with all its data, and the two are independent afterwards", async () => {
    const kafka = await startNode({ memory });
    await prepare(kafka);
    const fork = await kafka.fork();
    expect(fork.port).not.toBe(kafka.port);
    expect(await clusterIdOf(fork)).toBe(await clusterIdOf(kafka));
    await write(fork, "of the fork");
    await write(kafka, "of the first");
    expect(await read(fork)).toEqual(["one", "two", "of the fork"]);
    expect(await KafkaUser.of(fork, (user) => user.committed("billing", "orders"))).toBe("1");
    await kafka.close();
    const grandchild = await fork.fork();
    await fork.close();
    expect(await read(grandchild)).toEqual(["one", "two", "of the fork"]);
    await grandchild.close();
    await expect(kafka.fork()).rejects.toThrow("this Kafka is closed; fork it before you close it");
  });

  test("forks with every acknowledged record, regardless of the flush settings", async () => {
    const kafka = await startNode({ memory });
    await KafkaUser.of(kafka, async ({ admin, producer }) => {
      // Acknowledged before it is on disk.
      const configEntries = [{ name: "flush.messages", value: "1000000" }];
      await admin.createTopics({ topics: [{ topic: "early", configEntries }, { topic: "orders" }] });
      const acknowledged: string[] = [];
      const sent = Array.from({ length: 200 }, async (_, at) => {
        const message = { topic: at % 2 === 0 ? "early" : "orders", messages: [{ value: `${at}` }] };
        await producer.send({ ...message, acks: at % 3 === 0 ? 1 : -1 });
        acknowledged.push(`${at}`);
      });
      await vi.waitFor(() => expect(acknowledged.length).toBeGreaterThan(20), { timeout: 30_000, interval: 1 });
      const before = [...acknowledged];
      const fork = await kafka.fork();
      const found = [await read(fork, "early"), await read(fork, "orders")].flat();
      expect(found).toEqual(expect.arrayContaining(before));
      await Promise.all(sent);
      await fork.close();
    });
    await kafka.close();
  });
});

test("a fork removes group members so that new members do not wait for them", async () => {
  const kafka = await startNode({ memory: true });
  await prepare(kafka);
  await KafkaUser.of(kafka, async (user) => {
    const consumer = await user.join("billing", "orders");
    const fork = await kafka.fork();
    const groups = await KafkaUser.of(fork, ({ admin }) => admin.describeGroups(["billing"]));
    expect(groups.groups).toMatchObject([{ groupId: "billing", state: "Empty", members: [] }]);
    expect((await user.admin.describeGroups(["billing"])).groups[0]!.members).toHaveLength(1);
    await consumer.disconnect();
    await fork.close();
  });
  await kafka.close();
});

describe.each(ways)("a cluster $where", ({ memory }) => {
  test("forks into independent clusters", async () => {
    const kafka = await startCluster({ memory });
    await prepare(kafka);
    const fork = await kafka.fork();
    const ports = [...kafka.nodes, ...fork.nodes].map(({ port }) => port);
    expect(new Set(ports).size).toBe(6);
    await write(fork, "of the fork");
    await write(kafka, "of the first");
    expect(await read(kafka)).toEqual(["one", "two", "of the first"]);
    await kafka.close();
    expect(await read(fork)).toEqual(["one", "two", "of the fork"]);
    expect(await KafkaUser.of(fork, (user) => user.committed("billing", "orders"))).toBe("1");
    await fork.close();
  });
});

test("memory: true writes nothing to disk and cannot be combined with dataDir", async () => {
  vi.stubEnv("TMPDIR", directory);
  const kafka = await startNode({ memory: true });
  await write(kafka, "one");
  const fork = await kafka.fork();
  expect(readdirSync(directory)).toEqual([]);
  await Promise.all([kafka.close(), fork.close()]);
  await expect(startNode({ memory: true, dataDir: directory })).rejects.toThrow(
    `memory: true cannot be combined with dataDir (${directory}); remove one of them`,
  );
});
