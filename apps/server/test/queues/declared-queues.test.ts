import {
  awaitConfigs,
  type Cluster,
  changeConfigs,
  checkGroupExists,
  findQueues,
  groupWarning,
  isQueuePaused,
  queueCounts,
  RecordSender,
  setQueuePaused,
} from "@chronik/client";
import { errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { expect, test, vi } from "vitest";
import { ShareMember } from "../share-member.ts";
import { allowOnly, JOBS, openQueueNode, recordOf, WITH_ACLS } from "./queue-node.ts";

async function declare(client: Cluster, group: string, topic: string): Promise<void> {
  const changes = [{ name: "chronik.queue.topics", value: topic, operation: "append" }] as const;
  await changeConfigs(client, { type: "group", name: group }, changes);
  await awaitConfigs(client, { type: "group", name: group }, changes);
}

async function openDeclared(configs = {}) {
  const { kafka, client } = await openQueueNode(configs);
  for (const name of ["mail", "sms", "push"]) {
    await kafka.createTopic({ name, records: [{ value: "a" }] });
    await changeConfigs(client, { type: "topic", name }, [{ name: "chronik.queue.enable", value: "true" }]);
  }
  await declare(client, "senders", "sms");
  await declare(client, "senders", "push");
  return client;
}

test("lists and counts declared queues that have no worker yet, without warnings", async () => {
  const client = await openDeclared();
  const queues = await findQueues(client);
  expect(queues.map(({ topic, group }) => `${topic} ${group}`)).toEqual([
    "jobs jobs",
    "mail mail",
    "push senders",
    "sms senders",
  ]);
  for (const queue of queues.slice(1)) {
    expect(await queueCounts(client, queue.topic, queue.group)).toEqual({ waiting: 1, active: 0, delayed: 0, dead: 0 });
    expect(await groupWarning(client, queue)).toBeNull();
    await checkGroupExists(client, queue);
  }
  expect(await groupWarning(client, { topic: "mail", group: "senders" })).toContain("no share group senders has read");
});

test("lists declared topics for a client that may not list the groups", async () => {
  const client = await openDeclared(WITH_ACLS);
  await allowOnly(client, "TOPIC", "push", []);
  await allowOnly(client, "CLUSTER", "kafka-cluster", []);
  expect((await findQueues(client)).map(({ topic }) => topic)).toEqual(["jobs", "mail", "sms"]);
});

test("a paused queue delivers nothing until it is resumed, and leaves the group's other queues alone", async () => {
  const { kafka, client } = await openQueueNode();
  await kafka.createTopic("mail");
  const mail = { topic: "mail", group: "jobs" };
  await expect(setQueuePaused(client, mail, true)).rejects.toThrow("it has no known group");
  await declare(client, "jobs", "mail");
  await Promise.all([JOBS, JOBS, mail].map((queue) => setQueuePaused(client, queue, true)));
  await new RecordSender(client, "jobs", "none").send(recordOf({ value: "a" }));
  await (await ShareMember.join(client, "audit", "jobs")).acquire();
  const member = await ShareMember.join(client, "jobs", "jobs");
  for (let count = 0; count < 5; count++) await member.fetch();
  expect(await queueCounts(client, "jobs", "jobs")).toMatchObject({ waiting: 1, active: 0 });
  await setQueuePaused(client, JOBS, false);
  expect([await isQueuePaused(client, JOBS), await isQueuePaused(client, mail)]).toEqual([false, true]);
  await member.acquire();
});

test("pausing needs an existing topic, AlterConfigs on the group, and a cluster that supports it", async () => {
  const { client } = await openQueueNode(WITH_ACLS);
  await expect(setQueuePaused(client, { topic: "a,b", group: "jobs" }, true)).rejects.toThrow("topic a,b");
  await allowOnly(client, "GROUP", "jobs", ["READ", "DESCRIBE_CONFIGS"]);
  await expect(setQueuePaused(client, JOBS, true)).rejects.toThrow("may not alter the configurations of group jobs");
  expect(await isQueuePaused(client, JOBS)).toBe(false);
  const request = client.request.bind(client);
  const rejection = { responses: [{ errorCode: errorCodes.INVALID_CONFIG }] };
  vi.spyOn(client, "request").mockImplementation(async (...args) =>
    args[1] === incrementalAlterConfigs ? rejection : request(...args),
  );
  await expect(setQueuePaused(client, JOBS, true)).rejects.toThrow(/cannot pause queue jobs: .* Apache Kafka/);
});
