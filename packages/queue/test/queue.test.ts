/** @module-tag long */

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { Cluster, readConfigs } from "@chronik/client";
import { UnrecoverableError } from "@chronik/queue";
import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, it, onTestFinished, vi } from "vitest";
import { numberedJobs, openNode, openQueue, openWorker, ownConfigs, roundTrip, until } from "./fixture.ts";

it.for(["none", "gzip", "snappy", "lz4", "zstd"] as const)("sends and receives jobs with %s", async (compression) => {
  const { brokers } = await openNode();
  await roundTrip("jobs", { brokers, compression });
});

it("adds a job once if the response is lost", async () => {
  const kafka = await openNode({ topics: ["jobs"] });
  kafka.dropNextResponse("Produce");
  expect(await openQueue("jobs", { brokers: kafka.brokers }).add(1)).toMatchObject({ offset: 0 });
  expect(await kafka.records("jobs")).toHaveLength(1);
});

it("fails only the job that is too large, and stays usable", async () => {
  const kafka = await openNode({ topics: [{ name: "jobs", configs: { "max.message.bytes": 1000 } }] });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  expect(await Promise.allSettled([queue.add(1), queue.add("x".repeat(2000)), queue.add(2)])).toMatchObject([
    { value: { offset: 0 } },
    { reason: { name: "QueueError", code: "MESSAGE_TOO_LARGE", retriable: false } },
    { value: { offset: 1 } },
  ]);
  await expect(queue.add(undefined)).rejects.toThrow(
    "the serialized data is undefined; for a job without data, pass null",
  );
});

it("spreads jobs over the partitions, and sends them before it closes", async () => {
  const { brokers } = await openNode();
  const queue = openQueue("jobs", { brokers });
  await Promise.all([queue.setup({ partitions: 3 }), queue.setup({ partitions: 3 })]);
  const [added] = await Promise.all([queue.addBulk(numberedJobs(3000)), queue.close()]);
  expect(new Set(added.map(({ id }) => id)).size).toBe(3000);
  expect(added.filter(({ partition }) => partition === 2)).toHaveLength(1000);
  await expect(queue.add(1)).rejects.toThrow("queue jobs is closed");
});

it("rejects a jobId that has the form of a generated id", async () => {
  const queue = openQueue("jobs", { brokers: (await openNode()).brokers });
  await queue.setup();
  for (const jobId of ["0:0", "42:1002", "dead-0-12", "dedup:3:a", "unnamed:1:2", `retry:${"a".repeat(32)}`]) {
    const problem = `jobId "${jobId}" has the form of an id that the queue generates, so it could name two jobs`;
    const error = new TypeError(`${problem}; add a prefix, as in "job-${jobId}"`);
    await expect(queue.add(1, { jobId })).rejects.toThrow(error);
    await expect(queue.addBulk([{ data: 1 }, { data: 1, jobId }])).rejects.toThrow(error);
  }
  expect(await queue.getJobCounts()).toMatchObject({ waiting: 0, delayed: 0 });
  const allowed = ["00:0", "0:01", "0:0:0", "a0:0", "0", "dead-end", "dedup:a", "retry:order-1"];
  const added = await queue.addBulk(allowed.map((jobId) => ({ data: 1, jobId })));
  expect(added.map(({ id }) => id)).toEqual(allowed);
});

it("keeps the order of calls while it checks the outcome topic", async () => {
  const queue = openQueue("jobs", { brokers: (await openNode()).brokers });
  const calls = [queue.add(1, { jobId: "a", delay: 60_000, keepOutcome: true }), queue.cancel("a")];
  expect(await Promise.all(calls)).toMatchObject([{ deduplicated: false }, true]);
});

it("rejects jobs while its buffer is full, but not a larger addBulk", async () => {
  const kafka = await openNode({ topics: ["jobs"] });
  const queue = openQueue("jobs", { brokers: kafka.brokers, bufferBytes: 1000 });
  expect(await Promise.allSettled([queue.add("x".repeat(600)), queue.add("y".repeat(600))])).toMatchObject([
    { value: { offset: 0 } },
    { reason: { name: "QueueError", code: "QUEUE_FULL", retriable: true } },
  ]);
  const added = await queue.addBulk(numberedJobs(100));
  expect(added.map(({ offset }) => offset)).toEqual(Array.from({ length: 100 }, (_, index) => index + 1));
});

it("ends every call at its timeout, with the last failure", async () => {
  const kafka = await openNode();
  // Long enough for a loaded machine to see the first connection fail.
  const queue = openQueue("jobs", { brokers: kafka.brokers, callTimeout: 3000, bufferBytes: 6000 });
  await kafka.close();
  const calls = [queue.add(1), queue.add(1, { delay: 1 }), queue.setup(), queue.getJobCounts(), queue.getDeadLetters()];
  const results = Promise.allSettled(calls);
  await expect(queue.add("x".repeat(200), { delay: 1 })).rejects.toMatchObject({ code: "QUEUE_FULL" });
  const reason = { name: "QueueError", retriable: true, message: expect.stringContaining("cannot connect") };
  expect(await results).toMatchObject(calls.map(() => ({ reason })));
});

it("counts the memory of a waiting call, whatever the size of its data", async () => {
  const queue = openQueue("jobs", { brokers: (await openNode()).brokers, bufferBytes: 100_000 });
  await queue.setup();
  for (const options of [{}, { delay: 60_000 }, {}]) {
    const results = await Promise.allSettled(Array.from({ length: 100 }, () => queue.add(1, options)));
    const added = results.filter(({ status }) => status === "fulfilled").length;
    expect(added).toBeGreaterThan(20);
    expect(added).toBeLessThan(50);
    expect(results.at(-1)).toMatchObject({ reason: { code: "QUEUE_FULL" } });
  }
});

