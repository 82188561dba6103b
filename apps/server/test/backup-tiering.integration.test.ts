/**
 * Reads and retention of tiered records on a single node.
 *
 * @module-tag long
 */

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { join } from "node:path";
import { errorCodes, listOffsets } from "@chronik/kafka-protocol";
import { Kafka, logLevel } from "kafkajs";
import { expect } from "vitest";
import { AdminClient } from "./admin-client.ts";
import {
  backUp,
  committedValues,
  connectProducer,
  RetentionLog,
  spawn,
  start,
  succeed,
  TestBucket,
  TIERED,
  test,
  transact,
  untilTransactionsEnd,
  values,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { ChronikProcess, eventually } from "./chronik-process.ts";
import { KafkaUser } from "./kafka-user.ts";

test("tiered records are read and found by time, and a lost object is reported instead of skipped", async ({
  kafka,
  bucket,
  logger,
}) => {
  const configs = { "remote.storage.enable": true, "local.retention.ms": 1, "retention.ms": -1 };
  const records = [1000, 3000, 2000].map((timestamp) => ({ value: `click ${timestamp}`, timestamp }));
  for (const name of ["clicks", "lost"]) {
    await kafka.createTopic({
      name,
      configs,
      records: name === "lost" ? [{ value: "unique", timestamp: 1 }] : records,
    });
    await backUp(kafka);
    await logger.untilMoved(name, name === "lost" ? 0 : 2);
  }
  expect(await values(kafka, "clicks")).toEqual(records.map(({ value }) => value));
  await KafkaUser.of(kafka, async ({ admin }) => {
    const offsetAt = async (time: number) => (await admin.fetchTopicOffsetsByTimestamp("clicks", time))[0]!.offset;
    expect([await offsetAt(-2), await offsetAt(1500), await offsetAt(3001)]).toEqual(["0", "1", "3"]);
  });
  expect((await chronik(kafka, "topics alter clicks --config remote.storage.enable=false --yes")).output).toContain(
    "remote.log.delete.on.disable",
  );
  const object = bucket.segmentWith("unique");
  fs.rmSync(object);
  await KafkaUser.of(kafka, async (user) =>
    eventually("an error", async () => (await user.read("lost")) === errorCodes.KAFKA_STORAGE_ERROR),
  );
  expect(await chronik(kafka, "status")).toEqual({ code: 1, output: expect.stringContaining(object.slice(-20)) });
});

test("a full backup keeps tiered records when the latest point is lost", async ({ kafka, bucket, url, logger }) => {
  const configs = { "remote.storage.enable": true, "local.retention.ms": 1 };
  await kafka.createTopic({ name: "clicks", configs });
  for (const [offset, value] of ["first", "second"].entries()) {
    await kafka.produce("clicks", [value]);
    await backUp(kafka);
    await logger.untilMoved("clicks", offset);
  }
  await kafka.produce("orders", ["three"]);
  await backUp(kafka);
  fs.rmSync(bucket.indexes().at(-1)!);
  await backUp(kafka, { full: true });
  const restored = await start({ from: { url } });
  expect(await values(restored, "clicks")).toEqual(["first", "second"]);
  await succeed(restored, "topics alter clicks --config retention.ms=-1");
});

test("a full backup to a directory that is not mounted does not forget the tiered records", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await kafka.createTopic({ name: "clicks", configs: TIERED, records: ["old"] });
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  fs.renameSync(bucket.path, join(cwd, "away"));
  expect(await succeed(kafka, "backup now --full --take-over")).toContain("unless tiered records are damaged");
  expect(await chronik(kafka, "backup verify")).toEqual({ code: 1, output: expect.stringContaining("offsets 0 to 0") });
  await eventually("a problem", async () => (await chronik(kafka, "status")).output.includes("the backup is damaged"));
  fs.cpSync(join(cwd, "away"), bucket.path, { recursive: true });
  await backUp(kafka);
  expect(await values(kafka, "clicks")).toEqual(["old"]);
  expect(await values(await start({ from: { url } }), "clicks")).toEqual(["old"]);
});

test("tiered reads need no restore point, and fail instead of waiting if their segment is lost", async ({
  kafka,
  bucket,
  logger,
  cwd,
}) => {
  await kafka.createTopic({ name: "clicks", configs: TIERED, records: ["precious"] });
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  await kafka.stop();
  const segment = bucket.segmentWith("precious");
  fs.renameSync(segment, join(cwd, "segment"));
  for (const object of bucket.files("data")) fs.rmSync(object);
  await kafka.start();
  const failure = (text: string) => ({ code: 1, output: expect.stringContaining(text) });
  expect(await chronik(kafka, "consume clicks")).toEqual(failure("KAFKA_STORAGE_ERROR"));
  expect(await chronik(kafka, "status")).toEqual(failure(segment.slice(-20)));
  fs.renameSync(join(cwd, "segment"), segment);
  expect(await chronik(kafka, "consume clicks")).toEqual({ code: 0, output: "precious\n" });
});

