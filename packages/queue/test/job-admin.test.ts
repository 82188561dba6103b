/** @module-tag long */

/** Tests the methods that list, find and change jobs. */
import { awaitConfigs, changeConfigs } from "@chronik/client";
import { type Job, UnrecoverableError } from "@chronik/queue";
import { type RunningNode, startNode } from "@chronik/server";
import { afterAll, beforeAll, expect, it } from "vitest";
import { adminOf, FAST, manualHandler, numberedJobs, openQueue, openWorker, until } from "./fixture.ts";

let kafka: RunningNode;
let brokers: string[];
beforeAll(async () => {
  kafka = await startNode({ configs: FAST });
  brokers = kafka.brokers;
});
afterAll(() => kafka.close());

const DAY_MS = 86_400_000;

it("lists waiting and active jobs in pages, with their data", async () => {
  const queue = openQueue<number>("listed", { brokers });
  await queue.addBulk(numberedJobs(4));
  const { handler, calls } = manualHandler();
  openWorker("listed", handler, { brokers });
  await until(() => calls.length === 1);
  const first = await queue.getJobs({ state: "waiting", limit: 2 });
  const second = await queue.getJobs({ state: "waiting", limit: 2, cursor: first.cursor });
  expect([first, second]).toMatchObject([{ jobs: [{ data: 1 }, { data: 2 }] }, { jobs: [{ data: 3 }], cursor: null }]);
  expect(await queue.getJobs({ state: "active" })).toMatchObject({ jobs: [{ id: "0:0", data: 0 }] });
  expect(await queue.getJob("0:3")).toMatchObject({ state: "waiting", data: 3 });
  expect(await queue.getJob("unknown")).toBeNull();
});

it("finds, reschedules and promotes a delayed job", async () => {
  const queue = openQueue("moved", { brokers });
  const { id } = await queue.add({ to: "ada" }, { delay: DAY_MS, name: "mail", key: "k", headers: { trace: "1" } });
  const runAt = Date.now() + 2 * DAY_MS;
  expect(await queue.reschedule(id, { runAt: new Date(runAt) })).toBe(true);
  const job = { id, name: "mail", data: { to: "ada" }, key: "k", headers: { trace: "1" } };
  expect(await queue.getJob(id)).toMatchObject({ ...job, state: "delayed", runAt });
  expect(await queue.promote(id)).toBe(true);
  const { completed } = openWorker("moved", () => {}, { brokers });
  await until(() => completed.length === 1);
  expect(completed).toMatchObject([job]);
  expect([await queue.promote(id), await queue.reschedule(id, { delay: -1 })]).toEqual([false, false]);
});

it("finds, promotes and cancels a job in the group's backoff", async () => {
  const queue = openQueue("retried", { brokers });
  await queue.setup({ backoff: 60_000 });
  const { id } = await queue.add(1);
  const { failed } = openWorker("retried", () => Promise.reject(new Error("failed")), { brokers });
  await until(() => failed.length === 1);
  expect(await queue.getJob(id)).toMatchObject({ state: "delayed", attemptsMade: 1 });
  expect(await queue.promote(id)).toBe(true);
  await until(() => failed.length === 2);
  expect(failed[1]![0]).toMatchObject({ id, attemptsMade: 1, deliveryCount: 2 });
  expect([await queue.cancel(id), await queue.cancel(id)]).toEqual([true, false]);
  expect(await queue.getJobCounts()).toMatchObject({ waiting: 0, delayed: 0, dead: 0 });
});

