/** @module-tag long */

import { type AclOperation, addAcls, addTopics, changeConfigs, readConfigs, removeTopics } from "@chronik/client";
import { startCluster } from "@chronik/server";
import { expect, it, onTestFinished, vi } from "vitest";
import { adminOf, openNode, openQueue, openWorker, until } from "./fixture.ts";

const UNAVAILABLE = { name: "QueueError", code: "SCHEDULING_UNAVAILABLE", retriable: false };

function unavailable(text: string): object {
  return { ...UNAVAILABLE, message: expect.stringContaining(text) };
}

it("writes nothing for a call that needs scheduling if the cluster rejects schedule topics", async () => {
  const kafka = await openNode();
  kafka.failNext("CreateTopics", "INVALID_CONFIG");
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  const calls = [
    queue.add(1, { delay: 1 }),
    queue.add(1, { runAt: new Date() }),
    queue.add(1, { jobId: "a" }),
    queue.add(1, { backoff: 1 }),
    queue.addBulk([{ data: 1 }, { data: 2, delay: 1 }]),
    queue.add(1, { deduplication: { id: "a" } }),
    queue.cancel("a"),
    queue.upsertSchedule("a", { every: 1000 }, 1),
    queue.removeSchedule("a"),
  ];
  const reason = unavailable("jobs.scheduled does not exist; it could not be enabled: the cluster is Apache Kafka");
  expect(await Promise.allSettled(calls)).toMatchObject(calls.map(() => ({ reason })));
  expect(await queue.add(1, { delay: 0 })).toMatchObject({ offset: 0 });
});

it("sets up a queue on a cluster that rejects schedule topics, and says why it cannot schedule", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  kafka.failNext("CreateTopics", "INVALID_CONFIG");
  await queue.setup({ partitions: 2 });
  await queue.add(1);
  await expect(queue.add(1, { delay: 1 })).rejects.toMatchObject(unavailable("the cluster is Apache Kafka"));
});

it("gives new topics the replication and the size limit of an existing queue topic", async () => {
  const kafka = await startCluster({ nodes: 2, configs: { "default.replication.factor": 1 } });
  onTestFinished(() => kafka.close());
  const admin = adminOf({ port: Number(kafka.brokers[0]!.split(":")[1]) });
  const configs = [
    { name: "max.message.bytes", value: "8000000" },
    { name: "min.insync.replicas", value: "2" },
  ];
  await addTopics(admin, [{ name: "jobs", replicationFactor: 2, configs }]);
  await openQueue("jobs", { brokers: kafka.brokers }).setup();
  for (const name of ["jobs.scheduled", "dlq.jobs"]) {
    expect((await admin.describe([name])).topics[0]!.partitions[0]!.replicaNodes).toHaveLength(2);
    const own = await readConfigs(admin, { type: "topic", name });
    for (const config of configs) expect(own).toContainEqual(expect.objectContaining(config));
  }
});

it("does not give new topics a size limit below the cluster's", async () => {
  const kafka = await openNode({ configs: { "message.max.bytes": 10_000_000 } });
  await kafka.createTopic({ name: "jobs", configs: { "max.message.bytes": 2_000_000 } });
  await openQueue("jobs", { brokers: kafka.brokers }).setup();
  const limit = expect.objectContaining({ name: "max.message.bytes", value: "10000000" });
  expect(await readConfigs(adminOf(kafka), { type: "topic", name: "dlq.jobs" })).toContainEqual(limit);
});

