/** Tests what a worker writes for a failed job after a write or a lock has timed out. */
import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, RecordSender } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { UnrecoverableError } from "@chronik/queue";
import { expect, it, vi } from "vitest";
import { openNode, openQueue, openWorker, until } from "./fixture.ts";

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
  await kafka.untilRecords("dlq.offline", 2);
  expect(send).toHaveBeenCalledTimes(1);
  skipTime(10_000);
  await queue.addBulk([{ data: 3 }, { data: 4 }]);
  const letters = await kafka.untilRecords("dlq.offline", 4);
  expect(letters.slice(2).map(({ headers }) => headers["__dlq.errors.message"])).toEqual(["invalid", "invalid"]);
});

it("writes no dead letter if the lock has expired before its timer could fire", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("frozen", { brokers });
  await queue.setup({ lockDuration: 5000 });
  await queue.add(1);
  const handler = async (): Promise<never> => {
    // Until the next renewal, the consumer then has no reason to look at the clock.
    await sleep(50);
    skipTime(5000);
    throw new UnrecoverableError("late");
  };
  const { failed, lost } = openWorker("frozen", handler, { brokers });
  await until(() => failed.length === 1);
  expect([lost.length, await kafka.records("dlq.frozen")]).toEqual([1, []]);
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
