import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { numberedJobs, openNode, openQueue } from "./fixture.ts";

/** Runs in a process of its own, so that it does not block the node. Together, the jobs outlast a lock. */
const APPLICATION = `
  import { setTimeout as sleep } from "node:timers/promises";
  import { Worker } from "@chronik/queue";
  const [topic, brokers] = process.argv.slice(1);
  const counts = { runs: 0, completed: 0, lockLost: 0 };
  const worker = new Worker(topic, async () => {
    if (topic === "awaiting") await sleep(300);
    counts.runs++;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 150);
  }, { brokers, concurrency: 20 });
  worker.on("lockLost", () => counts.lockLost++);
  worker.on("completed", () => ++counts.completed === 20 && worker.close());
  worker.on("closed", () => console.log(JSON.stringify(counts)));`;

it("does not repeat short jobs that block the event loop, at once or after a timer", async () => {
  const { brokers } = await openNode();
  const run = async (topic: string) => {
    const queue = openQueue(topic, { brokers });
    await queue.setup({ lockDuration: 2000, partitions: 1 });
    await queue.addBulk(numberedJobs(20));
    const args = ["--input-type=module", "--eval", APPLICATION, topic, brokers.join()];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname, timeout: 60_000 });
    return JSON.parse(stdout);
  };
  const once = { runs: 20, completed: 20, lockLost: 0 };
  expect(await Promise.all([run("immediate"), run("awaiting")])).toEqual([once, once]);
});
