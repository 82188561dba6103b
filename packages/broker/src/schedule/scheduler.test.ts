/** @module-tag long */

import {
  createPartitions,
  deleteRecords,
  deleteTopics,
  encodeBatch,
  errorCodes,
  metadata,
} from "@chronik/kafka-protocol";
import { partitionOf } from "@chronik/kafka-protocol/internal";
import { WalError } from "@chronik/wal";
import { expect, onTestFinished, test, vi } from "vitest";
import { ClusterClock } from "../controller/index.ts";
import { assemblyOf } from "../node/broker-node.ts";
import { RoutedAppender } from "../partitions/produce/routed-appender.ts";
import { ScheduleLog } from "./schedule-log.ts";
import { bytes, SCHEDULE, start } from "./testing/schedule-rig.ts";

test("delivers a record when it is due, with its key, value and headers", () => {
  const { sim, send, delivered, values, summary, nowMs } = start();
  const dueMs = Math.ceil(nowMs()) + 5000;
  const own = [{ key: "tenant", value: bytes("acme") }];
  send([
    { key: "k", value: "later", own, "deliver-at": dueMs, "job-id": "a" },
    { key: "k", value: "sooner", "delay-ms": 1000 },
    { key: "k", value: null, "delay-ms": 2000 },
  ]);
  expect(summary().delayedCount).toBe(3);
  sim.advance(4900);
  expect(values()).toEqual(["sooner", null]);
  sim.advance(200);
  const { timestamp, ...record } = delivered()[2]!;
  const headers = { tenant: "acme", "chronik-job-id": "a", "chronik-due-at": `${dueMs}` };
  expect(record).toEqual({ key: "k", value: "later", headers });
  expect(timestamp).toBeGreaterThanOrEqual(dueMs);
  expect(summary()).toMatchObject({ delayedCount: 0, deliveredCount: 3, lateMs: 0, problem: null });
});

test("replaces and cancels only a waiting job", () => {
  const { sim, send, ignored, values } = start();
  const job = (id: string, value: string) => ({ "job-id": id, value, "delay-ms": 1000 });
  const cancel = (id: string) => ({ "job-id": id, cancel: true });
  send([job("a", "old"), job("b", "canceled")]);
  expect(ignored([job("a", "new"), cancel("b"), cancel("b"), cancel("c"), job("d", "x"), cancel("d")])).toEqual([2, 3]);
  sim.advance(1100);
  expect(ignored([cancel("a")])).toEqual([0]);
  expect(values()).toEqual(["new"]);
});

test("ignores a known id until its window has ended, also after a restart", () => {
  const { sim, send, ignored, values } = start();
  const job = (value: string) => ({ "job-id": "a", "dedup-ms": 20_000, "delay-ms": 1000, value });
  expect(ignored([job("first"), job("in the batch")])).toEqual([1]);
  // Other clients must not see record errors in a successful response.
  expect(send([job("waiting")])).toMatchObject({ errorCode: 0, recordErrors: [] });
  sim.advance(2000);
  sim.cutPower();
  sim.start();
  sim.advance(100);
  expect(ignored([{ "job-id": "a", cancel: true }, job("delivered")])).toEqual([0, 1]);
  sim.advance(20_000);
  expect(ignored([job("second")])).toEqual([]);
  sim.advance(1100);
  expect(values()).toEqual(["first", "second"]);
});

test("a retried batch gets the result of its first attempt", () => {
  const { sim, send, ignored, values } = start({ schedule: { "chronik.schedule.max.jobs": "2" } });
  const job = { "job-id": "a", "dedup-ms": 1000, "delay-ms": 500, value: "a" };
  const producer = { producerId: 7, producerEpoch: 0, baseSequence: 0 };
  expect([ignored([job, job], producer), ignored([job, job], producer)]).toEqual([[1], [1]]);
  const last = () => send([{ "delay-ms": 500, value: "b" }], { ...producer, baseSequence: 2 }).errorCode;
  expect([last(), last()]).toEqual([0, 0]);
  expect(send([{ "delay-ms": 1 }])).toMatchObject({
    errorCode: errorCodes.POLICY_VIOLATION,
    errorMessage: expect.stringContaining("raise its chronik.schedule.max.jobs"),
  });
  sim.advance(1000);
  expect(values()).toEqual(["a", "b"]);
});

