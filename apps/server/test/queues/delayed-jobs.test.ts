import { ClientError, type Cluster, cancelJob, cancelRetries, findJob, listJobs, rescheduleJob } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { listDelayedJobs, listUnfinishedJobs } from "@chronik/kafka-protocol/internal";
import { expect, test, vi } from "vitest";
import {
  addLetters,
  allowOnly,
  DAY_MS,
  enableScheduling,
  JOBS,
  openQueueNode,
  retryHeaders,
  valuesByPage,
  WITH_ACLS,
} from "./queue-node.ts";

const AUDIT = { topic: "jobs", group: "audit" };
const POLL = { timeout: 60_000 };

async function open(configs = {}) {
  const { client } = await openQueueNode(configs);
  const delay = await enableScheduling(client);
  const delayNamed = (id: string, value = id) => delay({ value, headers: { "chronik-job-id": id } });
  return { client, delay, delayNamed };
}

async function delayedValues(client: Cluster, queue: typeof AUDIT = JOBS): Promise<string[]> {
  return (await valuesByPage(client, { state: "delayed" }, queue)).flat();
}

/** Runs `change` once, between the lookup of a job and the write that follows. */
function afterLookup(client: Cluster, change: () => Promise<unknown>): void {
  const request = client.request.bind(client);
  const spy = vi.spyOn(client, "request").mockImplementation(async (...args) => {
    const response = await request(...args);
    if (args[1] !== listDelayedJobs || (response as { errorCode: number }).errorCode !== 0) return response;
    spy.mockRestore();
    await change();
    return response;
  });
}

test("lists delayed jobs by due time, without schedules and the retries of other groups", async () => {
  const { client, delay } = await open();
  const inDays = (days: number) => ({ "chronik-delay-ms": `${days * DAY_MS}` });
  await delay({
    value: "c",
    key: "k",
    headers: { ...inDays(3), "chronik-job-id": "c", "chronik-job-name": "n", t: "1" },
  });
  await delay({ value: "a", headers: { ...inDays(1), ...retryHeaders("0:4") } });
  await delay({ value: "theirs", headers: { ...inDays(2), ...retryHeaders("0:4", "audit") } });
  await delay({ value: "b", headers: { ...inDays(2), "chronik-job-id": "b" } });
  await delay({ value: "schedule", headers: { "chronik-schedule-id": "s", "chronik-every-ms": `${DAY_MS}` } });
  expect(await valuesByPage(client, { state: "delayed", limit: 2 })).toEqual([["a", "b"], ["c"]]);
  expect(await valuesByPage(client, { state: "delayed", bytesMax: 1 })).toEqual([["a"], ["b"], ["c"]]);
  expect(await findJob(client, JOBS, "0:4")).toMatchObject({ id: "0:4", value: Buffer.from("a"), attemptsMade: 2 });
  const job = (await findJob(client, JOBS, "c"))!;
  expect(job).toMatchObject({ state: "delayed", name: "n", key: Buffer.from("k"), heldReason: null });
  expect(job).toMatchObject({ principal: "User:ANONYMOUS", headers: [{ key: "t", value: Buffer.from("1") }] });
  expect(Math.round((job.dueAtMs! - job.time) / DAY_MS)).toBe(3);
  expect(await findJob(client, JOBS, "unknown")).toBeNull();
});

test("fills a page from several responses, and takes two requests for a page or a lookup", async () => {
  const { client, delayNamed } = await open();
  const ids = Array.from({ length: 2500 }, (_, index) => `job-${index}`);
  await Promise.all(ids.map((id) => delayNamed(id)));
  const pages = await valuesByPage(client, { state: "delayed", limit: 1200 });
  expect(pages.map(({ length }) => length)).toEqual([1200, 1200, 100]);
  expect(pages.flat()).toEqual(ids);
  const request = vi.spyOn(client, "request");
  await listJobs(client, JOBS, { state: "delayed" });
  await findJob(client, JOBS, "job-2000");
  expect(request).toHaveBeenCalledTimes(4);
});

