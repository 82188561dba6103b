/** @module-tag long */

/** Tests what a queue or a worker creates and declares without `setup`. */
import { type AclOperation, addAcls, Cluster, changeConfigs } from "@chronik/client";
import { UnrecoverableError } from "@chronik/queue";
import { type RunningNode, startCluster } from "@chronik/server";
import { expect, it, onTestFinished, vi } from "vitest";
import { adminOf, captureWarnings, openNode, openQueue, openWorker, ownConfigs, until } from "./fixture.ts";

const ENABLE = "chronik.queue.enable";
const TOPICS = "chronik.queue.topics";
const DEAD_LETTERS = "errors.deadletterqueue.topic.name";
const AUTHORIZER = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "allow.everyone.if.no.acl.found": true,
};

const reject = () => Promise.reject(new UnrecoverableError("invalid"));

/** Allows only these operations on every topic and group. */
function allowOnly(kafka: RunningNode, ...operations: AclOperation[]): Promise<unknown> {
  const acl = { principal: "User:ANONYMOUS", permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  const acls = operations.flatMap((operation) =>
    (["TOPIC", "GROUP"] as const).map((resourceType) => ({ ...acl, resourceType, resourceName: "*", operation })),
  );
  const cluster = { ...acl, resourceType: "CLUSTER", resourceName: "kafka-cluster", operation: "ALTER" } as const;
  return addAcls(adminOf(kafka), [...acls, cluster]);
}

it("creates a queue without touching a group, even if topics are not created automatically", async () => {
  const warnings = captureWarnings();
  const kafka = await openNode({ configs: { "auto.create.topics.enable": false } });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  const adding = [queue.add(0), queue.add("later", { delay: 60_000 }), queue.add(1), queue.add(2)];
  await queue.close();
  expect((await Promise.all(adding)).map(({ offset }) => offset)).toEqual([0, -1, 1, 2]);
  expect(await ownConfigs(kafka, "topic", "jobs")).toMatchObject({ [ENABLE]: "true", "cleanup.policy": "delete" });
  expect(await ownConfigs(kafka, "topic", "dlq.jobs")).toMatchObject({ "errors.deadletterqueue.group.enable": "true" });
  expect(await ownConfigs(kafka, "group", "jobs")).toEqual({});
  expect(warnings).toEqual([]);
});

it("declares a worker's group, and then costs one read for each queue", async () => {
  const kafka = await openNode();
  const options = { brokers: kafka.brokers, group: "mailers" };
  await openWorker("jobs", reject, options).worker.waitUntilReady();
  expect(await ownConfigs(kafka, "group", "mailers")).toMatchObject({ [TOPICS]: "jobs", [DEAD_LETTERS]: "dlq.jobs" });
  const queue = openQueue("jobs", { ...options, clientId: "counted" });
  for (const data of [1, 2, 3]) await queue.add(data);
  const apis = kafka.requests({ clientId: "counted" }).map(({ api }) => api);
  expect(apis.filter((api) => /Config|Create/.test(api))).toEqual(["DescribeConfigs"]);
  await until(async () => (await queue.getDeadLetters()).length === 3);
});

it("completes concurrent first uses of several clients in a cluster", async () => {
  const warnings = captureWarnings();
  const kafka = await startCluster({ nodes: 3 });
  onTestFinished(() => kafka.close());
  // Clients with other addresses do not wait for each other, like those of other processes.
  const queues = kafka.brokers.map((brokers) => openQueue("jobs", { brokers, group: "mailers" }));
  await Promise.all(queues.map((queue) => queue.add(1, { delay: 1 })));
  const { completed } = openWorker("jobs", () => {}, { brokers: kafka.brokers, group: "mailers" });
  await until(() => completed.length === 3);
  expect(warnings).toEqual([]);
});

it("pins the policy of an existing topic, and keeps what is set", async () => {
  const kafka = await openNode({ topics: ["plain", { name: "own", configs: { [ENABLE]: "false" } }] });
  const { brokers } = kafka;
  for (const topic of ["plain", "own"]) await openQueue(topic, { brokers }).add(1);
  expect(await ownConfigs(kafka, "topic", "plain")).toMatchObject({ [ENABLE]: "true", "cleanup.policy": "delete" });
  expect(await ownConfigs(kafka, "topic", "own")).toMatchObject({ [ENABLE]: "false" });
  await openQueue("jobs", { brokers }).setup({ deadLetterTopic: false });
  await kafka.deleteTopic("jobs.scheduled");
  await openQueue("jobs", { brokers }).add(1, { delay: 1 });
  await openWorker("jobs", () => {}, { brokers }).worker.waitUntilReady();
  expect(await ownConfigs(kafka, "group", "jobs")).toMatchObject({ [DEAD_LETTERS]: "" });
  await expect(ownConfigs(kafka, "topic", "dlq.jobs")).rejects.toThrow("does not exist");
});

it("applies a setup() that runs beside or after a worker's first use", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const { worker } = openWorker("beside", () => {}, { brokers });
  await Promise.all([openQueue("beside", { brokers }).setup({ deadLetterTopic: "dlq.all" }), worker.waitUntilReady()]);
  expect(await ownConfigs(kafka, "group", "beside")).toMatchObject({ [DEAD_LETTERS]: "dlq.all" });

  const after = openWorker("after", () => {}, { brokers });
  await after.worker.waitUntilReady();
  const queue = openQueue("after", { brokers });
  await queue.setup({ partitions: 3 });
  await queue.addBulk([1, 2, 3].map((data) => ({ data })));
  await until(() => new Set(after.completed.map(({ partition }) => partition)).size === 3);
  const warnings = captureWarnings();
  await queue.setup({ partitions: 4 });
  expect(warnings).toEqual([expect.stringContaining("after keeps 3 partitions instead of 4")]);
});

