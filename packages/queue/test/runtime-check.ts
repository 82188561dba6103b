// Uses the builds of @chronik/server and @chronik/queue without a test runner, so that Bun and Deno can run it. Prints
// "passed", and exits once everything is closed. `npm run verify runtimes` runs it.
import assert from "node:assert/strict";
import { once } from "node:events";
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { Queue, Worker } from "@chronik/queue";
import { startNode } from "@chronik/server";

const kafka = await startNode();
const { brokers } = kafka;
const warnings: string[] = [];
process.on("warning", (warning) => warning.name === "QueueWarning" && warnings.push(warning.message));

for (const compression of ["none", "gzip", "snappy", "lz4", "zstd"] as const) {
  const queue = new Queue(compression, { brokers, compression });
  const data = compression.repeat(1000);
  await queue.add(data);
  const worker = new Worker(compression, (job) => job.data, { brokers });
  assert.equal((await once(worker, "completed"))[1], data);
  await Promise.all([worker.close(), queue.close()]);
}

// A delayed job fails once, and its retry pauses and closes the worker, which must not wait for that job.
const queue = new Queue("retries", { brokers });
await queue.add("job", { delay: 10, attempts: 2, backoff: 10 });
const events: string[] = [];
const worker: Worker = new Worker(
  "retries",
  async ({ attemptsMade }) => {
    if (attemptsMade === 0) throw new Error("first attempt");
    await sleep(1);
    await worker.pause();
    await worker.close();
  },
  { brokers },
);
for (const event of ["failed", "completed"] as const) worker.on(event, () => events.push(event));
await once(worker, "closed");
assert.deepEqual(events, ["failed", "completed"]);

await queue.close();
await kafka.close();
assert.deepEqual(warnings, []);
console.log("passed");