it("tells the handler and the listener of the last attempt", async () => {
  const queue = openQueue("final", { brokers });
  await queue.setup({ attempts: 3 });
  await queue.addBulk([{ data: "group" }, { data: "own", attempts: 2 }, { data: "invalid" }]);
  const seen: string[] = [];
  const describe = ({ data, attemptsMade, attempts }: Job) => `${data} ${attemptsMade + 1}/${attempts}`;
  const handler = (job: Job): never => {
    if (job.isLastAttempt) seen.push(describe(job));
    throw job.data === "invalid" ? new UnrecoverableError("invalid") : new Error("failed");
  };
  const { failed } = openWorker("final", handler, { brokers });
  await until(() => failed.length === 6);
  expect(seen.sort()).toEqual(["group 3/3", "own 2/2"]);
  const final = failed.flatMap(([job]) => (job.isLastAttempt ? describe(job) : []));
  expect(final.sort()).toEqual(["group 3/3", "invalid 1/3", "own 2/2"]);
});

it("finds and discards dead letters", async () => {
  const queue = openQueue("dead", { brokers });
  await queue.addBulk(numberedJobs(3));
  const { failed } = openWorker("dead", () => Promise.reject(new UnrecoverableError("invalid")), { brokers });
  await until(() => failed.length === 3);
  expect(await queue.getJob("0:1")).toMatchObject({
    state: "dead",
    data: 1,
    error: "invalid",
    deadLetterId: "dead-0-1",
  });
  expect(await queue.discardDeadLetters({ id: "0:1" })).toEqual({ discarded: 1 });
  expect(await queue.getJobs({ state: "dead" })).toMatchObject({ jobs: [{ data: 0 }, { data: 2 }] });
  expect(await queue.discardDeadLetters({ all: true })).toEqual({ discarded: 2 });
});

it("pauses one group of a new queue", async () => {
  const queue = openQueue("paused", { brokers });
  await queue.pause();
  const { worker, completed } = openWorker("paused", () => {}, { brokers });
  await worker.waitUntilReady();
  await queue.add(1);
  const other = openWorker("paused", () => {}, { brokers, group: "audit" });
  await until(() => other.completed.length === 1);
  expect([await queue.isPaused(), await queue.isPaused({ group: "audit" }), completed]).toEqual([true, false, []]);
  await queue.resume();
  await until(() => completed.length === 1);
});

it("frees the deduplication id of a job that is canceled while it waits for a retry", async () => {
  const queue = openQueue("freed", { brokers });
  const options = { deduplication: { id: "sync" }, backoff: 600_000 };
  const { id } = await queue.add(1, options);
  const { failed } = openWorker("freed", () => Promise.reject(new Error("failed")), { brokers });
  await until(() => failed.length === 1);
  expect(await queue.cancel(id)).toBe(true);
  expect(await queue.add(2, options)).toMatchObject({ deduplicated: false });
});

it.for([
  ["add", 0],
  ["add", DAY_MS],
  ["concurrent adds", DAY_MS],
  ["addBulk", DAY_MS],
] as const)("replaces a job that waits for a retry, by %s with the ttl %i", async ([call, ttl]) => {
  const queue = openQueue<number>(`replaced-${call.length}-${ttl}`, { brokers });
  const deduplication = { id: "doc", ttl, extend: true, replace: true };
  await queue.add(1, { deduplication, backoff: DAY_MS });
  const { failed } = openWorker(queue.topic, () => Promise.reject(new Error("failed")), { brokers });
  await until(() => failed.length === 1);
  const options = { deduplication, delay: DAY_MS };
  const all = call === "add" ? [3] : [2, 3];
  const added = await (call === "addBulk"
    ? queue.addBulk(all.map((data) => ({ data, ...options })))
    : Promise.all(all.map((data) => queue.add(data, options))));
  expect(added.at(-1)).toMatchObject({ deduplicated: false });
  expect((await queue.getJobs({ state: "delayed" })).jobs).toMatchObject([{ id: added.at(-1)!.id, data: 3 }]);
});

it("finds an active job by its deduplicated id, and does not replace it", async () => {
  const queue = openQueue("running", { brokers });
  const options = { deduplication: { id: "doc", replace: true } };
  const { id } = await queue.add(1, options);
  const { handler, calls } = manualHandler();
  openWorker("running", handler, { brokers });
  await until(() => calls.length === 1);
  expect(await queue.add(2, options)).toMatchObject({ id, deduplicated: true });
  expect(await queue.getJob(id)).toMatchObject({ state: "active", data: 1 });
});