it("still skips earlier jobs with fromBeginning: false", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.add("earlier");
  const { completed } = openWorker("jobs", () => {}, { brokers: kafka.brokers, fromBeginning: false });
  await until(async () => (await queue.add("later")) && completed.length > 0);
  expect(completed[0]!.data).toBe("later");
});

it("repeats a failed first use at the next call", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  kafka.failNext("DescribeConfigs", "UNKNOWN_SERVER_ERROR");
  await expect(queue.add(1)).rejects.toMatchObject({ code: "UNKNOWN_SERVER_ERROR" });
  expect(await queue.add(2)).toMatchObject({ offset: 0 });
  expect(await ownConfigs(kafka, "topic", "jobs")).toMatchObject({ [ENABLE]: "true" });
});

/** Makes the node reject the matching settings and DescribeQueue, which Apache Kafka does not know. */
function imitateKafka(unknownNames: RegExp): void {
  const { request } = Cluster.prototype;
  const rename = (body: unknown) => JSON.parse(JSON.stringify(body).replace(unknownNames, "$&.x"));
  const spy = vi.spyOn(Cluster.prototype, "request").mockImplementation(function (this: Cluster, ...args) {
    if (["CreateTopics", "IncrementalAlterConfigs"].includes(args[1].name)) args[2] = rename(args[2]);
    if (args[1].name === "DescribeQueue") args[1] = { ...args[1], key: 29_999 } as never;
    return request.apply(this, args);
  });
  onTestFinished(() => spy.mockRestore());
}

it("works silently with only Write and Read on a queue that is set up, also with the group's backoff", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const { brokers } = kafka;
  await openQueue("jobs", { brokers }).setup({ attempts: 2, backoff: 100 });
  await allowOnly(kafka, "READ", "WRITE");
  const warnings = captureWarnings();
  await openQueue("jobs", { brokers, group: "jobs" }).add(1);
  const { errors } = openWorker("jobs", () => Promise.reject(new Error("failed")), { brokers });
  await kafka.untilRecords("dlq.jobs", 1);
  expect([warnings, errors]).toEqual([[], []]);
});

it("rejects the jobs and the workers of a client that may not declare an ordinary topic", async () => {
  const kafka = await openNode({ configs: AUTHORIZER, topics: ["jobs"] });
  const { brokers } = kafka;
  await allowOnly(kafka, "READ", "WRITE");
  const missing = "lacks DescribeConfigs and AlterConfigs on topic jobs";
  await expect(openQueue("jobs", { brokers }).add(1)).rejects.toThrow(missing);
  const { worker } = openWorker("jobs", () => {}, { brokers, fromBeginning: false });
  await expect(worker.waitUntilReady()).rejects.toThrow(missing);
});

