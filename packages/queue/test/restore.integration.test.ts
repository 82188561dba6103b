/**
 * A queue is deleted, and restored with `chronik restore`.
 *
 * @module-tag long
 */

import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Job, type JobOptions, type Queue, UnrecoverableError } from "@chronik/queue";
import type { RunningKafka } from "@chronik/server";
import { expect } from "vitest";
import {
  backUp,
  spawn,
  stallRestore,
  start,
  startCluster,
  succeed,
  test,
} from "../../../apps/server/test/backup-fixture.ts";
import { chronik } from "../../../apps/server/test/chronik-in-process.ts";
import { eventually } from "../../../apps/server/test/chronik-process.ts";
import { adminOf, FAST, openQueue, openWorker, until } from "./fixture.ts";

const DAY_MS = 86_400_000;
const TOPICS = ["emails", "emails.scheduled", "dlq.emails"];

type Kafka = Pick<RunningKafka, "brokers" | "deleteTopic" | "advanceTime">;

/** Records the runs of jobs. Until `isRestored` is set, `bad` jobs fail, and `stuck` ones do not end. */
class Runs {
  readonly counts: Record<string, number> = {};
  readonly deliveries: Record<string, number> = {};
  isRestored = false;

  readonly handler = async ({ data, deliveryCount }: Job<string>): Promise<void> => {
    this.counts[data] = (this.counts[data] ?? 0) + 1;
    this.deliveries[data] = deliveryCount;
    if (this.isRestored) return;
    if (data.startsWith("bad")) throw new UnrecoverableError("no such mailbox");
    if (data === "stuck") await new Promise(() => {});
  };
}

/** Leaves jobs in every state. The finished ones follow an unfinished one, so a start offset cannot describe them. */
async function fillQueue({ brokers }: Kafka, runs: Runs): Promise<void> {
  const queue = openQueue<string>("emails", { brokers });
  await queue.setup({ partitions: 1 });
  await queue.addBulk(["first", "stuck", "done", "bad-kept", "bad-discarded"].map((data) => ({ data })));
  await queue.add("delivered", { delay: 1 });
  const { worker, completed, failed } = openWorker("emails", runs.handler, { brokers, concurrency: 10 });
  await until(() => completed.length === 3 && failed.length === 2 && runs.counts.stuck === 1);
  // The broker writes a dead letter after it has acknowledged the failure.
  await eventually("the dead letters", async () => (await queue.getDeadLetters()).length === 2);
  const letters = await queue.getDeadLetters();
  await queue.discardDeadLetters({ id: letters.find(({ data }) => data === "bad-discarded")!.id });
  await worker.close(true);
  await eventually("the release of the stuck job", async () => (await queue.getJobCounts()).active === 0);
  await queue.add("waiting");
  await queue.add("delayed", { delay: DAY_MS / 2 });
  await queue.upsertSchedule("daily", { every: DAY_MS }, "repeating");
  await queue.close();
}

const ONCE_EACH = {
  ...{ first: 1, stuck: 2, done: 1, "bad-kept": 1, "bad-discarded": 1 },
  ...{ delivered: 1, waiting: 1, delayed: 1, repeating: 1 },
};

async function finishJobs(kafka: Kafka, runs: Runs, topic = "emails"): Promise<void> {
  await until(() => runs.counts.waiting && runs.counts.stuck === 2);
  const queue = openQueue<string>(topic, { brokers: kafka.brokers, group: "emails" });
  const isIdle = async (delayedCount: number) => {
    const { waiting, active, delayed } = await queue.getJobCounts();
    return waiting === 0 && active === 0 && delayed === delayedCount;
  };
  await eventually("the end of the waiting jobs", () => isIdle(1));
  expect(runs.counts.delayed).toBeUndefined();
  await kafka.advanceTime(DAY_MS);
  await until(() => runs.counts.delayed && runs.counts.repeating);
  await eventually("the end of the scheduled jobs", () => isIdle(0));
}

