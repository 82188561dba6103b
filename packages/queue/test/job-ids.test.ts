/** Tests that an id names one job, stays taken until that job has finished, and yields no other job's outcome. */
import { type AclOperation, addAcls, RecordSender, removeTopics, topicExists } from "@chronik/client";
import { type Job, UnrecoverableError } from "@chronik/queue";
import type { RunningNode } from "@chronik/server";
import { expect, it } from "vitest";
import { addByHeaders, adminOf, openNode, openQueue, openWorker, until } from "./fixture.ts";

const HOUR = 3_600_000;
const AUTHORIZER = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
};

/** Leaves the clients only these operations on a topic. */
function allowOnly(kafka: RunningNode, resourceName: string, ...operations: AclOperation[]): Promise<unknown> {
  const acl = { resourceType: "TOPIC", resourceName, permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  const own = operations.map((operation) => ({ ...acl, principal: "User:ANONYMOUS", operation }));
  return addAcls(adminOf(kafka), [{ ...acl, principal: "User:other", operation: "ALL" }, ...own]);
}

it("keeps a jobId while its retry waits, and for the window after a cancellation or a discard", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  const jobs = [
    { data: 1, jobId: "retried", backoff: 10 * HOUR },
    { data: 2, jobId: "dead", attempts: 1 },
  ];
  const duplicates = async (list = jobs) => (await queue.addBulk(list)).map(({ deduplicated }) => deduplicated);
  await queue.addBulk(jobs.slice(0, 1));
  const { failed } = openWorker("jobs", () => Promise.reject(new Error("no")), { brokers: kafka.brokers });
  await until(() => failed.length === 1);
  await kafka.advanceTime(HOUR);
  expect(await duplicates()).toEqual([true, false]);
  await until(() => failed.length === 2);
  expect([await queue.cancel("retried"), await queue.discardDeadLetters({ id: "dead" })]).toEqual([
    true,
    { discarded: 1 },
  ]);
  expect(await duplicates()).toEqual([true, true]);
  await kafka.advanceTime(HOUR);
  expect(await duplicates()).toEqual([false, false]);
});

it("lets a worker that may not write to the schedule topic leave the ids to the broker", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.addBulk(["a", "b", "c"].map((jobId) => ({ data: 1, jobId })));
  await allowOnly(kafka, "jobs.scheduled", "DESCRIBE_CONFIGS");
  const { completed, errors } = openWorker("jobs", () => {}, { brokers: kafka.brokers, clientId: "reader" });
  await until(() => completed.length === 3);
  expect(errors).toEqual([]);
  expect(kafka.requests({ clientId: "reader" }).filter(({ api }) => api === "Produce").length).toBeLessThan(2);
});

it("lets a redriven job take its id again, and sends none back beside another job with its id", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue<string>("jobs", { brokers, defaultJobOptions: { keepOutcome: true } });
  const broken = openWorker("jobs", () => Promise.reject(new UnrecoverableError("no")), { brokers });
  const [old] = await queue.addBulk([
    { data: "old", jobId: "reused", removeOnFail: true },
    { data: "only", jobId: "single" },
  ]);
  await until(() => broken.failed.length === 2);
  await broken.worker.close();
  const newer = await queue.add("newer", { jobId: "reused" });
  await expect(queue.redrive()).rejects.toThrow(/another job with the id reused is .*; 1 of the dead letters had been/);
  expect(await queue.getDeadLetters()).toMatchObject([{ data: "old" }]);
  await kafka.advanceTime(HOUR);
  expect(await queue.add("duplicate", { jobId: "single" })).toMatchObject({ deduplicated: true });

  openWorker("jobs", ({ data }: Job<string>) => data, { brokers });
  expect([await queue.waitUntilFinished(newer), await queue.waitUntilFinished("single")]).toEqual(["newer", "only"]);
  expect(await queue.redrive()).toMatchObject({ sent: 1 });
  expect([await queue.waitUntilFinished(old!), await queue.waitUntilFinished(newer)]).toEqual(["old", "newer"]);
});

it.for(["waiting", "delayed"])(
  "acts on no job if a %s job of another producer has the same position",
  async (state) => {
    const kafka = await openNode();
    const queue = openQueue<string>("jobs", { brokers: kafka.brokers, group: "jobs" });
    await queue.addBulk(["salary", "rent"].map((data) => ({ data, keepOutcome: true })));
    // The job of the other producer arrives after the queue has read the backlog.
    expect(await queue.getJob("0:1")).toMatchObject({ data: "rent" });
    const [topic, fields] = state === "waiting" ? ["jobs", {}] : ["jobs.scheduled", { "delay-ms": HOUR }];
    for (const id of ["0:1", "0:99"]) await addByHeaders(kafka, topic, "order", { "job-id": id, ...fields });
    const problem = "the id 0:1 names several jobs of jobs";
    for (const method of ["remove", "getJob", "getJobState", "waitUntilFinished"] as const) {
      await expect(queue[method]("0:1")).rejects.toThrow(problem);
    }
    if (state === "delayed") await expect(queue.promote("0:1")).rejects.toThrow(problem);
    expect([await queue.remove("0:0"), await queue.remove("0:99")]).toEqual([true, true]);
    const { waiting, delayed } = await queue.getJobCounts();
    expect(waiting! + delayed!).toBe(2);
  },
);