it("frees the id of a job whose dead letter is discarded, and sends back another by its job's id", async () => {
  const queue = openQueue("throttled", { brokers });
  const options = { deduplication: { id: "a", ttl: DAY_MS } };
  const [first, second] = await queue.addBulk([{ data: 1, ...options }, { data: 2 }]);
  const { worker, failed } = openWorker("throttled", () => Promise.reject(new UnrecoverableError("no")), { brokers });
  await until(() => failed.length === 2);
  await worker.close();
  expect(await queue.add(3, options)).toMatchObject({ deduplicated: true });
  await queue.discardDeadLetters({ id: first!.id });
  expect(await queue.add(3, options)).toMatchObject({ deduplicated: false });
  expect(await queue.redrive({ id: second!.id })).toEqual({ sent: 1, skipped: 0 });
  expect(await queue.getJob(second!.id)).toMatchObject({ state: "waiting", data: 2 });
});

it("finds nothing in a queue that does not exist yet", async () => {
  const queue = openQueue("unused", { brokers });
  const states = ["waiting", "active", "delayed", "dead"] as const;
  const pages = await Promise.all(states.map((state) => queue.getJobs({ state })));
  expect(pages).toEqual(states.map(() => ({ jobs: [], cursor: null })));
  const calls = [queue.getJob("0:0"), queue.isPaused(), queue.promote("a"), queue.reschedule("a", { delay: 1 })];
  expect(await Promise.all(calls)).toEqual([null, false, false, false]);
  await expect(queue.getJobCounts()).rejects.toThrow("topic unused does not exist");
});

it("names null as the invalid delay of reschedule", async () => {
  await expect(openQueue("unused", { brokers }).reschedule("a", { delay: null as never })).rejects.toThrow(/is null$/);
});

it("rejects a pause of a group that is not the workers', and names theirs", async () => {
  await openWorker("grouped", () => {}, { brokers, group: "senders" }).worker.waitUntilReady();
  const queue = openQueue("grouped", { brokers });
  for (const options of [{ group: "grouped" }, { group: "typo" }]) {
    await expect(queue.pause(options)).rejects.toThrow(/its groups: senders$/);
    await expect(queue.resume(options)).rejects.toThrow(/its groups: senders$/);
  }
  await queue.pause();
  const groups = [undefined, "senders", "grouped"];
  expect(await Promise.all(groups.map((group) => queue.isPaused({ group })))).toEqual([true, true, false]);
});

it("keeps the backoff of a job while the schedule topic is full", async () => {
  const queue = openQueue("full", { brokers });
  await queue.add("filler", { delay: DAY_MS });
  const limit = [
    { type: "topic", name: "full.scheduled" },
    [{ name: "chronik.schedule.max.jobs", value: "1" }],
  ] as const;
  await changeConfigs(adminOf(kafka), ...limit);
  await awaitConfigs(adminOf(kafka), ...limit);
  await queue.add(1, { attempts: 2, backoff: 1500 });
  const runs: number[] = [];
  const handler = () => {
    if (runs.push(performance.now()) === 1) throw new Error("failed");
  };
  const { errors } = openWorker("full", handler, { brokers });
  await until(() => runs.length === 2);
  expect(errors[0]).toMatchObject({ code: "POLICY_VIOLATION" });
  expect(runs[1]! - runs[0]!).toBeGreaterThanOrEqual(1400);
});

it("manages the retry of an occurrence of a schedule with the longest id", async () => {
  const queue = openQueue("longest", { brokers });
  const scheduleId = "s".repeat(256);
  await queue.upsertSchedule(scheduleId, { every: 200 }, 1, { attempts: 3, backoff: DAY_MS });
  const { failed } = openWorker("longest", () => Promise.reject(new Error("failed")), { brokers });
  await until(() => failed.length > 0);
  await queue.removeSchedule(scheduleId);
  const { id } = failed[0]![0];
  expect(await queue.getJob(id)).toMatchObject({ id, state: "delayed" });
  expect(await queue.promote(id)).toBe(true);
  await until(() => failed.filter(([job]) => job.id === id).length === 2);
  expect([await queue.cancel(id), await queue.cancel(id), await queue.promote(id)]).toEqual([true, false, false]);
  expect(await queue.getJob(`t${id.slice(1)}`)).toBeNull();
});