/** Returns the times at which topics of the name were deleted, once the backup has the final points of this many. */
async function deletionTimes(kafka: Pick<Kafka, "brokers">, name: string, count: number): Promise<string[]> {
  // The listing fails until the first restore point exists.
  await backUp(kafka);
  let times: string[] = [];
  await eventually(`the final points of ${name}`, async () => {
    const rows = (await succeed(kafka, "backup list --deleted")).split("\n").map((line) => line.split(/ +/));
    times = rows.filter(([, topic]) => topic === name).map(([time]) => time!);
    return times.length === count;
  });
  return times;
}

test("a queue is restored through a failover, and each job runs as if nothing had happened", async ({
  bucket,
  cwd,
  logger,
}) => {
  const cluster = await startCluster({ nodes: 3, logger, configs: { ...bucket.configs, ...FAST } });
  const { brokers } = cluster;
  const runs = new Runs();
  await fillQueue(cluster, runs);
  for (const topic of TOPICS) await cluster.deleteTopic(topic);
  for (const topic of TOPICS) await deletionTimes(cluster, topic, 1);
  const plan = JSON.parse(await succeed(cluster, "restore --topic emails --dry-run --json"));
  expect(plan).toMatchObject({
    groups: [{ group: "emails", type: "share", partitions: 1 }],
    companions: [{ name: "emails.scheduled" }, { name: "dlq.emails", groups: [{ group: "emails:redrive:emails" }] }],
  });

  // Without this object, the restore stalls, so the worker joins and the controller fails while it is in progress.
  const stall = stallRestore(logger, "emails", bucket.packWith("waiting"), cwd);
  const restoring = chronik(cluster, "restore --topic emails");
  const resume = await stall;
  runs.isRestored = true;
  openWorker("emails", runs.handler, { brokers });
  const controllerId = await adminOf(cluster.nodes[0]!).controller();
  const controller = cluster.nodes.find(({ nodeId }) => nodeId === controllerId)!;
  await controller.stop();
  resume();
  expect(await restoring).toMatchObject({ code: 0 });
  await controller.start();

  await finishJobs(cluster, runs);
  expect(runs.counts).toEqual(ONCE_EACH);
  expect(runs.deliveries).toMatchObject({ stuck: 2, waiting: 1 });
  const letters = await openQueue<string>("emails", { brokers }).getDeadLetters();
  expect(letters.map(({ data }) => data)).toEqual(["bad-kept"]);
  const again = await chronik(cluster, "restore --topic emails");
  expect(again).toEqual({ code: 1, output: expect.stringContaining("has already been restored") });
});