it("does not take a job of a recreated topic for the retry that has the same position", async () => {
  const kafka = await openNode();
  const options = { brokers: kafka.brokers, group: "jobs" };
  const queue = openQueue<string>("jobs", options);
  const { id } = await queue.add("old", { backoff: HOUR });
  const { worker, failed } = openWorker("jobs", () => Promise.reject(new Error("no")), options);
  await until(() => failed.length === 1);
  await worker.close();
  expect(await queue.getJob(id)).toMatchObject({ data: "old", state: "delayed" });
  await removeTopics(adminOf(kafka), ["jobs"]);
  expect(await openQueue("jobs", options).add("new")).toMatchObject({ id });
  await expect(queue.remove(id)).rejects.toThrow("names several jobs");
});

it("hides an earlier outcome if a job without keepOutcome takes the id", async () => {
  const kafka = await openNode();
  const options = { brokers: kafka.brokers, defaultJobOptions: { removeOnComplete: true } };
  const [plain, keeping] = [openQueue<number>("jobs", options), openQueue<number>("jobs", options)];
  const { completed } = openWorker("jobs", ({ data }) => data, { brokers: kafka.brokers });
  await plain.add(1, { jobId: "a" });
  await until(() => completed.length === 1);
  expect(await topicExists(adminOf(kafka), "jobs.outcomes")).toBe(false);
  const kept = await keeping.add(2, { jobId: "a", keepOutcome: true });
  expect(await keeping.waitUntilFinished("a")).toBe(2);
  await plain.add(3, { jobId: "a" });
  await until(() => completed.length === 3);
  expect([await keeping.getOutcome("a"), await keeping.getJobState("a")]).toEqual([null, "unknown"]);
  await expect(keeping.waitUntilFinished("a")).rejects.toMatchObject({ code: "NO_OUTCOME" });
  expect(await keeping.waitUntilFinished(kept)).toBe(2);
});

it.for([0, 7])("hides a late repetition of an earlier job's outcome, from %i offsets later", async (distance) => {
  const kafka = await openNode();
  const defaultJobOptions = { removeOnComplete: true, keepOutcome: true };
  const queue = openQueue<number>("jobs", { brokers: kafka.brokers, defaultJobOptions });
  openWorker("jobs", ({ data }) => data, { brokers: kafka.brokers });
  await queue.waitUntilFinished(await queue.add(1, { jobId: "a" }));
  const { key, value, headers } = (await kafka.records("jobs.outcomes"))[0]!;
  const source = JSON.parse(String(headers["chronik-outcome"]));
  const repeated = JSON.stringify({ ...source, offset: source.offset + distance });
  const fields = { key: "chronik-outcome", value: Buffer.from(repeated) };
  const sender = new RecordSender(adminOf(kafka), "jobs.outcomes", "none");
  const repeatFirst = () => sender.send({ key: Buffer.from(key!), value: Buffer.from(value!), headers: [fields] });
  const second = await queue.add(2, { jobId: "a", delay: HOUR });
  await repeatFirst();
  expect(await queue.getOutcome("a")).toBeNull();
  await queue.promote("a");
  await queue.waitUntilFinished(second);
  await repeatFirst();
  expect(await queue.getOutcome("a")).toMatchObject({ result: 2 });
});

it("writes nothing to an application's topic that has the name of the outcome topic", async () => {
  const kafka = await openNode({ topics: ["jobs.outcomes"] });
  await openQueue("jobs", { brokers: kafka.brokers }).add(1, { jobId: "a" });
  expect(await kafka.records("jobs.outcomes")).toEqual([]);
});

it("needs a permission to hide outcomes only if the job keeps one or the outcome topic is visible", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const open = () => openQueue("jobs", { brokers: kafka.brokers, defaultJobOptions: { delay: HOUR } });
  await open().setup({ outcomes: {} });
  await allowOnly(kafka, "jobs.outcomes");
  await open().add(1, { jobId: "hidden" });
  const queue = open();
  await expect(queue.add(1, { jobId: "kept", keepOutcome: true })).rejects.toThrow(
    "needs Write on topic jobs.outcomes",
  );
  await allowOnly(kafka, "jobs.outcomes", "WRITE");
  await queue.add(1, { jobId: "kept", keepOutcome: true });
  await expect(queue.add(1, { jobId: "plain" })).rejects.toThrow("needs Write and DescribeConfigs");
  await allowOnly(kafka, "jobs.outcomes", "DESCRIBE_CONFIGS");
  await queue.add(1, { jobId: "plain" });
  kafka.failNext("Produce", "POLICY_VIOLATION", { topic: "jobs.outcomes" });
  await expect(queue.add(1, { jobId: "late" })).rejects.toThrow("job late of jobs was added, but an earlier outcome");
  expect(await queue.getJobCounts()).toMatchObject({ delayed: 4 });
});

it("does not confuse the deduplicated jobs of a deleted schedule topic with those of the next", async () => {
  const kafka = await openNode();
  const queue = openQueue<string>("jobs", { brokers: kafka.brokers });
  const options = { deduplication: { id: "sync" }, keepOutcome: true };
  const earlier = await queue.add("earlier", options);
  await kafka.untilRecords("jobs", 1);
  await kafka.deleteTopic("jobs.scheduled");
  const later = await queue.add("later", { ...options, delay: HOUR });
  expect(later.id).not.toBe(earlier.id);
  const { completed } = openWorker<string>("jobs", ({ data }) => data, { brokers: kafka.brokers });
  await until(() => completed.length === 1);
  expect(await queue.add("duplicate", options)).toMatchObject({ id: later.id, deduplicated: true });
  const waiting = queue.waitUntilFinished(later);
  await queue.promote(later.id);
  expect([await waiting, await queue.waitUntilFinished(earlier)]).toEqual(["later", "earlier"]);
});
