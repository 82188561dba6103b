/** The loads of the queue benchmark, which are the same for every system. */
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { within } from "../../../packages/chaos-cli/src/wait-for.ts";
import { median } from "../shared/statistics.ts";
import type { QueueClient, System } from "./system.ts";

const DAY_MS = 86_400_000;
const BULK_JOBS = 1000;
/** Lets the previous job's completion finish, so that each job finds an idle system. */
const LATENCY_PAUSE_MS = 5;
const LOAD_MS_MAX = 30 * 60_000;
/** Slots of the worker, and concurrent calls of `add`. */
export const CONCURRENCY = 100;
export const JOB_BYTES = 100;
const PADDING = "x".repeat(JOB_BYTES);

/** Times one worker while as many callers as it has slots add jobs, from the first `add` to the last completion. */
export function measureJobsPerSecond(client: QueueClient, count: number, signal: AbortSignal): Promise<number> {
  return withWorker(client, signal, async ({ completions }) => {
    const startMs = performance.now();
    let added = 0;
    const addJobs = async () => {
      while (added < count) await client.add({ number: added++, padding: PADDING });
    };
    await Promise.all([completions(count), ...Array.from({ length: CONCURRENCY }, addJobs)]);
    return (1000 * count) / (performance.now() - startMs);
  });
}

/** Returns the median time from the call of `add` to the call of the handler, with one job at a time. */
export function measureLatencyMs(client: QueueClient, count: number, signal: AbortSignal): Promise<number> {
  return withWorker(client, signal, async ({ completions, handledAtMs }) => {
    const latencies: number[] = [];
    for (let number = 0; number < count; number++) {
      await sleep(LATENCY_PAUSE_MS);
      const startMs = performance.now();
      await Promise.all([completions(1), client.add({ number, padding: PADDING })]);
      latencies.push(handledAtMs() - startMs);
    }
    return median(latencies);
  });
}

/** Adds jobs that are due in one to two days, in random order. Returns the id of one job of each bulk. */
export async function addDelayedJobs(client: QueueClient, count: number, signal: AbortSignal): Promise<string[]> {
  const ids: string[] = [];
  for (let first = 0; first < count; first += BULK_JOBS) {
    signal.throwIfAborted();
    const length = Math.min(BULK_JOBS, count - first);
    const jobs = Array.from({ length }, (_, index) => ({
      data: { number: first + index, padding: PADDING },
      delay: DAY_MS + randomInt(DAY_MS),
    }));
    ids.push((await client.addBulk(jobs))[randomInt(length)]!.id);
  }
  return ids;
}

/** Restarts the server after SIGKILL, and verifies that it has kept the delayed jobs. */
export async function measureRestart(
  system: System,
  delayedCount: number,
): Promise<{ readyMs: number; schedulingMs: number }> {
  await system.kill();
  const startMs = performance.now();
  await system.start();
  const readyMs = performance.now() - startMs;
  return withClient(system, async (client) => {
    await client.add({ number: delayedCount, padding: PADDING }, DAY_MS);
    const schedulingMs = performance.now() - startMs;
    const kept = await client.countDelayed();
    if (kept !== delayedCount + 1) throw new Error(`${system.name} has ${kept} of ${delayedCount + 1} delayed jobs`);
    return { readyMs, schedulingMs };
  });
}

export async function withClient<Result>(
  system: System,
  use: (client: QueueClient) => Promise<Result>,
): Promise<Result> {
  const client = system.connect();
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

interface Observer {
  /** Resolves after this many further jobs have been completed. */
  completions(count: number): Promise<void>;
  /** When the handler was last called. */
  handledAtMs(): number;
}

async function withWorker<Result>(
  client: QueueClient,
  signal: AbortSignal,
  measure: (observer: Observer) => Promise<Result>,
): Promise<Result> {
  const failed = new AbortController();
  let handledAtMs = 0;
  let awaited = { left: 0, resolve: () => {} };
  const completions = (left: number) =>
    new Promise<void>((resolve) => {
      awaited = { left, resolve };
    });
  const worker = await client.startWorker({
    concurrency: CONCURRENCY,
    handle: () => {
      handledAtMs = performance.now();
    },
    onCompleted: () => {
      if (--awaited.left === 0) awaited.resolve();
    },
    onError: (error) => failed.abort(error),
  });
  const run = async () => {
    // A worker that is ready may not be fetching yet.
    await Promise.all([completions(1), client.add({ number: -1, padding: PADDING })]);
    return measure({ completions, handledAtMs: () => handledAtMs });
  };
  try {
    const ended = AbortSignal.any([signal, failed.signal]);
    return await within({ what: "the jobs to be completed", timeoutMs: LOAD_MS_MAX, signal: ended }, run());
  } finally {
    await worker.close();
  }
}
