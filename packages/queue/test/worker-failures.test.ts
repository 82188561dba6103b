/** @module-tag long */

/** Tests the dead letters and the retried copies that workers write. */
import { once } from "node:events";
import { runInNewContext } from "node:vm";
import { Cluster, readConfigs, resetOffsets } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { type Job, UnrecoverableError } from "@chronik/queue";
import { type RunningNode, startNode } from "@chronik/server";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { addByHeaders, FAST, openNode, openQueue, openWorker, until, WAIT } from "./fixture.ts";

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
  const letters = await kafka.untilRecords("dlq.letters", 1, WAIT);
  expect(letters).toMatchObject([{ key: "k", value: '"mail"' }]);
  expect(letters[0]!.headers).toEqual({
    tenant: "acme",
    "__dlq.errors.topic": "letters",
    "__dlq.errors.partition": "0",
    // The last attempt runs as a copy.
    "chronik-job-id": expect.stringMatching(/^retry:/),
    "chronik-due-at": expect.any(String),
    "chronik-original-id": "0:0",
    "chronik-group": "letters",
    "__dlq.errors.offset": "1",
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
  expect(await kafka.untilRecords("dlq.denied", 1, WAIT)).toMatchObject([{ value: "1", headers }]);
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
  const [letter] = await kafka.untilRecords(`dlq.${topic}`, 1, WAIT);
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

it("continues the group's exponential backoff in a copy", async () => {
  const queue = openQueue("doubling", { brokers });
  await queue.setup({ attempts: 2, backoff: { type: "exponential", delay: 15_000 } });
  await queue.add(1, { attempts: 3 });
  const { failed } = openWorker("doubling", fail, { brokers });
  await until(() => failed.length === 1);
  await kafka.advanceTime(15_000);
  await until(() => failed.length === 2);
  await kafka.advanceTime(20_000);
  expect(await queue.getJobCounts()).toMatchObject({ delayed: 1, dead: 0 });
  await kafka.advanceTime(10_000);
  await until(() => failed.length === 3);
});

it("replaces the maximum of the group's backoff together with its delay", async () => {
  const queue = openQueue("replaced", { brokers });
  await queue.setup({ backoff: { type: "exponential", delay: 100, maxDelay: 400 } });
  await queue.setup({ backoff: { type: "exponential", delay: 100 } });
  const cluster = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => cluster.close());
  const kept = expect.objectContaining({ name: "share.release.backoff.max.ms", value: "400" });
  expect(await readConfigs(cluster, { type: "group", name: "replaced" })).toContainEqual(kept);
  await expect(queue.setup({ backoff: 2000 })).resolves.toBeUndefined();
});

it("creates topics that are not compacted, whatever the cluster's default is", async () => {
  const node = await openNode({ configs: { "log.cleanup.policy": "compact" } });
  await openQueue("jobs", { brokers: node.brokers }).setup();
  const cluster = new Cluster([{ host: "127.0.0.1", port: node.port }]);
  onTestFinished(() => cluster.close());
  const policy = expect.objectContaining({ name: "cleanup.policy", value: "delete" });
  for (const name of ["jobs", "dlq.jobs"])
    expect(await readConfigs(cluster, { type: "topic", name })).toContainEqual(policy);
});

it("rejects an existing topic that is compacted only by the cluster's default", async () => {
  const node = await openNode({ configs: { "log.cleanup.policy": "compact" } });
  await node.createTopic({ name: "chosen", configs: { "cleanup.policy": "compact" } });
  await openQueue("chosen", { brokers: node.brokers }).setup();
  await node.createTopic("automatic");
  const queue = openQueue("automatic", { brokers: node.brokers });
  const { worker } = openWorker("automatic", () => {}, { brokers: node.brokers });
  await expect(worker.waitUntilReady()).rejects.toThrow("automatic is compacted by the cluster's");
  await expect(queue.add(1)).rejects.toThrow("automatic is compacted by the cluster's");
  await expect(queue.setup()).rejects.toThrow("automatic is compacted by the cluster's");
});

it("waits for a broker that does not know the new topic yet", async () => {
  const node = await openNode();
  const send = Cluster.prototype.request;
  let unknownCount = 0;
  const request = vi.spyOn(Cluster.prototype, "request").mockImplementation(async function (this: Cluster, ...all) {
    const response = await send.apply(this, all);
    const [result] = all[1].name === "DescribeConfigs" ? Reflect.get(response as object, "results") : [];
    const isTopic = result?.resourceType === 2 && result.resourceName === "lagging";
    if (isTopic && unknownCount++ === 0) result.errorCode = errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    return response;
  });
  onTestFinished(() => request.mockRestore());
  await openQueue("lagging", { brokers: node.brokers }).setup({ deadLetterTopic: false });
  expect(unknownCount).toBeGreaterThan(1);
});

it("rejects a compacted dead-letter topic", async () => {
  await openQueue("plain", { brokers }).setup();
  await kafka.createTopic({ name: "dlq.compacted", configs: { "cleanup.policy": "compact,delete" } });
  await expect(openQueue("compacted", { brokers }).add(1)).rejects.toThrow("dlq.compacted is compacted");
  await expect(openQueue("compacted", { brokers }).setup()).rejects.toThrow("dlq.compacted is compacted");
});

it("names the argument of setup() that is invalid", async () => {
  await expect(openQueue("own", { brokers }).setup({ deadLetterTopic: "own" })).rejects.toThrow("deadLetterTopic must");
  expect(() => openQueue("a:b", { brokers })).toThrow(/^(?!.*dlq).*a:b/);
});

it("counts only its own attempts in the dead letter of a dead letter", async () => {
  const [first, second] = [openQueue("twice", { brokers }), openQueue("dlq.twice", { brokers })];
  await first.setup();
  await second.setup({ attempts: 2 });
  await first.add(1, { attempts: 3, backoff: 1 });
  for (const { topic } of [first, second]) openWorker(topic, fail, { brokers });
  await kafka.untilRecords("dlq.dlq.twice", 1, WAIT);
  expect(await second.getDeadLetters()).toMatchObject([{ attempts: 2 }]);
  expect(await first.getDeadLetters()).toMatchObject([{ attempts: 3 }]);
  await second.redrive();
  await kafka.untilRecords("dlq.dlq.twice", 2, WAIT);
  expect(await second.getDeadLetters()).toMatchObject([{ attempts: 2 }]);
});

it("gives the jobs of a dead-letter topic distinct ids", async () => {
  const queue = openQueue("distinct", { brokers });
  await queue.setup({ partitions: 1 });
  await queue.add(1, { attempts: 2, backoff: DAY_MS });
  await queue.add(2, { attempts: 1 });
  const { failed } = openWorker("distinct", fail, { brokers });
  await until(() => failed.length === 2);
  await kafka.advanceTime(DAY_MS);
  const second = openQueue("dlq.distinct", { brokers });
  await second.setup();
  const worker = openWorker("dlq.distinct", () => Promise.reject(new UnrecoverableError("no")), { brokers });
  await kafka.untilRecords("dlq.dlq.distinct", 2, WAIT);
  await until(() => worker.failed.length === 2);
  expect(worker.failed.map(([{ id }]) => id).sort()).toEqual(["0:0", "0:1"]);
  expect((await second.getDeadLetters()).map(({ jobId }) => jobId).sort()).toEqual(["0:0", "0:1"]);
});

it("keeps a jobId that looks like a position for a worker of the dead-letter topic", async () => {
  const queue = openQueue("kept", { brokers });
  await queue.setup();
  await addByHeaders(kafka, "kept", 1, { "job-id": "42:1002", attempts: 3, backoff: '{"type":"fixed","delay":1}' });
  openWorker("kept", fail, { brokers });
  const { completed } = openWorker("dlq.kept", () => {}, { brokers });
  await until(() => completed.length === 1);
  expect(completed[0]!.id).toBe("42:1002");
});

it("warns once if its group discards failed jobs", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await openQueue("discarded", { brokers }).setup({ deadLetterTopic: false });
  await openQueue("discarded", { brokers }).addBulk([{ data: 1 }, { data: 2 }]);
  const { failed } = openWorker("discarded", () => Promise.reject(new UnrecoverableError()), { brokers });
  await until(() => failed.length === 2);
  expect(warn.mock.calls).toMatchObject([[expect.stringContaining("is discarded, because group discarded"), {}]]);
});

