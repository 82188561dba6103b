import { once } from "node:events";
import { Cluster, resetOffsets } from "@chronik/client";
import { UnrecoverableError, Worker } from "@chronik/queue";
import { type RunningNode, startNode } from "@chronik/server";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { FAST, manualHandler, numberedJobs, openQueue, openWorker, until, WAIT } from "./fixture.ts";

let kafka: RunningNode;
let brokers: string[];
beforeAll(async () => {
  kafka = await startNode({ configs: FAST });
  brokers = kafka.brokers;
});
afterEach(() => kafka.resetFaults());
afterAll(() => kafka.close());

const LONG = { tags: "long" };

it("runs a job that was added before the first worker started", async () => {
  const { id, partition, offset } = await openQueue("first", { brokers }).add(
    { to: "ada" },
    { key: "k", headers: { trace: "é" } },
  );
  const { worker } = openWorker("first", () => "sent", { brokers });
  const [job, result] = await once(worker, "completed");
  expect(job).toMatchObject({
    id,
    partition,
    offset,
    data: { to: "ada" },
    key: "k",
    headers: { trace: "é" },
    deliveryCount: 1,
  });
  expect(result).toBe("sent");
});

it("retries a failed job, and dead-letters unrecoverable, unparsable and exhausted ones", async () => {
  const queue = openQueue("failing", { brokers });
  await queue.setup({ attempts: 2 });
  await queue.addBulk([{ data: "flaky" }, { data: "broken" }, { data: "invalid" }]);
  await kafka.produce("failing", ["{", { value: null }]);
  const handler = ({ data, deliveryCount }: { data: unknown; deliveryCount: number }) => {
    if (data === "invalid") throw new UnrecoverableError("invalid");
    if (data === "broken" || deliveryCount === 1) throw "try again";
  };
  const { completed, failed } = openWorker("failing", handler, { brokers, concurrency: 5 });
  const deadLetters = await kafka.untilRecords("dlq.failing", 4, WAIT);
  await until(() => completed.length === 1 && failed.length === 6);
  expect(completed).toMatchObject([{ data: "flaky", deliveryCount: 2 }]);
  expect(failed.filter(([, error]) => error.message.startsWith("cannot parse the job"))).toHaveLength(2);
  const counts = deadLetters.map(({ value, headers }) => `${value} ${headers["__dlq.errors.delivery.count"]}`);
  expect(counts.sort()).toEqual(['"broken" 2', '"invalid" 1', "null 1", "{ 1"]);
});

it("acquires only as many jobs as it has free slots", async () => {
  await openQueue("slots", { brokers }).addBulk(numberedJobs(10));
  const { handler, calls } = manualHandler();
  const { worker } = openWorker("slots", handler, { brokers, concurrency: 2 });
  await until(() => calls.length === 2);
  calls[1]!.finish();
  await until(() => calls.length === 3);
  worker.concurrency = 3;
  await until(() => calls.length === 4);
  const other = openWorker("slots", () => {}, { brokers, concurrency: 10 });
  await until(() => other.completed.length === 6);
  expect(other.completed.every(({ deliveryCount }) => deliveryCount === 1)).toBe(true);
  expect(calls).toHaveLength(4);
});

it("finishes the jobs in progress when its signal is aborted, and acquires no more", async () => {
  await openQueue("graceful", { brokers }).addBulk(numberedJobs(2));
  const { handler, calls } = manualHandler();
  const stop = new AbortController();
  const { worker, completed, errors } = openWorker("graceful", handler, { brokers, signal: stop.signal });
  await until(() => calls.length === 1);
  stop.abort();
  calls[0]!.finish();
  await once(worker, "closed");
  expect([completed.length, calls.length, errors]).toEqual([1, 1, []]);
});

it("aborts the jobs in progress when it is closed by force, so that another worker gets them", async () => {
  await openQueue("forced", { brokers }).add(1);
  const { handler, calls } = manualHandler();
  const { worker } = openWorker("forced", handler, { brokers });
  await until(() => calls.length === 1);
  await Promise.all([worker.close(), worker.close(true)]);
  expect(calls[0]!.job.signal.aborted).toBe(true);
  const other = openWorker("forced", () => {}, { brokers });
  await until(() => other.completed.length === 1);
});

it("does not report a job as completed if the confirmation is lost", async () => {
  await openQueue("unconfirmed", { brokers }).add(1);
  kafka.dropNextResponse("ShareAcknowledge");
  const { completed, lost } = openWorker("unconfirmed", () => {}, { brokers });
  await until(() => lost.length === 1);
  expect(completed).toEqual([]);
});