test("reschedules a job and a retry, and runs them with their ids and data", async () => {
  const { client, delay } = await open();
  await delay({ value: "a", key: "k", headers: { "chronik-job-id": "a", "chronik-job-name": "n", t: "1" } });
  await delay({ value: "ours", headers: retryHeaders("b") });
  await delay({ value: "theirs", headers: retryHeaders("b", "audit") });
  const atMs = Date.now() + 9 * DAY_MS;
  expect(await rescheduleJob(client, JOBS, "a", { atMs })).toBe(true);
  expect(await findJob(client, JOBS, "a")).toMatchObject({ dueAtMs: atMs });
  for (const id of ["a", "b"]) expect(await rescheduleJob(client, JOBS, id, { delayMs: 0 })).toBe(true);
  await expect
    .poll(async () => (await listJobs(client, JOBS, { state: "waiting" })).jobs, POLL)
    .toMatchObject([
      { id: "a", name: "n", key: Buffer.from("k"), value: Buffer.from("a"), headers: [{ key: "t" }] },
      { id: "b", value: Buffer.from("ours"), attemptsMade: 2 },
    ]);
  await expect.poll(() => delayedValues(client, AUDIT), POLL).toEqual(["theirs"]);
  expect(await rescheduleJob(client, JOBS, "a", { delayMs: 0 })).toBe(false);
  for (const due of [{}, { delayMs: 1, atMs }, { delayMs: -1 }, { delayMs: 0.5 }, { atMs: Number.NaN }, { atMs: 5 }]) {
    await expect(rescheduleJob(client, AUDIT, "b", due as never)).rejects.toThrow(/must be|either delayMs or atMs/);
  }
});

test("rescheduling neither revives a job that is canceled meanwhile, nor restores replaced data", async () => {
  const { client, delayNamed } = await open();
  await delayNamed("a", "old");
  afterLookup(client, () => delayNamed("a", "new"));
  const atMs = Date.now() + 9 * DAY_MS;
  expect(await rescheduleJob(client, JOBS, "a", { atMs })).toBe(true);
  expect(await findJob(client, JOBS, "a")).toMatchObject({ value: Buffer.from("new"), dueAtMs: atMs });
  afterLookup(client, () => cancelJob(client, JOBS, "a"));
  expect(await rescheduleJob(client, JOBS, "a", { atMs })).toBe(false);
  expect(await delayedValues(client)).toEqual([]);
});

test("a rescheduled job keeps its deduplication id, and canceling it frees that id", async () => {
  const { client, delay } = await open();
  const add = (value: string) => delay({ value, headers: { "chronik-dedup-id": "sync", "chronik-dedup-ms": "0" } });
  await add("first");
  const { id } = (await listJobs(client, JOBS, { state: "delayed" })).jobs[0]!;
  expect(await rescheduleJob(client, JOBS, id, { delayMs: 2 * DAY_MS })).toBe(true);
  await add("duplicate");
  expect((await listJobs(client, JOBS, { state: "delayed" })).jobs).toMatchObject([{ id, headers: [] }]);
  expect(await cancelJob(client, JOBS, id)).toBe(true);
  await add("second");
  expect(await delayedValues(client)).toEqual(["second"]);
});

test("the id of a promoted job stays taken for as long as its producer asked", async () => {
  const { client, delay } = await open();
  const add = () => delay({ value: "a", headers: { "chronik-job-id": "a", "chronik-dedup-ms": `${DAY_MS}` } });
  await add();
  await rescheduleJob(client, JOBS, "a", { delayMs: 0 });
  await expect.poll(() => delayedValues(client), POLL).toEqual([]);
  await add();
  expect(await delayedValues(client)).toEqual([]);
});

test("a job whose record is corrupt can be canceled, but not rescheduled", async () => {
  const { client, delayNamed } = await open();
  await delayNamed("a");
  const request = client.request.bind(client);
  const page = { errorCode: 0, jobs: [{ storedId: null, group: null, heldReason: "it is corrupt" }], nextDueMs: -1 };
  vi.spyOn(client, "request").mockImplementation(async (...args) =>
    args[1] === listDelayedJobs ? page : request(...args),
  );
  await expect(rescheduleJob(client, JOBS, "a", { delayMs: 0 })).rejects.toThrow("because it is corrupt");
  expect(await cancelJob(client, JOBS, "a")).toBe(true);
});

