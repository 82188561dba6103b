/** Share groups and schedules, used through the release's own `@chronik/queue`. */
import { isQueuePaused, linkTo, readShareOffsets, withRetries } from "../../../../packages/client/src/index.ts";
import * as Library from "../../../../packages/queue/src/index.ts";
import { expectSame, until } from "../expect.ts";
import { readLog } from "./topics.ts";
import type { Context, Target, Workload } from "./workload.ts";

const DAY_MS = 86_400_000;

function openQueue({ release }: Context, topic: string, { brokers }: Target): Library.Queue<string> {
  return new (release.require<typeof Library>("queue").Queue)(topic, { brokers: [...brokers] });
}

/** A worker that rejects the jobs named `bad …`, and remembers what it has received. */
function startWorker({ release, brokers, log, signal }: Context, topic: string, group = topic) {
  const { Worker, UnrecoverableError } = release.require<typeof Library>("queue");
  const received: string[] = [];
  const confirmed = new Set<number>();
  const repeated: string[] = [];
  const handle = async ({ data, offset }: Library.Job<string>) => {
    received.push(data);
    if (confirmed.has(offset)) repeated.push(data);
    if (data.startsWith("bad")) throw new UnrecoverableError("rejected on purpose");
  };
  const worker = new Worker(topic, handle, { brokers: [...brokers], group, concurrency: 10 });
  worker.on("completed", ({ offset }) => confirmed.add(offset));
  worker
    .on("error", log)
    .on("lockLost", (_, error) => log(error))
    .on("failed", (_, error) => log(error));
  return {
    received,
    close: (force: boolean) => worker.close(force),
    /** Waits for these jobs. A job may be delivered twice, but not after the broker has confirmed its completion. */
    async expect(jobs: readonly string[]): Promise<void> {
      const missing = () => jobs.filter((job) => !received.includes(job));
      await until(
        signal,
        () => `group ${group} to receive ${missing().join(", ")}`,
        () => missing().length === 0,
      );
      expectSame(`the jobs that group ${group} received again after their completion`, repeated, []);
    },
  };
}

/** Waits until a share group has stored that the records before the offset are done. */
function untilDone({ client, signal }: Target, group: string, offset: number): Promise<void> {
  const read = async () => readShareOffsets(linkTo(client, await client.coordinatorOf(group), group), group);
  return until(
    signal,
    `share group ${group} to start at offset ${offset}`,
    async () => (await withRetries(read))[0]?.offset === offset,
  );
}

/** Returns the data of the delayed jobs. It uses this checkout's library, because older ones cannot list jobs. */
async function listDelayed({ brokers }: Target, topic: string): Promise<(string | undefined)[]> {
  const queue = new Library.Queue<string>(topic, { brokers: [...brokers] });
  const found: (string | undefined)[] = [];
  try {
    let cursor: string | null = null;
    do {
      const page: Library.JobPage<string> = await queue.getJobs({ state: "delayed", cursor });
      found.push(...page.jobs.map(({ data }) => data));
      cursor = page.cursor;
    } while (cursor !== null);
    return found;
  } finally {
    await queue.close();
  }
}

export const shareGroups: Workload = {
  name: "share groups",
  needs: "share groups",
  async start(context) {
    const topic = "jobs";
    const queue = openQueue(context, topic, context);
    await queue.setup({ partitions: 1, attempts: 10, lockDuration: 15_000 });
    // This group completes the first job, and then has no worker until the end.
    await queue.setup({ group: "backlog", deadLetterTopic: "dlq.backlog" });
    await queue.add("first");
    const added: string[] = [];
    let backlog = startWorker(context, topic, "backlog");
    await untilDone(context, "backlog", 1);
    await backlog.close(false);
    const worker = startWorker(context, topic);
    return {
      async write(round) {
        const job = `${round % 5 === 0 ? "bad" : "good"} ${round}`;
        await queue.add(job);
        added.push(job);
      },
      async check(target) {
        await untilDone(target, topic, 1 + added.length);
        await worker.expect(added);
        await untilDone(target, "backlog", 1);
        const bad = added.filter((job) => job.startsWith("bad")).sort();
        const letters = (await readLog(target, `dlq.${topic}`)).map(({ value }) => JSON.parse(value!));
        expectSame("the dead letters", [...new Set(letters)].sort(), bad);
      },
      async finish() {
        backlog = startWorker(context, topic, "backlog");
        await backlog.expect(added);
        expectSame("whether the backlog has its completed job again", backlog.received.includes("first"), false);
      },
      async close() {
        await Promise.all([worker.close(true), backlog.close(true), queue.close()]);
      },
    };
  },
};