it("never applies the outcome of an expired delivery to a later one", LONG, async () => {
  await openQueue("expired", { brokers }).add(1);
  const { handler, calls } = manualHandler();
  const { completed, lost } = openWorker("expired", handler, { brokers, concurrency: 2 });
  await until(() => calls.length === 1);
  await kafka.advanceTime(31_000);
  await until(() => calls.length === 2);
  expect(calls.map(({ job }) => job.signal.aborted)).toEqual([true, false]);
  for (const { finish } of calls) finish();
  await until(() => completed.length === 1);
  expect([lost[0]!.deliveryCount, completed[0]!.deliveryCount]).toEqual([1, 2]);
});

it("completes a job that is acknowledged together with an expired one", LONG, async () => {
  const queue = openQueue("mixed", { brokers });
  await queue.setup({ lockDuration: 60_000 });
  await queue.add("old");
  const { handler, calls } = manualHandler();
  const { completed, lost } = openWorker("mixed", handler, { brokers, concurrency: 2 });
  await until(() => calls.length === 1);
  await kafka.advanceTime(31_000);
  await queue.add("new");
  await until(() => calls.length === 2);
  await kafka.advanceTime(31_000);
  for (const { finish } of calls) finish();
  await until(() => completed.length === 1 && lost.length === 1);
  expect([lost[0]!.data, completed[0]!.data, completed[0]!.deliveryCount]).toEqual(["old", "new", 1]);
});

it("renews a lock while it waits for more jobs", LONG, async () => {
  const queue = openQueue("slow", { brokers });
  await queue.setup({ lockDuration: 4000 });
  await queue.add(1);
  const { handler, calls } = manualHandler();
  const { completed } = openWorker("slow", handler, { brokers, concurrency: 2, clientId: "slow" });
  await until(() => kafka.requests({ api: "ShareAcknowledge", clientId: "slow" }).length >= 4);
  calls[0]!.finish();
  await until(() => completed.length === 1);
  expect(calls).toHaveLength(1);
});

it.for([
  ["ShareFetch", "SHARE_SESSION_NOT_FOUND"],
  ["ShareFetch", "INVALID_SHARE_SESSION_EPOCH"],
  ["ShareFetch", "NOT_LEADER_OR_FOLLOWER"],
  ["ShareAcknowledge", "NOT_LEADER_OR_FOLLOWER"],
  ["ShareGroupHeartbeat", "UNKNOWN_MEMBER_ID"],
  ["ShareGroupHeartbeat", "NOT_COORDINATOR"],
] as const)("continues after %s fails with %s", LONG, async ([api, error]) => {
  const topic = `${api}-${error}`;
  const queue = openQueue(topic, { brokers });
  await queue.setup({ lockDuration: 2000 });
  const { worker, completed } = openWorker(topic, () => {}, { brokers, clientId: topic });
  await worker.waitUntilReady();
  kafka.failNext(api, error, { clientId: topic });
  await queue.add(1);
  await until(() => {
    const errors = kafka.requests({ api, clientId: topic }).map((request) => request.error);
    return errors.includes(error) && errors.includes("NONE", errors.indexOf(error));
  });
  await until(() => completed.length === 1);
});

it("follows a topic that is deleted and created again", LONG, async () => {
  const queue = openQueue("again", { brokers });
  await queue.add("before");
  const { completed } = openWorker("again", () => {}, { brokers });
  await until(() => completed.length === 1);
  await kafka.deleteTopic("again");
  await kafka.createTopic("again");
  await queue.add("after");
  await until(() => completed.length === 2);
  expect(completed[1]).toMatchObject({ data: "after", offset: 0 });
});

it("acquires nothing while it is paused", LONG, async () => {
  const queue = openQueue("paused", { brokers });
  await queue.setup();
  const { worker, completed } = openWorker("paused", () => {}, { brokers });
  await worker.waitUntilReady();
  await worker.pause();
  await queue.addBulk(numberedJobs(3));
  const other = openWorker("paused", () => {}, { brokers });
  await until(() => other.completed.length === 3);
  await other.worker.close();
  worker.resume();
  await queue.add(3);
  await until(() => completed.length === 1);
});

