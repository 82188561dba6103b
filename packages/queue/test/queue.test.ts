/** @module-tag long */
import { readmeExample } from "@chronik/testkit/readme-example";
import { expect, it } from "vitest";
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

it("has a README that starts with the example", () => {
  const example = readmeExample(import.meta.url, "../test/first-job.ts");
  expect(example.inReadme[0]).toBe(example.code);
});