it("does not split a character when it shortens an error", async () => {
  const queue = openQueue("shortened", { brokers });
  await queue.setup();
  await queue.add(1);
  openWorker("shortened", () => Promise.reject(new UnrecoverableError(`a${"😀".repeat(600)}`)), { brokers });
  const [letter] = await kafka.untilRecords("dlq.shortened", 1, WAIT);
  expect(letter!.headers["__dlq.errors.message"]).toBe(`a${"😀".repeat(499)}`);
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

it("retries a replayed job whose earlier copy was delivered and then lost", async () => {
  const queue = openQueue("replayed", { brokers });
  await queue.setup({ partitions: 1 });
  await queue.add(1, { attempts: 2, backoff: 1 });
  const { worker } = openWorker("replayed", fail, { brokers });
  await kafka.untilRecords("dlq.replayed", 1, WAIT);
  await worker.close();
  const cluster = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => cluster.close());
  await resetOffsets(cluster, "replayed", [{ topic: "replayed", partition: 0, offset: 0 }], "share");
  // Completing the earlier copy has the same effect as losing it.
  openWorker("replayed", (job) => job.offset === 1 || fail(job), { brokers });
  const letters = await kafka.untilRecords("dlq.replayed", 2, WAIT);
  expect(letters.map(({ headers }) => headers["__dlq.errors.offset"])).toEqual(["1", "2"]);
});

it("loses no retry if the schedule topic is replaced by an ordinary one while it runs", async () => {
  const queue = openQueue("swapped", { brokers });
  await queue.setup();
  await queue.add(1, { attempts: 2, backoff: 1 });
  const { errors } = openWorker("swapped", fail, { brokers });
  await kafka.untilRecords("dlq.swapped", 1, WAIT);
  await kafka.deleteTopic("swapped.scheduled");
  await kafka.createTopic("swapped.scheduled");
  await queue.add(2, { attempts: 2, backoff: 1 });
  expect(await kafka.untilRecords("dlq.swapped", 2, WAIT)).toMatchObject([{ value: "1" }, { value: "2" }]);
  expect(errors).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining("it is not a schedule topic") }),
  );
});

