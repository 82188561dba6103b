import type { JobPage } from "@chronik/queue";
import { startCluster } from "@chronik/server";
import { expect, it, onTestFinished } from "vitest";
import { FAST, manualHandler, numberedJobs, openNode, openQueue, openWorker, until } from "./fixture.ts";

it("completes every job, and none twice, while each node of a cluster restarts", { tags: "long" }, async () => {
  const cluster = await startCluster({ nodes: 3, configs: FAST });
  onTestFinished(() => cluster.close());
  const { brokers } = cluster;
  const queue = openQueue<number>("jobs", { brokers });
  await queue.setup({ partitions: 6, replicationFactor: 3, attempts: 10 });
  const handled = new Set<string>();
  const confirmed = new Set<string>();
  const repeated: string[] = [];
  for (const concurrency of [1, 8]) {
    const handler = async ({ id }: { id: string }) => {
      if (confirmed.has(id)) repeated.push(id);
      await new Promise((resolve) => setTimeout(resolve, 5));
      handled.add(id);
    };
    openWorker("jobs", handler, { brokers, concurrency }).worker.on("completed", ({ id }) => confirmed.add(id));
  }
  const added: { id: string }[] = [];
  for (const node of cluster.nodes) {
    added.push(...(await queue.addBulk(numberedJobs(60))));
    await until(() => handled.size > added.length - 50);
    await node.stop();
    added.push(...(await queue.addBulk(numberedJobs(60))));
    await until(() => handled.size === added.length);
    await node.start();
  }
  expect([...handled].sort()).toEqual(added.map(({ id }) => id).sort());
  expect(repeated).toEqual([]);
});

it("lists the jobs of the other partitions while one is offline", { tags: "long" }, async () => {
  const cluster = await startCluster({ nodes: 3, configs: FAST });
  onTestFinished(() => cluster.close());
  const queue = openQueue<number>("jobs", { brokers: cluster.brokers });
  await queue.setup({ partitions: 3, replicationFactor: 1 });
  const added = await queue.addBulk(Array.from({ length: 30 }, (_, data) => ({ data, key: String(data) })));
  await cluster.nodes[2]!.stop();
  const ids: string[] = [];
  const missing: number[] = [];
  let cursor: string | null = null;
  do {
    const page: JobPage<number> = await queue.getJobs({ state: "waiting", cursor });
    ids.push(...page.jobs.map(({ id }) => id));
    missing.push(...(page.missingPartitions ?? []).map(({ partition }) => partition));
    cursor = page.cursor;
  } while (cursor !== null);
  expect(missing).toHaveLength(1);
  const available = added.filter(({ partition }) => partition !== missing[0]).map(({ id }) => id);
  expect(ids.sort()).toEqual(available.sort());
  expect(await queue.getJob(ids.at(-1)!)).toMatchObject({ state: "waiting" });
});

it("aborts a job when its node stops, and resumes when the node is back", async () => {
  const kafka = await openNode();
  await openQueue("jobs", { brokers: kafka.brokers }).add(1);
  const { handler, calls } = manualHandler();
  const { completed, errors } = openWorker("jobs", handler, { brokers: kafka.brokers });
  await until(() => calls.length === 1);
  await kafka.stop();
  await until(() => calls[0]!.job.signal.aborted && errors.length > 0);
  expect(errors[0]).toMatchObject({ name: "QueueError", retriable: true });
  calls[0]!.finish();
  await kafka.start();
  await until(() => calls.length === 2);
  calls[1]!.finish();
  await until(() => completed.length === 1);
});

it("aborts a job whose lock cannot be renewed, and closes by force while the node does not respond", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup({ lockDuration: 1000 });
  await queue.add(1);
  const { handler, calls } = manualHandler();
  const { worker, lost } = openWorker("jobs", handler, { brokers: kafka.brokers });
  await until(() => calls.length === 1);
  kafka.pause();
  await until(() => lost.length === 1);
  const adding = expect(queue.add(2)).rejects.toThrow("the client is closed");
  await Promise.all([worker.close(true), queue.close(true), adding]);
  kafka.resume();
});
