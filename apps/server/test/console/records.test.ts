/** @module-tag long */

import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, Producer } from "@chronik/client";
import type { RecordList, RecordView } from "@chronik/console/api";
import { type CompressionCodec, createPartitions, createTopics, deleteTopics } from "@chronik/kafka-protocol";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { Browser } from "./browser.ts";
import { TestConsole } from "./running-console.ts";

const WAIT = { timeout: 60_000, interval: 50 };
/** Longer than a follower's fetch timeout. */
const SILENCE_MS = 2500;

let node: TestConsole;
let browser: Browser;
let cluster: Cluster;

beforeAll(async () => {
  node = await TestConsole.start({ configs: { "message.max.bytes": "60000000" } });
  browser = node.browser();
  await browser.open();
  cluster = node.client();
});
afterAll(() => node.close());

async function createTopic(name: string, numPartitions = 1): Promise<void> {
  const topics = [{ name, numPartitions, replicationFactor: 1 }];
  const reply = await cluster.request("any", createTopics, { topics, timeoutMs: 30_000 });
  expect(reply.topics[0]!.errorCode).toBe(0);
}

/** Writes values starting at `from`, round-robin across partitions, with timestamps 1 ms apart. */
async function write(topic: string, count: number, { from = 0, codec = "none" as CompressionCodec } = {}) {
  const { partitions } = (await cluster.describe([topic])).topics[0]!;
  const producer = await Producer.open(cluster, { topic, compression: codec });
  const records = Array.from({ length: count }, (_, at) => ({
    key: Buffer.from(`key ${from + at}`),
    value: Buffer.from(`value ${from + at}`),
    headers: [],
    timestamp: 1000 + from + at,
    partition: (from + at) % partitions.length,
    line: at,
  }));
  await producer.send(records);
  await producer.flush();
}

async function list(topic: string, query = ""): Promise<RecordList> {
  const { status, body } = await browser.get(`/api/topics/${topic}/records${query}`);
  expect(status, JSON.stringify(body)).toBe(200);
  return body;
}

function valuesOf({ records }: { readonly records: readonly RecordView[] }): (number | undefined)[] {
  return records.map(({ value }) => (value === null ? undefined : Number(value.text.replace("value ", ""))));
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, at) => from + at);
}

test("lists the newest records first, and pages back to the start and forward to the end", async () => {
  await createTopic("paged", 3);
  await write("paged", 100);
  const first = await list("paged", "?limit=40");
  expect(valuesOf(first)).toEqual(range(60, 100));
  expect(first).toMatchObject({ isAtEnd: false, next: { 0: "34", 1: "33", 2: "33" }, partitionsRead: 3 });
  expect(first.ranges).toMatchObject([0, 1, 2].map((partition) => ({ partition, startOffset: "0" })));
  expect(first).not.toHaveProperty("partitionsWithNewer");
  const second = await list("paged", `?limit=40&cursor=${first.older}`);
  expect(valuesOf(second)).toEqual(range(20, 60));
  const third = await list("paged", `?limit=40&cursor=${second.older}`);
  expect(valuesOf(third)).toEqual(range(0, 20));
  expect([third.older, third.isAtEnd]).toEqual([null, true]);
  const forward = await list("paged", `?limit=50&cursor=${third.newer}`);
  expect(valuesOf(forward)).toEqual(range(20, 70));
  const rest = await list("paged", `?limit=50&cursor=${forward.newer}`);
  expect(valuesOf(rest)).toEqual(range(70, 100));
  expect(rest.isAtEnd).toBe(true);
  await write("paged", 2, { from: 100 });
  expect(valuesOf(await list("paged", `?cursor=${rest.newer}`))).toEqual([100, 101]);
});

test("marks every page above which a newer record is missing, if timestamps are out of order", async () => {
  await createTopic("unordered", 3);
  const producer = await Producer.open(cluster, { topic: "unordered", compression: "none" });
  // Partition 2 ends with old records, and partition 1 begins with the newest one.
  const times = range(0, 60).map((at) => (at === 1 ? 5000 : at % 3 === 2 && at > 50 ? at : 1000 + at));
  await producer.send(
    times.map((timestamp, line) => {
      return { key: null, value: Buffer.from(`value ${timestamp}`), headers: [], timestamp, partition: line % 3, line };
    }),
  );
  await producer.flush();
  const left = new Map(times.map((time, at) => [time, at % 3]));
  let oldest = Infinity;
  for (let cursor: string | null = ""; cursor !== null;) {
    const page = await list("unordered", `?limit=11&cursor=${cursor}`);
    for (const time of valuesOf(page)) expect(left.delete(time!)).toBe(true);
    oldest = Math.min(oldest, ...(valuesOf(page) as number[]));
    const missing = new Set([...left].flatMap(([time, partition]) => (time > oldest ? [partition] : [])));
    expect(page.partitionsWithNewer ?? []).toEqual([...missing].sort());
    cursor = page.older;
  }
  expect(left.size).toBe(0);
});