it("finds a job while it moves from the schedule topic to the queue", async () => {
  const queue = openQueue("moving", { brokers });
  for (let index = 0; index < 20; index++) {
    const { id } = await queue.add(index, { jobId: `job-${index}` });
    expect(await queue.getJob(id)).toMatchObject({ data: index });
  }
});

it("uses the only group of the topic if the queue names none", async () => {
  const handler = ({ data }: Job): void => {
    if (data !== "ok") throw data === "bad" ? new UnrecoverableError("bad") : new Error("failed");
  };
  const { worker, completed, failed } = openWorker("unnamed", handler, { brokers, group: "only" });
  await worker.waitUntilReady();
  const queue = openQueue("unnamed", { brokers, defaultJobOptions: { attempts: 2, backoff: DAY_MS } });
  const debounced = { deduplication: { id: "k", ttl: DAY_MS, replace: true } };
  await queue.addBulk(["ok", "bad", "retry"].map((data) => ({ data, jobId: data })));
  await queue.add("v1", debounced);
  await until(() => completed.length === 1 && failed.length === 3);
  await expect
    .poll(() => queue.getJobCounts(), { timeout: 60_000 })
    .toEqual({ waiting: 0, active: 0, delayed: 2, dead: 1 });
  const jobs = await Promise.all(["ok", "bad", "retry"].map((id) => queue.getJob(id)));
  expect(jobs).toMatchObject([null, { state: "dead" }, { state: "delayed" }]);
  expect([await queue.reschedule("retry", { delay: DAY_MS }), await queue.cancel("retry")]).toEqual([true, true]);
  expect(await queue.add("ok", debounced)).toMatchObject({ deduplicated: false });
  expect(await queue.getDeadLetters()).toMatchObject([{ jobId: "bad" }]);
  expect(await queue.discardDeadLetters({ all: true })).toEqual({ discarded: 1 });
});

it("names the groups of the topic if the queue names none of several", async () => {
  for (const group of ["one", "two"]) await openQueue("several", { brokers, group }).add(1);
  const queue = openQueue("several", { brokers });
  const problem = "topic several has several share groups; choose one with the option group: one, two";
  await expect(queue.getJob("a")).rejects.toThrow(problem);
  await expect(queue.getJobs({ state: "delayed" })).rejects.toThrow(problem);
  await expect(queue.promote("a")).rejects.toThrow(problem);
  await expect(queue.discardDeadLetters({ all: true })).rejects.toThrow(problem);
  await expect(queue.pause()).rejects.toThrow(problem);
  await expect(queue.getJobCounts()).rejects.toThrow(problem);
  await expect(queue.getDeadLetters()).rejects.toThrow(problem);
  await expect(queue.redrive()).rejects.toThrow(problem);
  expect(await queue.cancel("a")).toBe(false);
  expect(await queue.getJob("0:0", { group: "two" })).toMatchObject({ state: "waiting" });
  await queue.add(2, { jobId: "a", backoff: DAY_MS });
  const { failed } = openWorker("several", ({ data }) => data === 2 && Promise.reject(data), { brokers, group: "one" });
  await until(() => failed.length === 1);
  await expect(queue.cancel("a")).rejects.toThrow(problem);
  expect(await queue.cancel("a", { group: "one" })).toBe(true);
});

it("resumes the default group that was paused before it read the topic", async () => {
  await openQueue("early", { brokers }).pause();
  await openQueue("early", { brokers, group: "late" }).add(1);
  const queue = openQueue("early", { brokers });
  await queue.resume();
  expect(await queue.isPaused({ group: "early" })).toBe(false);
});