test("KafkaJS reads a restored and tiered topic past its markers and aborted records", async ({ kafka, logger }) => {
  const client = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING });
  const producer = await connectProducer(kafka);
  for (const end of ["commit", "abort"] as const) await transact(producer, "orders", end, end);
  await untilTransactionsEnd(kafka, "orders");
  await backUp(kafka);
  await succeed(
    kafka,
    "restore --topic orders --as copy --config remote.storage.enable=true --config local.retention.ms=1",
  );
  await backUp(kafka);
  await logger.untilMoved("copy", 2);
  await kafka.produce("copy", ["later"]);
  const consumer = client.consumer({ groupId: "g", maxWaitTimeInMs: 100 });
  const read: string[] = [];
  await consumer.subscribe({ topics: ["copy"], fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void read.push(`${message.value}`) });
  await eventually("the last record", async () => read.includes("later")).finally(() => consumer.disconnect());
  expect(read).toEqual(["one", "two", "commit", "later"]);
});

test("a consumer waits for tiered records while the store is unavailable, until a signal", async ({
  kafka,
  bucket,
  logger,
  cwd,
}) => {
  const configs = { "remote.storage.enable": true, "local.retention.ms": 1 };
  await kafka.createTopic({ name: "clicks", configs, records: ["precious"] });
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  const object = bucket.segmentWith("precious");
  fs.renameSync(object, join(cwd, "object"));
  fs.mkdirSync(object);
  const consumer = new ChronikProcess(["consume", "clicks", "-b", kafka.brokers[0]!], { cwd });
  const stopped = ["--last 1", "--from 1h", "--from 1h --group g", "--from 1h --group s --share"].map(
    (flags) => new ChronikProcess(["consume", "clicks", ...flags.split(" "), "-b", kafka.brokers[0]!], { cwd }),
  );
  await eventually("a note", async () =>
    [consumer, stopped[0]!].every(({ stderr }) => stderr.includes("waiting for remote storage")),
  );
  for (const each of stopped) each.signal("SIGTERM");
  expect(await Promise.all(stopped.map((each) => each.exited()))).toEqual([null, null, null, null]);
  fs.rmdirSync(object);
  fs.renameSync(join(cwd, "object"), object);
  expect([await consumer.exited(), consumer.stdout]).toEqual([0, "precious\n"]);
});

test("a lookup by time obeys its timeout while the store hangs", async ({ kafka, bucket, logger }) => {
  const configs = { "remote.storage.enable": true, "local.retention.ms": 1 };
  await kafka.createTopic({ name: "clicks", configs, records: ["precious"] });
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  const object = bucket.segmentWith("precious");
  fs.rmSync(object);
  execFileSync("mkfifo", [object]);
  const client = new AdminClient([{ host: "127.0.0.1", port: kafka.port }]);
  const topics = [{ name: "clicks", partitions: [{ partitionIndex: 0, timestamp: 0 }] }];
  const response = await client.ask(listOffsets, { replicaId: -1, topics, timeoutMs: 100 });
  // This ends the store's wait for a writer.
  const writer = fs.openSync(object, "r+");
  fs.rmSync(object);
  fs.closeSync(writer);
  expect(response.topics[0]!.partitions).toMatchObject([{ errorCode: errorCodes.REQUEST_TIMED_OUT }]);
});

test("a tiered read has no records of a transaction that was open when the records before it were moved", async ({
  kafka,
  logger,
}) => {
  const configs = { "remote.storage.enable": true, "local.retention.ms": 1, "segment.ms": 1 };
  await kafka.createTopic({ name: "clicks", configs, records: ["old"] });
  const producer = await connectProducer(kafka);
  const transaction = await producer.transaction();
  await transaction.send({ topic: "clicks", messages: [{ value: "aborted" }] });
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  await transaction.abort();
  expect(await committedValues(kafka, "clicks")).toEqual(["old"]);
});

test("tiering does not bring back the records that compaction has removed", async ({ kafka, logger }) => {
  const records = ["old", "new"].map((value) => ({ key: "key", value }));
  await kafka.createTopic({ name: "table", configs: { "cleanup.policy": "compact" }, records });
  await backUp(kafka);
  await kafka.compactTopic("table");
  const configs = ["cleanup.policy=delete", "remote.storage.enable=true", "local.retention.ms=1"];
  await succeed(kafka, `topics alter table --yes --config ${configs.join(" --config ")}`);
  await backUp(kafka);
  await logger.untilMoved("table", 1);
  expect(await values(kafka, "table")).toEqual(["new"]);
});

