/** Tests that an id names one job, stays taken until that job has finished, and yields no other job's outcome. */
import { type AclOperation, addAcls } from "@chronik/client";
import { type Job, UnrecoverableError } from "@chronik/queue";
import type { RunningNode } from "@chronik/server";
import { expect, it } from "vitest";
import { adminOf, openNode, openQueue, openWorker, until } from "./fixture.ts";

const HOUR = 3_600_000;
const AUTHORIZER = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
};

/** Leaves the clients only these operations on a topic. */
function allowOnly(kafka: RunningNode, resourceName: string, ...operations: AclOperation[]): Promise<unknown> {
  const acl = { resourceType: "TOPIC", resourceName, permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  const own = operations.map((operation) => ({ ...acl, principal: "User:ANONYMOUS", operation }));
  return addAcls(adminOf(kafka), [{ ...acl, principal: "User:other", operation: "ALL" }, ...own]);
}

it("keeps a jobId while its retry waits, and for the window after a cancellation or a discard", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  const jobs = [
    { data: 1, jobId: "retried", backoff: 10 * HOUR },
    { data: 2, jobId: "dead", attempts: 1 },
  ];
  const duplicates = async (list = jobs) => (await queue.addBulk(list)).map(({ deduplicated }) => deduplicated);
  await queue.addBulk(jobs.slice(0, 1));
  const { failed } = openWorker("jobs", () => Promise.reject(new Error("no")), { brokers: kafka.brokers });
  await until(() => failed.length === 1);
  await kafka.advanceTime(HOUR);
  expect(await duplicates()).toEqual([true, false]);
  await until(() => failed.length === 2);
  expect([await queue.cancel("retried"), await queue.discardDeadLetters({ id: "dead" })]).toEqual([
    true,
    { discarded: 1 },
  ]);
  expect(await duplicates()).toEqual([true, true]);
  await kafka.advanceTime(HOUR);
  expect(await duplicates()).toEqual([false, false]);
});

it("lets a worker that may not write to the schedule topic leave the ids to the broker", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.addBulk(["a", "b", "c"].map((jobId) => ({ data: 1, jobId })));
  await allowOnly(kafka, "jobs.scheduled", "DESCRIBE_CONFIGS");
  const { completed, errors } = openWorker("jobs", () => {}, { brokers: kafka.brokers, clientId: "reader" });
  await until(() => completed.length === 3);
  expect(errors).toEqual([]);
  expect(kafka.requests({ clientId: "reader" }).filter(({ api }) => api === "Produce").length).toBeLessThan(2);
});

it("lets a redriven job take its id again, and sends none back beside another job with its id", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue<string>("jobs", { brokers, defaultJobOptions: { keepOutcome: true } });
  const broken = openWorker("jobs", () => Promise.reject(new UnrecoverableError("no")), { brokers });
  const [old] = await queue.addBulk([
    { data: "old", jobId: "reused", removeOnFail: true },
    { data: "only", jobId: "single" },
  ]);
  await until(() => broken.failed.length === 2);
  await broken.worker.close();
  const newer = await queue.add("newer", { jobId: "reused" });
  await expect(queue.redrive()).rejects.toThrow(/another job with the id reused is .*; 1 of the dead letters had been/);
  expect(await queue.getDeadLetters()).toMatchObject([{ data: "old" }]);
  await kafka.advanceTime(HOUR);
  expect(await queue.add("duplicate", { jobId: "single" })).toMatchObject({ deduplicated: true });

  openWorker("jobs", ({ data }: Job<string>) => data, { brokers });
  expect([await queue.waitUntilFinished(newer), await queue.waitUntilFinished("single")]).toEqual(["newer", "only"]);
  expect(await queue.redrive()).toMatchObject({ sent: 1 });
  expect([await queue.waitUntilFinished(old!), await queue.waitUntilFinished(newer)]).toEqual(["old", "newer"]);
});
