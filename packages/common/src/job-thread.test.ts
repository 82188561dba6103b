import { EventEmitter } from "node:events";
import type { Worker } from "node:worker_threads";
import { expect, it, onTestFinished, vi } from "vitest";
import { type BatchWork, JobThread, type JobThreadOptions, withCopiedBatch } from "./job-thread.ts";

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

function rig(options: Partial<JobThreadOptions<BatchWork, string>>) {
  const threads: FakeThread[] = [];
  const results: string[] = [];
  const runner = new JobThread<BatchWork, string>({
    start: () => threads[threads.push(new FakeThread()) - 1] as unknown as Worker,
    jobsMax: 1,
    replacesFailed: false,
    encode: withCopiedBatch,
    onError: ({ message }) => results.push(message),
    fallback: (_job, done) => done("fallback"),
    ...options,
  });
  const run = (...ids: number[]) => {
    for (const id of ids) runner.run({ batch: Uint8Array.of(id) }, (result) => results.push(`${id} ${result}`));
  };
  return { runner, threads, results, run };
}

it("sends a waiting job when the thread has a slot, and matches the results in order", () => {
  const { threads, results, run } = rig({ jobsMax: 2 });
  expect(threads).toEqual([]);
  run(1, 2, 3);
  expect(threads.map(({ jobs }) => jobs)).toEqual([[1, 2]]);
  for (const result of ["a", "b", "c"]) threads[0]!.emit("message", result);
  expect(threads.map(({ jobs }) => jobs)).toEqual([[1, 2, 3]]);
  expect(results).toEqual(["1 a", "2 b", "3 c"]);
});

it("ends the thread only if it stays idle, and starts another for the next job", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { threads, results, run } = rig({ idleMsMax: 1000 });
  run(1);
  vi.advanceTimersByTime(5000);
  threads[0]!.emit("message", "done");
  vi.advanceTimersByTime(1000);
  expect(threads[0]!.isTerminated).toBe(false);
  vi.advanceTimersByTime(1000);
  expect(vi.getTimerCount()).toBe(0);
  run(2);
  threads[0]!.emit("exit", 1);
  threads[1]!.emit("message", "done");
  expect(threads.map(({ isTerminated }) => isTerminated)).toEqual([true, false]);
  expect(results).toEqual(["1 done", "2 done"]);
});

it("falls back if the thread cannot be created", () => {
  const start = () => {
    throw new Error("not allowed");
  };
  const { results, run } = rig({ start });
  run(1, 2);
  expect(results).toEqual(["not allowed", "1 fallback", "2 fallback"]);
});

it("completes every job after a failure, and reports it only once", () => {
  const { threads, results, run } = rig({});
  run(1, 2);
  threads[0]!.emit("error", new Error("broken"));
  threads[0]!.emit("exit", 1);
  run(3);
  expect(results).toEqual(["broken", "1 fallback", "2 fallback", "3 fallback"]);
  expect(threads).toHaveLength(1);
});

it("gives the waiting jobs to the replacement of a thread that has exited", () => {
  const { threads, results, run } = rig({ replacesFailed: true });
  run(1, 2);
  threads[0]!.emit("exit", 0);
  threads[0]!.emit("message", "late");
  threads[1]!.emit("message", "done");
  expect(results).toEqual(["it exited with code 0", "1 fallback", "2 done"]);
});

it("completes no job after it is closed", async () => {
  const { runner, threads, results, run } = rig({});
  run(1, 2);
  await runner.close();
  threads[0]!.emit("message", "late");
  expect(threads.map(({ isTerminated }) => isTerminated)).toEqual([true]);
  expect(results).toEqual([]);
});