test("a repeating job keeps its phase when it is stored again, until it is canceled", () => {
  const { sim, send, ignored, delivered } = start();
  const schedule = (value: string) => ({ "schedule-id": "s", "every-ms": 1000, value });
  send([schedule("one"), { "job-id": "s", cancel: true }]);
  sim.advance(1600);
  send([schedule("two")]);
  sim.advance(1600);
  expect(ignored([{ "schedule-id": "s", cancel: true }])).toEqual([]);
  sim.advance(3000);
  const records = delivered();
  const firstMs = Number(records[0]!.headers["chronik-due-at"]);
  expect(records.map(({ value, headers }) => [value, headers["chronik-job-id"]])).toEqual(
    ["one", "two", "two"].map((value, index) => [value, `s:${firstMs + index * 1000}`]),
  );
});

test("a changed rule with a past start repeats no occurrence, but can start now", () => {
  const { sim, send, delivered, nowMs } = start();
  const startMs = Math.ceil(nowMs()) + 500;
  const dueTimes = () => delivered().map(({ headers }) => Number(headers["chronik-due-at"]) - startMs);
  send([{ "schedule-id": "s", "every-ms": 2000, "deliver-at": startMs }]);
  sim.advance(3000);
  send([{ "schedule-id": "s", "every-ms": 1000, "deliver-at": startMs }]);
  sim.advance(800);
  expect(dueTimes()).toEqual([0, 2000, 3000]);
  send([{ "schedule-id": "s", "every-ms": 60_000, "delay-ms": 0 }]);
  sim.advance(100);
  expect(dueTimes()).toHaveLength(4);
});

test("a changed rule keeps an occurrence that is overdue", () => {
  const { sim, send, delivered } = start();
  const isAgreed = vi.spyOn(ClusterClock.prototype, "isAgreed", "get").mockReturnValue(false);
  onTestFinished(() => isAgreed.mockRestore());
  send([{ "schedule-id": "s", "every-ms": 10_000 }]);
  sim.advance(12_000);
  send([{ "schedule-id": "s", "every-ms": 3_600_000 }]);
  isAgreed.mockReturnValue(true);
  sim.advance(30_000);
  expect(delivered()).toHaveLength(1);
});

test("after an outage, the occurrences of the last minute are delivered, and earlier ones as one", () => {
  const { sim, send, delivered, nowMs } = start();
  send([{ "schedule-id": "s", cron: "*/20 * * * * *", timezone: "Asia/Kolkata" }]);
  sim.cutPower();
  sim.advance(3_600_000 + 5000);
  sim.start();
  sim.advance(100);
  const ages = delivered().map(({ headers }) => Math.floor((nowMs() - Number(headers["chronik-due-at"])) / 20_000));
  expect(ages).toEqual([179, 2, 1, 0]);
});

