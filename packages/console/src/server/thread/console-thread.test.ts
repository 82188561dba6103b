import { Worker } from "node:worker_threads";
import { afterEach, expect, it, vi } from "vitest";
import { ConsoleThread, type ResponseSink } from "./console-thread.ts";
import type { Job } from "./messages.ts";

const WAIT = { timeout: 60_000 };
const JOB = { method: "GET", url: "/overview" } as Omit<Job, "id">;
const warn = vi.fn();
const logger = { debug: warn, info: warn, warn, error: warn };

const readDeliveryCounts = () => expect.unreachable();
let thread: ConsoleThread | undefined;
afterEach(() => thread?.close());

function sink(): ResponseSink {
  return { head: vi.fn(), chunk: vi.fn(), end: vi.fn(), failed: vi.fn() };
}

it("reports a thread failure and starts a new thread for the next job", async () => {
  const start = vi.fn(() => {
    const code = `require("node:worker_threads").parentPort.on("message", () => { throw new Error("no memory") })`;
    return new Worker(code, { eval: true });
  });
  thread = new ConsoleThread({ logger, readDeliveryCounts, start });
  for (let count = 1; count <= 2; count++) {
    const job = sink();
    thread.run(JOB, job);
    await vi.waitFor(() => expect(job.failed).toHaveBeenCalledOnce(), WAIT);
    expect([start.mock.calls.length, warn.mock.calls.length]).toEqual([count, count]);
  }
});

it("ignores messages for a canceled job", async () => {
  const code = `
    const { parentPort } = require("node:worker_threads");
    parentPort.on("message", ({ kind, job, id }) => {
      if (kind === "job" && job.id === 2) parentPort.postMessage({ kind: "end", id: 2, isComplete: true });
      if (kind === "cancel") parentPort.postMessage({ kind: "end", id, isComplete: true });
    });`;
  thread = new ConsoleThread({ logger, readDeliveryCounts, start: () => new Worker(code, { eval: true }) });
  const [left, other] = [sink(), sink()];
  const cancel = thread.run(JOB, left);
  cancel();
  thread.run(JOB, other);
  await vi.waitFor(() => expect(other.end).toHaveBeenCalledWith(true), WAIT);
  expect(left.end).not.toHaveBeenCalled();
});
