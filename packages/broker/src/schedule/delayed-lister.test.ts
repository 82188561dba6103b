import { alterClientQuotas, errorCodes } from "@chronik/kafka-protocol";
import { listDelayedJobs } from "@chronik/kafka-protocol/internal";
import { expect, test, vi } from "vitest";
import { assemblyOf } from "../node/broker-node.ts";
import { start, text } from "./testing/schedule-rig.ts";

const topic = "jobs.scheduled";

test.each([
  [30, 10],
  [5, 180_000],
])("pages list each of %i jobs of %i bytes once, in the order of due times", (count, size) => {
  const { client, send, nowMs } = start();
  const dueMs = Math.ceil(nowMs()) + 3_600_000;
  const jobs = Array.from({ length: count }, (_, at) => ({ id: `${at}`, dueMs: dueMs + ((at * 7) % 11) }));
  for (const { id, dueMs } of jobs) send([{ "job-id": id, "deliver-at": dueMs, value: id.padEnd(size) }]);
  send([{ "schedule-id": "not a delayed job", "every-ms": 3_600_000 }]);
  const listed: (string | null)[] = [];
  let position = { afterDueMs: -1, afterVersion: -1 };
  do {
    const page = client.ask(listDelayedJobs, { topic, limit: 8, ...position })!;
    listed.push(...page.jobs.map(({ value }) => text(value)!.trim()));
    position = { afterDueMs: page.nextDueMs, afterVersion: page.nextVersion };
  } while (position.afterDueMs >= 0);
  expect(listed).toEqual(jobs.sort((a, b) => a.dueMs - b.dueMs).map(({ id }) => id));
});

test("finds a job and its retries by its id, also after a restart", () => {
  const { sim, client, send } = start();
  send([
    { "job-id": "retry:1", "original-id": "a", group: "mailers", "delay-ms": 60_000 },
    { "job-id": "retry:2", "original-id": "b", "delay-ms": 60_000 },
    { "job-id": "a", "dedup-ms": 5, "delay-ms": 70_000 },
  ]);
  sim.cutPower();
  sim.start();
  sim.advance(100);
  const find = (jobId: string) => client.ask(listDelayedJobs, { topic, jobId })!.jobs;
  expect(find("a")).toMatchObject([
    { storedId: "retry:1", group: "mailers", principal: "User:ANONYMOUS" },
    { storedId: "a", group: null, dedupMs: 5, version: 2 },
  ]);
  send([{ "job-id": "retry:2", cancel: true }]);
  expect(find("b")).toEqual([]);
  expect(client.ask(listDelayedJobs, { topic: "jobs" })!.errorCode).toBe(errorCodes.INVALID_REQUEST);
});

test("a job is replaced only while it has the expected version", () => {
  const { sim, send, ignored, values } = start();
  const replace = (version: number, value: string) => {
    return { "job-id": "a", "dedup-ms": 60_000, "delay-ms": 0, "if-version": version, value };
  };
  const { baseOffset } = send([{ "job-id": "a", "dedup-ms": 60_000, "delay-ms": 3_600_000, value: "first" }]);
  expect(ignored([replace(99, "stale"), replace(baseOffset, "now"), replace(baseOffset, "twice")])).toEqual([0, 2]);
  sim.advance(100);
  expect(ignored([replace(2, "delivered")])).toEqual([0]);
  expect(values()).toEqual(["now"]);
});

test("listing a corrupt job does not make it due", () => {
  const { sim, client, send, values } = start();
  send([{ "delay-ms": 3_600_000, value: "later" }]);
  const isCorrupt = vi.spyOn(assemblyOf(sim.node)!.maintenance.scrubber, "isCorruptAt").mockReturnValue(true);
  expect(client.ask(listDelayedJobs, { topic })!.jobs).toMatchObject([
    { heldReason: expect.stringContaining("corrupt") },
  ]);
  isCorrupt.mockRestore();
  sim.advance(20_000);
  expect(values()).toEqual([]);
});

test("listings run one at a time, and those beyond a limit are rejected", () => {
  const { sim, client, send } = start();
  send([{ "delay-ms": 3_600_000 }]);
  const listings = Array.from({ length: 110 }, () => client.send(listDelayedJobs, { topic }));
  sim.until(() => listings.every(({ settled }) => settled));
  const results = listings.map(({ response }) => response!.errorCode || response!.jobs.length);
  expect(results).toEqual([...Array(100).fill(1), ...Array(10).fill(errorCodes.REQUEST_TIMED_OUT)]);
});

test("a listing counts against the consumer's quota", () => {
  const { client, send } = start();
  send([{ "delay-ms": 3_600_000, value: "x".repeat(8000) }]);
  const entity = [{ entityType: "user", entityName: "ANONYMOUS" }];
  client.ask(alterClientQuotas, { entries: [{ entity, ops: [{ key: "consumer_byte_rate", value: 1000 }] }] });
  expect(client.ask(listDelayedJobs, { topic })!.jobs).toHaveLength(1);
  const throttled = client.ask(listDelayedJobs, { topic })!;
  expect([throttled.jobs, throttled.nextDueMs, throttled.throttleTimeMs > 0]).toEqual([[], 0, true]);
});