test.for([
  { deleted: ["emails"], restored: ["emails"] },
  { deleted: ["emails.scheduled"], restored: ["emails.scheduled"] },
  { deleted: ["emails.scheduled", "emails"], restored: ["emails"] },
  // As after a command that was interrupted.
  { deleted: TOPICS, restored: ["emails.scheduled", "emails"] },
])("after the deletion of $deleted, restoring $restored loses and repeats no job", async (steps, { bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const runs = new Runs();
  await fillQueue(kafka, runs);
  for (const topic of steps.deleted) {
    await kafka.deleteTopic(topic);
    await deletionTimes(kafka, topic, 1);
  }
  for (const topic of steps.restored) await succeed(kafka, `restore --topic ${topic}`);
  runs.isRestored = true;
  openWorker("emails", runs.handler, { brokers: kafka.brokers });
  await finishJobs(kafka, runs);
  expect(runs.counts).toEqual(ONCE_EACH);
});

test.for([
  { deleted: TOPICS },
  { deleted: ["emails"] },
  { deleted: ["emails.scheduled"] },
  { deleted: ["emails", "dlq.emails"] },
])(
  "after $deleted were re-created, one command loses and repeats no job of any group",
  async ({ deleted }, { bucket }) => {
    const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
    const { brokers } = kafka;
    const groups = ["emails", "audit"];
    const runs: string[] = [];
    /** A job that is named after a group fails its first attempt there. */
    const work = (topic: string) =>
      groups.map((group) => {
        const handler = ({ data, attemptsMade }: Job<string>) => {
          runs.push(`${group} ${data} ${attemptsMade}`);
          if (data.endsWith(group) && attemptsMade === 0) throw new Error("unavailable");
        };
        return openWorker(topic, handler, { brokers, group });
      });
    const expected: string[] = [];
    for (const age of ["old", "new"]) {
      const queue = openQueue<string>("emails", { brokers });
      for (const group of groups) await queue.setup({ group });
      const workers = work("emails");
      for (const data of groups.map((group) => `${age}-${group}`)) {
        await queue.add(data, { jobId: data, backoff: DAY_MS / 2 });
      }
      await until(() => workers.every(({ completed, failed }) => completed.length === 1 && failed.length === 1));
      await workers[0]!.worker.close();
      await queue.add(`${age}-half`);
      await until(() => workers[1]!.completed.length === 2);
      await workers[1]!.worker.close();
      await queue.add(`${age}-delayed`, { delay: DAY_MS / 2 });
      await queue.close();
      for (const group of groups) {
        for (const name of [...groups, "half", "delayed"]) expected.push(`${group} ${age}-${name} 0`);
        expected.push(`${group} ${age}-${group} 1`);
      }
      if (age === "old") for (const topic of deleted) await kafka.deleteTopic(topic);
    }

    await succeed(kafka, "restore --topic emails");
    await kafka.advanceTime(DAY_MS);
    work("emails");
    await until(() => runs.length >= expected.length);
    expect(runs.sort()).toEqual(expected.sort());
  },
);

test("a queue is merged into the one that running clients have re-created", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const { brokers } = kafka;
  const runs = new Runs();
  await fillQueue(kafka, runs);
  await succeed(kafka, "topics alter emails --config max.message.bytes=3000000 --yes");
  const queue = openQueue<string>("emails", { brokers });
  await queue.add("held", { jobId: "held", removeOnComplete: true });
  await eventually("the delivery of the job", async () => (await queue.getJobCounts()).waiting === 3);
  for (const id of ["canceled", "removed", "replaced"]) await queue.add(id, { jobId: id, delay: DAY_MS / 2 });
  await queue.add("throttled", { deduplication: { id: "once" }, delay: DAY_MS / 2 });
  for (const id of ["dropped", "changed"]) await queue.upsertSchedule(id, { every: DAY_MS }, id);
  for (const topic of TOPICS) await kafka.deleteTopic(topic);

  await queue.add("new");
  await queue.cancel("canceled");
  await queue.remove("removed");
  await queue.add("replacement", { jobId: "replaced", delay: DAY_MS / 2 });
  await queue.removeSchedule("dropped");
  await queue.upsertSchedule("changed", { every: DAY_MS }, "changed again");
  expect(await succeed(kafka, "restore --topic emails --dry-run")).toContain("emails was re-created");
  let isAdding = true;
  const added: Record<string, number> = {};
  const adding = (async () => {
    for (let count = 0; isAdding; count++, await sleep(20)) {
      await queue.add(`during ${count}`);
      added[`during ${count}`] = 1;
    }
  })();
  const output = await succeed(kafka, "restore --topic emails").finally(() => (isAdding = false));
  await adding;
  expect(output).toContain("merged into emails: 3 waiting jobs, 3 scheduled jobs, 1 dead letter, 0 outcomes");
  expect(output.match(/(?<=left out )[^,]+/g)!.sort()).toEqual([
    ...["job:canceled", "job:removed", "job:replaced", "schedule:changed", "schedule:dropped"],
  ]);
  const again = await chronik(kafka, "restore --topic emails");
  expect(again).toEqual({ code: 1, output: expect.stringContaining("has already been restored") });
  const { topics } = await adminOf(kafka).describe(null);
  expect(topics.filter(({ name }) => name!.includes("restored"))).toEqual([]);
  expect(await succeed(kafka, "topics describe emails")).toContain("max.message.bytes=3000000");
  expect(await queue.add("duplicate", { jobId: "held" })).toMatchObject({ deduplicated: true });
  const { jobs } = await queue.getJobs({ state: "waiting", limit: 1000 });
  expect(new Set(jobs.map(({ id }) => id)).size).toBe(jobs.length);
  expect(jobs.find(({ data }) => data === "stuck")!.id).toMatch(/^restored-[\da-f]{8}:0:1$/);

  runs.isRestored = true;
  openWorker("emails", runs.handler, { brokers });
  await kafka.advanceTime(DAY_MS);
  const expected = { ...ONCE_EACH, ...added, held: 1, throttled: 1, new: 1, replacement: 1, "changed again": 1 };
  await until(() => Object.keys(expected).every((data) => runs.counts[data]) && runs.counts.stuck === 2);
  expect(runs.counts).toEqual(expected);
  expect((await queue.getDeadLetters()).map(({ data }) => data)).toEqual(["bad-kept"]);
});

