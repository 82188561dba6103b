/** @module-tag long */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Consumer, Kafka, logLevel } from "kafkajs";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";

let cwd: string;
let chronik: ChronikProcess | undefined;
let start: () => Promise<void>;
let kafka: Kafka;
let bootstrapServer: string;
const consumers: Consumer[] = [];

beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-transactions-"));
  const base = await findBasePort();
  const ports = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  start = async () => {
    chronik = new ChronikProcess(["start", ...ports, "--data", join(cwd, "data")], { cwd });
    await chronik.prints("startup 7/7");
  };
  await start();
  bootstrapServer = `127.0.0.1:${base}`;
  kafka = new Kafka({ brokers: [bootstrapServer], logLevel: logLevel.NOTHING });
});
afterEach(async () => {
  await Promise.all(consumers.splice(0).map((consumer) => consumer.disconnect()));
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  rmSync(cwd, { recursive: true });
});

/** Starts a consumer and returns the growing list of values that it has read. */
async function consume(topic: string, { readUncommitted }: { readUncommitted: boolean }): Promise<readonly string[]> {
  const values: string[] = [];
  const consumer = kafka.consumer({ groupId: `${topic}-${readUncommitted}`, readUncommitted, maxWaitTimeInMs: 100 });
  consumers.push(consumer);
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => void values.push(String(message.value)) });
  return values;
}

async function transactionalProducer(transactionalId: string) {
  const producer = kafka.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  return producer;
}

it("read_committed consumers see only whole committed transactions, and others see everything", async () => {
  const admin = kafka.admin();
  await admin.connect();
  const topics = ["orders", "payments"].map((topic) => ({ topic, numPartitions: 2 }));
  await admin.createTopics({ topics });
  await admin.disconnect();
  const committed = await Promise.all(
    ["orders", "payments"].map((topic) => consume(topic, { readUncommitted: false })),
  );
  const all = await consume("orders", { readUncommitted: true });
  const producer = await transactionalProducer("shop");
  const send = async (name: string, end: "commit" | "abort") => {
    const transaction = await producer.transaction();
    const messages = [0, 1].map((partition) => ({ partition, value: `${name}${partition}` }));
    await transaction.send({ topic: "orders", messages });
    await transaction.send({ topic: "payments", messages });
    await eventually(`${name} to be read`, async () => all.includes(`${name}0`) && all.includes(`${name}1`));
    expect(committed.flat().filter((value) => value.startsWith(name))).toEqual([]);
    await transaction[end]();
  };
  await send("a", "commit");
  await send("b", "abort");
  await send("c", "commit");
  await producer.disconnect();
  await eventually("the committed records", async () => committed.every((values) => values.length >= 4));
  for (const values of committed) expect([...values].sort()).toEqual(["a0", "a1", "c0", "c1"]);
  expect([...all].sort()).toEqual(["a0", "a1", "b0", "b1", "c0", "c1"]);
});

it("transactional offsets apply on commit and not on abort", async () => {
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: ["in", "other"].map((topic) => ({ topic })) });
  const committed = async (topic: string) => {
    const [found] = await admin.fetchOffsets({ groupId: "copiers", topics: [topic] });
    return found!.partitions[0]!.offset;
  };
  const commitOffset = async (topic: string, offset: string, end: "commit" | "abort") => {
    // One producer per transaction, because KafkaJS fails if the previous transaction is still completing.
    const producer = await transactionalProducer(`copier of ${topic} ${offset}`);
    const transaction = await producer.transaction();
    const topics = [{ topic, partitions: [{ partition: 0, offset }] }];
    await transaction.sendOffsets({ consumerGroupId: "copiers", topics });
    await transaction[end]();
    await producer.disconnect();
  };
  expect(await committed("in")).toBe("-1");
  await commitOffset("in", "5", "commit");
  await eventually("the offset", async () => (await committed("in")) === "5");
  await commitOffset("in", "9", "abort");
  await commitOffset("other", "7", "commit");
  // Its marker follows that of the previous transaction.
  await eventually("the other offset", async () => (await committed("other")) === "7");
  expect(await committed("in")).toBe("5");
  await admin.disconnect();
});

it("a producer with the same transactional id fences the old one and aborts its open transaction", {
  tags: "long",
}, async () => {
  const values = await consume("t", { readUncommitted: false });
  const first = await transactionalProducer("single");
  const left = await first.transaction();
  await left.send({ topic: "t", messages: [{ value: "left open" }] });
  const second = await transactionalProducer("single");
  const transaction = await second.transaction();
  await transaction.send({ topic: "t", messages: [{ value: "taken over" }] });
  await transaction.commit();
  await expect(left.commit()).rejects.toThrow();
  await eventually("the second producer's record", async () => values.length > 0);
  expect(values).toEqual(["taken over"]);
  await first.disconnect();
  await second.disconnect();
});

it("`chronik consume` reports partitions with records in an open transaction", { tags: "long" }, async () => {
  const producer = await transactionalProducer("slow");
  const transaction = await producer.transaction();
  await transaction.send({ topic: "t", messages: [{ value: "undecided" }] });
  const read = async () => {
    const flags = ["--isolation-level", "read_committed", "-b", bootstrapServer];
    const reader = new ChronikProcess(["consume", "t", ...flags], { cwd });
    expect(await reader.exited()).toBe(0);
    return { stdout: reader.stdout, stderr: reader.stderr };
  };
  const note = "chronik: some records of t-0 are held back until an open transaction completes\n";
  expect(await read()).toEqual({ stdout: "", stderr: note });
  await transaction.commit();
  await eventually("the end of the transaction", async () => (await read()).stderr === "");
  expect(await read()).toEqual({ stdout: "undecided\n", stderr: "" });
  await producer.disconnect();
});

it("aborted records stay aborted if a repair truncates their marker", { tags: "long" }, async () => {
  const producer = await transactionalProducer("repaired");
  const transact = async (value: string, end: "commit" | "abort") => {
    const transaction = await producer.transaction();
    await transaction.send({ topic: "t", messages: [{ value }] });
    await transaction[end]();
  };
  // These share a producer epoch, so a coordinator that has restarted cannot tell them apart.
  await transact("first", "commit");
  await transact("aborted", "abort");
  await transact("lost", "commit");
  chronik!.signal("SIGTERM");
  expect(await chronik!.exited()).toBe(0);
  const repair = new ChronikProcess(["log", "repair", "data", "--partition", "t-0", "--to", "3", "--yes"], { cwd });
  expect([await repair.exited(), repair.stdout]).toEqual([0, expect.stringContaining("loses its abort marker")]);
  await start();
  await producer.disconnect();
  const next = await transactionalProducer("repaired");
  const transaction = await next.transaction();
  await transaction.send({ topic: "t", messages: [{ value: "next" }] });
  await transaction.commit();
  await next.disconnect();
  const values = await consume("t", { readUncommitted: false });
  await eventually("the last record", async () => values.includes("next"));
  expect(values).toEqual(["first", "next"]);
});
