import { Cluster, readConfigs } from "@chronik/client";
import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, it, onTestFinished } from "vitest";
import { numberedJobs, openNode, openQueue, roundTrip } from "./fixture.ts";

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
  await expect(queue.add(undefined)).rejects.toThrow("the serialized data must be a string or a Uint8Array");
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

it("rejects misspelled options and those of BullMQ", async () => {
  const queue = openQueue("jobs", { brokers: "127.0.0.1:1" });
  await expect(queue.add("welcome", { to: "ada" } as never)).rejects.toThrow('add(data, options) has no option "to"');
  await expect(queue.add("welcome", 1 as never)).rejects.toThrow("the options must be an object");
  await expect(queue.add(1, { delay: 5000 } as never)).rejects.toThrow('no option "delay"; use key, headers');
  await expect(queue.addBulk([{ data: 1, opts: {} } as never])).rejects.toThrow('no option "opts"');
  await expect(queue.setup({ attemps: 3 } as never)).rejects.toThrow('no option "attemps"');
  await expect(queue.setup({ backoff: { delay: 1 } } as never)).rejects.toThrow("backoff.type must be");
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
  expect(await read()).toEqual([]);
});

it("has a README that starts with the example", () => {
  const example = readmeExample(import.meta.url, "../test/first-job.ts");
  expect(example.inReadme[0]).toBe(example.code);
});