/** Adds jobs whose data is `<age> <id>`, and waits until the schedule topic has delivered them. */
async function addWaiting(queue: Queue<string>, age: string, ids: string[], options: JobOptions = {}): Promise<void> {
  for (const jobId of ids) await queue.add(`${age} ${jobId}`, { ...options, jobId });
  await eventually("the delivery of the jobs", async () => {
    const waiting = await waitingData(queue);
    return ids.every((id) => waiting.includes(`${age} ${id}`));
  });
}

async function waitingData(queue: Queue<string>): Promise<string[]> {
  return (await queue.getJobs({ state: "waiting" })).jobs.map(({ data }) => data!).sort();
}

/** Checks that exactly these jobs wait once the schedule topic has delivered all of its own. */
async function expectWaiting(queue: Queue<string>, expected: string[]): Promise<void> {
  await eventually("the delivery of the merged jobs", async () => {
    const { waiting, delayed } = await queue.getJobCounts();
    return delayed === 0 && waiting! >= expected.length;
  });
  expect(await waitingData(queue)).toEqual(expected);
}

test("if the schedule topic survives, later calls take precedence, and the other jobs keep their ids", async ({
  bucket,
}) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const queue = openQueue<string>("emails", { brokers: kafka.brokers });
  await queue.setup();
  await queue.remove("kept");
  await addWaiting(queue, "old", ["kept", "removed", "removed-later"]);
  await addWaiting(queue, "old", ["freed", "replaced"], { removeOnComplete: true });
  await kafka.deleteTopic("emails");

  await queue.setup();
  await queue.remove("removed");
  // Once the group has finished the jobs of the new topic, the broker frees the old ids, or starts their expiry.
  const { worker, completed } = openWorker("emails", () => {}, { brokers: kafka.brokers });
  await queue.add("plain");
  await until(() => completed.length === 1);
  await worker.close();
  await eventually("the release of the ids", async () => {
    return !(await queue.add("new replaced", { jobId: "replaced" })).deduplicated;
  });
  await queue.remove("removed-later");
  expect(await queue.add("duplicate", { jobId: "kept" })).toMatchObject({ deduplicated: true });

  const { merged } = JSON.parse(await succeed(kafka, "restore --topic emails --json"));
  expect(merged.superseded.sort()).toEqual(["job:removed", "job:removed-later", "job:replaced"]);
  await expectWaiting(queue, ["new replaced", "old freed", "old kept"]);
  // This outlasts an id that is only taken for a time.
  await kafka.advanceTime(DAY_MS);
  for (const jobId of ["freed", "kept"])
    expect(await queue.add("duplicate", { jobId })).toMatchObject({ deduplicated: true });
});

