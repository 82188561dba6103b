import { request } from "node:http";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { connect } from "../connect.ts";
import { startCluster, startNode } from "../start.ts";
import type { RemoteKafka, RunningCluster } from "../types.ts";

const COMPACT = { "cleanup.policy": "compact" };
let cluster: RunningCluster;

beforeAll(async () => {
  cluster = await startCluster({ memory: true, httpControls: true, security: "SASL_SSL" });
});
afterAll(() => cluster.close());

const priced = (...items: string[]) => items.map((value) => ({ key: value[0]!, value }));

describe.each(["local", "remote"])("%s controls", (kind) => {
  let kafka: RunningCluster | RemoteKafka;
  const valuesOf = async (topic: string) => (await kafka.records(topic)).map(({ value }) => value);

  beforeAll(async () => {
    kafka = kind === "local" ? cluster : await connect(cluster.controlUrl!);
  });

  test("records are plain objects that keep binary data and repeated headers", async () => {
    const topic = `${kind}-binary`;
    const bytes = Uint8Array.of(0xff, 0);
    const headers = { hop: ["a", bytes, "b"], none: null };
    await kafka.createTopic({ name: topic, records: [{ key: "k", value: "v", headers, timestamp: new Date(5) }] });
    await kafka.produce(topic, [{ key: bytes, value: bytes }]);
    const [first, second] = await kafka.records(topic);
    const shown = { partition: 0, offset: 0, timestamp: 5, key: "k", value: "v", headers: { hop: "b", none: null } };
    expect(first).toStrictEqual(shown);
    expect(first!.headerList.map(({ key }) => key)).toEqual(["hop", "hop", "hop", "none"]);
    expect(first!.headerList[0]).toStrictEqual({ key: "hop", value: "a" });
    for (const raw of [first!.headerList[1]!.valueBytes, second!.keyBytes, second!.valueBytes])
      expect([...raw!]).toEqual([0xff, 0]);
  });

  test("untilRecords waits for the topic and its records, and reports what it found", async () => {
    const topic = `${kind}-awaited`;
    await expect(kafka.untilRecords(topic, 1, { timeoutMs: 0 })).rejects.toThrow("the topic does not exist");
    const awaited = kafka.untilRecords(topic, 2, { timeoutMs: 20_000 });
    await kafka.createTopic({ name: topic, partitions: 2, records: ["1", "2"] });
    expect(await awaited).toMatchObject([{ value: "1" }, { value: "2" }]);
    await expect(kafka.untilRecords(topic, 3, { timeoutMs: 0 })).rejects.toMatchObject({
      code: "TIMED_OUT",
      message: `topic ${topic} did not reach a record count of 3 within 0 ms: it has 2`,
    });
    await expect(kafka.untilRecords(topic, 1, { timeout: 1 } as never)).rejects.toThrow("has no option 'timeout'");
  });

  test("compacts, empties and deletes a topic", async () => {
    const topic = `${kind}-prices`;
    await kafka.createTopic({ name: topic, configs: COMPACT });
    await kafka.compactTopic(topic);
    await kafka.produce(topic, priced("a1", "b1", "a2"));
    await Promise.all([kafka.compactTopic(topic), kafka.compactTopic(topic)]);
    expect(await valuesOf(topic)).toEqual(["b1", "a2"]);
    await kafka.produce(topic, [{ key: "b", value: null }]);
    await kafka.compactTopic(topic);
    expect(await valuesOf(topic)).toEqual(["a2", null]);

    await kafka.emptyTopic(topic);
    await kafka.produce(topic, priced("c1"));
    expect(await kafka.records(topic)).toMatchObject([{ offset: 4, value: "c1" }]);

    await kafka.deleteTopic(topic);
    for (const control of ["records", "deleteTopic", "emptyTopic", "compactTopic"] as const)
      await expect(kafka[control](topic)).rejects.toThrow(`there is no topic ${topic}`);
    await kafka.createTopic(topic);
    expect(await valuesOf(topic)).toEqual([]);
    await expect(kafka.compactTopic(topic)).rejects.toThrow('it needs "cleanup.policy": "compact"');
  });
});