it("rejects a worker whose group is not one of the queue's and may not be declared", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const { brokers } = kafka;
  await openQueue("jobs", { brokers }).setup();
  await allowOnly(kafka, "READ", "WRITE");
  await openQueue("jobs", { brokers, group: "audit" }).add(1);
  const { worker } = openWorker("jobs", () => {}, { brokers, group: "audit" });
  await expect(worker.waitUntilReady()).rejects.toThrow("lacks DescribeConfigs and AlterConfigs on group audit");
});

it("leaves the default group undeclared in setup(), and respects a shared fromBeginning: false", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const queue = openQueue("jobs", { brokers });
  await queue.setup();
  await queue.add(1);
  expect(await ownConfigs(kafka, "group", "jobs")).not.toHaveProperty([TOPICS]);
  const shared = { brokers, group: "audit", fromBeginning: false };
  await openQueue("jobs", shared).add(2);
  expect(await ownConfigs(kafka, "group", "audit")).toMatchObject({ "share.auto.offset.reset": "latest" });
});

it("names the permission that it lacks to declare a topic, in add and in setup", async () => {
  const kafka = await openNode({ configs: AUTHORIZER, topics: ["jobs"] });
  await allowOnly(kafka, "WRITE", "DESCRIBE_CONFIGS");
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await expect(queue.add(1)).rejects.toThrow(
    /queue jobs is not set up.*may not alter the configurations of topic jobs/,
  );
  await expect(queue.setup()).rejects.toThrow("may not alter the configurations");
});

it("warns once of retention on Apache Kafka, and makes the group skip aborted jobs there", async () => {
  const kafka = await openNode({ topics: ["jobs"] });
  imitateKafka(/chronik\.queue\.\w+/g);
  const warnings = captureWarnings();
  for (const data of [1, 2]) await openQueue("jobs", { brokers: kafka.brokers, group: "jobs" }).add(data);
  expect(warnings).toEqual([expect.stringContaining("on Apache Kafka: retention can delete")]);
  expect(await ownConfigs(kafka, "group", "jobs")).toMatchObject({ "share.isolation.level": "read_committed" });
});

it("protects the dead letters of the other queues of a group, and warns of their other settings", async () => {
  const kafka = await openNode();
  const [first, second] = ["first", "second"].map((topic) =>
    openQueue(topic, { brokers: kafka.brokers, group: "all" }),
  );
  await first!.setup({ attempts: 3 });
  const warnings = captureWarnings();
  for (const deadLetterTopic of ["dlq.second", false] as const)
    await expect(second!.setup({ deadLetterTopic })).rejects.toThrow("group all also serves first");
  await second!.setup({ attempts: 3, deadLetterTopic: "dlq.first" });
  expect(warnings).toEqual([]);
  await second!.setup({ attempts: 4 });
  expect(warnings).toEqual([expect.stringContaining("share.delivery.count.limit of group all, and so for first")]);
  expect(await ownConfigs(kafka, "group", "all")).toMatchObject({
    [TOPICS]: "first,second",
    [DEAD_LETTERS]: "dlq.first",
  });
});

it("reports that failed jobs are discarded, and how setup accepts that, if the cluster has no dead letters", async () => {
  const { brokers } = await openNode();
  imitateKafka(/deadletterqueue\.group\.enable/g);
  const warnings = captureWarnings();
  const queue = openQueue("jobs", { brokers });
  await queue.add(1);
  expect(warnings).toEqual([expect.stringContaining("failed jobs are discarded")]);
  await expect(queue.setup()).rejects.toThrow("pass deadLetterTopic: false");
  await queue.setup({ deadLetterTopic: false });
});

it.for([
  ["a running queue", {}, true],
  ["a running queue with a delayed job", { delay: 1 }, true],
  ["a queue that has only been set up", {}, false],
] as const)("declares the deleted topic of %s again", async ([, options, hasAdded]) => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await (hasAdded ? queue.add("first") : queue.setup());
  await kafka.deleteTopic("jobs");
  await queue.add("second", options);
  expect(await ownConfigs(kafka, "topic", "jobs")).toMatchObject({ [ENABLE]: "true" });
  await kafka.untilRecords("jobs", 1);
});