export const delayedJobs: Workload = {
  name: "delayed jobs",
  needs: "schedules",
  async start(context) {
    const topic = "reminders";
    const queue = openQueue(context, topic, context);
    await queue.setup({ partitions: 1, attempts: 10, lockDuration: 15_000 });
    await queue.upsertSchedule("tick", { every: 500 }, "tick");
    await queue.upsertSchedule("yearly", { cron: "0 9 1 1 *", tz: "Europe/Berlin" }, "yearly", { delay: DAY_MS });
    const yearly = async (from: typeof queue) => (await from.getSchedules()).find(({ id }) => id === "yearly");
    const schedule = await yearly(queue);
    expectSame("the cron expression", schedule?.cron, "0 9 1 1 *");
    await queue.add("canceled", { jobId: "canceled", delay: DAY_MS });
    expectSame("the cancellation", await queue.cancel("canceled"), true);
    const worker = startWorker(context, topic);
    const due: string[] = [];
    const pending: string[] = [];
    return {
      async write(round) {
        await queue.add(`soon ${round}`, { delay: 1000 });
        due.push(`soon ${round}`);
        if (round % 5 !== 0) return;
        await queue.add(`tomorrow ${round}`, { jobId: `tomorrow ${round}`, delay: DAY_MS });
        pending.push(`tomorrow ${round}`);
      },
      async check(target) {
        await worker.expect(due);
        const count = worker.received.length;
        await until(target.signal, "the repeating job to run again", () => worker.received.includes("tick", count));
        // The worker stays with the original cluster, so only the log shows that a restored one runs the schedule.
        const read = async () => (await readLog(target, topic)).map(({ value }) => JSON.parse(value!));
        const { length } = await read();
        await until(target.signal, `a new tick in ${topic}`, async () => (await read()).includes("tick", length));
        const jobs = await read();
        expectSame("the jobs that became due", jobs.filter((job) => job !== "tick").sort(), due.toSorted());
        const delayed = await listDelayed(target, topic).catch((error: Library.QueueError) => {
          // The nodes of older releases cannot list jobs. A restored cluster always runs the current build.
          if (error.code !== "UNSUPPORTED_VERSION" || target.isRestored) throw error;
        });
        if (delayed !== undefined) expectSame("the pending jobs", delayed.sort(), pending.toSorted());
        // The first client with schedules lists them with a request that only its own release understands.
        const brokers = [...target.brokers];
        const reader =
          delayed === undefined ? openQueue(context, topic, target) : new Library.Queue<string>(topic, { brokers });
        const found = Object.entries((await yearly(reader).finally(() => reader.close())) ?? {});
        expectSame("the cron schedule", Object.fromEntries(found.filter(([name]) => name in schedule!)), schedule);
      },
      async finish() {
        for (const id of pending) expectSame(`whether job "${id}" is pending`, await queue.cancel(id), true);
        expectSame("whether the canceled job is pending", await queue.cancel("canceled"), false);
      },
      async close() {
        await Promise.all([worker.close(true), queue.close()]);
      },
    };
  },
};

export const pausedQueues: Workload = {
  name: "paused queues",
  needs: "paused queues",
  async start(context) {
    const topic = "paused";
    const queue = openQueue(context, topic, context);
    await queue.add("waiting");
    await queue.pause();
    return {
      async check({ client }) {
        expectSame(
          "whether the queue is paused",
          await withRetries(() => isQueuePaused(client, { topic, group: topic })),
          true,
        );
      },
      async finish() {
        await queue.resume();
        const worker = startWorker(context, topic);
        await worker.expect(["waiting"]).finally(() => worker.close(true));
      },
      close: () => queue.close(),
    };
  },
};