test("a protected topic can be neither emptied nor deleted", async () => {
  await cluster.createTopic({ name: "guarded", configs: { "deletion.protection.enable": "true" } });
  await cluster.produce("guarded", [{ value: "kept" }]);
  for (const control of ["emptyTopic", "deleteTopic"] as const) {
    await expect(cluster[control]("guarded")).rejects.toThrow("--config deletion.protection.enable=false");
  }
  expect(await cluster.records("guarded")).toMatchObject([{ value: "kept" }]);
});

test("a connected worker gets the client settings, injects faults and reads the requests", async () => {
  const kafka = await connect(cluster.controlUrl!);
  expect(kafka.clientSettings).toEqual(cluster.clientSettings);
  await kafka.createTopic("faulty");
  await kafka.failNext("Produce", "TOPIC_AUTHORIZATION_FAILED", { times: Number.POSITIVE_INFINITY });
  const producer = new Kafka({ ...kafka.clientSettings.kafkajs, logLevel: logLevel.NOTHING }).producer();
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  await expect(producer.send({ topic: "faulty", messages: [{ value: "tea" }] })).rejects.toThrow("Not authorized");
  expect(await kafka.requests({ api: "Produce" })).toMatchObject([{ error: "TOPIC_AUTHORIZATION_FAILED" }]);
  await kafka.resetFaults();
  await expect(kafka.failNext("Produse", 6)).rejects.toMatchObject({ code: "INVALID_ARGUMENT" });
});

test.each([{ origin: "https://pages.example", "sec-fetch-site": "cross-site" }, { host: "pages.example" }])(
  "the control URL rejects a request with %j",
  async (headers) => {
    const status = await new Promise((resolve) => {
      const url = `${cluster.controlUrl}/test/clientSettings`;
      request(url, { method: "POST", headers }, (response) => resolve(response.resume().statusCode)).end();
    });
    expect(status).toBe(403);
  },
);

test("compactTopic rejects a topic with an open transaction", { tags: ["long"] }, async () => {
  await cluster.createTopic({ name: "open", configs: COMPACT });
  const client = new Kafka({ ...cluster.clientSettings.kafkajs, logLevel: logLevel.NOTHING });
  const producer = client.producer({ transactionalId: "open" });
  onTestFinished(() => producer.disconnect());
  await producer.connect();
  const transaction = await producer.transaction();
  await transaction.send({ topic: "open", messages: priced("a1", "a2") });
  await expect(cluster.compactTopic("open")).rejects.toThrow("partition open-0 has an open transaction");
  await transaction.commit();
  await cluster.compactTopic("open");
  expect(await cluster.records("open")).toMatchObject([{ value: "a2" }]);
});

test("compacted and emptied topics stay so after a restart and in a fork", async () => {
  const topics = ["compacted", "emptied"].map((name) => ({ name, configs: COMPACT, records: priced("a1", "a2") }));
  const kafka = await startNode({ topics, httpControls: true });
  onTestFinished(() => kafka.close());
  const remote = await connect(kafka.controlUrl!);
  await remote.compactTopic("compacted");
  await remote.emptyTopic("emptied");
  const copy = await kafka.fork();
  onTestFinished(() => copy.close());
  await kafka.stop();
  await kafka.start();
  for (const each of [remote, copy]) {
    expect(await each.records("compacted")).toMatchObject([{ offset: 1, value: "a2" }]);
    expect(await each.records("emptied")).toEqual([]);
  }
  await kafka.close();
  await expect(remote.resetFaults()).rejects.toThrow("cannot reach the controls");
  await expect(connect(kafka.bootstrapServers)).rejects.toThrow("httpControls: true");
});