test("cancels a job and its retries, but not those of another group", async () => {
  const { client, delay, delayNamed } = await open();
  for (const id of ["a", "b"]) {
    await delayNamed(id);
    await delay({ value: `retry of ${id}`, headers: retryHeaders(id) });
  }
  await delay({ value: "theirs", headers: retryHeaders("a", "audit") });
  expect([await cancelJob(client, JOBS, "a"), await cancelJob(client, JOBS, "a")]).toEqual([true, false]);
  expect([await cancelRetries(client, JOBS, "b"), await cancelRetries(client, JOBS, "b")]).toEqual([true, false]);
  expect([await delayedValues(client), await delayedValues(client, AUDIT)]).toEqual([["b"], ["b", "theirs"]]);
});

test("a job without an id is listed and found, but cannot be changed", async () => {
  const { client, delay } = await open();
  await Promise.all(["a", "b"].map((value) => delay({ value })));
  const { jobs } = await listJobs(client, JOBS, { state: "delayed" });
  expect(await Promise.all(jobs.map(({ id }) => findJob(client, JOBS, id)))).toEqual(jobs);
  const cause = "cannot be changed, because it was scheduled without the header chronik-job-id";
  await expect(cancelJob(client, JOBS, jobs[0]!.id)).rejects.toThrow(cause);
  await expect(rescheduleJob(client, JOBS, jobs[1]!.id, { delayMs: 0 })).rejects.toThrow(cause);
});

test("a queue without a schedule topic has no delayed jobs", async () => {
  const { client } = await openQueueNode();
  expect(await delayedValues(client)).toEqual([]);
  expect(await cancelJob(client, JOBS, "a")).toBe(false);
  expect(await rescheduleJob(client, JOBS, "a", { delayMs: 0 })).toBe(false);
});

test("against a broker that cannot list jobs, finds dead jobs, cancels nothing, and explains the rest", async () => {
  const { client, delayNamed } = await open();
  await delayNamed("a");
  await addLetters(client, [{ value: "b", headers: { "chronik-job-id": "b" } }]);
  const request = client.request.bind(client);
  const unsupported = new ClientError("REFUSED", "no version", { kafkaCode: errorCodes.UNSUPPORTED_VERSION });
  vi.spyOn(client, "request").mockImplementation((...args) =>
    args[1] === listDelayedJobs || args[1] === listUnfinishedJobs ? Promise.reject(unsupported) : request(...args),
  );
  const cause = "the node is Apache Kafka, or an older Chronik";
  for (const state of ["waiting", "delayed"] as const)
    await expect(listJobs(client, JOBS, { state })).rejects.toThrow(cause);
  await expect(findJob(client, JOBS, "a")).rejects.toThrow(cause);
  await expect(rescheduleJob(client, JOBS, "a", { delayMs: 0 })).rejects.toThrow(cause);
  expect(await findJob(client, JOBS, "b")).toMatchObject({ state: "dead" });
  expect(await cancelRetries(client, JOBS, "a")).toBe(false);
  expect(await cancelJob(client, JOBS, "a")).toBe(false);
});

test("a producer may cancel a retry, but may not read or reschedule jobs", async () => {
  const { client, delay } = await open(WITH_ACLS);
  await delay({ value: "a", headers: retryHeaders("a") });
  await allowOnly(client, "TOPIC", "jobs", ["WRITE"]);
  await allowOnly(client, "TOPIC", "jobs.scheduled", ["WRITE"]);
  await expect(delayedValues(client)).rejects.toThrow("may not read topic jobs");
  await expect(findJob(client, JOBS, "a")).rejects.toThrow("may not read topic jobs");
  await expect(rescheduleJob(client, JOBS, "a", { delayMs: 0 })).rejects.toThrow("may not read topic jobs");
  expect(await cancelJob(client, JOBS, "a")).toBe(true);
});

test.each([
  ["jobs", "READ"],
  ["jobs.scheduled", "DESCRIBE"],
] as const)("a client that may not write to %s lists jobs, but changes none", async (topic, operation) => {
  const { client, delayNamed } = await open(WITH_ACLS);
  await delayNamed("a");
  await allowOnly(client, "TOPIC", topic, [operation]);
  const denial = {
    kafkaCode: errorCodes.TOPIC_AUTHORIZATION_FAILED,
    message: expect.stringContaining("and on topic jobs"),
  };
  await expect(cancelJob(client, JOBS, "a")).rejects.toMatchObject(denial);
  await expect(rescheduleJob(client, JOBS, "a", { delayMs: 0 })).rejects.toMatchObject(denial);
  expect(await delayedValues(client)).toEqual(["a"]);
});
