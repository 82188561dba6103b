/**
 * What the restore of a topic brings back besides its records.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { join } from "node:path";
import { encodeBatch, produce } from "@chronik/kafka-protocol";
import { Kafka, logLevel } from "kafkajs";
import { expect, onTestFinished, vi } from "vitest";
import type { RunningKafka } from "../src/embedded/types.ts";
import {
  backUp,
  connectProducer,
  spawn,
  stallRestore,
  start,
  succeed,
  test,
  values,
  WITH_AUTHORIZER,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { KafkaUser } from "./kafka-user.ts";
import { sendRequest } from "./send-request.ts";

const commit = (kafka: RunningKafka, group: string, offset: number) =>
  KafkaUser.of(kafka, (user) => user.commit(group, "orders", offset));
const committed = (kafka: RunningKafka, group: string, topic = "orders") =>
  KafkaUser.of(kafka, (user) => user.committed(group, topic));

test("a deleted topic gets its groups under any name, and a copy gets none", async ({ kafka }) => {
  await commit(kafka, "billing", 1);
  await commit(kafka, "ahead", 50);
  await backUp(kafka);
  expect(await succeed(kafka, "restore --topic orders --as copy")).toContain("offsets are not restored");
  await kafka.deleteTopic("orders");
  await succeed(kafka, "restore --topic orders --as bare --records-only");
  expect(await succeed(kafka, "restore --topic orders --as renamed")).toContain(
    "group billing: offsets in 1 partition",
  );
  await succeed(kafka, "restore --topic orders");
  const topics = ["copy", "bare", "renamed", "orders"];
  expect(await Promise.all(topics.map((topic) => committed(kafka, "billing", topic)))).toEqual(["-1", "-1", "1", "1"]);
  expect(await committed(kafka, "ahead")).toBe("2");
});

test("a consumer that joins during the restore continues at its offset", async ({ kafka, bucket, cwd, logger }) => {
  await commit(kafka, "billing", 1);
  await kafka.deleteTopic("orders");
  await backUp(kafka);
  const stall = stallRestore(logger, "orders", bucket.packWith("billing"), cwd);
  const restoring = chronik(kafka, "restore --topic orders");
  const resume = await stall;
  const client = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING });
  const consumer = client.consumer({ groupId: "billing", maxWaitTimeInMs: 100 });
  onTestFinished(() => consumer.disconnect());
  const received: string[] = [];
  await consumer.subscribe({ topics: ["orders"] });
  await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
  resume();
  expect(await restoring).toMatchObject({ code: 0 });
  await vi.waitFor(() => expect(received).toEqual(["two"]), 60_000);
  await consumer.disconnect();
});

test("the plan names only the groups that the user may describe", async ({ bucket }) => {
  const kafka = await start({ topics: ["orders"], configs: { ...WITH_AUTHORIZER, ...bucket.configs } });
  for (const group of ["billing", "secret"]) await commit(kafka, group, 0);
  await backUp(kafka);
  await kafka.deleteTopic("orders");
  await succeed(kafka, "acls create --principal ada --operation describe --group secret");
  const plan = JSON.parse(await succeed(kafka, "restore --topic orders --dry-run --json"));
  expect(plan).toMatchObject({ groupCount: 2, groups: [{ group: "billing", type: "consumer", partitions: 1 }] });
});

test("a restored target recognizes a repeated delivery of its schedule topic, but no other producer", async ({
  kafka,
}) => {
  await kafka.createTopic({ name: "jobs", configs: { "chronik.schedule.source": "jobs.scheduled" } });
  const send = async (producerId: number, baseSequence: number, header: string) => {
    const bytes = Buffer.from(`${header} ${baseSequence}`);
    const record = { timestamp: Date.now(), key: null, value: bytes, headers: [{ key: header, value: bytes }] };
    const records = encodeBatch({ producerId, producerEpoch: 0, baseSequence, records: [record] });
    const request = {
      acks: -1,
      timeoutMs: 10_000,
      topicData: [{ name: "jobs", partitionData: [{ index: 0, records }] }],
    };
    const { responses } = await sendRequest({ host: "127.0.0.1", port: kafka.port }, produce, request, 9);
    expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
  };
  await send(1, 0, "chronik-due-at");
  await send(2, 0, "own");
  await backUp(kafka);
  await kafka.deleteTopic("jobs");
  await succeed(kafka, "restore --topic jobs");
  for (const sequence of [0, 1]) await send(1, sequence, "chronik-due-at");
  await send(2, 0, "own");
  expect(await values(kafka, "jobs")).toEqual(["chronik-due-at 0", "own 0", "chronik-due-at 1", "own 0"]);
});

test("a new cluster gets a deleted topic and its offsets instead of a later one, also after an interruption", async ({
  kafka,
  bucket,
  url,
  cwd,
}) => {
  await commit(kafka, "billing", 1);
  await commit(kafka, "audit", 2);
  // An open transaction delays the final point until clients have used a new topic of the name.
  const transaction = await (await connectProducer(kafka)).transaction();
  await transaction.send({ topic: "orders", messages: [{ value: "three" }] });
  await kafka.deleteTopic("orders");
  await kafka.createTopic("orders");
  await kafka.produce("orders", ["later"]);
  for (const group of ["billing", "newcomers"]) await commit(kafka, group, 0);
  await transaction.commit();
  const list = () => succeed(kafka, "backup list --deleted --json");
  await vi.waitFor(async () => expect(await list()).toContain("orders"), 60_000);
  await kafka.produce("users", ["ada"]);
  await backUp(kafka);
  const { time } = JSON.parse(await list());
  await kafka.close();

  const pack = bucket.packWith("three");
  fs.renameSync(pack, join(cwd, "object"));
  expect(await spawn(cwd, `restore --from ${url} --data new --at ${time}`)).toEqual({
    code: 1,
    output: expect.stringMatching(/orders was deleted at .*the later topic orders.* is left out.*is missing/s),
  });
  fs.renameSync(join(cwd, "object"), pack);
  expect((await spawn(cwd, `restore --from ${url} --data new`)).output).toMatch(/Resuming.*Restored as cluster/s);
  const restored = await start({ dataDir: join(cwd, "new") });
  expect(await succeed(restored, "consume orders --isolation-level read_committed")).toBe("one\ntwo\nthree\n");
  const groups = ["billing", "audit", "newcomers"];
  expect(await Promise.all(groups.map((group) => committed(restored, group)))).toEqual(["1", "2", "-1"]);
  await succeed(restored, "status");
});

test("verify checks a deleted topic at the time that its restore shows", async ({ kafka, bucket }) => {
  await kafka.produce("orders", ["final-record"]);
  await kafka.deleteTopic("orders");
  const time = /point: (\S+)/.exec(await succeed(kafka, "restore --topic orders --dry-run"))![1];
  await kafka.produce("users", ["ada"]);
  await backUp(kafka);
  expect(await succeed(kafka, `backup verify --at ${time}`)).toMatch(/final point of topic orders.*is intact/s);
  fs.rmSync(bucket.packWith("final-record"));
  expect(await chronik(kafka, `backup verify --at ${time}`)).toMatchObject({
    code: 1,
    output: expect.stringMatching(/orders \(deleted .* is missing.*DAMAGED in 1 partition; the records of a deleted/s),
  });
});
