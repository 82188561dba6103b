/** Tests the dead letters and the retried copies that workers write. */
import { runInNewContext } from "node:vm";
import { type Job, UnrecoverableError } from "@chronik/queue";
import { type RunningNode, startNode } from "@chronik/server";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import { FAST, openQueue, openWorker, until } from "./fixture.ts";

let kafka: RunningNode;
let brokers: string[];
beforeAll(async () => {
  kafka = await startNode({ configs: FAST });
  brokers = kafka.brokers;
});
afterEach(() => kafka.resetFaults());
afterAll(() => kafka.close());

const DAY_MS = 86_400_000;

function fail({ attemptsMade }: Job): never {
  throw new Error(`failure ${attemptsMade + 1}`);
}

it("writes a dead letter with the job's key, value and headers, and the last error", async () => {
  const queue = openQueue("letters", { brokers });
  await queue.setup({ attempts: 2, partitions: 1 });
  await queue.add("mail", { key: "k", headers: { tenant: "acme" } });
  openWorker("letters", fail, { brokers });
  await kafka.untilConsumed("letters");
  const letters = await kafka.untilRecords("dlq.letters", 1);
  expect(letters).toMatchObject([{ key: "k", value: '"mail"' }]);
  expect(letters[0]!.headers).toEqual({
    tenant: "acme",
    "__dlq.errors.topic": "letters",
    "__dlq.errors.partition": "0",
    "__dlq.errors.offset": "0",
    "__dlq.errors.group": "letters",
    "__dlq.errors.delivery.count": "2",
    "__dlq.errors.message": "failure 2",
    "chronik-error-stack": expect.stringContaining("worker-failures.test.ts"),
  });
});

it("leaves the dead letter to the broker if it cannot write it", async () => {
  const queue = openQueue("denied", { brokers });
  await queue.setup();
  await queue.add(1, { headers: { tenant: "acme" } });
  kafka.failNext("Produce", "TOPIC_AUTHORIZATION_FAILED", { clientId: "denied" });
  const handler = () => Promise.reject(new UnrecoverableError("invalid"));
  const { errors } = openWorker("denied", handler, { brokers, clientId: "denied" });
  const headers = { tenant: "acme", "__dlq.errors.message": "Offset rejected by client." };
  expect(await kafka.untilRecords("dlq.denied", 1)).toMatchObject([{ value: "1", headers }]);
  expect(errors).toMatchObject([{ message: expect.stringContaining("cannot write a failed job to dlq.denied") }]);
});

it("passes an error from another realm to listeners unchanged", async () => {
  await openQueue("realm", { brokers }).add(1);
  const foreign = runInNewContext("new RangeError('foreign')");
  const { failed } = openWorker("realm", () => Promise.reject(foreign), { brokers });
  await until(() => failed.length > 0);
  expect(failed[0]![1]).toBe(foreign);
});

it.for([1, 3])("gives a job %i attempts of its own in a group that has 2", async (attempts) => {
  const topic = `own-${attempts}`;
  const queue = openQueue(topic, { brokers });
  await queue.setup({ attempts: 2 });
  const { id } = await queue.add(1, { attempts, name: "mail" });
  const { failed } = openWorker(topic, fail, { brokers });
  const [letter] = await kafka.untilRecords(`dlq.${topic}`, 1);
  expect(letter!.headers["__dlq.errors.message"]).toBe(`failure ${attempts}`);
  await until(() => failed.length === attempts);
  for (const [job] of failed) expect([job.id, job.name, job.headers]).toEqual([id, "mail", {}]);
});

it("retries after a job's own backoff, in the failed group only", async () => {
  const queue = openQueue("patient", { brokers });
  await queue.setup();
  await queue.add(1, { jobId: "a", attempts: 3, backoff: { type: "exponential", delay: 100 * DAY_MS } });
  const other = openWorker("patient", () => {}, { brokers, group: "audit" });
  const { failed } = openWorker("patient", fail, { brokers });
  for (const count of [1, 2]) {
    await until(() => failed.length === count && other.completed.length === 1);
    await Promise.all([kafka.untilConsumed("patient"), kafka.untilConsumed("audit")]);
    await kafka.advanceTime((count * 100 - 1) * DAY_MS);
    expect(failed).toHaveLength(count);
    await kafka.advanceTime(DAY_MS);
  }
  // A worker of the dead-letter topic is not bound by the copy's group.
  const letters = openWorker("dlq.patient", () => {}, { brokers });
  await until(() => letters.completed.length === 1 && failed.length === 3);
  expect(failed.map(([{ id, attemptsMade }]) => `${id}${attemptsMade}`)).toEqual(["a0", "a1", "a2"]);
  expect(letters.completed).toMatchObject([{ id: "a", headers: { "__dlq.errors.message": "failure 3" } }]);
  await kafka.untilConsumed("audit");
  expect(other.completed).toHaveLength(1);
});

it("schedules one copy if the original is delivered again before it is accepted", async () => {
  const queue = openQueue("once", { brokers });
  await queue.setup();
  await queue.add(1, { backoff: DAY_MS });
  kafka.failNext("ShareAcknowledge", "SHARE_SESSION_NOT_FOUND", { clientId: "once" });
  const { failed } = openWorker("once", fail, { brokers, clientId: "once" });
  await until(() => failed.length === 2);
  expect(await queue.getJobCounts()).toMatchObject({ waiting: 0, delayed: 1 });
});

it("uses all of a job's attempts, without delays, if there is no schedule topic", async () => {
  const queue = openQueue("unscheduled", { brokers });
  await queue.setup({ attempts: 2 });
  await queue.add(1, { attempts: 4, backoff: DAY_MS });
  await kafka.deleteTopic("unscheduled.scheduled");
  await kafka.createTopic("unscheduled.scheduled");
  const { errors } = openWorker("unscheduled", fail, { brokers });
  const [letter] = await kafka.untilRecords("dlq.unscheduled", 1);
  expect(letter!.headers["__dlq.errors.message"]).toBe("failure 4");
  expect(errors).toMatchObject([{ message: expect.stringContaining("cannot apply the backoff of a job") }]);
});

it.for([
  ["chronik-attempts", "0"],
  ["chronik-backoff", "{"],
] as const)("dead-letters a job whose header %s is %s", async ([name, value]) => {
  await openQueue(name, { brokers }).setup();
  await kafka.produce(name, [{ value: "1", headers: { [name]: value } }]);
  openWorker(name, () => {}, { brokers });
  const [letter] = await kafka.untilRecords(`dlq.${name}`, 1);
  expect(letter!.headers["__dlq.errors.message"]).toContain(`cannot parse the job: header ${name} is invalid`);
});
