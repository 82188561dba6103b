import { formatDedupJobId, parseDedupJobId } from "@chronik/kafka-protocol/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import { KeyHash } from "../partitions/index.ts";
import { QueueProgress } from "../queues/index.ts";
import { DedupHolders, generationBaseOf } from "./dedup-holders.ts";
import { start } from "./testing/schedule-rig.ts";

function startWithReports(schedule = {}) {
  const rig = start({ schedule });
  const add = (...list: Record<string, unknown>[]) =>
    rig
      .send(list.map((each) => ({ "dedup-id": "d", "dedup-ms": 0, "delay-ms": 0, "report-ignored": true, ...each })))
      .recordErrors.map(({ batchIndexErrorMessage }) => batchIndexErrorMessage!);
  const restart = () => {
    rig.sim.cutPower();
    rig.sim.start();
    rig.sim.advance(100);
  };
  const firstId = `dedup:${generationBaseOf(rig.topicId)}:d`;
  return { ...rig, add, restart, firstId, duplicate: [`ignored ${firstId}`] };
}

const ADDED = [expect.stringMatching(/^added dedup:\d+:d$/)];

test("a job holds its deduplication id until it is freed for that job", () => {
  const { sim, add, ignored, delivered, restart, firstId, duplicate } = startWithReports();
  expect(add({ value: "first" }, { value: "second" })).toEqual([`added ${firstId}`, ...duplicate]);
  sim.advance(60_000);
  restart();
  expect(delivered()).toMatchObject([
    { value: "first", headers: { "chronik-job-id": firstId, "chronik-dedup-id": "d" } },
  ]);
  const free = (jobId: string) => ({ cancel: true, "dedup-id": "d", "job-id": jobId });
  expect([ignored([free("dedup:7:d")]), add({})]).toEqual([[0], duplicate]);
  expect([ignored([free(firstId)]), add({})]).toEqual([[], ADDED]);
  sim.advance(1000);
  expect([ignored([free(firstId)]), add({})[0]]).toEqual([[0], expect.stringContaining("ignored")]);
});

test("canceling a waiting job frees its deduplication id, and rescheduling it does not", () => {
  const { sim, add, send, restart, values, firstId, duplicate } = startWithReports();
  add({ "delay-ms": 60_000 });
  send([{ "job-id": firstId, "if-version": 0, "delay-ms": 50_000 }]);
  restart();
  expect(add({})).toEqual(duplicate);
  send([{ "job-id": firstId, cancel: true }]);
  expect(add({ value: "new" })).toEqual(ADDED);
  sim.advance(70_000);
  expect(values()).toEqual(["new"]);
});

test("a ttl starts when the job is added, whether or not that is delivered", () => {
  const { sim, add, values, duplicate } = startWithReports();
  const job = (value: string) => ({ value, "dedup-ms": 1000, "delay-ms": 5000 });
  add(job("first"));
  sim.advance(900);
  expect(add(job("ignored"))).toEqual(duplicate);
  sim.advance(200);
  expect(add(job("second"))).toEqual(ADDED);
  sim.advance(6000);
  expect(values()).toEqual(["first", "second"]);
});

test("an ignored job can extend the ttl", () => {
  const { sim, add, restart, summary, duplicate } = startWithReports();
  const job = { "dedup-ms": 10_000, "dedup-extend": true };
  add(job);
  for (let round = 0; round < 3; round++) {
    sim.advance(6000);
    restart();
    expect(add(job)).toEqual(duplicate);
  }
  sim.advance(10_100);
  expect([summary().lateMs, add(job)]).toEqual([0, ADDED]);
});

test("debouncing runs the last version, once", () => {
  const { sim, add, values, restart, firstId, duplicate } = startWithReports();
  const job = (value: string) => ({
    value,
    "delay-ms": 5000,
    "dedup-ms": 8000,
    "dedup-extend": true,
    "dedup-replace": true,
  });
  for (const value of ["a", "b", "c"]) {
    expect(add(job(value))).toEqual([`added ${firstId}`]);
    sim.advance(3000);
    restart();
  }
  sim.advance(2500);
  expect([values(), add(job("too late to replace"))]).toEqual([["c"], duplicate]);
});

test("the broker frees the id of a finished job, but not while its retry waits or runs", () => {
  const { sim, add, send, delivered, firstId, duplicate } = startWithReports();
  let finishedOffset = 0;
  const spy = vi.spyOn(QueueProgress.prototype, "hasFinished");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation((_, [endOffset], done) => done(finishedOffset >= endOffset!));
  add({});
  sim.advance(30_000);
  expect(add({})).toEqual(duplicate);
  send([{ "job-id": "retry:1", "original-id": firstId, "dedup-id": "d", "delay-ms": 30_000 }]);
  finishedOffset = 1;
  sim.advance(60_000);
  expect([delivered()[1]!.headers["chronik-dedup-id"], add({})]).toEqual(["d", duplicate]);
  finishedOffset = 2;
  sim.advance(15_000);
  expect(add({})).toEqual(ADDED);
});

