import {
  addAcls,
  ClientError,
  findQueues,
  groupWarning,
  hasNoOffsetsTopic,
  listSchedules,
  queueCounts,
  RecordSender,
} from "@chronik/client";
import { alterShareGroupOffsets, errorCodes, fetch } from "@chronik/kafka-protocol";
import { describeQueue } from "@chronik/kafka-protocol/internal";
import { expect, test, vi } from "vitest";
import { ShareMember } from "../share-member.ts";
import { addLetters, listDeadLetters, openQueueNode, recordOf } from "./queue-node.ts";

test("counts the jobs of a queue before and after its group has started", async () => {
  const { client } = await openQueueNode();
  const sender = new RecordSender(client, "jobs", "none");
  await Promise.all(["a", "b", "c", "d", "e"].map((value) => sender.send(recordOf({ value }))));
  expect(await queueCounts(client, "jobs", "jobs")).toEqual({ waiting: 5, active: 0, delayed: 0, dead: 0 });
  expect(await findQueues(client)).toEqual([{ topic: "jobs", group: "jobs" }]);
  expect(await listSchedules(client, "jobs")).toEqual([]);
  expect(await hasNoOffsetsTopic(client)).toBe(true);

  const member = await ShareMember.join(client, "audit", "jobs");
  await member.acquire(3);
  await member.acknowledge(1, "reject");
  await expect
    .poll(() => queueCounts(client, "jobs", "audit"), { timeout: 60_000 })
    .toEqual({ waiting: 2, active: 2, delayed: 0, dead: 1 });
  expect(await queueCounts(client, "jobs", "jobs")).toEqual({ waiting: 5, active: 0, delayed: 0, dead: 0 });
  expect((await findQueues(client)).map(({ group }) => group)).toEqual(["audit", "jobs"]);
});

test("a broker without DescribeQueue gives null counts, and no schedules", async () => {
  const { client } = await openQueueNode();
  await addLetters(client, ["a"]);
  const request = client.request.bind(client);
  const unsupported = new ClientError("REFUSED", "unsupported", { kafkaCode: errorCodes.UNSUPPORTED_VERSION });
  vi.spyOn(client, "request").mockImplementation((...args) =>
    args[1] === describeQueue ? Promise.reject(unsupported) : request(...args),
  );
  expect(await queueCounts(client, "jobs", "jobs")).toEqual({ waiting: 0, active: null, delayed: null, dead: 1 });
  await expect(listSchedules(client, "jobs")).rejects.toThrow("the cluster is Apache Kafka");
});

test("warns about a group that has not read the topic", async () => {
  const { client } = await openQueueNode();
  const { warnings } = await queueCounts(client, "jobs", "typo");
  expect(warnings).toEqual([expect.stringContaining("no share group typo has read topic jobs")]);
});

test("a partition that cannot be read affects only its count, and is named", { tags: ["long"] }, async () => {
  const { client } = await openQueueNode();
  await addLetters(client, ["a"]);
  const request = client.request.bind(client);
  const failure = { errorCode: 0, responses: [{ partitions: [{ errorCode: errorCodes.KAFKA_STORAGE_ERROR }] }] };
  vi.spyOn(client, "request").mockImplementation(async (...args) => (args[1] === fetch ? failure : request(...args)));
  const cause = "dlq.jobs-0: the replica has corrupt data";
  const [counts] = await Promise.all([
    queueCounts(client, "jobs", "jobs"),
    expect(listDeadLetters(client, "jobs", "jobs")).rejects.toThrow(cause),
  ]);
  expect(counts).toEqual({
    waiting: 0,
    active: 0,
    delayed: 0,
    dead: null,
    atLeast: { dead: 0 },
    missingPartitions: [expect.objectContaining({ topic: "dlq.jobs", partition: 0 })],
    warnings: [expect.stringContaining(cause)],
  });
});

test("hides what the client may not describe or read", async () => {
  const { client } = await openQueueNode({
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": true,
  });
  const acl = { principal: "User:other", host: "*", permission: "ALLOW", operation: "ALL" } as const;
  await addAcls(client, [
    { ...acl, patternType: "LITERAL", resourceType: "GROUP", resourceName: "audit" },
    { ...acl, patternType: "LITERAL", resourceType: "TOPIC", resourceName: "dlq.jobs" },
    { ...acl, patternType: "LITERAL", resourceType: "TOPIC", resourceName: "jobs.scheduled" },
  ]);
  expect(await queueCounts(client, "jobs", "jobs")).toEqual({
    waiting: 0,
    active: 0,
    delayed: null,
    dead: null,
    warnings: [expect.stringContaining("topic jobs.scheduled"), expect.stringContaining("topic dlq.jobs")],
  });
  expect(await queueCounts(client, "dlq.jobs", "jobs")).toMatchObject({ waiting: null, active: null });
  await ShareMember.join(client, "started", "jobs");
  const { waiting, warnings } = await queueCounts(client, "jobs", "audit");
  expect([waiting, warnings![0]]).toEqual([null, expect.stringContaining("may not describe group audit")]);
  expect(await groupWarning(client, { topic: "jobs", group: "audit" })).toBeNull();
  await expect(listSchedules(client, "jobs")).rejects.toThrow("may not describe topic jobs.scheduled");
  const topics = [{ name: "jobs", partitions: [{ partitionIndex: 0 }] }];
  const response = await client.request("any", describeQueue, { topics, shareGroupId: "audit" });
  expect(response.topics[0]!.partitions[0]!.state).toEqual({ acquiredRecords: -1, scheduler: null });
});

test("warns of waiting jobs that only a Worker would receive", async () => {
  const { kafka, client } = await openQueueNode();
  await kafka.createTopic({ name: "two", partitions: 2, records: [{ partition: 1, value: "a" }] });
  await ShareMember.join(client, "audit", "jobs");
  const topics = [{ topicName: "two", partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
  await client.request("any", alterShareGroupOffsets, { groupId: "plain", topics });
  const warnings = [expect.stringContaining("other than a Worker skip them")];
  expect(await queueCounts(client, "two", "plain")).toMatchObject({ waiting: 1, warnings });
});
