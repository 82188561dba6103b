import { Worker } from "node:worker_threads";
import type { SchemaTask } from "@chronik/schema-registry";
import { expect, it, onTestFinished, vi } from "vitest";
import { ParserThreads, type ParserTimeouts } from "./parser-threads.ts";

const WORKER = `
  const { parentPort, threadId } = require("node:worker_threads");
  parentPort.on("message", ({ id, args: [task] }) => {
    const kept = [];
    while (task === "endless");
    while (task === "huge") kept.push(new Array(10_000).fill(0));
    parentPort.postMessage({ id, result: { value: threadId } });
  });`;
const NEVER = 600_000;

function start(timeouts: Partial<ParserTimeouts>) {
  const workers: Worker[] = [];
  const startWorker = () => {
    workers.push(new Worker(WORKER, { eval: true, execArgv: [], resourceLimits: { maxOldGenerationSizeMb: 16 } }));
    return workers.at(-1)!;
  };
  onTestFinished(async () => void (await Promise.all(workers.map((worker) => worker.terminate()))));
  const threads = new ParserThreads(startWorker, {
    taskMs: NEVER,
    queueMs: NEVER,
    growMs: NEVER,
    idleMs: NEVER,
    ...timeouts,
  });
  return { workers, run: (task: string) => threads.run(task as unknown as SchemaTask, task) };
}

it("runs short tasks on one thread, which ends when it is idle", async () => {
  const { run, workers } = start({ idleMs: 10 });
  const [first, second] = await Promise.all([run("a"), run("b")]);
  expect(second).toEqual(first);
  await vi.waitFor(() => expect(workers[0]!.threadId).toBe(-1));
  expect(await run("c")).not.toEqual(first);
});

it("starts a second thread beside a slow task", async () => {
  const { run } = start({ growMs: 1 });
  void run("endless");
  expect(await run("a")).toHaveProperty("value");
});

it("aborts a task at its time limit, and those that have waited too long", async () => {
  const { run } = start({ taskMs: 20, queueMs: 10 });
  expect(await Promise.all([run("endless"), run("a")])).toEqual([
    { aborted: expect.stringContaining("takes longer than") },
    { aborted: expect.stringContaining("busy") },
  ]);
});

it("aborts a task at its memory limit, and continues with the next", async () => {
  const { run } = start({});
  const [huge, next] = await Promise.all([run("huge"), run("a")]);
  expect(huge).toEqual({ aborted: expect.stringContaining("too much memory") });
  expect(next).toHaveProperty("value");
});

it("serves resources in turn", async () => {
  const { run } = start({});
  let order = "";
  await Promise.all([..."aaaaabbc"].map((task) => run(task).then(() => (order += task))));
  expect(order).toBe("aabcabaa");
});