test("the broker frees the job id of a finished job that holds it, but not while its retry waits or runs", () => {
  const { sim, send, restart, delivered, values } = startWithReports();
  let finishedOffset = 0;
  const spy = vi.spyOn(QueueProgress.prototype, "hasFinished");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation((_, [endOffset], done) => done(finishedOffset >= endOffset!));
  const addAfter = (ms: number, value: string) => {
    sim.advance(ms);
    send([{ value, "job-id": "mail", "dedup-ms": 2 ** 43, "delay-ms": 0 }]);
  };
  addAfter(0, "first");
  addAfter(600_000, "while it runs");
  const version = delivered()[0]!.headers["chronik-id-version"]!;
  send([{ value: "retry", "job-id": "retry:1", "original-id": "mail", "id-version": version, "delay-ms": 60_000 }]);
  finishedOffset = 1;
  restart();
  addAfter(30_000, "while its retry waits");
  addAfter(60_000, "while its retry runs");
  finishedOffset = 2;
  addAfter(15_000, "second");
  sim.advance(100);
  expect(values()).toEqual(["first", "retry", "second"]);
});

test("a job id that no worker frees stays taken for the shorter of its two times, also after a restart", () => {
  const { sim, ignored, restart } = startWithReports();
  const spy = vi.spyOn(QueueProgress.prototype, "hasFinished");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation((_topic, _endOffsets, done) => done(true));
  // More than the sweep frees in one batch.
  const jobs = Array.from({ length: 600 }, (_, at) => {
    return { "job-id": `mail-${at}`, "dedup-ms": 2 ** 43, "delay-ms": 0, "keep-id-ms": "900000,60000" };
  });
  expect(ignored(jobs)).toEqual([]);
  sim.advance(1000);
  restart();
  sim.advance(30_000);
  restart();
  sim.advance(29_000);
  expect(ignored(jobs)).toHaveLength(600);
  sim.advance(15_000);
  expect(ignored(jobs)).toEqual([]);
});

test("an id that was freed while its job waits stays free after compaction", () => {
  const compacted = { "segment.ms": "1000", "delete.retention.ms": "0", "min.cleanable.dirty.ratio": "0" };
  const { sim, add, send, restart } = startWithReports(compacted);
  add({ "delay-ms": 3_600_000 });
  send([{ cancel: true, "dedup-id": "d" }]);
  for (let round = 0; round < 4; round++) {
    sim.advance(20_000);
    send([{ "delay-ms": 0 }]);
  }
  restart();
  expect(add({})).toEqual(ADDED);
});

test("a replacement without a ttl holds the id until it has finished, and a holder with a ttl can be freed", () => {
  const { sim, add, ignored, firstId, duplicate } = startWithReports();
  add({ "dedup-ms": 1000, "delay-ms": 60_000 }, { "dedup-replace": true, "delay-ms": 60_000 });
  sim.advance(2000);
  expect(add({ "dedup-ms": 60_000, "dedup-extend": true })).toEqual(duplicate);
  expect([ignored([{ cancel: true, "dedup-id": "d", "job-id": firstId }]), add({})]).toEqual([[], ADDED]);
});

test("an extended id stays free after its job was canceled and the topic compacted", () => {
  const compacted = { "segment.ms": "1000", "delete.retention.ms": "0", "min.cleanable.dirty.ratio": "0" };
  const { sim, add, send, restart, firstId } = startWithReports(compacted);
  const job = { "delay-ms": 3_600_000, "dedup-ms": 3_600_000, "dedup-extend": true };
  add(job, job);
  send([{ cancel: true, "job-id": firstId }]);
  for (let round = 0; round < 4; round++) {
    sim.advance(20_000);
    send([{ "delay-ms": 0 }]);
  }
  restart();
  expect(add({})).toEqual(ADDED);
});

test("generations keep rising in a log that was restored from a topic with a higher base", () => {
  const holders = new DedupHolders(new KeyHash([1, 2, 3, 4]));
  const base = generationBaseOf("f".repeat(32));
  // Compaction has left only a later record of the job that was added at offset 5.
  holders.set({ dedupId: "d", generation: base + 5 }, 1000, 900);
  holders.raiseBase(generationBaseOf("1".repeat(32)));
  const next = { dedupId: "d", generation: holders.generationAt(901) };
  holders.set(next, 2000, 901);
  expect(holders.get("d")).toEqual({ dedupId: "d", generation: base + 901, untilMs: 2000 });
  expect(parseDedupJobId(formatDedupJobId(next))).toEqual(next);
});
