import { Cluster, drainQueue, findJob, jobIdRelease, listJobs, RecordSender, removeJob } from "@chronik/client";
import { UNTIL_FINISHED_MS } from "@chronik/kafka-protocol/internal";
import { Kafka, logLevel } from "kafkajs";
import { expect, onTestFinished, test, vi } from "vitest";
import { ShareMember } from "../share-member.ts";
import {
  addLetters,
  allowOnly,
  enableScheduling,
  JOBS,
  openQueueNode,
  recordOf,
  retryHeaders,
  valuesByPage,
  WITH_ACLS,
} from "./queue-node.ts";

async function openWithJobs(values: string, configs = {}) {
  const node = await openQueueNode(configs);
  const sender = new RecordSender(node.client, "jobs", "none");
  await Promise.all([...values].map((value) => sender.send(recordOf({ value }))));
  const schedule = await enableScheduling(node.client);
  const waiting = async (group = "jobs") =>
    (await valuesByPage(node.client, { state: "waiting" }, { topic: "jobs", group })).flat().join("");
  /** Returns whether the job was added. */
  const addWithId = async (value: string, jobId: string, dedupMs = 300_000) => {
    const headers = { "chronik-job-id": jobId, "chronik-dedup-ms": `${dedupMs}`, "chronik-report-ignored": "true" };
    const position = await schedule({ value, headers: { ...headers, "chronik-delay-ms": "0" } });
    return !(position as { isIgnored: boolean }).isIgnored;
  };
  return { ...node, sender, schedule, waiting, addWithId };
}

test("removes a waiting job of one group before any worker has started, and never delivers it", async () => {
  const { client, waiting } = await openWithJobs("abcd");
  expect(await removeJob(client, JOBS, "0:2")).toBe(true);
  for (const id of ["0:2", "0:4", "5:0", "unknown"]) expect(await removeJob(client, JOBS, id)).toBe(false);
  expect([await waiting(), await waiting("audit")]).toEqual(["abd", "abcd"]);
  const member = await ShareMember.join(client, "jobs", "jobs");
  await member.acquire(3);
  expect(await valuesByPage(client, { state: "active" })).toEqual([["a", "b", "d"]]);
});

test("lists and removes the jobs that wait behind an open transaction", { tags: ["long"] }, async () => {
  const { client, kafka, sender, waiting } = await openWithJobs("a");
  const other = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING });
  const producer = other.producer({ transactionalId: "other", idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  const transaction = await producer.transaction();
  await transaction.send({ topic: "jobs", messages: [{ value: "T" }] });
  for (const value of "bc") await sender.send(recordOf({ value }));
  expect(await waiting()).toBe("aTbc");
  expect(await findJob(client, JOBS, "0:2")).toMatchObject({ state: "waiting" });
  expect(await removeJob(client, JOBS, "0:2")).toBe(true);
  expect(await waiting()).toBe("aTc");
  expect(await drainQueue(client, JOBS)).toEqual({ removed: 3 });
  await sender.send(recordOf({ value: "d" }));
  await transaction.abort();
  await (await ShareMember.join(client, "jobs", "jobs")).acquire(1);
  expect([await valuesByPage(client, { state: "active" }), await waiting()]).toEqual([[["d"]], ""]);
});

test("does not remove an active job, but one that was released", async () => {
  const { client, waiting } = await openWithJobs("ab");
  const member = await ShareMember.join(client, "jobs", "jobs");
  await member.acquire(2);
  expect(await removeJob(client, JOBS, "0:0")).toBe(false);
  await member.acknowledge(0, "accept");
  await member.acknowledge(1, "release");
  expect([await removeJob(client, JOBS, "0:0"), await removeJob(client, JOBS, "0:1")]).toEqual([false, true]);
  expect(await waiting()).toBe("");
});

test("waits for the lock of a worker that has lost its connection", async () => {
  const { client, kafka, waiting } = await openWithJobs("ab");
  const other = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  await (await ShareMember.join(other, "jobs", "jobs")).acquire(1);
  other.close();
  await vi.waitFor(async () => expect(await waiting()).toBe("ab"), 30_000);
  expect(await removeJob(client, JOBS, "0:1")).toBe(true);
  await expect(removeJob(client, JOBS, "0:0", { timeoutMs: 300 })).rejects.toThrow("did not complete");
  expect(await waiting()).toBe("a");
  await kafka.advanceTime(30_000);
  expect(await removeJob(client, JOBS, "0:0")).toBe(true);
});

test("removes a job by its jobId right after it was added, and frees the id", async () => {
  const { client, waiting, addWithId } = await openWithJobs("a");
  for (const dedupMs of [300_000, UNTIL_FINISHED_MS]) {
    for (let round = 0; round < 10; round++) {
      expect(await addWithId("x", "mail", dedupMs)).toBe(true);
      if (round % 2 === 0) await vi.waitFor(async () => expect(await waiting()).toBe("ax"), 30_000);
      expect(await removeJob(client, JOBS, "mail")).toBe(true);
    }
  }
  expect(await waiting()).toBe("a");
});

