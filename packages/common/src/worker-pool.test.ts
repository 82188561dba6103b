import { EventEmitter } from "node:events";
import type { Worker } from "node:worker_threads";
import { expect, it, onTestFinished, vi } from "vitest";
import { type BatchWork, WorkerPool, type WorkerPoolOptions, withCopiedBatch } from "./worker-pool.ts";

class FakeThread extends EventEmitter {
  readonly jobs: number[] = [];
  isTerminated = false;
  unref(): void {}
  postMessage({ batch }: BatchWork): void {
    this.jobs.push(batch[0]!);
  }
  async terminate(): Promise<void> {
    this.isTerminated = true;
  }
}

function rig(options: Partial<WorkerPoolOptions<BatchWork, string>>) {
  const threads: FakeThread[] = [];
  const results: string[] = [];
  const pool = new WorkerPool<BatchWork, string>({
    start: () => threads[threads.push(new FakeThread()) - 1] as unknown as Worker,
    threadsMax: 2,
    jobsPerThreadMax: 1,
    replacesFailed: false,
    encode: withCopiedBatch,
    onError: (_error, threadsLeft) => results.push(`${threadsLeft} left`),
    fallback: (_job, done) => done("fallback"),
    ...options,
  });
  const run = (...ids: number[]) => {
    for (const id of ids) pool.run({ batch: Uint8Array.of(id) }, (result) => results.push(`${id} ${result}`));
  };
  return { pool, threads, results, run };
}

it("starts one thread at a time, and gives a waiting job to the thread that is free first", () => {
  const { threads, results, run } = rig({ threadsMax: 3 });
  run(1, 2, 3, 4, 5);
  expect(threads).toHaveLength(1);
  threads[0]!.emit("message", "done");
  expect(threads.map(({ jobs }) => jobs)).toEqual([[1, 2], [3]]);
  threads[1]!.emit("message", "done");
  expect(threads.map(({ jobs }) => jobs)).toEqual([[1, 2], [3, 4], [5]]);
  expect(results).toEqual(["1 done", "3 done"]);
});

it("starts a thread only when the others are full, and ends those that stay idle", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { threads, results, run } = rig({ threadsMax: 3, jobsPerThreadMax: 2, idleMsMax: 1000 });
  run(0);
  threads[0]!.emit("message", "done");
  run(1, 2, 3, 4);
  expect(threads.map(({ jobs }) => jobs)).toEqual([
    [0, 1, 2],
    [3, 4],
  ]);
  for (const at of [0, 1, 1]) threads[at]!.emit("message", "done");
  vi.advanceTimersByTime(2000);
  expect(threads.map(({ isTerminated }) => isTerminated)).toEqual([false, true]);
  threads[1]!.emit("exit", 1);
  threads[0]!.emit("message", "done");
  vi.advanceTimersByTime(2000);
  expect(vi.getTimerCount()).toBe(0);
  run(5);
  expect(threads.map(({ isTerminated }) => isTerminated)).toEqual([true, true, false]);
  expect(results).toEqual(["0 done", "1 done", "3 done", "4 done", "2 done"]);
});

it("falls back if a thread cannot be created", () => {
  const start = () => {
    throw new Error("not allowed");
  };
  const { results, run } = rig({ start });
  run(1, 2);
  expect(results).toEqual(["0 left", "1 fallback", "2 fallback"]);
});

it("matches the results of pipelined jobs in order", () => {
  const { threads, results, run } = rig({ threadsMax: 1, jobsPerThreadMax: Infinity });
  run(1, 2);
  expect(threads[0]!.jobs).toEqual([1, 2]);
  for (const result of ["a", "b"]) threads[0]!.emit("message", result);
  expect(results).toEqual(["1 a", "2 b"]);
});

it("shrinks with each failure, and completes every job once no thread is left", () => {
  const { threads, results, run } = rig({});
  run(1, 2, 3);
  for (const thread of threads) thread.emit("error", new Error("failed"));
  run(4);
  expect(results).toEqual(["1 left", "1 fallback", "0 left", "2 fallback", "3 fallback", "4 fallback"]);
  expect(threads).toHaveLength(2);
});

it("completes no job after it is closed", async () => {
  const { pool, threads, results, run } = rig({ threadsMax: 1 });
  run(1, 2);
  await pool.close();
  threads[0]!.emit("message", "late");
  expect(threads.map(({ isTerminated }) => isTerminated)).toEqual([true]);
  expect(results).toEqual([]);
});

it("completes the jobs of a thread that exits without an error, and reports a failed thread only once", () => {
  const threads: EventEmitter[] = [];
  const [errors, results]: [string[], string[]] = [[], []];
  const start = () => {
    const thread = Object.assign(new EventEmitter(), { unref: () => {}, postMessage: () => {} });
    threads.push(thread);
    return thread as unknown as Worker;
  };
  const pool = new WorkerPool<BatchWork, string>({
    start,
    threadsMax: 2,
    jobsPerThreadMax: 1,
    replacesFailed: false,
    encode: withCopiedBatch,
    onError: ({ message }) => errors.push(message),
    fallback: (_job, done) => done("fallback"),
  });
  for (let count = 0; count < 2; count++) pool.run({ batch: new Uint8Array(1) }, (result) => results.push(result));
  threads[0]!.emit("exit", 0);
  threads[1]!.emit("error", new Error("broken"));
  threads[1]!.emit("exit", 1);
  expect(results).toEqual(["fallback", "fallback"]);
  expect(errors).toEqual(["it exited with code 0", "broken"]);
});
