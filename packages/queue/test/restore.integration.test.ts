/**
 * A queue is deleted, and restored with `chronik restore`.
 *
 * @module-tag long
 */

import { join } from "node:path";
import { type Job, UnrecoverableError } from "@chronik/queue";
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

/** In the order of the guide's table. */
const SINGLE_TOPICS = ["emails.scheduled", "dlq.emails", "emails"];

test.for([
  { deleted: TOPICS, restored: ["emails"] },
  { deleted: TOPICS, restored: SINGLE_TOPICS },
  { deleted: ["emails"], restored: ["emails"] },
  { deleted: ["emails.scheduled"], restored: ["emails.scheduled"] },
  { deleted: ["emails", "dlq.emails"], restored: ["dlq.emails", "emails"] },
])(
  "after $deleted were re-created, restoring $restored twice as the guide says loses and repeats no job",
  async ({ deleted, restored }, { bucket }) => {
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
      for (const { worker } of workers) await worker.close();
      await queue.add(`${age}-delayed`, { delay: DAY_MS / 2 });
      await queue.close();
      for (const group of groups) {
        for (const name of [...groups, "delayed"]) expected.push(`${group} ${age}-${name} 0`);
        expected.push(`${group} ${age}-${group} 1`);
      }
      if (age === "new") {
        await backUp(kafka);
        const { code, output } = await chronik(kafka, `restore --topic ${deleted[0]}`);
        expect([code, output]).toEqual([1, expect.stringContaining("see docs/operations/restore-a-queue.md")]);
      }
      for (const topic of deleted) await kafka.deleteTopic(topic);
    }

    const times: string[][] = [];
    for (const topic of restored) times.push(await deletionTimes(kafka, topic, 2));
    for (const [index, topic] of restored.entries()) {
      const output = await succeed(kafka, `restore --topic ${topic} --at ${times[index]![0]}`);
      expect(output).not.toContain("stop the topic's consumers");
    }
    for (const [index, topic] of restored.entries()) {
      const name = topic.replace("emails", "emails-interim");
      await succeed(kafka, `restore --topic ${topic} --at ${times[index]![1]} --as ${name}`);
    }
    await kafka.advanceTime(DAY_MS);
    for (const topic of ["emails", "emails-interim"]) work(topic);
    await until(() => runs.length >= expected.length);
    expect(runs.sort()).toEqual(expected.sort());
  },
);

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