it("needs only the documented permissions, with and without scheduling", async () => {
  const kafka = await openNode({
    configs: {
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "allow.everyone.if.no.acl.found": true,
    },
  });
  const [queue, admin] = [openQueue("jobs", { brokers: kafka.brokers }), adminOf(kafka)];
  const acls = (resourceType: "TOPIC" | "GROUP" | "CLUSTER", resourceName: string, ...operations: AclOperation[]) => {
    const common = { principal: "User:ANONYMOUS", permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
    return operations.map((operation) => ({ ...common, resourceType, resourceName, operation }));
  };
  await addAcls(admin, [
    // Any ACL ends the default access to a resource. These two allow nothing that the queue does.
    ...acls("CLUSTER", "kafka-cluster", "ALTER"),
    ...acls("TOPIC", "*", "DELETE"),
    ...acls("TOPIC", "jobs", "CREATE", "WRITE"),
    ...acls("TOPIC", "dlq.jobs", "CREATE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"),
    ...acls("GROUP", "jobs", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"),
  ]);
  await queue.setup();
  await queue.add(1, { name: "a", attempts: 1 });
  await expect(queue.add(1, { delay: 1 })).rejects.toThrow(
    "may not describe the configurations of topic jobs.scheduled",
  );
  await addAcls(admin, [
    ...acls("TOPIC", "jobs", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"),
    ...acls("TOPIC", "jobs.scheduled", "CREATE", "DESCRIBE_CONFIGS", "WRITE"),
  ]);
  await queue.setup();
  expect(await queue.add(1, { jobId: "a" })).toMatchObject({ deduplicated: false });
});

it("takes the limits of a topic that it may not describe, and warns that it cannot take the replicas", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const authorizer = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  const kafka = await openNode({
    configs: { "authorizer.class.name": authorizer, "allow.everyone.if.no.acl.found": true },
  });
  await kafka.createTopic({ name: "jobs", configs: { "max.message.bytes": 5_000_000 } });
  const admin = adminOf(kafka);
  const acl = { principal: "User:ANONYMOUS", permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  const operations = ["CREATE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"] as const;
  await addAcls(
    admin,
    operations.map((operation) => ({ ...acl, resourceType: "TOPIC", resourceName: "jobs", operation })),
  );
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup();
  await queue.setup();
  expect(warn.mock.calls).toMatchObject([[expect.stringContaining("may not describe jobs"), {}]]);
  const limit = expect.objectContaining({ name: "max.message.bytes", value: "5000000" });
  expect(await readConfigs(admin, { type: "topic", name: "jobs.scheduled" })).toContainEqual(limit);
});

it("does not disconnect a schedule topic that has another name", async () => {
  const kafka = await openNode();
  const source = { name: "chronik.schedule.source", value: "later" };
  await kafka.createTopic({ name: "jobs", configs: { [source.name]: source.value } });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup();
  expect(await readConfigs(adminOf(kafka), { type: "topic", name: "jobs" })).toContainEqual(
    expect.objectContaining(source),
  );
  await expect(queue.add(1, { delay: 1 })).rejects.toMatchObject(unavailable("already has the schedule topic later"));
});

it("enables scheduling for an existing topic, and notices when it is disabled", async () => {
  const kafka = await openNode({ topics: ["jobs"] });
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup();
  await queue.add(1, { delay: 60_000 });
  const change = { name: "chronik.schedule.source", value: null };
  await changeConfigs(adminOf(kafka), { type: "topic", name: "jobs" }, [change]);
  await expect(queue.add(1, { delay: 1 })).rejects.toMatchObject(unavailable("does not have chronik.schedule.source"));
});

it("does not write to an ordinary topic that has replaced the schedule topic", async () => {
  const kafka = await openNode();
  const [queue, admin] = [openQueue("jobs", { brokers: kafka.brokers }), adminOf(kafka)];
  await queue.setup();
  await queue.add(1, { delay: 60_000 });
  await removeTopics(admin, ["jobs.scheduled"]);
  await addTopics(admin, [{ name: "jobs.scheduled", configs: [] }]);
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await queue.setup();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("are not delivered to jobs"), expect.anything());
  await expect(queue.add(1, { delay: 1 })).rejects.toMatchObject(unavailable("is not the schedule topic of jobs"));
  expect(await kafka.records("jobs.scheduled")).toEqual([]);
});

it("fails a write during which the schedule topic was replaced", async () => {
  const kafka = await openNode();
  const [queue, admin] = [openQueue("jobs", { brokers: kafka.brokers }), adminOf(kafka)];
  await queue.setup();
  kafka.failNext("Produce", "NOT_ENOUGH_REPLICAS", { times: Number.POSITIVE_INFINITY });
  const added = Promise.allSettled([queue.add(1, { delay: 60_000 })]);
  await until(() => kafka.requests({ api: "Produce" }).length > 0);
  await removeTopics(admin, ["jobs.scheduled"]);
  await addTopics(admin, [{ name: "jobs.scheduled", configs: [] }]);
  kafka.resetFaults();
  expect(await added).toMatchObject([{ reason: UNAVAILABLE }]);
});

/** Deletes a topic between the write of a delayed job and the check that follows it. */
async function addDuringDeletion(topic: string): Promise<PromiseSettledResult<unknown>> {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  const always = { times: Number.POSITIVE_INFINITY };
  await queue.setup();
  kafka.failNext("Produce", "NOT_ENOUGH_REPLICAS", always);
  const added = Promise.allSettled([queue.add(1, { delay: 60_000 })]);
  await until(() => kafka.requests({ api: "Produce" }).length > 0);
  const checks = kafka.requests({ api: "DescribeConfigs" }).length;
  kafka.resetFaults();
  kafka.failNext("DescribeConfigs", "REQUEST_TIMED_OUT", always);
  await until(() => kafka.requests({ api: "DescribeConfigs" }).length > checks);
  await kafka.deleteTopic(topic);
  kafka.resetFaults();
  return (await added)[0];
}

it("confirms a job that the schedule topic has stored before the queue's topic was deleted", async () => {
  expect(await addDuringDeletion("jobs")).toMatchObject({ status: "fulfilled" });
});

it("reports that a job may have been added if the schedule topic was deleted after the write", async () => {
  const reason = { ...unavailable("may have taken effect"), retriable: true };
  expect(await addDuringDeletion("jobs.scheduled")).toMatchObject({ reason });
});

it("advises a restore before setup() if a topic is deleted while a job is written", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup();
  kafka.failNext("Produce", "NOT_ENOUGH_REPLICAS", { times: Number.POSITIVE_INFINITY });
  const added = queue.add(1, { delay: 60_000 }).catch((error: Error) => error.message);
  await until(() => kafka.requests({ api: "Produce" }).length > 0);
  await kafka.deleteTopic("jobs");
  kafka.resetFaults();
  kafka.failNext("Produce", "INVALID_RECORD");
  expect(await added).toMatch(/topic jobs does not exist; if it was deleted by mistake, .* restore .* setup\(\)/);
});

it("advises a restore if the schedule topic rejects a job because its target was deleted", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.setup();
  kafka.failNext("Produce", "NOT_ENOUGH_REPLICAS", { times: Number.POSITIVE_INFINITY });
  const added = queue.add(1, { delay: 60_000 }).catch((error: Error) => error.message);
  await until(() => kafka.requests({ api: "Produce" }).length > 0);
  await kafka.deleteTopic("jobs");
  kafka.resetFaults();
  expect(await added).toContain("topic jobs does not exist; restore it if it was deleted by mistake");
});

