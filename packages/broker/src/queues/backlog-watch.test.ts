import { acknowledgeTypes, errorCodes } from "@chronik/kafka-protocol";
import { listUnfinishedJobs } from "@chronik/kafka-protocol/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import { assemblyOf } from "../node/broker-node.ts";
import { ShareRig } from "../share/handlers/testing/share-rig.ts";
import { RoutedStateStore } from "../share/index.ts";

const { accept, reject } = acknowledgeTypes;
const QUEUE = { "chronik.queue.enable": "true" };

function start(topicConfigs: Record<string, string>, groups: Record<string, Record<string, string>>) {
  const rig = new ShareRig();
  for (const [group, settings] of Object.entries(groups)) rig.configure(settings, group);
  rig.client.configure("topic", "jobs", { "retention.ms": 1000, ...topicConfigs });
  rig.produce([4, 4]);
  const node = () => assemblyOf(rig.sim.node)!;
  return {
    rig,
    startOffset: () => {
      rig.sim.advance(12_000);
      return node().services.replicas.partition(rig.topicId, 0)!.startOffset;
    },
    findings: () =>
      node()
        .health.checks.report()
        .findings.filter(({ kind }) => kind === "unattendedQueue"),
    list: (groupId = "workers") =>
      rig.client
        .ask(listUnfinishedJobs, { topic: "jobs", partition: 0, groupId })!
        .ranges.map(({ firstOffset, lastOffset, state }) => [firstOffset, lastOffset, state]),
  };
}

const EARLIEST = { "share.auto.offset.reset": "earliest" };
const EARLIER_OTHER = { ...EARLIEST, "errors.deadletterqueue.topic.name": "dlq.jobs" };
const LISTS_ANOTHER = { "chronik.queue.topics": "another" };
const LISTED = { "chronik.queue.topics": "jobs" };

test.each([
  ["no queue", {}, { workers: EARLIEST }, 8],
  ["a group that lists a topic which is no queue", {}, { workers: LISTED }, 8],
  ["a queue that is turned off", { "chronik.queue.enable": "false" }, { jobs: { ...LISTED, ...EARLIEST } }, 8],
  ["a queue whose only group has opted out", QUEUE, { jobs: { "chronik.queue.topics": "" } }, 8],
  ["a queue without a group", QUEUE, {}, 0],
  ["a declared group that has never started", QUEUE, { other: LISTED }, 0],
  ["an earlier release's default group", {}, { jobs: EARLIEST }, 0],
  ["an earlier release's started group", { "chronik.schedule.source": "jobs.scheduled" }, { workers: EARLIEST }, 0],
  ["a group that names a missing dead-letter topic", {}, { other: EARLIER_OTHER }, 8],
  ["a default group that lists only other queues", QUEUE, { jobs: { ...EARLIEST, ...LISTS_ANOTHER } }, 0],
  [
    "an earlier release's group that has since declared another queue",
    {},
    { jobs: { ...EARLIEST, ...LISTS_ANOTHER } },
    0,
  ],
])("retention with %s", (_name, topic, groups, expected) => {
  const { startOffset, findings } = start(topic, groups);
  expect(startOffset()).toBe(expected);
  expect(findings().map(({ isProblem }) => isProblem)).toEqual(expected === 0 ? [true] : []);
});

test("retention stops at the oldest unfinished job, and ignores a default group that is not used", () => {
  const { rig, startOffset, findings, list } = start(QUEUE, { workers: LISTED });
  expect([startOffset(), list()]).toEqual([0, [[0, 7, 0]]]);
  expect(findings()[0]!.message).toContain("group workers of queue jobs has 8 unfinished jobs and no workers");
  const member = rig.member("a");
  member.take({ maxRecords: 4, batchSize: 4 });
  member.acknowledge([
    [0, 1, accept],
    [3, 3, accept],
  ]);
  expect([startOffset(), list()]).toEqual([
    2,
    [
      [2, 2, 1],
      [4, 7, 0],
    ],
  ]);
  rig.restart();
  expect(startOffset()).toBe(2);
  const next = rig.member("b");
  expect(next.take()).toEqual(["2-2#1", "4-7#1"]);
  next.acknowledge([
    [2, 2, accept],
    [4, 7, accept],
  ]);
  expect([startOffset(), findings(), list()]).toEqual([8, [], []]);
});

test("a backlog within its retention is a note", () => {
  const { startOffset, findings } = start({ ...QUEUE, "retention.ms": "-1" }, {});
  startOffset();
  expect(findings()).toMatchObject([{ isProblem: false, topic: "jobs" }]);
});

test("a paused group acquires nothing, and a waiting fetch continues when it is resumed", () => {
  const { rig, startOffset, findings } = start(QUEUE, {
    workers: { ...LISTED, "chronik.queue.paused.topics": "jobs" },
  });
  const member = rig.member("a");
  expect([member.take(), startOffset()]).toEqual([[], 0]);
  expect(findings()).toMatchObject([{ commands: [{ args: ["queues", "resume", "--group=workers", "jobs"] }] }]);
  const pending = member.startFetch({ maxWaitMs: 20_000 });
  rig.sim.advance(100);
  rig.configure({ "chronik.queue.paused.topics": "" });
  rig.sim.advance(100);
  expect(pending.response!.responses[0]!.partitions[0]!.acquiredRecords).toHaveLength(1);
});

test("a failed job of a queue waits for the default dead-letter topic, unless the group discards it", () => {
  const { rig, startOffset, list } = start(QUEUE, { workers: LISTED });
  const member = rig.member("a");
  member.take();
  member.acknowledge([
    [0, 0, reject],
    [1, 6, accept],
  ]);
  expect([startOffset(), list()[0]]).toEqual([0, [0, 0, 3]]);
  const topicId = rig.client.addTopic("dlq.jobs", { "errors.deadletterqueue.group.enable": true });
  expect(startOffset()).toBe(7);
  rig.configure({ "errors.deadletterqueue.topic.name": "" });
  member.acknowledge([[7, 7, reject]]);
  expect([startOffset(), assemblyOf(rig.sim.node)!.services.replicas.partition(topicId, 0)!.highWatermark]).toEqual([
    8, 1,
  ]);
});

test("retention waits for an earlier release's group that only its dead-letter topic links to the queue", () => {
  const { rig, startOffset } = start({}, { other: EARLIER_OTHER });
  rig.client.createTopic("dlq.jobs");
  expect(startOffset()).toBe(0);
});

test("retention deletes nothing while the progress of a group cannot be read", () => {
  const { rig, startOffset } = start(QUEUE, { workers: LISTED });
  const member = rig.member("a");
  member.take();
  const summarize = vi.spyOn(RoutedStateStore.prototype, "summarize");
  onTestFinished(() => summarize.mockRestore());
  summarize.mockImplementation((_, done) => done(errorCodes.COORDINATOR_NOT_AVAILABLE));
  member.acknowledge([[0, 7, accept]]);
  expect(startOffset()).toBe(0);
  summarize.mockRestore();
  expect(startOffset()).toBe(8);
});

test.each([
  [{}, ["1-1#1"]],
  [{ "share.isolation.level": "read_uncommitted" }, ["0-1#1"]],
])("a queue delivers an aborted job only if its group chooses to: %o", (settings, expected) => {
  const rig = new ShareRig();
  rig.configure({ ...LISTED, ...settings });
  rig.client.configure("topic", "jobs", QUEUE);
  const abort = rig.produceInTransaction();
  rig.produce([1]);
  abort();
  rig.sim.advance(1000);
  expect(rig.member("a").take()).toEqual(expected);
});
