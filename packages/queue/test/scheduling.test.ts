import type { QueueOptions } from "@chronik/queue";
import { expect, it } from "vitest";
import { openNode, openQueue, openWorker, until, WAIT } from "./fixture.ts";

const [HOUR_MS, DAY_MS] = [3_600_000, 86_400_000];

async function openScheduledQueue(options: Partial<QueueOptions> = {}) {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers, ...options });
  await queue.setup();
  const values = async () => (await kafka.records("jobs")).map(({ value }) => JSON.parse(String(value)));
  return { kafka, queue, values };
}

it("delivers jobs when they are due, except a canceled one", async () => {
  const { kafka, queue, values } = await openScheduledQueue();
  const [later, , canceled] = await queue.addBulk([
    { data: "later", delay: 2 * DAY_MS + 0.5, name: "remind", key: "k", headers: { trace: "1" } },
    { data: "sooner", runAt: new Date(Date.now() + DAY_MS) },
    { data: "canceled", delay: HOUR_MS },
    { data: "now" },
  ]);
  expect(later).toEqual({ id: expect.any(String), partition: -1, offset: -1, deduplicated: false });
  expect(await Promise.all([queue.cancel(canceled!.id), queue.cancel(canceled!.id)])).toEqual([true, false]);
  expect(await queue.getJobCounts()).toEqual({ waiting: 1, active: 0, delayed: 2, dead: 0 });
  await kafka.advanceTime(DAY_MS);
  expect(await values()).toEqual(["now", "sooner"]);
  await kafka.advanceTime(DAY_MS + 1);
  expect(await queue.cancel(later!.id)).toBe(false);
  const { completed } = openWorker("jobs", () => {}, { brokers: kafka.brokers });
  await until(() => completed.length === 3);
  expect(completed[2]).toMatchObject({
    id: later!.id,
    data: "later",
    name: "remind",
    key: "k",
    headers: { trace: "1" },
  });
});

it("ignores a job whose id is taken, until the holder has finished and the window has passed", async () => {
  const { kafka, queue, values } = await openScheduledQueue({ deduplicationWindow: HOUR_MS });
  const add = async (data: number) => (await queue.add(data, { jobId: "a" })).deduplicated;
  kafka.dropNextResponse("Produce");
  expect(await Promise.all([add(1), add(2)])).toEqual([false, true]);
  await kafka.untilRecords("jobs", 1, WAIT);
  await kafka.advanceTime(DAY_MS);
  expect(await add(2)).toBe(true);
  const { completed } = openWorker("jobs", () => {}, { brokers: kafka.brokers });
  await until(() => completed.length === 1);
  await kafka.advanceTime(HOUR_MS - 60_000);
  expect(await add(3)).toBe(true);
  await kafka.advanceTime(60_001);
  expect(await add(4)).toBe(false);
  await kafka.untilRecords("jobs", 2, WAIT);
  expect(await values()).toEqual([1, 4]);
});

it("repeats a job until its schedule is removed, and rejects only an invalid rule", async () => {
  const { kafka, queue, values } = await openScheduledQueue({ defaultJobOptions: { delay: 9 * DAY_MS } });
  const [invalid] = await Promise.allSettled([
    queue.upsertSchedule("invalid", { cron: "61 * * * *" }, 0),
    queue.upsertSchedule("daily", { every: DAY_MS }, 1),
    queue.upsertSchedule("yearly", { cron: "0 9 1 1 *", tz: "Asia/Tokyo" }, 2, { delay: 9 * DAY_MS }),
  ]);
  expect(invalid).toMatchObject({ reason: { name: "QueueError", code: "INVALID_RECORD", retriable: false } });
  const schedules = await queue.getSchedules();
  expect(schedules).toEqual([
    { id: "daily", cron: null, tz: null, every: DAY_MS, next: expect.any(Number) },
    { id: "yearly", cron: "0 9 1 1 *", tz: "Asia/Tokyo", every: null, next: expect.any(Number) },
  ]);
  await queue.upsertSchedule("daily", { every: DAY_MS, cron: null, tz: null }, 3);
  expect(await queue.getSchedules()).toEqual(schedules);
  await kafka.advanceTime(2 * DAY_MS);
  expect([await queue.removeSchedule("daily"), await queue.removeSchedule("daily")]).toEqual([true, false]);
  await kafka.advanceTime(DAY_MS);
  expect(await values()).toEqual([3, 3]);
});

it("applies the default options that a job does not set", async () => {
  const defaultJobOptions = { attempts: 20, backoff: HOUR_MS, delay: DAY_MS, headers: { a: "1", b: "1" } };
  const { kafka, queue } = await openScheduledQueue({ defaultJobOptions });
  await queue.add(1);
  await queue.add(2, { delay: 0, attempts: 1, backoff: undefined, headers: { b: "2" } });
  const records = await kafka.records("jobs");
  expect(records.map(({ headers }) => headers)).toEqual([
    { a: "1", b: "2", "chronik-attempts": "1", "chronik-backoff": '{"type":"fixed","delay":3600000}' },
  ]);
});