test("a merge keeps the waiting jobs of a schedule topic that was re-created before them", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const queue = openQueue<string>("emails", { brokers: kafka.brokers });
  await queue.setup();
  await kafka.deleteTopic("emails.scheduled");
  await queue.setup();
  await addWaiting(queue, "old", ["kept", "removed"]);
  await kafka.deleteTopic("emails");
  await queue.setup();
  await queue.remove("removed");

  const output = await succeed(kafka, "restore --topic emails");
  expect(output).toContain("emails.scheduled was re-created");
  expect(output.match(/(?<=left out )[^,]+/g)).toEqual(["job:removed"]);
  await expectWaiting(queue, ["old kept"]);
  expect(await queue.add("duplicate", { jobId: "kept" })).toMatchObject({ deduplicated: true });
});

test("a merge of an earlier state returns a job that was removed before the deletion", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const queue = openQueue<string>("emails", { brokers: kafka.brokers });
  await queue.setup();
  await addWaiting(queue, "old", ["removed"]);
  const time = await backUp(kafka);
  // Only the second call, which finds nothing, leaves a cancellation in the schedule topic.
  expect([await queue.remove("removed"), await queue.remove("removed")]).toEqual([true, false]);
  await kafka.deleteTopic("emails");
  await queue.setup();
  await succeed(kafka, `restore --topic emails --at ${time}`);
  await expectWaiting(queue, ["old removed"]);
});

test("merging two deletions newest first keeps the newer job, schedule and outcome of an id", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const { brokers } = kafka;
  for (const age of ["older", "newer"]) {
    const queue = openQueue<string>("emails", { brokers });
    await queue.setup();
    const { worker } = openWorker<string>("emails", ({ data }) => data, { brokers });
    await queue.waitUntilFinished(await queue.add(age, { jobId: "finished", keepOutcome: true }));
    await worker.close();
    await addWaiting(queue, age, ["shared", age]);
    await queue.upsertSchedule("daily", { every: DAY_MS }, `${age} daily`);
    await queue.close();
    for (const topic of [...TOPICS, "emails.outcomes"]) await kafka.deleteTopic(topic);
  }
  const queue = openQueue<string>("emails", { brokers });
  await queue.setup();
  for (const time of (await deletionTimes(kafka, "emails", 2)).sort().reverse())
    await succeed(kafka, `restore --topic emails --at ${time}`);
  expect(await queue.getOutcome("finished")).toMatchObject({ result: "newer" });
  await kafka.advanceTime(DAY_MS);
  await expectWaiting(queue, ["newer daily", "newer newer", "newer shared", "older older"]);
});

test("a merge keeps a job whose deduplication id the re-created queue has used too", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const queue = openQueue<string>("emails", { brokers: kafka.brokers });
  const options = { deduplication: { id: "sync" }, delay: DAY_MS };
  await queue.add("earlier", options);
  await succeed(kafka, "backup now");
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await queue.add("later", options);
  expect(await succeed(kafka, "restore --topic emails")).not.toContain("left out");
  const { jobs } = await queue.getJobs({ state: "delayed" });
  expect(jobs.map(({ data }) => data).sort()).toEqual(["earlier", "later"]);
});

test("a merge that has failed continues when the command is repeated", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const runs = new Runs();
  await fillQueue(kafka, runs);
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await openQueue("emails", { brokers: kafka.brokers }).setup();
  // The dead letters are merged last.
  await succeed(kafka, "topics alter dlq.emails --config max.message.bytes=100 --yes");
  expect(await chronik(kafka, "restore --topic emails")).toMatchObject({ code: 1 });
  await succeed(kafka, "topics alter dlq.emails --config max.message.bytes=100000 --yes");
  expect(await succeed(kafka, "restore --topic emails")).toContain("0 waiting jobs, 0 scheduled jobs, 1 dead letter");
  runs.isRestored = true;
  openWorker("emails", runs.handler, { brokers: kafka.brokers });
  await finishJobs(kafka, runs);
  expect(runs.counts).toEqual(ONCE_EACH);
});

