/** @module-tag long */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { startCluster } from "@chronik/server";
import { expect, it, onTestFinished } from "vitest";
import { FAST, numberedJobs, openNode, openQueue } from "./fixture.ts";

/** Runs in a process of its own, so that it does not block the node. Together, the jobs outlast a lock. */
const APPLICATION = `
  import { stat } from "node:fs/promises";
  import { setTimeout as sleep } from "node:timers/promises";
  import { Worker } from "@chronik/queue";
  const [topic, brokers] = process.argv.slice(1);
  const counts = { runs: 0, completed: 0, lockLost: 0 };
  const worker = new Worker(topic, async () => {
    if (topic === "awaiting") await sleep(300);
    if (topic === "reading") await sleep(300).then(() => stat("."));
    counts.runs++;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 150);
    if (topic === "reading") await sleep(5);
  }, { brokers, concurrency: 20 });
  worker.on("lockLost", () => counts.lockLost++);
  worker.on("completed", () => ++counts.completed === 20 && worker.close());
  worker.on("closed", () => console.log(JSON.stringify(counts)));`;

/** Each job takes a quarter of a lock in a turn of the event loop of its own, and ends in a later one. */
const BLOCKS_IN_EVERY_TURN = `
  import { setImmediate as tick, setTimeout as sleep } from "node:timers/promises";
  import { Worker } from "@chronik/queue";
  const [topic, brokers] = process.argv.slice(1);
  const counts = { runs: 0, completed: 0, lockLost: 0 };
  const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  let turn = sleep(0);
  const worker = new Worker(topic, async () => {
    if (topic === "resumed") await (turn = turn.then(() => tick()));
    counts.runs++;
    if (topic !== "parsed") block();
    await sleep(600);
  }, { brokers, concurrency: 12, ...(topic === "parsed" && { parse: async () => (await null, block()) }) });
  worker.on("lockLost", () => counts.lockLost++);
  worker.on("completed", () => ++counts.completed === 12 && worker.close());
  worker.on("closed", () => console.log(JSON.stringify(counts)));`;

/** The first job blocks while a renewal is in flight, until the locks of the waiting jobs appear to have expired. */
const BLOCKS_DURING_RENEWAL = `
  import { setImmediate as tick } from "node:timers/promises";
  import { Queue, Worker } from "@chronik/queue";
  const [topic, brokers] = process.argv.slice(1);
  const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
  const queue = new Queue(topic, { brokers });
  const completed = new Set();
  const worker = new Worker(topic, async ({ data, attemptsMade }) => {
    if (data !== 1 || attemptsMade > 0) return;
    block(400);
    await tick();
    block(700);
  }, { brokers, concurrency: 4 });
  worker.on("completed", ({ data }) => {
    if (data === 0) void queue.addBulk([1, 2, 3].map((data) => ({ data })));
    if (completed.add(data).size === 4) void Promise.all([worker.close(), queue.close()]);
  });
  worker.on("closed", () => console.log(completed.size));`;

const BLOCKS_ON_LAST_DELIVERY = `
  import { Worker } from "@chronik/queue";
  const [topic, brokers] = process.argv.slice(1);
  const worker = new Worker(topic, ({ attemptsMade }) => {
    if (attemptsMade === 0) throw new Error("failed");
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000);
  }, { brokers });
  for (const event of ["completed", "lockLost"]) {
    worker.on(event, () => worker.close().then(() => console.log(JSON.stringify(event))));
  }`;

const THROWS_AFTER_LOSING_ITS_LOCK = `
  import { once } from "node:events";
  import { Worker } from "@chronik/queue";
  const [topic, brokers] = process.argv.slice(1);
  const worker = new Worker(topic, async ({ attemptsMade, deliveryCount, signal }) => {
    if (deliveryCount > 1) return void worker.close().then(() => console.log(attemptsMade));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000);
    if (!signal.aborted) await once(signal, "abort");
    signal.throwIfAborted();
  }, { brokers });
  worker.on("lockLost", () => {});`;

async function runApplication(source: string, topic: string, brokers: string[]): Promise<unknown> {
  const args = ["--input-type=module", "--eval", source, topic, brokers.join()];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname, timeout: 60_000 });
  return JSON.parse(stdout);
}

it("neither strands waiting jobs nor reports a dead one as completed if a handler outlasts the locks", async () => {
  const { brokers } = await openNode();
  const run = async (source: string, topic: string, attempts: number, options = {}) => {
    const queue = openQueue(topic, { brokers });
    await queue.setup({ lockDuration: 1000, partitions: 1, attempts });
    await queue.add(0, options);
    return runApplication(source, topic, brokers);
  };
  const runs = [run(BLOCKS_DURING_RENEWAL, "waiting", 5), run(BLOCKS_ON_LAST_DELIVERY, "last", 2)];
  // A lost lock is not an attempt of a job with its own backoff.
  runs.push(run(THROWS_AFTER_LOSING_ITS_LOCK, "lost", 5, { attempts: 2, backoff: 0 }));
  expect(await Promise.all(runs)).toEqual([4, "lockLost", 0]);
});

it("does not repeat jobs that block consecutive turns of the event loop and then await", async () => {
  const { brokers } = await openNode();
  const run = async (topic: string) => {
    const queue = openQueue(topic, { brokers });
    await queue.setup({ lockDuration: 2000, partitions: 1 });
    await queue.addBulk(numberedJobs(12));
    return runApplication(BLOCKS_IN_EVERY_TURN, topic, brokers);
  };
  const once = { runs: 12, completed: 12, lockLost: 0 };
  expect(await Promise.all(["started", "resumed", "parsed"].map(run))).toEqual([once, once, once]);
});

it("does not repeat short jobs that block the event loop, at once, after a timer or after I/O", async () => {
  const { brokers } = await openNode();
  const run = async (topic: string) => {
    const queue = openQueue(topic, { brokers });
    await queue.setup({ lockDuration: 2000, partitions: 1 });
    await queue.addBulk(numberedJobs(20));
    return runApplication(APPLICATION, topic, brokers);
  };
  const once = { runs: 20, completed: 20, lockLost: 0 };
  expect(await Promise.all(["immediate", "awaiting", "reading"].map(run))).toEqual([once, once, once]);
});

it("acknowledges one leader's jobs while those of others still block the event loop", async () => {
  const kafka = await startCluster({ nodes: 3, configs: FAST });
  onTestFinished(() => kafka.close());
  const queue = openQueue("awaiting", { brokers: kafka.brokers });
  await queue.setup({ lockDuration: 2000, partitions: 3 });
  await queue.addBulk(numberedJobs(20));
  expect(await runApplication(APPLICATION, "awaiting", kafka.brokers)).toEqual({
    runs: 20,
    completed: 20,
    lockLost: 0,
  });
});