it.for([
  ["a running queue", {}, true],
  ["a running queue with a delayed job", { delay: 1 }, true],
  ["a queue that has only been set up", {}, false],
] as const)("declares an ordinary topic that has replaced that of %s", async ([, options, hasAdded]) => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await (hasAdded ? queue.add("first") : queue.setup());
  await kafka.deleteTopic("jobs");
  await kafka.createTopic("jobs");
  await queue.add("second", options);
  expect(await ownConfigs(kafka, "topic", "jobs")).toMatchObject({ [ENABLE]: "true" });
  await kafka.untilRecords("jobs", 1);
});

it.for([
  ["replaced", /its jobs could be skipped, or deleted before they run/],
  ["deleted", /it has no topic/],
] as const)("fails with the error of the first use if it may not set up its %s topic", async ([change, message]) => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.add("first");
  await kafka.deleteTopic("jobs");
  if (change === "replaced") await kafka.createTopic("jobs");
  await allowOnly(kafka, "READ", "WRITE");
  const failure = { retriable: false, message: expect.stringMatching(message) };
  await expect(queue.add("second")).rejects.toMatchObject(failure);
  await expect(queue.add("third")).rejects.toMatchObject(failure);
  if (change === "replaced") expect(await kafka.records("jobs")).toEqual([]);
});

it("lets a running worker report that it may not declare an ordinary topic that has replaced its own", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const { worker, errors } = openWorker("jobs", () => {}, { brokers: kafka.brokers });
  await worker.waitUntilReady();
  await changeConfigs(adminOf(kafka), { type: "group", name: "jobs" }, [{ name: TOPICS, value: "" }]);
  await allowOnly(kafka, "READ", "CREATE", "DELETE");
  await kafka.deleteTopic("jobs");
  await kafka.createTopic("jobs");
  await until(() => errors.length > 0 && errors.at(-1)!.message.includes("is not set up"));
  expect(errors.at(-1)).toMatchObject({ retriable: false });
});

it("fails if it may not create its topic, instead of letting the cluster create an ordinary one", async () => {
  const kafka = await openNode();
  kafka.failNext("CreateTopics", "TOPIC_AUTHORIZATION_FAILED", { times: Number.POSITIVE_INFINITY });
  await expect(openQueue("jobs", { brokers: kafka.brokers }).add(1)).rejects.toThrow(/it has no topic.*authoriz/i);
});

it("does not create a queue whose dead-letter topic it may not create", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const acl = { principal: "User:ANONYMOUS", patternType: "PREFIXED", host: "*", resourceType: "TOPIC" } as const;
  const cluster = { ...acl, patternType: "LITERAL", resourceType: "CLUSTER", resourceName: "kafka-cluster" } as const;
  await addAcls(adminOf(kafka), [
    { ...acl, resourceName: "dlq.", operation: "ALL", permission: "DENY" },
    { ...cluster, operation: "ALTER", permission: "ALLOW" },
  ]);
  await expect(openQueue("jobs", { brokers: kafka.brokers }).add(1)).rejects.toThrow(/not set up.*dlq\.jobs/);
});

it("names both topics if a delayed job is denied", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup();
  await allowOnly(kafka, "DESCRIBE", "DESCRIBE_CONFIGS");
  const acl = { principal: "User:ANONYMOUS", permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  await addAcls(adminOf(kafka), [
    { ...acl, resourceType: "TOPIC", resourceName: "jobs.scheduled", operation: "WRITE" },
  ]);
  await expect(queue.add(1, { delay: 1 })).rejects.toThrow("delay needs Write on both jobs.scheduled and jobs");
});

it("says how to create the outcome topic if the worker may not", async () => {
  const kafka = await openNode({ configs: AUTHORIZER });
  const { brokers } = kafka;
  const queue = openQueue("jobs", { brokers });
  await queue.setup();
  await allowOnly(kafka, "READ", "WRITE");
  await queue.add(1, { keepOutcome: true });
  const { errors } = openWorker("jobs", () => 1, { brokers, fromBeginning: false });
  await until(() => errors.length > 0);
  expect(errors.join()).toContain("call setup({ outcomes: {} }) as an administrator");
});