test("retention completes the check in which it advances the start of a tiered partition", async ({
  kafka,
  logger,
}) => {
  await kafka.createTopic({ name: "clicks", configs: TIERED, records: [{ value: "expired", timestamp: 1 }] });
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  await succeed(kafka, "topics alter clicks --yes --config retention.ms=3600000");
  await kafka.advanceTime(2 * 3_600_000);
  await eventually("the deletion to be logged", async () => logger.deleted.has("clicks"));
});

test.for(["1", "-1"])(
  "a tiered record with the timestamp %s is kept from its arrival",
  async (timestamp, { kafka, logger }) => {
    // Its deletion shows that retention has run.
    await kafka.createTopic({ name: "views", configs: TIERED, records: ["expired"] });
    await kafka.createTopic({ name: "clicks", configs: TIERED });
    await kafka.advanceTime(2 * 3_600_000);
    const producer = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING }).producer();
    await producer.connect();
    await producer.send({ topic: "clicks", messages: [{ value: "fresh", timestamp }] });
    await producer.disconnect();
    await backUp(kafka);
    await Promise.all([logger.untilMoved("clicks", 0), logger.untilMoved("views", 0)]);
    for (const topic of ["clicks", "views"])
      await succeed(kafka, `topics alter ${topic} --yes --config retention.ms=3600000`);
    await eventually("the deletion to be logged", async () => logger.deleted.has("views"));
    expect(await values(kafka, "clicks")).toContain("fresh");
    await kafka.advanceTime(2 * 3_600_000);
    await eventually("its expiration", async () => logger.deleted.has("clicks"));
  },
);

test("a full backup does not make size retention delete tiered records", async ({ kafka, logger }) => {
  const sizes = { "segment.bytes": 1_048_576, "local.retention.bytes": 2_000_000, "retention.bytes": 4_000_000 };
  await kafka.createTopic({ name: "clicks", configs: { "remote.storage.enable": true, ...sizes } });
  await kafka.produce("clicks", ["x".repeat(500_000)]);
  await backUp(kafka);
  await kafka.produce("clicks", Array(5000).fill("x"));
  for (const _ of [1, 2, 3]) await kafka.produce("clicks", ["x".repeat(900_000)]);
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  await backUp(kafka, { full: true });
  await backUp(kafka);
  expect(await kafka.records("clicks")).toHaveLength(5004);
});

test("a tiered transaction keeps its outcome in a restored cluster after a repair has removed its marker", async ({
  bucket,
  url,
  logger,
  cwd,
}) => {
  const dataDir = join(cwd, "data");
  const node = await start({ dataDir, configs: bucket.configs, logger });
  await node.createTopic({ name: "clicks", configs: TIERED });
  const producer = await connectProducer(node);
  const first = await producer.transaction();
  await first.send({ topic: "clicks", messages: [{ value: "aborted" }] });
  // Its timestamp keeps this record and the marker on disk.
  await node.produce("clicks", [{ value: "plain", timestamp: Date.now() + 600_000 }]);
  await first.abort();
  expect(await committedValues(node, "clicks")).toEqual(["plain"]);
  await backUp(node);
  await logger.untilMoved("clicks", 0);
  await node.stop();
  expect((await spawn(cwd, `log repair ${dataDir} -p clicks-0 --to 2 --yes`)).code).toBe(0);
  await node.start();
  const second = await producer.transaction();
  await second.send({ topic: "clicks", messages: [{ value: "committed" }] });
  await second.commit();
  await backUp(node);
  await node.close();
  const restored = await start({ from: { url } });
  expect(await committedValues(restored, "clicks")).toEqual(["plain", "committed"]);
});

// One test for both cases, because each waits for a timeout of 30 seconds.
test("records() fails if the store that has them is gone or unavailable", async ({ cwd }) => {
  const read = async (state: "gone" | "unavailable") => {
    const [bucket, logger] = [new TestBucket(join(cwd, state)), new RetentionLog()];
    const topics = [{ name: "clicks", configs: TIERED, records: ["old"] }];
    const node = await start({ configs: bucket.configs, logger, topics });
    await backUp(node);
    await logger.untilMoved("clicks", 0);
    await node.stop();
    fs.rmSync(bucket.path, { recursive: true });
    // Every request fails if a file has the directory's name.
    if (state === "unavailable") fs.writeFileSync(bucket.path, "");
    await node.start();
    return node.records("clicks");
  };
  await Promise.all([
    expect(read("gone")).rejects.toThrow("partition clicks-0 cannot be read"),
    expect(read("unavailable")).rejects.toThrow("clicks-0 returns no records from offset 0"),
  ]);
});