test.each([
  [{}, "needs the header chronik-delay-ms"],
  [{ "delay-ms": "1e3" }, "whole number of milliseconds"],
  [{ "delay-ms": -1 }, "whole number of milliseconds"],
  [{ "deliver-at": 1_700_000_000 }, "milliseconds since 1970"],
  [{ "delay-ms": 1, "deliver-at": 1_700_000_000_000 }, "cannot be combined"],
  [{ "delay-ms": 1, "dedup-ms": 1 }, "requires chronik-job-id"],
  [{ "delay-ms": 1, "job-id": "x".repeat(257) }, "1 to 256 bytes"],
  [{ "delay-ms": 1, "schedule-id": "s" }, "cannot be combined"],
  [{ "delay-ms": 1, own: [{ key: "chronik-delay-ms", value: bytes("2") }] }, "given twice"],
  [{ cancel: false, "job-id": "a" }, "must be true or absent"],
  [{ cancel: true }, "requires chronik-job-id"],
  [{ cron: "* * * * *" }, "requires chronik-schedule-id"],
  [{ "schedule-id": "s", cron: "2030-01-01T00:00:00" }, "must have five fields"],
  [{ "schedule-id": "s", cron: "61 * * * *" }, "is invalid"],
  [{ "schedule-id": "s", cron: "0 0 30 2 *" }, "matches no date"],
  [{ "schedule-id": "s", cron: "* * * * *", timezone: "Mars/Olympus" }, "time zone"],
  [{ "schedule-id": "s", cron: "0 0 1 * +1#5" }, "no + or :"],
  [{ "schedule-id": "s", cron: "0 9 * * *", tz: "Europe/Paris" }, "did you mean chronik-timezone"],
  [{ "schedule-id": "s", "every-ms": 99 }, "from 100"],
])("rejects the batch of %j", (record, message) => {
  const { send, summary } = start();
  expect(send([{ "delay-ms": 1000 }, record])).toMatchObject({
    errorCode: errorCodes.INVALID_RECORD,
    recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: expect.stringContaining(message) }],
  });
  expect(summary().delayedCount).toBe(0);
});

test("rejects what would run at once, or could not be delivered", () => {
  const { send } = start({ target: { "max.message.bytes": "30000" } });
  expect(send([{ "delay-ms": 1000 }], { topic: "jobs" }).errorMessage).toContain("write it to topic jobs.scheduled");
  expect(send([{ "job-id": "a" }], { topic: "jobs" }).errorCode).toBe(0);
  expect(send([{ "delay-ms": 1, value: "x".repeat(30_000) }]).errorCode).toBe(errorCodes.MESSAGE_TOO_LARGE);
  const own = Array(10_000).fill({ key: "", value: null });
  expect(send([{ "delay-ms": 1, own }]).errorMessage).toContain("10000 headers");
  const transactional = { producerId: 1, producerEpoch: 0, baseSequence: 0, transactional: true };
  expect(send([{ "delay-ms": 1 }], transactional).errorMessage).toContain("in a transaction");
});

test("a topic that an early producer has created automatically rejects its jobs", () => {
  const { sim, client, create, send } = start();
  client.ask(metadata, { topics: [{ name: "later" }], allowAutoTopicCreation: true });
  sim.advance(20);
  expect(send([{ "delay-ms": 1000 }], { topic: "later" })).toMatchObject({
    errorCode: errorCodes.INVALID_RECORD,
    errorMessage: expect.stringContaining("it is not a schedule topic"),
  });
  expect(send([{ "job-id": "a" }], { topic: "later" }).errorCode).toBe(0);
  create("archive", { "retention.ms": "-1" });
  expect(send([{ "delay-ms": 1000 }], { topic: "archive" }).errorCode).toBe(0);
});

test("no change of a schedule topic can delete its jobs", () => {
  const { client, create, alter } = start();
  expect(create("a", { "chronik.schedule.target": "jobs" }).errorMessage).toContain("cleanup.policy=compact");
  expect(create("a", SCHEDULE, 2).errorCode).toBe(errorCodes.INVALID_PARTITIONS);
  expect(alter("jobs.scheduled", "cleanup.policy", "compact,delete").errorCode).toBe(errorCodes.INVALID_CONFIG);
  expect(alter("jobs.scheduled", "chronik.schedule.target", null).errorMessage).toContain("cannot be changed");
  create("b", { "cleanup.policy": "compact" });
  expect(alter("b", "chronik.schedule.target", "jobs").errorMessage).toContain("only when a topic is created");
  expect(alter("jobs", "confluent.value.schema.validation", "true").errorCode).toBe(errorCodes.INVALID_CONFIG);
  const grow = { topics: [{ name: "jobs.scheduled", count: 2, assignments: null }], timeoutMs: 5000 };
  expect(client.ask(createPartitions, grow)!.results[0]!.errorCode).toBe(errorCodes.INVALID_PARTITIONS);
  const trim = {
    topics: [{ name: "jobs.scheduled", partitions: [{ partitionIndex: 0, offset: -1 }] }],
    timeoutMs: 5000,
  };
  expect(client.ask(deleteRecords, trim)!.topics[0]!.partitions[0]!.errorCode).toBe(errorCodes.POLICY_VIOLATION);
});

