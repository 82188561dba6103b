/** @module-tag long */

/** Tests what a worker writes for a failed job after a write or a lock has timed out. */
import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, Cluster, RecordSender } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { type Job, UnrecoverableError } from "@chronik/queue";
import { expect, it, onTestFinished, vi } from "vitest";
import { manualHandler, numberedJobs, openNode, openQueue, openWorker, until, WAIT } from "./fixture.ts";

/** Advances the monotonic clock for the rest of the test, without firing timers. */
function skipTime(ms: number): void {
  const monotonicMs = nodeClock.monotonicMs.bind(nodeClock);
  vi.spyOn(nodeClock, "monotonicMs").mockImplementation(() => monotonicMs() + ms);
}

it("does not wait again for a topic after a write to it has timed out, until it probes it", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("offline", { brokers });
  await queue.setup();
  await queue.addBulk([{ data: 1 }, { data: 2 }]);
  const send = vi
    .spyOn(RecordSender.prototype, "send")
    .mockRejectedValueOnce(new ClientError("TIMED_OUT", "no leader"));
  openWorker("offline", () => Promise.reject(new UnrecoverableError("invalid")), { brokers });
  await kafka.untilRecords("dlq.offline", 2, WAIT);
  expect(send).toHaveBeenCalledTimes(1);
  skipTime(10_000);
  await queue.addBulk([{ data: 3 }, { data: 4 }]);
  const letters = await kafka.untilRecords("dlq.offline", 4, WAIT);
  expect(letters.slice(2).map(({ headers }) => headers["__dlq.errors.message"])).toEqual(["invalid", "invalid"]);
});

it("writes no dead letter if the lock has expired before its timer could fire", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("frozen", { brokers });
  await queue.setup({ lockDuration: 5000 });
  await queue.add(1);
  const handler = async ({ deliveryCount }: Job): Promise<void> => {
    if (deliveryCount > 1) return;
    // Until the next renewal, the consumer then has no reason to look at the clock.
    await sleep(50);
    skipTime(5000);
    throw new UnrecoverableError("late");
  };
  const { failed, lost } = openWorker("frozen", handler, { brokers });
  await until(() => failed.length === 1);
  expect([lost.length, await kafka.records("dlq.frozen")]).toEqual([1, []]);
});

it.each([
  ["dead letter", new UnrecoverableError("late")],
  ["copy", new Error("late")],
])("writes no %s for a job that another worker has completed", async (_, error) => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("taken", { brokers });
  await queue.setup({ partitions: 1 });
  await queue.add(1, { backoff: 3_600_000 });
  const { handler, calls } = manualHandler();
  const first = openWorker("taken", (job) => Promise.resolve(handler(job)).then(() => Promise.reject(error)), {
    brokers,
  });
  await until(() => calls.length === 1);
  await kafka.advanceTime(31_000);
  const { completed } = openWorker("taken", () => {}, { brokers });
  await until(() => completed.length === 1);
  calls[0]!.finish();
  await until(() => first.failed.length === 1);
  expect([first.lost.length, await queue.getJobCounts()]).toEqual([1, { waiting: 0, active: 0, delayed: 0, dead: 0 }]);
});

it("writes no dead letter if the node is no longer the leader", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("moved", { brokers });
  await queue.setup({ partitions: 1 });
  await queue.add(1);
  kafka.failNext("ShareAcknowledge", "NOT_LEADER_OR_FOLLOWER");
  // The job is delivered again at once. If that attempt failed too, it would rightly write a dead letter.
  const handler = ({ deliveryCount }: Job) =>
    deliveryCount === 1 ? Promise.reject(new UnrecoverableError("late")) : undefined;
  const { failed, lost, completed } = openWorker("moved", handler, { brokers });
  await until(() => failed.length === 1 && completed.length === 1);
  expect([lost.length, await kafka.records("dlq.moved")]).toEqual([1, []]);
});

it("writes dead letters without an error if the group forbids renewals", async () => {
  const kafka = await openNode();
  const { brokers, port } = kafka;
  const queue = openQueue("strict", { brokers });
  await queue.setup({ partitions: 1 });
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => cluster.close());
  const configs = [{ name: "share.renew.acknowledge.enable", configOperation: 0, value: "false" }];
  const resources = [{ resourceType: 32, resourceName: "strict", configs }];
  const { responses } = await cluster.request("any", incrementalAlterConfigs, { resources });
  expect(responses).toMatchObject([{ errorCode: 0 }]);
  await queue.addBulk(numberedJobs(4));
  const handler = () => Promise.reject(new UnrecoverableError("invalid"));
  const { failed, lost, errors } = openWorker("strict", handler, { brokers, concurrency: 4 });
  await until(() => failed.length === 4);
  expect([lost, errors]).toEqual([[], []]);
  expect((await queue.getDeadLetters()).map(({ error }) => error)).toEqual(Array(4).fill("invalid"));
});

it("does not report a dead letter as completed if the lock has expired only on the broker", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("expired", { brokers });
  // Without a schedule topic, the second attempt is the last delivery of the same record.
  await kafka.createTopic("expired.scheduled");
  await queue.setup({ partitions: 1, attempts: 2 });
  await queue.add(1);
  const { handler, calls } = manualHandler();
  const failsFirst = (job: Job) => (job.attemptsMade === 0 ? Promise.reject(new Error("first")) : handler(job));
  const { completed, lost } = openWorker("expired", failsFirst, { brokers });
  await until(() => calls.length === 1);
  await kafka.advanceTime(31_000);
  await kafka.untilConsumed("expired");
  calls[0]!.finish();
  await until(() => completed.length + lost.length > 0);
  expect([completed.length, lost.length]).toEqual([0, 1]);
});

it("completes a job if the lock has expired only by the worker's estimate", async () => {
  const { brokers } = await openNode();
  const queue = openQueue("slow", { brokers });
  await queue.setup({ lockDuration: 5000 });
  await queue.add(1);
  const { completed, lost } = openWorker("slow", () => skipTime(5000), { brokers });
  await until(() => completed.length + lost.length > 0);
  expect([completed.length, lost.length]).toEqual([1, 0]);
});

it("keeps a job's backoff, and runs other jobs, while the schedule topic is unavailable", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue<string>("held", { brokers });
  await queue.setup();
  await queue.addBulk([{ data: "bad", attempts: 3, backoff: 3_600_000 }, { data: "good" }]);
  vi.spyOn(RecordSender.prototype, "send").mockRejectedValueOnce(new ClientError("TIMED_OUT", "no leader"));
  const runs: string[] = [];
  const handler = ({ data }: { data: string }) => {
    runs.push(data);
    if (data === "bad") throw new Error("try later");
  };
  const { completed, failed } = openWorker("held", handler, { brokers });
  await until(() => completed.length === 1);
  skipTime(10_000);
  await until(() => failed.length === 1);
  expect([runs, await queue.getJobCounts()]).toEqual([["bad", "good"], { waiting: 0, active: 0, delayed: 1, dead: 0 }]);
});