it("retries a job whose backoff means none if the cluster rejects schedule topics", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  kafka.failNext("CreateTopics", "INVALID_CONFIG");
  const queue = openQueue("jobs", { brokers });
  const backoffs = [0, -1, { type: "exponential", delay: 0 }] as const;
  await queue.addBulk(backoffs.map((backoff) => ({ data: 1, attempts: 2, backoff })));
  kafka.failNext("CreateTopics", "INVALID_CONFIG", { times: Number.POSITIVE_INFINITY });
  const { failed, errors } = openWorker("jobs", () => Promise.reject(new Error("failed")), { brokers });
  await until(() => failed.filter(([job]) => job.isLastAttempt).length === 3);
  expect([failed.length, errors]).toEqual([6, []]);
});

it("creates its deleted schedule topic again, or says why it cannot", async () => {
  const kafka = await openNode();
  const queue = openQueue("jobs", { brokers: kafka.brokers });
  await queue.add("lost", { delay: 600_000 });
  await kafka.deleteTopic("jobs.scheduled");
  await Promise.all([queue.add("a", { delay: 1 }), queue.add("b", { delay: 1 })]);
  await kafka.untilRecords("jobs", 2);
  await kafka.deleteTopic("jobs.scheduled");
  kafka.failNext("CreateTopics", "TOPIC_AUTHORIZATION_FAILED", { times: Number.POSITIVE_INFINITY });
  const reason = unavailable("does not exist; it could not be enabled");
  await expect(queue.add("c", { delay: 1 })).rejects.toMatchObject(reason);
});