test.for(["emails", "audit"])("a queue that never had a group is merged for group %s", async (group, { bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const queue = openQueue<string>("emails", { brokers: kafka.brokers, group });
  await queue.add("old");
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await queue.add("new");
  if (group !== "emails") await queue.setup({ group });
  expect(await succeed(kafka, "restore --topic emails")).toContain("1 waiting job,");
  const { jobs } = await queue.getJobs({ state: "waiting" });
  expect(jobs.map(({ data }) => data).sort()).toEqual(["new", "old"]);
});

test("after a merge of an earlier state, the error gives the command that recovers the rest", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const { brokers } = kafka;
  const queue = openQueue<string>("emails", { brokers });
  await queue.setup();
  await queue.add("early");
  await backUp(kafka);
  const { time } = JSON.parse(await succeed(kafka, "restore --topic emails --as copy --dry-run --json"));
  await queue.add("late");
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await queue.add("new");
  const [deletedAt] = await deletionTimes(kafka, "emails", 1);
  expect(await succeed(kafka, `restore --topic emails --at ${time}`)).toContain("1 waiting job,");

  const recovery = `restore --topic emails --at ${deletedAt} --as emails-recovered`;
  for (const options of ["", ` --at ${time}`, ` --at ${deletedAt}`]) {
    const again = await chronik(kafka, `restore --topic emails${options}`);
    expect(again).toEqual({ code: 1, output: expect.stringContaining(`chronik ${recovery}`) });
    expect(again.output).toMatch(/its copy emails\.restored-[\da-f]{8} was deleted/);
  }
  await succeed(kafka, recovery);
  const { jobs } = await openQueue("emails-recovered", { brokers, group: "emails" }).getJobs({ state: "waiting" });
  expect(jobs.map(({ data }) => data).sort()).toEqual(["early", "late"]);
});

test("a merge whose copy was deleted by hand gives the command that recovers the jobs", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const { brokers } = kafka;
  const queue = openQueue<string>("emails", { brokers });
  await queue.setup();
  await queue.add("waiting");
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await openQueue("emails", { brokers }).setup();
  await succeed(kafka, "topics alter emails --config max.message.bytes=70 --yes");
  expect(await chronik(kafka, "restore --topic emails")).toMatchObject({ code: 1 });
  const { topics } = await adminOf(kafka).describe(null);
  const copy = topics.map(({ name }) => name!).find((name) => /^emails\.restored-\w+$/.test(name))!;
  await kafka.deleteTopic(copy);

  // The other copies are still merged, so the first run warns, and the second one fails.
  const output = await succeed(kafka, "restore --topic emails");
  const advice = new RegExp(`its copy ${copy} was deleted.*chronik (restore .* --as emails-recovered)`);
  expect(output).toMatch(advice);
  expect(await chronik(kafka, "restore --topic emails")).toEqual({ code: 1, output: expect.stringMatching(advice) });
  await succeed(kafka, advice.exec(output)![1]!);
  const { jobs } = await openQueue("emails-recovered", { brokers, group: "emails" }).getJobs({ state: "waiting" });
  expect(jobs.map(({ data }) => data)).toEqual(["waiting"]);
});

test("a queue that another Kafka client has re-created as a plain topic becomes a queue again", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const runs = new Runs();
  await fillQueue(kafka, runs);
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await succeed(kafka, "topics create emails");
  await succeed(kafka, "restore --topic emails");
  expect(await succeed(kafka, "topics describe emails")).toContain("chronik.schedule.source=emails.scheduled");
  runs.isRestored = true;
  openWorker("emails", runs.handler, { brokers: kafka.brokers });
  await finishJobs(kafka, runs);
  expect(runs.counts).toEqual(ONCE_EACH);
});