it("does not keep the data of a waiting call in memory", async () => {
  setFlagsFromString("--expose-gc");
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await kafka.close();
  const data = [new WeakRef({ number: 1 }), new WeakRef({ number: 2 })];
  const calls = Promise.allSettled([queue.add(data[0]!.deref()), queue.addBulk([{ data: data[1]!.deref() }])]);
  await new Promise(setImmediate);
  runInNewContext("gc")();
  expect(data.map((each) => each.deref())).toEqual([undefined, undefined]);
  await queue.close(true);
  expect(await calls).toMatchObject([{ reason: { retriable: true } }, { reason: { retriable: true } }]);
});

it("leaves the signal of shared options to the worker, and sets up their group", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const ownOf = (name: string) => ownConfigs(kafka, "group", name);
  const queue = openQueue("jobs", { brokers, signal: AbortSignal.abort(), group: "audit" } as { brokers: string[] });
  await queue.setup({ attempts: 2 });
  await queue.setup({ attempts: 3, group: "other" });
  expect(await queue.add(1)).toEqual({ id: "0:0", partition: 0, offset: 0, deduplicated: false });
  expect(await ownOf("audit")).toMatchObject({ "share.delivery.count.limit": "2", "chronik.queue.topics": "jobs" });
  expect(await ownOf("other")).toMatchObject({ "share.delivery.count.limit": "3", "chronik.queue.topics": "jobs" });
  expect(await ownOf("jobs")).toEqual({});
});

it("accepts numeric strings, null and a backoff without a delay in setup, and any argument of close", async () => {
  const { brokers, port } = await openNode();
  const queue = openQueue("jobs", { brokers });
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => cluster.close());
  const attempts = async () => {
    const configs = await readConfigs(cluster, { type: "group", name: "jobs" });
    return configs.find(({ name }) => name === "share.delivery.count.limit")?.value;
  };
  await queue.setup({ partitions: "2", attempts: "3", backoff: { type: "exponential" } } as never);
  expect(await attempts()).toBe("3");
  await queue.setup({ partitions: null, attempts: null } as never);
  expect(await attempts()).toBe("5");
  await Reflect.apply(queue.close, queue, ["SIGTERM", 15]);
  await expect(queue.add(1)).rejects.toThrow("queue jobs is closed");
});

it("names defaultJobOptions for a setting beyond the broker's limits", async () => {
  const queue = openQueue("jobs", { brokers: (await openNode()).brokers });
  await expect(queue.setup({ backoff: 3_600_000 })).rejects.toThrow("defaultJobOptions: { backoff }");
  await expect(queue.setup({ attempts: 1 })).rejects.toThrow("defaultJobOptions: { attempts }");
});

it("counts, lists and sends back the dead letters of its group", async () => {
  const options = { brokers: (await openNode()).brokers, group: "mailers" };
  const queue = openQueue("jobs", options);
  await queue.setup({ group: "mailers" });
  await queue.add({ to: "ada" }, { key: "k", name: "welcome", headers: { trace: "1" } });
  expect(await queue.getJobCounts()).toMatchObject({ waiting: 1, active: 0, dead: 0 });
  const handler = vi.fn().mockRejectedValueOnce(new UnrecoverableError("invalid address"));
  const { completed } = openWorker("jobs", handler, options);
  await until(async () => (await queue.getJobCounts()).dead === 1);
  const letters = await queue.getDeadLetters();
  expect(letters).toMatchObject([{ jobId: "0:0", name: "welcome", data: { to: "ada" }, key: "k", attempts: 1 }]);
  expect(letters[0]).toMatchObject({ error: "invalid address", stack: expect.stringContaining("queue.test.ts") });
  expect(letters[0]!.headers).toEqual({ trace: "1" });
  await expect(queue.getDeadLetters({ group: "other" })).rejects.toThrow("no share group other has read topic jobs");
  await queue.setup({ group: "other" });
  expect(await queue.getDeadLetters({ group: "other" })).toEqual([]);
  expect(await queue.redrive({ id: letters[0]!.id })).toEqual({ sent: 1, skipped: 0 });
  await until(() => completed.length === 1);
  expect(await queue.getDeadLetters()).toEqual([]);
});

it("keeps the settings that setup omits, and removes those that are false", async () => {
  const { brokers, port } = await openNode();
  const queue = openQueue("jobs", { brokers });
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => cluster.close());
  const read = async () => {
    const configs = await readConfigs(cluster, { type: "group", name: "jobs" });
    const own = configs.filter(({ name, source }) => source === "group" && /(mode|topic\.name)$/.test(name));
    return own.map(({ value }) => value);
  };
  await expect(queue.setup({ deadLetterTopic: "failed" })).rejects.toThrow('deadLetterTopic must start with "dlq."');
  await queue.setup({ deadLetterTopic: "dlq.all", backoff: 500 });
  await queue.setup();
  expect(await read()).toEqual(["dlq.all", "fixed"]);
  await queue.setup({ deadLetterTopic: false, backoff: false });
  await queue.setup();
  expect(await read()).toEqual([""]);
});

it("has a README that starts with the example", () => {
  const example = readmeExample(import.meta.url, "../test/first-job.ts");
  expect(example.inReadme[0]).toBe(example.code);
});

it("warns of TLS options that it does not use", async () => {
  const { brokers } = await openNode();
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  openQueue("jobs", { brokers, ssl: { CA: "" } as never });
  expect(warn.mock.calls.map(([message]) => message)).toEqual(['ssl option "CA" has no effect']);
});