test("jobs wait, and the reason is reported, while the target is missing or has not opted in", () => {
  const { sim, client, create, alter, send, values, summary } = start();
  send([
    { "delay-ms": 0, value: "before" },
    { "delay-ms": 1000, value: "after" },
  ]);
  sim.advance(100);
  client.ask(deleteTopics, { topics: [{ name: "jobs" }], timeoutMs: 5000 });
  sim.advance(15_000);
  expect(summary()).toMatchObject({ delayedCount: 1, problem: expect.stringContaining("does not exist") });
  expect(summary().lateMs).toBeGreaterThan(14_000);
  create("jobs", {});
  expect(send([{ "delay-ms": 0 }]).errorMessage).toContain("set its chronik.schedule.source=jobs.scheduled");
  sim.advance(2000);
  expect(values()).toEqual([]);
  alter("jobs", "chronik.schedule.source", "jobs.scheduled");
  sim.advance(2000);
  expect([values(), summary().problem]).toEqual([["after"], null]);
});

test("jobs count as delayed until the target has them", () => {
  const { sim, send, values, summary } = start();
  send(["a", "b"].map((value) => ({ "delay-ms": 1000, value })));
  const append = vi.spyOn(RoutedAppender.prototype, "append");
  onTestFinished(() => append.mockRestore());
  append.mockImplementation((_, done) => done({ error: errorCodes.NOT_ENOUGH_REPLICAS, message: null }));
  sim.advance(3000);
  expect([values(), summary()]).toMatchObject([[], { delayedCount: 2, deliveredCount: 2 }]);
  append.mockRestore();
  sim.advance(3000);
  expect([values(), summary().delayedCount]).toEqual([["a", "b"], 0]);
});

test("partitions by key, and gives each record of a compacted target a key of its own", () => {
  const { sim, send, delivered } = start({ partitions: 3, target: { "cleanup.policy": "compact" } });
  send([
    { "delay-ms": 0, key: "kafka" },
    { "schedule-id": "s", "every-ms": 100 },
  ]);
  sim.advance(350);
  const found = [0, 1, 2].flatMap((partition) => delivered(partition).map(({ key }) => ({ key, partition })));
  expect(new Set(found.map(({ key }) => key)).size).toBe(4);
  for (const { key, partition } of found) expect(partition).toBe(partitionOf(bytes(key)!, 3));
});

test.each([
  ["runs at once if it has just started", 2500, 1],
  ["keeps its phase if it started long ago", 250_000, 0],
])("an interval %s", (_name, ageMs, count) => {
  const { sim, send, values, nowMs } = start();
  const startMs = Math.floor(nowMs()) - ageMs;
  send([{ "schedule-id": "s", "every-ms": 300_000, "deliver-at": startMs }]);
  sim.advance(100);
  expect(values()).toHaveLength(count);
  expect(assemblyOf(sim.node)!.schedule.scheduler.schedules("jobs.scheduled")[0]!.nextAtMs).toBe(startMs + 300_000);
});

test("the target acknowledges a retry that its new configuration would reject", () => {
  const { sim, alter, values } = start();
  const assembly = assemblyOf(sim.node)!;
  const { appender } = assembly.appending;
  const { metadata } = assembly.log;
  const append = (baseSequence: number) => {
    const records = [{ timestamp: 0, key: null, value: bytes("once") }];
    const batch = encodeBatch({ producerId: 7, producerEpoch: 0, baseSequence, records });
    const errors: number[] = [];
    const request = { topicId: metadata.image.topicIdByName.get("jobs")!, partition: 0, batch };
    appender.append(request, ({ error }) => errors.push(error));
    sim.until(() => errors.length > 0);
    return errors[0];
  };
  append(0);
  alter("jobs", "cleanup.policy", "compact");
  expect([append(0), append(1), values()]).toEqual([0, errorCodes.INVALID_RECORD, ["once"]]);
});