it("uses all of a job's attempts, without delays, if there is no schedule topic", async () => {
  const queue = openQueue("unscheduled", { brokers });
  await queue.setup({ attempts: 2 });
  await queue.add(1, { attempts: 4, backoff: DAY_MS });
  await kafka.deleteTopic("unscheduled.scheduled");
  await kafka.createTopic("unscheduled.scheduled");
  const { errors } = openWorker("unscheduled", fail, { brokers });
  const [letter] = await kafka.untilRecords("dlq.unscheduled", 1, WAIT);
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
  const [letter] = await kafka.untilRecords(`dlq.${name}`, 1, WAIT);
  expect(letter!.headers["__dlq.errors.message"]).toContain(`cannot parse the job: header ${name} is invalid`);
});

it.for([true, false])("keeps a job's own attempts after failures and a crash (scheduling: %s)", async (schedules) => {
  const topic = `mixed-${schedules}`;
  const queue = openQueue(topic, { brokers });
  await queue.setup({ attempts: 2 });
  if (!schedules) {
    // The workers would create a missing one again.
    await kafka.deleteTopic(`${topic}.scheduled`);
    await kafka.createTopic(`${topic}.scheduled`);
  }
  await queue.add(1, { attempts: 12 });
  const { worker } = openWorker(topic, (job): unknown => (job.attemptsMade === 1 ? worker.close(true) : fail(job)), {
    brokers,
  });
  await once(worker, "closed");
  const { completed } = openWorker(topic, () => {}, { brokers });
  await kafka.untilConsumed(topic);
  expect(await kafka.records(`dlq.${topic}`)).toEqual([]);
  await until(() => completed[0]?.attemptsMade === (schedules ? 1 : 2));
});

