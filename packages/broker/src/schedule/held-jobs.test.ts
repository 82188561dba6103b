import { alterClientQuotas, alterUserScramCredentials, deleteTopics, errorCodes } from "@chronik/kafka-protocol";
import { listDelayedJobs, partitionOf } from "@chronik/kafka-protocol/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import { ClusterClock } from "../controller/index.ts";
import { assemblyOf } from "../node/broker-node.ts";
import { RoutedAppender } from "../partitions/produce/routed-appender.ts";
import { ScheduleLog } from "./schedule-log.ts";
import { bytes, start } from "./testing/schedule-rig.ts";

function startWithDenials() {
  const denied = new Set<string>();
  const allows = (_: unknown, operation: string, _type: string, name: string) => !denied.has(`${operation} ${name}`);
  return { denied, ...start({ node: { ports: { authorizer: { allows, allowsAny: () => true } } } }) };
}

function findings({ sim }: ReturnType<typeof start>): string[] {
  const all = assemblyOf(sim.node)!.health.checks.report().findings;
  return all.filter(({ kind }) => kind === "lateSchedule").map(({ message }) => message);
}

const keyFor = (partition: number) =>
  ["a", "b", "c", "d", "e"].find((key) => partitionOf(bytes(key)!, 2) === partition)!;

test("writing and listing scheduled jobs needs the permission on the target", () => {
  const { denied, send, client } = startWithDenials();
  const list = (includesRecords: boolean) => client.ask(listDelayedJobs, { topic: "jobs.scheduled", includesRecords })!;
  send([{ "delay-ms": 60_000, value: "secret" }]);
  denied.add("write jobs").add("read jobs");
  expect(send([{ "delay-ms": 1 }]).errorCode).toBe(errorCodes.TOPIC_AUTHORIZATION_FAILED);
  expect(list(true).errorCode).toBe(errorCodes.TOPIC_AUTHORIZATION_FAILED);
  expect(list(false).jobs).toMatchObject([{ value: null, principal: null }]);
});

test("jobs are held without reads while their author may not write, also after a restart", () => {
  const rig = startWithDenials();
  const { denied, sim, send, client, values, summary } = rig;
  send([
    { "delay-ms": 1000, value: "once" },
    { "delay-ms": 1000, "job-id": "x", value: "canceled" },
    { "schedule-id": "s", "every-ms": 3_600_000, "delay-ms": 1000, value: "repeating" },
  ]);
  denied.add("write jobs");
  sim.advance(2000);
  sim.cutPower();
  sim.start();
  sim.advance(2000);
  const read = vi.spyOn(ScheduleLog.prototype, "readEntries");
  onTestFinished(() => read.mockRestore());
  sim.advance(40_000);
  expect([values(), summary().delayedCount, read.mock.calls.length]).toEqual([[], 2, 0]);
  const reason = "User:ANONYMOUS may not write to jobs";
  expect(findings(rig)).toEqual([`3 scheduled jobs of jobs cannot be delivered, because ${reason}`]);
  expect(client.ask(listDelayedJobs, { topic: "jobs.scheduled" })!.jobs[0]!.heldReason).toBe(reason);
  denied.clear();
  send([{ "job-id": "x", cancel: true }]);
  sim.advance(1000);
  expect([values(), findings(rig)]).toEqual([["once", "repeating"], []]);
});

test("a repeating job stops when its user is deleted, even if it is created again, and a delayed job still runs", () => {
  const rig = start();
  const { sim, client, send, values } = rig;
  const user = { name: "ANONYMOUS", mechanism: 1 };
  const upsertions = [{ ...user, iterations: 4096, salt: new Uint8Array(16), saltedPassword: new Uint8Array(32) }];
  expect(client.ask(alterUserScramCredentials, { upsertions })!.results[0]!.errorCode).toBe(0);
  send([
    { "schedule-id": "s", "every-ms": 1000, value: "repeating" },
    { "delay-ms": 2000, value: "once" },
  ]);
  expect(client.ask(alterUserScramCredentials, { deletions: [user] })!.results[0]!.errorCode).toBe(0);
  expect(client.ask(alterUserScramCredentials, { upsertions })!.results[0]!.errorCode).toBe(0);
  sim.advance(15_000);
  const reason = 'User:ANONYMOUS was deleted (the first is the repeating job "s")';
  expect([values(), findings(rig)]).toEqual([["once"], [expect.stringContaining(reason)]]);
});