test("seeks by offset or timestamp", async () => {
  await createTopic("places", 2);
  await write("places", 20);
  expect(valuesOf(await list("places", "?partition=1&offset=3&limit=2"))).toEqual([7, 9]);
  expect(valuesOf(await list("places", "?partition=0&limit=2"))).toEqual([16, 18]);
  expect(valuesOf(await list("places", "?timestamp=1015&limit=3"))).toEqual([15, 16, 17]);
  expect(await list("places", "?timestamp=9999")).toMatchObject({ records: [], isAtEnd: true });
  expect(await list("places", "?partition=1&offset=900")).toMatchObject({ records: [], next: { 1: "10" } });
  for (const query of ["partition=2", "offset=1&timestamp=5", "offset=x", "cursor=n.1", "cursor=n.9.5"]) {
    const { status } = await browser.get(`/api/topics/places/records?${query}`);
    expect([query, [400, 404].includes(status)]).toEqual([query, true]);
  }
});

test("searches keys, values and headers, and reports how many records it scanned", async () => {
  await createTopic("searched", 2);
  await write("searched", 3000);
  const headers = { trace: "abc-1777" };
  await browser.send("POST", "/api/topics/searched/records", { key: null, value: null, headers });
  const found = await list("searched", "?search=1777");
  expect(found.records.map(({ key }) => key?.text ?? null)).toEqual(["key 1777", null]);
  expect(found).toMatchObject({ scanned: 3001, older: null, isAtEnd: true });
  await createTopic("short");
  await write("short", 7);
  expect(await list("short", "?search=absent")).toMatchObject({ records: [], scanned: 7, isAtEnd: true });
  const few = await list("searched", "?search=value%2029&limit=5");
  expect(valuesOf(few)).toEqual(range(2995, 3000));
  expect(valuesOf(await list("searched", `?search=value%2029&limit=5&cursor=${few.older}`))).toEqual(range(2990, 2995));
  expect(valuesOf(await list("searched", "?search=value%2029&timestamp=1000&limit=2"))).toEqual([29, 290]);
});

test.each(["gzip", "snappy", "lz4", "zstd"] as const)("reads batches compressed with %s", async (codec) => {
  await createTopic(codec);
  await write(codec, 30, { codec });
  expect(valuesOf(await list(codec, "?limit=5"))).toEqual(range(25, 30));
});

/** Returns a function that begins a transaction with one record. */
async function transactionalProducer(topic: string, transactionalId: string) {
  const kafka = new Kafka({ brokers: [`127.0.0.1:${node.port}`], logLevel: logLevel.NOTHING });
  const retry = { initialRetryTime: 20, retries: 20 };
  const producer = kafka.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1, retry });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  return async (value: string) => {
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: [{ value }] });
    return transaction;
  };
}

function marksOf({ records }: { readonly records: readonly RecordView[] }): string[] {
  return records.map(({ value, transaction = "stable" }) => `${value!.text.replace("value ", "")} ${transaction}`);
}

test("marks the records in and after an open transaction, and aborted ones on request", async () => {
  await createTopic("ledger");
  const [send, sendOther] = await Promise.all([
    transactionalProducer("ledger", "one"),
    transactionalProducer("ledger", "other"),
  ]);
  await (await send("value 1")).commit();
  await (await send("value 2")).abort();
  const open = await send("value 3");
  await write("ledger", 1, { from: 4 });
  await (await sendOther("value 5")).abort();
  await (await sendOther("value 6")).commit();
  const all = ["1 stable", "2 aborted", "3 open", "4 blocked", "5 aborted", "6 blocked"];
  const marks = async (query = "") => marksOf(await list("ledger", query));
  // The producer gets the EndTxn response before the partition has the marker.
  await vi.waitFor(async () => expect(await marks("?aborted=true")).toEqual(all), WAIT);
  for (const query of ["", "?offset=0", "?timestamp=0"]) {
    expect(await marks(query)).toEqual(["1 stable", "3 open", "4 blocked", "6 blocked"]);
  }
  expect(await marks("?search=VALUE%205&aborted=true")).toEqual(["5 aborted"]);
  expect(await marks("?key=KEY%204")).toEqual(["4 blocked"]);
  const paged: string[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const page = await list("ledger", `?aborted=true&limit=1&cursor=${cursor}`);
    paged.unshift(...marksOf(page));
    cursor = page.older;
  }
  expect(paged).toEqual(all);

  expect(await browser.get("/api/topics/ledger/records/0/2/value")).toMatchObject({ status: 404 });
  const download = await browser.fetch("/api/topics/ledger/records/0/2/value?aborted=true");
  expect(download.headers.get("content-disposition")).toContain("ledger-0-2-value-aborted.txt");
  expect(await download.text()).toBe("value 2");

  await open.commit();
  await vi.waitFor(async () => expect(await marks()).toEqual(["1 stable", "3 stable", "4 stable", "6 stable"]), WAIT);
});

