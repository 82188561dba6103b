/**
 * The offsets that the restore of a cluster skips.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { join } from "node:path";
import { Kafka, logLevel } from "kafkajs";
import { expect, onTestFinished, vi } from "vitest";
import type { RunningNode } from "../src/embedded/types.ts";
import { backUp, spawn, start, succeed, type TestBucket, TIERED, test, values } from "./backup-fixture.ts";
import { KafkaUser } from "./kafka-user.ts";

const WAIT = { timeout: 30_000, interval: 20 };

/** Restores the cluster as if its last point were a day old, so that the gap takes several batches and segments. */
async function restoreCluster(bucket: TestBucket, cwd: string, configs = {}): Promise<RunningNode> {
  const key = bucket.files("points").at(-1)!;
  fs.renameSync(
    key,
    key.replace(/-(\d{13})-/, (_, timeMs) => `-${timeMs - 86_400_000}-`),
  );
  expect(await spawn(cwd, `restore --from ${bucket.url} --data new`)).toMatchObject({ code: 0 });
  return start({ dataDir: join(cwd, "new"), configs });
}

const write = (kafka: RunningNode, topic: string, ...texts: string[]) =>
  KafkaUser.of(kafka, (user) => user.write(topic, ...texts));

test("consumers with positions in the gap get every new record, and it is no lag", async ({ kafka, bucket, cwd }) => {
  await KafkaUser.of(kafka, (user) => user.commit("behind", "orders", 1));
  await backUp(kafka);
  const node = await restoreCluster(bucket, cwd);
  expect(await succeed(node, "groups describe behind")).toContain("lag 1\n");
  expect(await succeed(node, "consume orders --last 1")).toBe("two\n");

  const received: { value: string; offset: number }[] = [];
  const client = new Kafka({ brokers: node.brokers, logLevel: logLevel.NOTHING });
  const consumer = client.consumer({ groupId: "ahead", maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  await KafkaUser.of(node, (user) => user.commit("ahead", "orders", 500));
  const offset = Number(await KafkaUser.of(node, (user) => user.committed("ahead", "orders")));
  expect(offset).toBeGreaterThan(2 ** 33);
  await consumer.subscribe({ topics: ["orders"] });
  await consumer.run({
    eachMessage: async ({ message }) => void received.push({ value: `${message.value}`, offset: +message.offset }),
  });
  consumer.seek({ topic: "orders", partition: 0, offset: "500" });
  await write(node, "orders", "three");
  await vi.waitFor(() => expect(received).toEqual([{ value: "three", offset }]), WAIT);
  expect(await succeed(node, "groups describe behind")).toContain("lag 2\n");
  expect(await succeed(node, "consume orders --group behind")).toBe("two\nthree\n");
});

test("a consumer that has read everything keeps its position when the gap is deleted", async ({
  kafka,
  bucket,
  cwd,
}) => {
  await backUp(kafka);
  const node = await restoreCluster(bucket, cwd);
  expect(await succeed(node, "topics trim orders --before end --yes")).toContain("up to 2 records");
  await write(node, "orders", "three");
  const received: string[] = [];
  const client = new Kafka({ brokers: node.brokers, logLevel: logLevel.NOTHING });
  const consumer = client.consumer({ groupId: "billing", maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  await consumer.subscribe({ topics: ["orders"], fromBeginning: false });
  await consumer.run({ eachMessage: async ({ message }) => void received.push(`${message.value}`) });
  consumer.seek({ topic: "orders", partition: 0, offset: "2" });
  await vi.waitFor(() => expect(received).toEqual(["three"]), WAIT);
});

test("tiering, compaction and later restores carry the gap", async ({ kafka, bucket, cwd, logger }) => {
  await kafka.createTopic({ name: "clicks", configs: TIERED });
  await kafka.createTopic({ name: "table", configs: { "cleanup.policy": "compact" } });
  await write(kafka, "clicks", "old");
  await kafka.produce("table", [
    { key: "a", value: "old" },
    { key: "b", value: "kept" },
  ]);
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  await backUp(kafka);
  await restoreCluster(bucket, cwd).then((node) => node.close());
  const node = await start({ dataDir: join(cwd, "new"), configs: bucket.configs, logger });
  await write(node, "clicks", "new");
  await node.produce("table", [{ key: "a", value: "new" }]);
  await node.compactTopic("table");
  await backUp(node);
  await logger.untilMoved("clicks", (await node.records("clicks")).at(-1)!.offset);
  expect([await values(node, "clicks"), await values(node, "table")]).toEqual([
    ["old", "new"],
    ["kept", "new"],
  ]);
  await backUp(node);
  await succeed(node, "backup verify");
  expect(await succeed(node, "restore --topic clicks --as copy")).toContain("2 offsets");
  await succeed(node, "restore --topic table --as table-copy");
  expect(await node.records("copy")).toMatchObject(
    (await node.records("clicks")).map(({ offset, value }) => ({ offset, value })),
  );
  expect(await succeed(node, "consume table-copy")).toMatch(/kept\nnew\n$/);
});