it("keeps the attempts and the error of a job that fits only if it is compressed", async () => {
  const queue = openQueue("large", { brokers, compression: "gzip" });
  await queue.setup({ attempts: 2 });
  await queue.add("x".repeat(1_100_000), { attempts: 3 });
  openWorker("large", fail, { brokers });
  const [letter] = await kafka.untilRecords("dlq.large", 1, WAIT);
  expect(letter!.headers["__dlq.errors.message"]).toBe("failure 3");
});

it.for(["compact", "delete"])("gives copies unique keys only if needed (cleanup.policy=%s)", async (policy) => {
  await kafka.createTopic({ name: policy, partitions: 1, configs: { "cleanup.policy": policy } });
  const queue = openQueue(policy, { brokers });
  await queue.setup();
  await queue.add(1, { key: "k", attempts: 3, backoff: 1 });
  const { failed } = openWorker(policy, fail, { brokers });
  await until(() => failed.length === 3);
  expect(failed.map(([{ key, headers }]) => [key, headers])).toEqual(Array(3).fill(["k", {}]));
  expect(new Set((await kafka.records(policy)).map(({ key }) => key)).size).toBe(policy === "compact" ? 3 : 1);
  expect(await kafka.records(`dlq.${policy}`)).toMatchObject([{ key: "k" }]);
});

it("applies the attempts of a job that was added with the headers of a dead letter", async () => {
  const queue = openQueue("forwarded", { brokers });
  await queue.setup();
  await queue.add(1, { attempts: 1, headers: { "__dlq.errors.topic": "other" } });
  openWorker("forwarded", fail, { brokers });
  const [letter] = await kafka.untilRecords("dlq.forwarded", 1, WAIT);
  expect(letter!.headers).toMatchObject({ "__dlq.errors.topic": "forwarded", "__dlq.errors.message": "failure 1" });
});

it("uses the settings of a setup() that has just resolved", async () => {
  const queue = openQueue("changed", { brokers });
  await queue.setup({ attempts: 2 });
  await openWorker("changed", fail, { brokers }).worker.waitUntilReady();
  await queue.setup({ attempts: 3 });
  await queue.add(1);
  const [letter] = await kafka.untilRecords("dlq.changed", 1, WAIT);
  expect(letter!.headers["__dlq.errors.message"]).toBe("failure 3");
});

it("describes an error without a message by its parts or its name", async () => {
  const errors = [new AggregateError([new Error("a"), "b"]), new RangeError()];
  const queue = openQueue<number>("silent", { brokers });
  await queue.setup({ partitions: 1 });
  await queue.addBulk([0, 1].map((data) => ({ data, attempts: 1 })));
  openWorker<number>("silent", ({ data }) => Promise.reject(errors[data]), { brokers });
  const letters = await kafka.untilRecords("dlq.silent", 2, WAIT);
  expect(letters.map(({ headers }) => headers["__dlq.errors.message"])).toEqual(["a; b", "RangeError"]);
});

it("escapes control characters in its warnings", async () => {
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  await kafka.createTopic("escaped");
  await kafka.produce("escaped", [{ value: "1", headers: { "chronik-original-id": "\x1b[2J" } }]);
  const { worker } = openWorker("escaped", () => Promise.reject(new UnrecoverableError("\x07")), { brokers });
  worker.removeAllListeners("failed");
  await until(() => warning.mock.calls.length > 0);
  const options = { type: "QueueWarning", detail: expect.stringContaining("\\u0007\n") };
  expect(warning).toHaveBeenCalledWith("job \\u001b[2J of escaped failed", options);
});