test("follows and downloads after an open transaction, and finds distant markers", { tags: ["long"] }, async () => {
  await createTopic("distant");
  const begin = async (value: string) => (await transactionalProducer("distant", value))(`value ${value}`);
  const [, near, far] = [await begin("1"), await begin("2"), await begin("3")];
  const closed = new AbortController();
  const events = follow("/api/topics/distant/follow?cursor=n.0.0", closed.signal);
  expect((await events.next()).value).toMatchObject({ data: { offset: "0", transaction: "open" } });
  closed.abort();

  const producer = await Producer.open(cluster, { topic: "distant", compression: "none" });
  const fill = async (megabytes: number) => {
    for (let line = 0; line < megabytes; line++) {
      await producer.send([
        { key: null, value: Buffer.alloc(1_000_000), headers: [], timestamp: 1, partition: 0, line },
      ]);
      await producer.flush();
    }
  };
  const marks = async () => marksOf(await list("distant", "?offset=0&limit=3&aborted=true"));
  await fill(3);
  await near.abort();
  await vi.waitFor(async () => expect(await marks()).toEqual(["1 open", "2 aborted", "3 open"]), WAIT);
  await fill(10);
  await far.abort();
  await vi.waitFor(async () => expect(await marks()).toEqual(["1 open", "2 aborted", "3 unknown"]), WAIT);
  const download = await browser.fetch("/api/topics/distant/records/0/0/value");
  expect(download.headers.get("content-disposition")).toContain("distant-0-0-value-open.txt");
  expect(await download.text()).toBe("value 1");
});

test("lists a prefix of a large value, and downloads all of it", async () => {
  await createTopic("large");
  const text = JSON.stringify({ description: "ü".repeat(6_000_000) });
  const bytes = Buffer.from(text);
  const producer = await Producer.open(cluster, { topic: "large", compression: "none" });
  const record = { key: Buffer.from([0, 255]), value: bytes, headers: [], timestamp: 1, partition: 0, line: 1 };
  await producer.send([record]);
  await producer.flush();
  const [shown] = (await list("large")).records;
  expect(shown!.key).toEqual({ sizeBytes: 2, encoding: "base64", text: "AP8=" });
  expect(shown!.value!.sizeBytes).toBe(bytes.length);
  expect(Buffer.byteLength(shown!.value!.text)).toBeLessThanOrEqual(4096);
  expect(text.startsWith(shown!.value!.text)).toBe(true);
  const response = await browser.fetch("/api/topics/large/records/0/0/value");
  expect(response.headers.get("content-disposition")).toBe('attachment; filename="large-0-0-value.txt"');
  expect(Buffer.from(await response.arrayBuffer()).equals(bytes)).toBe(true);
  expect(Buffer.from(await (await browser.fetch("/api/topics/large/records/0/0/key")).arrayBuffer())).toHaveLength(2);
});

/** Yields server-sent events until the test's signal aborts. */
async function* follow(path: string, signal: AbortSignal): AsyncGenerator<{ event: string; data: unknown }> {
  const response = await browser.fetch(path, { signal });
  expect(response.headers.get("content-type")).toBe("text/event-stream; charset=utf-8");
  let text = "";
  for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    const parts = text.split("\n\n");
    text = parts.pop()!;
    for (const part of parts) {
      const data = /^data: (.*)$/m.exec(part)?.[1];
      if (data !== undefined) yield { event: /^event: (.*)$/m.exec(part)?.[1] ?? "message", data: JSON.parse(data) };
    }
  }
}

test("streams new records to a follower and reports topic deletion", async () => {
  await createTopic("followed", 2);
  await write("followed", 2);
  const { newer } = await list("followed");
  // Between the list and the first event.
  await write("followed", 2, { from: 2 });
  const closed = new AbortController();
  const events = follow(`/api/topics/followed/follow?cursor=${newer}`, closed.signal);
  const next = async () => (await events.next()).value!;
  const first = [await next(), await next()].map(({ data }) => (data as RecordView).value!.text);
  expect(first).toEqual(["value 2", "value 3"]);
  await write("followed", 1, { from: 4 });
  expect(await next()).toMatchObject({ event: "message", data: { partition: 0, value: { text: "value 4" } } });
  await cluster.request("any", deleteTopics, { topicNames: ["followed"], timeoutMs: 30_000 }, { versionMax: 5 });
  expect(await next()).toEqual({ event: "end", data: { error: "topic followed was deleted." } });
  expect((await events.next()).done).toBe(true);
  expect(await browser.get("/api/topics/followed/follow")).toMatchObject({ status: 404 });
});

