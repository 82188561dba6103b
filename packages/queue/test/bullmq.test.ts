/** @module-tag long */

/** The expected values are those of BullMQ 6.9.0 for the same options, unless a comment says otherwise. */
import { type JobOptions, UnrecoverableError } from "@chronik/queue";
import { type RunningNode, startNode } from "@chronik/server";
import { afterAll, beforeAll, expect, it } from "vitest";
import { FAST, openQueue, openWorker, until } from "./fixture.ts";

let kafka: RunningNode;
let brokers: string[];
let topicCount = 0;
beforeAll(async () => {
  kafka = await startNode({ configs: FAST });
  brokers = kafka.brokers;
});
afterAll(() => kafka.close());

const MINUTE_MS = 60_000;
const DEFAULTS = { delay: MINUTE_MS, attempts: 3, backoff: MINUTE_MS };

function newQueue(options: object = {}) {
  return openQueue<number>(`jobs-${topicCount++}`, { brokers, ...options });
}

it.for<[options: object, delays: number[], defaultJobOptions?: object]>([
  [{ delay: 0, attempts: 1 }, [0]],
  [{ delay: -5000, attempts: 0 }, [0]],
  [{ delay: null, attempts: -1 }, [0]],
  [{ delay: MINUTE_MS + 0.5, attempts: null }, [1]],
  [{ attempts: 2.5 }, [0, 0, 0]],
  [{ attempts: "3" }, [0, 0, 0]],
  ...[0, -500, null, false, { type: "fixed" }, { type: "fixed", delay: null }, { type: "exponential", delay: 0 }].map(
    (backoff): [object, number[]] => [{ attempts: 2, backoff }, [0, 0]],
  ),
  [{ attempts: 3, backoff: MINUTE_MS + 0.5 }, [0, 1, 1]],
  [{ attempts: 2, backoff: { type: "fixed", delay: "60000" } }, [0, 1]],
  [{ attempts: 4, backoff: { type: "exponential", delay: MINUTE_MS } }, [0, 1, 2, 4]],
  [{ delay: 0 }, [0, 1, 1], DEFAULTS],
  [{ delay: null }, [0, 1, 1], DEFAULTS],
  [{ attempts: 0 }, [1], DEFAULTS],
  [{ attempts: null }, [1], DEFAULTS],
  [{ backoff: 0 }, [1, 0, 0], DEFAULTS],
  [{ backoff: null }, [1, 0, 0], DEFAULTS],
  // In BullMQ, undefined replaces the default too.
  [{ delay: undefined, attempts: undefined, backoff: undefined }, [1, 1, 1], DEFAULTS],
])("runs a failing job with %j after these minutes: %j", async ([options, delays, defaultJobOptions]) => {
  const queue = newQueue({ defaultJobOptions });
  await queue.add(1, options);
  const { failed } = openWorker(queue.topic, () => Promise.reject(new Error("failed")), { brokers });
  for (const [index, minutes] of delays.entries()) {
    if (minutes > 0) {
      const [job] = (await queue.getJobs({ state: "delayed" })).jobs;
      expect(Math.round((job!.runAt! - job!.timestamp) / MINUTE_MS)).toBe(minutes);
      await queue.promote(job!.id);
    }
    await until(() => failed.length > index);
  }
  expect(failed.map(([job]) => job.isLastAttempt)).toEqual(delays.map((_, index) => index === delays.length - 1));
});

// BullMQ throws, or fails later: it ignores such a delay, and such a backoff leaves the job active.
it.for<object>([
  { delay: "800" },
  { delay: Number.POSITIVE_INFINITY },
  { attempts: Number.POSITIVE_INFINITY },
  { backoff: "500" },
  { backoff: { delay: 500 } },
  { jobId: 7 },
  { jobId: null },
  { deduplication: { id: "" } },
])("rejects %o", async (options) => {
  await expect(newQueue().add(1, options)).rejects.toThrow(TypeError);
});

const TTL = 7.5 * MINUTE_MS;

it.for<[options: JobOptions, ran: number[]]>([
  [{ deduplication: null }, [1, 2, 3, 4]],
  [{ deduplication: { id: 7 } }, [1, 2, 3, 4]],
  [{ deduplication: { id: "a b", ttl: -1, extend: true } }, [1, 2, 3, 4]],
  [{ deduplication: { id: "a", ttl: TTL } }, [1, 4]],
  [{ deduplication: { id: "a", ttl: TTL, extend: true } }, [1]],
  [{ deduplication: { id: "a", ttl: TTL, replace: true } }, [1, 4]],
  [{ deduplication: { id: "a" }, delay: TTL }, [1, 4]],
  [{ deduplication: { id: "a", replace: true }, delay: TTL }, [4]],
  [{ deduplication: { id: "a", ttl: TTL, replace: true }, delay: TTL }, [3, 4]],
  [{ deduplication: { id: "a", ttl: TTL, extend: true, replace: true }, delay: TTL }, [4]],
])("of four jobs with %j that are added three minutes apart, runs %j", async ([options, ran]) => {
  const queue = newQueue();
  const work = async (minutes: number) => {
    await kafka.advanceTime(minutes * MINUTE_MS);
    const { worker, completed } = openWorker<number>(queue.topic, () => {}, { brokers });
    await worker.waitUntilReady();
    await kafka.untilConsumed(queue.topic);
    await worker.close();
    return completed.map(({ data }) => data);
  };
  const completed: number[] = [];
  for (const data of [1, 2, 3, 4]) {
    await queue.add(data, options);
    completed.push(...(await work(data === 4 ? 13 : 3)));
  }
  expect(completed).toEqual(ran);
});

it("returns the id of the holder for a duplicate, until the id is removed or the job is canceled", async () => {
  const queue = newQueue();
  const options = { deduplication: { id: "a b" }, delay: 100 * MINUTE_MS };
  const [first, second] = await queue.addBulk([1, 2].map((data) => ({ data, ...options })));
  expect([first!.deduplicated, second]).toEqual([false, { ...first, deduplicated: true }]);
  expect([await queue.removeDeduplicationKey("a b"), await queue.removeDeduplicationKey("a b")]).toEqual([true, false]);
  const third = await queue.add(3, options);
  expect(await queue.getJob(first!.id)).toMatchObject({ data: 1 });
  expect(await queue.cancel(third.id)).toBe(true);
  expect(await queue.add(4, options)).toMatchObject({ deduplicated: false });
});

it.for(["completed", "failed"])("holds the id during retries, and frees it before the last %s event", async (event) => {
  const queue = newQueue();
  const options = { deduplication: { id: "a" }, backoff: 100 * MINUTE_MS };
  const { id } = await queue.add(1, options);
  const handler = ({ attemptsMade }: { attemptsMade: number }) => {
    if (attemptsMade === 0) throw new Error("failed");
    if (event === "failed") throw new UnrecoverableError("invalid");
  };
  const { completed, failed } = openWorker(queue.topic, handler, { brokers });
  await until(() => failed.length === 1);
  expect(await queue.add(2, options)).toMatchObject({ id, deduplicated: true });
  await queue.promote(id);
  await until(() => completed.length + failed.length === 2);
  expect(await queue.add(3, options)).toMatchObject({ deduplicated: false });
});

it("applies overlapping calls of pause and resume in their order", async () => {
  const queue = newQueue();
  await Promise.all([queue.pause(), queue.resume(), queue.pause(), queue.resume()]);
  expect(await queue.isPaused()).toBe(false);
});