test("a repeating job does not exceed the quota of its author", () => {
  const rig = start();
  const { sim, client, send, summary } = rig;
  send([{ "schedule-id": "s", "every-ms": 100, value: "x".repeat(1000) }]);
  const entity = [{ entityType: "user", entityName: "ANONYMOUS" }];
  client.ask(alterClientQuotas, { entries: [{ entity, ops: [{ key: "producer_byte_rate", value: 1000 }] }] });
  sim.advance(100_000);
  expect(summary().deliveredCount).toBeGreaterThan(70);
  expect(summary().deliveredCount).toBeLessThan(120);
  expect(findings(rig)).toEqual([expect.stringContaining("exceeds its producer_byte_rate")]);
});

test.each(["fails", "never responds"])("a partition that %s delays only its own jobs", (fault) => {
  const rig = start({ partitions: 2 });
  const { sim, send, delivered, summary } = rig;
  const { append } = RoutedAppender.prototype;
  const spy = vi.spyOn(RoutedAppender.prototype, "append").mockImplementation(function (this: never, request, done) {
    if (request.partition === 1) append.call(this, request, done);
    else if (fault === "fails") done({ error: errorCodes.NOT_ENOUGH_REPLICAS, message: null });
  });
  onTestFinished(() => spy.mockRestore());
  for (let round = 0; round < 20; round++) {
    send([0, 1].map((partition) => ({ "delay-ms": 0, key: keyFor(partition), value: `${round}` })));
    sim.advance(1000);
    expect(delivered(1)).toHaveLength(round + 1);
  }
  send([{ "delay-ms": 0, value: "without a key" }]);
  sim.advance(100);
  expect([delivered(1).length, summary().delayedCount]).toEqual([21, 20]);
  expect(findings(rig)).toEqual([expect.stringContaining("jobs-0")]);
  const { jobs } = rig.client.ask(listDelayedJobs, { topic: "jobs.scheduled" })!;
  if (fault === "fails") expect(jobs.map(({ isSent }) => isSent)).toEqual([true, ...Array(19).fill(false)]);
  spy.mockRestore();
  sim.cutPower();
  sim.start();
  sim.advance(2000);
  expect(delivered(0).map(({ value }) => value)).toEqual(Array.from({ length: 20 }, (_, round) => `${round}`));
  expect([delivered(1).length, findings(rig)]).toEqual([21, []]);
});

test("a repeating job that a fast clock has postponed is a finding until it is removed", () => {
  const rig = start();
  const { sim, send, values, nowMs } = rig;
  const job = { "schedule-id": "s", "every-ms": 10_000, value: "tick" };
  const clock = vi.spyOn(ClusterClock.prototype, "nowMs").mockImplementation(() => nowMs() + 1_800_000);
  onTestFinished(() => clock.mockRestore());
  send([job]);
  clock.mockRestore();
  send([job]);
  sim.advance(30_000);
  expect([values(), findings(rig)]).toEqual([[], [expect.stringContaining("a clock that was ahead")]]);
  send([{ "schedule-id": "s", cancel: true }, job]);
  sim.advance(11_000);
  expect([values(), findings(rig)]).toEqual([["tick"], []]);
});

test("a full schedule topic is a finding", () => {
  const rig = start({ schedule: { "chronik.schedule.max.jobs": "1" } });
  rig.send([{ "delay-ms": 60_000 }]);
  expect(findings(rig)).toEqual([expect.stringContaining("jobs.scheduled is full")]);
});

test("a queue whose schedule topic was deleted is a finding", () => {
  const rig = start({ target: { "chronik.queue.enable": "true" } });
  rig.client.ask(deleteTopics, { topics: [{ name: "jobs.scheduled" }], timeoutMs: 5000 });
  expect(findings(rig)).toEqual([expect.stringContaining("the schedule topic of queue jobs was deleted")]);
});