test("removes a job together with its retries, wherever they wait", async () => {
  const { client, sender, schedule, waiting } = await openWithJobs("ab");
  await sender.send(recordOf({ value: "a", headers: retryHeaders("0:0") }));
  await schedule({ value: "a", headers: retryHeaders("0:0") });
  expect(await removeJob(client, JOBS, "0:0")).toBe(true);
  expect([await waiting(), await findJob(client, JOBS, "0:0")]).toEqual(["b", null]);
});

test("drains the waiting jobs, and the delayed ones only if asked", async () => {
  const { client, schedule, waiting, addWithId } = await openWithJobs("abcd");
  await schedule({ value: "later", headers: { "chronik-job-id": "later" } });
  await (await ShareMember.join(client, "jobs", "jobs")).acquire(1);
  await removeJob(client, JOBS, "0:2");
  await addWithId("x", "mail", UNTIL_FINISHED_MS);
  expect(await drainQueue(client, JOBS)).toEqual({ removed: 3 });
  expect([await waiting(), await valuesByPage(client, { state: "active" })]).toEqual(["", [["a"]]]);
  expect(await addWithId("x", "mail")).toBe(true);
  expect(await drainQueue(client, JOBS, { includesDelayed: true })).toEqual({ removed: 2 });
  expect((await listJobs(client, JOBS, { state: "delayed" })).jobs).toEqual([]);
});

test("needs Read on the group", async () => {
  const { client, waiting } = await openWithJobs("a", WITH_ACLS);
  await allowOnly(client, "GROUP", "jobs", ["DESCRIBE"]);
  await expect(removeJob(client, JOBS, "0:0")).rejects.toThrow("may not read group jobs");
  expect(await waiting()).toBe("a");
});

test("does not remove a job whose id it may not free", async () => {
  const { client, waiting, addWithId } = await openWithJobs("a", WITH_ACLS);
  await addWithId("b", "mail", UNTIL_FINISHED_MS);
  await vi.waitFor(async () => expect(await waiting()).toBe("ab"), 30_000);
  await allowOnly(client, "TOPIC", "jobs", ["READ"]);
  const advice = "needs Write on topics jobs and jobs.scheduled";
  await expect(removeJob(client, JOBS, "mail")).rejects.toThrow(advice);
  await expect(drainQueue(client, JOBS)).rejects.toThrow(advice);
  expect([await removeJob(client, JOBS, "unknown"), await removeJob(client, JOBS, "0:0")]).toEqual([false, true]);
  expect(await waiting()).toBe("b");
});

test("concurrent searches and removals each get their own job", async () => {
  const { client, waiting, addWithId } = await openWithJobs("");
  const ids = [..."abcdefghijklmnopqrstuvwxyz"];
  for (const id of ids) await addWithId(id, id);
  await addLetters(
    client,
    ids.map((id) => ({ value: id, headers: { "chronik-original-id": `old-${id}` } })),
  );
  await vi.waitFor(async () => expect(await waiting()).toHaveLength(ids.length), 30_000);
  const find = async (id: string) => String((await findJob(client, JOBS, id))?.value);
  expect(await Promise.all(ids.map(find))).toEqual(ids);
  expect(await Promise.all(ids.map((id) => find(`old-${id}`)))).toEqual(ids);
  const removed = await Promise.all([...ids.slice(1), "b"].map((id) => removeJob(client, JOBS, id)));
  expect(removed.filter(Boolean)).toHaveLength(ids.length - 1);
  expect(await waiting()).toBe("a");
});

test("holds a jobId until the job has finished, and only its latest delivery can free it", async () => {
  const { client, kafka, schedule, waiting, addWithId } = await openWithJobs("");
  const changes = new RecordSender(client, "jobs.scheduled", "none");
  const versionAt = async (offset: number) => {
    await vi.waitFor(async () => expect(await waiting()).toHaveLength(offset + 1), 30_000);
    const { headers } = (await kafka.records("jobs"))[offset]!;
    return String(headers["chronik-id-version"]);
  };
  await addWithId("a", "mail", UNTIL_FINISHED_MS);
  const first = await versionAt(0);
  await kafka.advanceTime(3_600_000);
  expect(await addWithId("x", "mail", UNTIL_FINISHED_MS)).toBe(false);
  await schedule({
    value: "b",
    headers: { ...retryHeaders("mail"), "chronik-id-version": first, "chronik-delay-ms": "0" },
  });
  const second = await versionAt(1);
  for (const version of [first, null])
    expect((await changes.send(jobIdRelease("mail", version, 0))).isIgnored).toBe(true);
  await changes.send(jobIdRelease("mail", second, 60_000));
  expect(await addWithId("x", "mail")).toBe(false);
  await kafka.advanceTime(60_001);
  expect(await addWithId("c", "mail")).toBe(true);
});

test("does not claim to know the result after a lost response", async () => {
  const { client, kafka, waiting } = await openWithJobs("ab");
  await removeJob(client, JOBS, "0:0");
  kafka.dropNextResponse("RemoveJobs" as never);
  await expect(removeJob(client, JOBS, "0:1")).rejects.toThrow("cannot tell whether job 0:1 was removed or has run");
  expect(await waiting()).toBe("");
});
