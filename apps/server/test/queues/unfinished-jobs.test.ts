import { findJob, listJobs, RecordSender } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { expect, onTestFinished, test, vi } from "vitest";
import { ShareMember } from "../share-member.ts";
import { allowOnly, JOBS, type LetterInput, openQueueNode, recordOf, valuesByPage, WITH_ACLS } from "./queue-node.ts";

async function openWithJobs(jobs: readonly LetterInput[], configs = {}) {
  const node = await openQueueNode(configs);
  const sender = new RecordSender(node.client, "jobs", "none");
  await Promise.all(jobs.map((job) => sender.send(recordOf(job))));
  return node;
}

test("lists and finds waiting and active jobs, and none that has finished", async () => {
  const headers = { "chronik-job-name": "welcome", "chronik-attempts": "3", tenant: "a" };
  const { client } = await openWithJobs([
    { value: "a", key: "k", headers },
    ...[..."bcde"].map((value) => ({ value })),
  ]);
  expect(await valuesByPage(client, { state: "waiting" })).toEqual([[..."abcde"]]);
  const member = await ShareMember.join(client, "jobs", "jobs");
  await member.acquire(3);
  await member.acknowledge(1, "accept");
  await member.acknowledge(2, "release");
  expect(await valuesByPage(client, { state: "waiting", limit: 2 })).toEqual([["c", "d"], ["e"]]);
  expect(await listJobs(client, JOBS, { state: "active" })).toEqual({
    cursor: null,
    jobs: [
      {
        state: "active",
        id: "0:0",
        name: "welcome",
        key: Buffer.from("k"),
        value: Buffer.from("a"),
        headers: [{ key: "tenant", value: Buffer.from("a") }],
        time: expect.any(Number),
        attemptsMade: 0,
        ...{ dueAtMs: null, principal: null, heldReason: null, deadLetterId: null, error: null, stack: null },
      },
    ],
  });
  expect(await findJob(client, JOBS, "0:0")).toMatchObject({ state: "active" });
  expect(await findJob(client, JOBS, "0:2")).toMatchObject({ state: "waiting", attemptsMade: 1 });
  for (const id of ["0:1", "0:5", "7:0"]) expect(await findJob(client, JOBS, id)).toBeNull();
});

test("lists a retry under its job's id, and only for its own group", async () => {
  const retry = { "chronik-original-id": "0:9", "chronik-job-id": "retry:1", "chronik-attempts-made": "2" };
  const { client } = await openWithJobs([
    { value: "theirs", headers: { ...retry, "chronik-group": "audit" } },
    { value: "ours", key: "unique", headers: { ...retry, "chronik-group": "jobs", "chronik-original-key": "k" } },
    { value: "named", headers: { "chronik-job-id": "order-7" } },
    { value: "of another queue", headers: { ...retry, "chronik-group": "audit", "__dlq.errors.topic": "mail" } },
  ]);
  expect((await listJobs(client, JOBS, { state: "waiting" })).jobs).toMatchObject([
    { id: "0:9", key: Buffer.from("k"), attemptsMade: 2, headers: [] },
    { id: "order-7" },
    { id: "0:3", attemptsMade: 0 },
  ]);
  expect(await findJob(client, JOBS, "0:0")).toBeNull();
});

test("pages through all partitions, within the limits on size and time", async () => {
  const { kafka, client } = await openQueueNode();
  const records = [0, 0, 0, 2, 2].map((partition, index) => ({ partition, value: `${index}` }));
  await kafka.createTopic({ name: "wide", partitions: 4, records });
  const queue = { topic: "wide", group: "jobs" };
  expect(await valuesByPage(client, { state: "waiting", limit: 2 }, queue)).toEqual([[..."01"], [..."23"], ["4"]]);
  expect(await valuesByPage(client, { state: "waiting", limit: 5 }, queue)).toEqual([[..."01234"]]);
  expect(await valuesByPage(client, { state: "waiting", bytesMax: 1 }, queue)).toEqual([..."01234"].map((v) => [v]));

  // Each page is overdue after its first request.
  const now = nodeClock.monotonicMs.bind(nodeClock);
  let skippedMs = 0;
  const clock = vi.spyOn(nodeClock, "monotonicMs").mockImplementation(() => now() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  const request = client.request.bind(client);
  vi.spyOn(client, "request").mockImplementation((...args) => {
    if (args[1].name === "ListUnfinishedJobs") skippedMs += 2000;
    return request(...args);
  });
  const pages = await valuesByPage(client, { state: "waiting" }, queue);
  expect(pages.flat()).toEqual([..."01234"]);
  expect(pages.length).toBeGreaterThanOrEqual(4);
});

test("rejects a malformed state, limit, cursor or id, and an unknown topic", async () => {
  const { client } = await openQueueNode();
  const list = (options: object) => listJobs(client, JOBS, { state: "waiting", ...options });
  await expect(list({ state: "failed" })).rejects.toThrow("state must be one of waiting, active, delayed, dead");
  await expect(list({ limit: 0 })).rejects.toThrow("limit must be a positive integer");
  await expect(list({ bytesMax: Number.NaN })).rejects.toThrow("bytesMax must be positive");
  for (const cursor of ["", "x", "dead.0.1", "waiting.0.-1", 5]) {
    await expect(list({ cursor })).rejects.toThrow("is not the cursor of a page of waiting jobs");
  }
  for (const id of ["", "x".repeat(257), "\ud800", 7]) {
    await expect(findJob(client, JOBS, id as string)).rejects.toThrow("the id of a job must be text of 1 to 256 bytes");
  }
  for (const state of ["waiting", "delayed", "dead"] as const) {
    await expect(listJobs(client, { topic: "typo", group: "jobs" }, { state })).rejects.toThrow("typo does not exist");
  }
});

test("needs Describe on the group and Read on the topic", async () => {
  const { client } = await openWithJobs([{ value: "a" }], WITH_ACLS);
  await allowOnly(client, "GROUP", "audit", []);
  await allowOnly(client, "GROUP", "jobs", ["DESCRIBE"]);
  const list = (group: string) => valuesByPage(client, { state: "waiting" }, { topic: "jobs", group });
  await expect(list("audit")).rejects.toThrow("may not describe group audit");
  expect(await list("jobs")).toEqual([["a"]]);
  await allowOnly(client, "TOPIC", "jobs", ["DESCRIBE"]);
  await expect(list("jobs")).rejects.toThrow("may not read topic jobs");
});

test("finds a waiting job by any id, chooses among several by time, and stops when it is aborted", async () => {
  const { client } = await openWithJobs([
    ...Array.from({ length: 30 }, () => ({ value: "x".repeat(100_000) })),
    { value: "retry", headers: { "chronik-original-id": "0:99", "chronik-job-id": "retry:1" } },
    { value: "named", headers: { "chronik-job-id": "order-7" } },
  ]);
  expect(await findJob(client, JOBS, "0:99")).toMatchObject({ state: "waiting", value: Buffer.from("retry") });
  const job = (await findJob(client, JOBS, "order-7"))!;
  expect(await findJob(client, JOBS, "order-7", { timeMs: job.time })).toMatchObject({ value: Buffer.from("named") });
  expect(await findJob(client, JOBS, "order-7", { timeMs: job.time - 1 })).toBeNull();
  const stop = new AbortController();
  const finding = findJob(client, JOBS, "order-7", { states: ["waiting"], signal: stop.signal });
  stop.abort(new Error("stopped"));
  await expect(finding).rejects.toThrow("stopped");
});