test("a job in a corrupt batch waits for the repair without delaying the others", () => {
  const { sim, send, values } = start();
  const { baseOffset } = send([{ "delay-ms": 100, value: "corrupt" }]);
  send([{ "delay-ms": 100, value: "intact" }]);
  const { replica } = [...assemblyOf(sim.node)!.services.replicas.all()].find(
    ({ topic }) => topic === "jobs.scheduled",
  )!;
  const read = replica.read.bind(replica);
  const spy = vi.spyOn(replica, "read").mockImplementation((range) => {
    if (range.offset === baseOffset) throw new WalError("corruptBatch", "the checksum does not match");
    return read(range);
  });
  sim.advance(200);
  expect(values()).toEqual(["intact"]);
  // Once the range is known, its jobs cost no read.
  const known = vi.spyOn(assemblyOf(sim.node)!.maintenance.scrubber, "isCorruptAt").mockReturnValue(true);
  spy.mockClear();
  sim.advance(10_000);
  expect(spy).not.toHaveBeenCalled();
  known.mockRestore();
  spy.mockRestore();
  sim.advance(5000);
  expect(values()).toEqual(["intact", "corrupt"]);
});

test("due times that alternate between large batches do not multiply the reads", () => {
  const { sim, send, summary } = start();
  const dueMs = 1_700_000_010_000;
  for (let batch = 0; batch < 25; batch++) {
    const jobs = Array.from({ length: 20 }, (_, index) => ({ "deliver-at": dueMs + index * 25 + batch }));
    send([...jobs, { "delay-ms": 1e9, value: "x".repeat(120_000) }]);
  }
  sim.cutPower();
  sim.advance(20_000);
  const read = vi.spyOn(ScheduleLog.prototype, "readEntries");
  onTestFinished(() => read.mockRestore());
  sim.start();
  sim.advance(1000);
  expect([summary().deliveredCount, read.mock.calls.length]).toEqual([500, 1]);
});

test("a power loss at any moment of a delivery neither loses nor repeats a job", () => {
  const expected = Array.from({ length: 4 }, (_, index) => `${index}`.padEnd(20_000));
  let steps = 0;
  for (let isOver = false; !isOver; steps++) {
    const { sim, send, values, summary } = start();
    send(expected.map((value) => ({ "delay-ms": 500, value })));
    sim.until(() => summary().deliveredCount > 0);
    let left = steps;
    sim.until(() => left-- === 0);
    isOver = summary().delayedCount === 0 && summary().lateMs === 0 && steps > 10;
    sim.cutPower();
    sim.start();
    sim.advance(2000);
    expect(values()).toEqual(expected);
  }
});

test("accepts no record until its clock is compared with those of the other nodes", () => {
  const { send, summary } = start();
  const isCompared = vi.spyOn(ClusterClock.prototype, "isCompared", "get").mockReturnValue(false);
  onTestFinished(() => isCompared.mockRestore());
  expect(send([{ value: "a", "delay-ms": 1000 }]).errorCode).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
  isCompared.mockReturnValue(true);
  expect(send([{ value: "a", "delay-ms": 1000 }]).errorCode).toBe(errorCodes.NONE);
  expect(summary().delayedCount).toBe(1);
});

test("delivers nothing until a majority agrees on the time", () => {
  const { sim, send, values, summary } = start();
  const isAgreed = vi.spyOn(ClusterClock.prototype, "isAgreed", "get").mockReturnValue(false);
  onTestFinished(() => isAgreed.mockRestore());
  send([{ value: "a", "delay-ms": 1000 }]);
  sim.advance(60_000);
  expect([values(), summary().problem]).toEqual([[], expect.stringContaining("agrees on the time")]);
  isAgreed.mockReturnValue(true);
  sim.advance(5000);
  expect(values()).toEqual(["a"]);
});