test.for([
  { deleted: [...TOPICS, "emails.outcomes"], later: "nothing" },
  { deleted: TOPICS, later: "nothing" },
  { deleted: [...TOPICS, "emails.outcomes"], later: "a plain job" },
  { deleted: [...TOPICS, "emails.outcomes"], later: "outcomes" },
  { deleted: TOPICS, later: "outcomes" },
])("the outcomes return after the deletion of $deleted and $later", async ({ deleted, later }, { bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const { brokers } = kafka;
  const finish = async (age: string, jobIds: (string | undefined)[]) => {
    const queue = openQueue<string>("emails", { brokers });
    const { worker } = openWorker<string>("emails", ({ data }) => data, { brokers });
    for (const jobId of jobIds) await queue.waitUntilFinished(await queue.add(age, { jobId, keepOutcome: true }));
    await worker.close();
    await queue.close();
  };
  await finish("old", [undefined, "kept", "reused"]);
  const before = await openQueue("emails", { brokers }).getOutcome("kept");
  for (const topic of deleted) await kafka.deleteTopic(topic);
  const queue = openQueue<string>("emails", { brokers });
  if (later === "outcomes") await finish("new", [undefined, "reused"]);
  if (later === "a plain job") await queue.add("plain");

  const { merged } = JSON.parse(await succeed(kafka, "restore --topic emails --json"));
  const resultOf = async (id: string) => (await queue.getOutcome(id))?.result;
  expect(await queue.getOutcome("kept")).toEqual(before);
  expect(await queue.waitUntilFinished("kept")).toBe("old");
  expect(await resultOf(`${merged?.idPrefix ?? ""}0:0`)).toBe("old");
  expect(await resultOf("0:0")).toBe({ nothing: "old", outcomes: "new" }[later]);
  expect(await resultOf("reused")).toBe(later === "outcomes" ? "new" : "old");
});

test("a queue does not get the companions of an earlier queue of its name", async ({ bucket }) => {
  const kafka = await start({ configs: bucket.configs });
  await openQueue("emails", { brokers: kafka.brokers }).add("abandoned", { delay: DAY_MS });
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  for (const topic of TOPICS) await deletionTimes(kafka, topic, 1);
  await openQueue("emails", { brokers: kafka.brokers }).add("waiting");
  await kafka.deleteTopic("emails");
  const [, last] = await deletionTimes(kafka, "emails", 2);
  const output = await succeed(kafka, `restore --topic emails --at ${last} --as emails-interim`);
  expect(output.match(/restored topic .*/g)).toEqual(["restored topic emails-interim"]);
});

test("a queue that is restored under another name loses and repeats no job, and the plan warns", async ({ bucket }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const runs = new Runs();
  await fillQueue(kafka, runs);
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  runs.isRestored = true;
  const restored = await succeed(kafka, "restore --topic emails --as emails-old");
  expect(restored).toContain("workers on emails-old with the group that they have");
  expect(restored).toContain("emails-old does not list the earlier dead letters");
  expect(restored).toContain("restored topic emails-old.scheduled\nrestored topic dlq.emails-old");
  openWorker("emails-old", runs.handler, { brokers: kafka.brokers, group: "emails" });
  await finishJobs(kafka, runs, "emails-old");
  expect(runs.counts).toEqual(ONCE_EACH);
});

test("the option that keeps a queue's old records keeps its dead letters too", async ({ bucket }) => {
  const kafka = await start({ configs: bucket.configs });
  await openQueue("emails", { brokers: kafka.brokers }).setup();
  for (const topic of TOPICS) await kafka.deleteTopic(topic);
  await succeed(kafka, "restore --topic emails --config retention.ms=-1 --config max.message.bytes=5000");
  const described = await succeed(kafka, "topics describe dlq.emails");
  expect(described).toContain("retention.ms=-1");
  expect(described).not.toContain("max.message.bytes=5000");
});

test("a schedule topic does not keep its target under another name", async ({ bucket }) => {
  const kafka = await start({ configs: bucket.configs });
  await openQueue("emails", { brokers: kafka.brokers }).add("delayed", { delay: DAY_MS });
  await backUp(kafka);
  const rejected = { code: 1, output: expect.stringContaining("could get its jobs twice") };
  for (const flags of ["--as copy", "--as copy --config chronik.schedule.target=emails"]) {
    expect(await chronik(kafka, `restore --topic emails.scheduled ${flags}`)).toEqual(rejected);
  }
  await succeed(kafka, "restore --topic emails.scheduled --as copy.scheduled");
  await openQueue("copy", { brokers: kafka.brokers }).setup();
  await kafka.advanceTime(DAY_MS);
  for (const topic of ["copy", "emails"]) expect(await kafka.untilRecords(topic, 1)).toHaveLength(1);
});

test("a new cluster that is restored to the deletion of a queue loses and repeats no job", async ({ bucket, cwd }) => {
  const kafka = await start({ configs: { ...bucket.configs, ...FAST } });
  const runs = new Runs();
  await fillQueue(kafka, runs);
  const times: string[] = [];
  for (const topic of TOPICS) {
    await kafka.deleteTopic(topic);
    times.push(...(await deletionTimes(kafka, topic, 1)));
  }
  await kafka.close();
  expect(await spawn(cwd, `restore --from ${bucket.url} --data new --at ${times[0]}`)).toMatchObject({ code: 0 });
  const restored = await start({ dataDir: join(cwd, "new"), configs: FAST });
  const queue = openQueue<string>("emails", { brokers: restored.brokers });
  expect(await queue.getJobCounts()).toMatchObject({ waiting: 2 });
  runs.isRestored = true;
  openWorker("emails", runs.handler, { brokers: restored.brokers });
  await finishJobs(restored, runs);
  expect(runs.counts).toEqual(ONCE_EACH);
  expect((await queue.getDeadLetters()).map(({ data }) => data)).toEqual(["bad-kept"]);
});

test.for(["a cluster", "an earlier state"])(
  "the counts and the jobs of a queue are right across the gap of %s",
  async (kind, { bucket, cwd }) => {
    let kafka = await start({ configs: { ...bucket.configs, ...FAST } });
    const runs = new Runs();
    await fillQueue(kafka, runs);
    const time = await backUp(kafka);
    if (kind === "a cluster") {
      expect(await spawn(cwd, `restore --from ${bucket.url} --data new`)).toMatchObject({ code: 0 });
      kafka = await start({ dataDir: join(cwd, "new"), configs: FAST });
    } else {
      const later = openQueue<string>("emails", { brokers: kafka.brokers });
      await later.add("lost");
      await later.add("lost too", { delay: DAY_MS / 2 });
      await later.close();
      for (const topic of TOPICS) await kafka.deleteTopic(topic);
      await succeed(kafka, `restore --topic emails --at ${time}`);
    }
    const queue = openQueue<string>("emails", { brokers: kafka.brokers });
    await queue.add("new");
    expect(await queue.getJobCounts()).toMatchObject({ waiting: 3, active: 0, delayed: 1, dead: 1 });

    // The worker passes the gap while an earlier job is active.
    const first = openWorker("emails", runs.handler, { brokers: kafka.brokers, concurrency: 10 });
    await until(() => runs.counts.new);
    await queue.pause();
    await queue.add("paused");
    await eventually("the counts after the gap", async () => {
      const { waiting, active } = await queue.getJobCounts();
      return waiting === 1 && active === 1;
    });
    await first.worker.close(true);
    await queue.resume();
    runs.isRestored = true;
    openWorker("emails", runs.handler, { brokers: kafka.brokers });
    await kafka.advanceTime(DAY_MS);
    await until(() => runs.counts.delayed && runs.counts.repeating && runs.counts.paused && runs.counts.stuck === 3);
    expect(runs.counts).toEqual({ ...ONCE_EACH, stuck: 3, new: 1, paused: 1 });
  },
);