it("reports a listener's exception, and warns of a failure that has no listener", async () => {
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  await openQueue("noisy", { brokers }).add(1);
  const handler = ({ deliveryCount }: { deliveryCount: number }) => expect(deliveryCount).toBe(2);
  const { worker, errors } = openWorker("noisy", handler, { brokers });
  worker.removeAllListeners("failed").on("completed", () => {
    throw new Error("from a listener");
  });
  await until(() => errors.length === 1);
  expect(errors[0]!.message).toBe("from a listener");
  expect(warning).toHaveBeenCalledWith("job 0:0 of noisy failed", expect.anything());
});

it("rejects invalid options", () => {
  const start = (options: object) => () => new Worker("topic", () => {}, { brokers, ...options });
  expect(start({ concurrency: 0 })).toThrow("concurrency must be a positive integer, but is 0");
  expect(start({ concurrency: "3" })).toThrow("but is '3'");
  expect(start({ concurency: 3 })).toThrow('the constructor has no option "concurency"');
  expect(start({ brokers: [] })).toThrow("brokers must be a list");
  expect(start({ brokers: "localhost" })).toThrow('"localhost" is not host:port');
  expect(start({ brokers: "user:secret@localhost:1" })).toThrow(/^brokers cannot contain credentials/);
  expect(start({ sasl: { mechanism: "gssapi" } })).toThrow("sasl.mechanism must be");
  expect(start({ timeout: "5s" })).toThrow("timeout, in milliseconds, must be an integer from 1");
  expect(start({ fromBeginning: "false" })).toThrow("fromBeginning must be true or false");
  expect(start({ parse: "json" })).toThrow("parse must be a function");
  expect(start({ signal: new AbortController() })).toThrow("signal must be an AbortSignal");
  expect(start({ lockDuration: 1000 })).toThrow("use queue.setup({ lockDuration })");
  expect(start({ connection: {} })).toThrow("brokers:");
  expect(() => new Worker("topic", function* () {}, { brokers })).toThrow("is a generator");
  expect(() => Reflect.construct(Worker, ["topic", "./handler.js", { brokers }])).toThrow("must be a function");
  expect(() => Reflect.construct(Worker, ["topic", () => {}, { brokers }, {}])).toThrow("too many arguments");
});

it("rejects arguments that its methods do not have, and warns of an event that it never emits", async () => {
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { worker } = openWorker("topic", () => {}, { brokers, signal: null, fromBeginning: 0 } as never);
  for (const method of [worker.pause, worker.resume, worker.waitUntilReady]) {
    expect(() => Reflect.apply(method, worker, [true])).toThrow(`too many arguments; the call is ${method.name}()`);
  }
  expect(() => Reflect.apply(worker.close, worker, [{ graceful: true }])).toThrow("must be true or false");
  expect(() => Reflect.apply(worker.close, worker, ["true"])).toThrow("must be true or false");
  openWorker("topic", (_job: unknown, _done?: unknown) => {}, { brokers });
  expect(warning.mock.lastCall![0]).toContain("a handler receives only the job");
  Reflect.apply(worker.on, worker, ["stalled", () => {}]);
  expect(warning).toHaveBeenCalledWith('a worker never emits "stalled": listen to "lockLost"', expect.anything());
});

it.for([
  [["SIGTERM", 15], false],
  [[1], false],
  [[new Event("abort")], false],
  [[{ force: false }], false],
  [[{ force: true }], true],
] as const)("closes with %j (forced: %s)", async ([args, isForced], { task }) => {
  const topic = `closing-${task.id}`;
  await openQueue(topic, { brokers }).add(1);
  const { handler, calls } = manualHandler();
  const { worker, completed } = openWorker(topic, handler, { brokers });
  await until(() => calls.length === 1);
  const closing = Reflect.apply(worker.close, worker, args);
  calls[0]!.finish();
  await closing;
  expect([calls[0]!.job.signal.aborted, completed.length]).toEqual([isForced, isForced ? 0 : 1]);
});

it("reports a topic that it cannot create, and a group id that a consumer group has", LONG, async () => {
  kafka.failNext("CreateTopics", "TOPIC_AUTHORIZATION_FAILED", { clientId: "misspelled", times: 3 });
  const misspelled = openWorker("misspelled", () => {}, { brokers, clientId: "misspelled" }).worker;
  await expect(misspelled.waitUntilReady()).rejects.toThrow("queue misspelled is not set up, so it has no topic");
  await openQueue("taken", { brokers }).add(1);
  const cluster = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => cluster.close());
  await resetOffsets(cluster, "taken", [{ topic: "taken", partition: 0, offset: 0 }], "consumer");
  const { worker } = openWorker("taken", () => {}, { brokers });
  await expect(worker.waitUntilReady()).rejects.toThrow("group taken exists, but is not a share group; use another");
});