test("ends the stream of a whole topic when a partition is added, but not that of one partition", {
  tags: "long",
}, async () => {
  await createTopic("grown", 2);
  const closed = new AbortController();
  const [whole, one] = ["n.0.0.1.0", "n.0.0"].map((cursor) =>
    follow(`/api/topics/grown/follow?cursor=${cursor}`, closed.signal).next(),
  );
  const topics = [{ name: "grown", count: 3, assignments: null }];
  await cluster.request("any", createPartitions, { topics, timeoutMs: 30_000 });
  const error = "partition 2 of grown is now available too; follow the topic again.";
  expect((await whole!).value).toEqual({ event: "end", data: { error } });
  await write("grown", 1);
  expect((await one!).value).toMatchObject({ event: "message" });
  const incomplete = follow("/api/topics/grown/follow?cursor=n.1.0&all=1", closed.signal);
  const events = [];
  for await (const { event } of incomplete) events.push(event);
  expect(events.at(-1)).toBe("end");
  closed.abort();
});

test("stops fetching when the viewer disconnects", { tags: "long" }, async () => {
  await createTopic("left");
  const closed = new AbortController();
  // Without a cursor, the stream would miss the record if the write overtook the request.
  const events = follow("/api/topics/left/follow?cursor=n.0.0", closed.signal);
  const first = events.next();
  await write("left", 1);
  expect((await first).value).toMatchObject({ event: "message" });
  closed.abort();
  await expect(events.next()).rejects.toThrow();
  await vi.waitFor(async () => {
    const before = node.stats.fetchRequests;
    await sleep(SILENCE_MS);
    expect(node.stats.fetchRequests).toBe(before);
  }, WAIT);
});

test("starts at the requested time although an earlier commit marker is newer", async () => {
  await createTopic("backfilled");
  await (await (await transactionalProducer("backfilled", "backfill"))("value 99")).commit();
  const { records } = await list("backfilled");
  const timestamp = records[0]!.timestampMs! + 1;
  await vi.waitFor(async () => expect((await list("backfilled")).next).toEqual({ 0: "2" }), WAIT);
  await write("backfilled", 2);
  await write("backfilled", 1, { from: timestamp });
  await write("backfilled", 1, { from: 5 });
  const page = await list("backfilled", `?timestamp=${timestamp}`);
  expect(valuesOf(page)).toEqual([timestamp, 5]);
  expect(valuesOf(await list("backfilled", `?cursor=${page.older}`))).toEqual([99, 0, 1]);
  expect(valuesOf(await list("backfilled", `?cursor=n.0.3t${timestamp}.0`))).toEqual([timestamp, 5]);
});

test("rejects reads with the id of another topic", async () => {
  await Promise.all([createTopic("former"), createTopic("current")]);
  await write("current", 1);
  const [former, current] = await Promise.all([list("former"), list("current")]);
  for (const path of ["records", "follow", "records/0/0/value", "records/0/0/value/decoded"]) {
    expect((await browser.get(`/api/topics/current/${path}?topicId=${former.topicId}`)).status, path).toBe(410);
  }
  expect((await browser.get(`/api/topics/current/records/0/0/value?topicId=${current.topicId}`)).body).toBe("value 0");
});

test("rejects a record with a lone surrogate", async () => {
  await createTopic("unicode");
  const statusOf = async (record: object) =>
    (await browser.send("POST", "/api/topics/unicode/records", { key: null, value: "😀", ...record })).status;
  const lone = "\ud800";
  for (const record of [{ key: lone }, { value: lone }, { headers: { a: lone } }, { headers: { [lone]: "" } }]) {
    expect(await statusOf(record)).toBe(400);
  }
  expect(await statusOf({})).toBeLessThan(300);
});

test("names the limit if an offset is too large", async () => {
  await createTopic("bounded");
  for (const path of ["?offset=9223372036854775807", "/0/9223372036854775807/value", "/0/9007199254740992/value"]) {
    expect(await browser.get(`/api/topics/bounded/records${path}`)).toMatchObject({
      status: 400,
      body: { error: expect.stringContaining("offset must be at most 9007199254740991") },
    });
  }
});
