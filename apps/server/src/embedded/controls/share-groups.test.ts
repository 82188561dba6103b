import { Cluster, describeGroup, readConfigs } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { ShareMember } from "../../../test/share-member.ts";
import { connect } from "../connect.ts";
import { startNode } from "../start.ts";
import type { RunningNode } from "../types.ts";

let kafka: RunningNode;
beforeEach(async () => {
  const deadLetters = { name: "dlq.jobs", configs: { "errors.deadletterqueue.group.enable": true } };
  const topics = [{ name: "jobs", records: ["a", "b"] }, deadLetters];
  kafka = await startNode({ memory: true, httpControls: true, topics });
  await kafka.configureGroup("workers", { "share.auto.offset.reset": "earliest" });
});
afterEach(() => kafka.close());

function clientOf({ port }: RunningNode): Cluster {
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => cluster.close());
  return cluster;
}

const join = (node = kafka) => ShareMember.join(clientOf(node), "workers", "jobs");
const check = () => kafka.untilConsumed("workers", { timeoutMs: 0 });

test("untilConsumed waits for a share group to join and to finish every record", async () => {
  const consumed = kafka.untilConsumed("workers", { timeoutMs: 30_000 });
  const member = await join();
  await expect(check()).rejects.toThrow(
    "it has not fetched from jobs-0, which has 2 records; existing groups: workers",
  );
  await member.acquire();
  await member.acknowledge(1, "accept");
  await expect(check()).rejects.toThrow("it has not finished 1 record of jobs-0, from offset 0");
  await member.acknowledge(0, "reject");
  await consumed;
});

test("advanceTime expires locks, retry delays and sessions", async () => {
  await kafka.configureGroup("workers", {
    "share.delivery.count.limit": 3,
    "share.release.backoff.mode": "fixed",
    "share.release.backoff.ms": 60_000,
    "errors.deadletterqueue.topic.name": "dlq.jobs",
  });
  const member = await join();
  await member.acquire();
  await member.acknowledge(1, "accept");
  await member.acknowledge(0, "release");
  await kafka.advanceTime(60_000);
  expect((await describeGroup(clientOf(kafka), "workers")).members).toEqual([]);
  expect(await member.acquire()).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 2 }]);
  await kafka.configureGroup("workers", { "share.release.backoff.mode": "off" });
  await kafka.advanceTime(30_000);
  expect(await member.acquire()).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 3 }]);
  await kafka.advanceTime(30_000);
  await kafka.untilConsumed("workers", { timeoutMs: 30_000 });
  expect(await kafka.records("dlq.jobs")).toMatchObject([{ headers: { "__dlq.errors.offset": "0" } }]);
});

test("a fork has the acknowledgements, delivery counts and configurations, but no members", async () => {
  const member = await join();
  await member.acquire();
  await member.acknowledge(0, "release");
  await member.acknowledge(1, "accept");
  const fork = await kafka.fork();
  onTestFinished(() => fork.close());
  expect(await describeGroup(clientOf(fork), "workers")).toMatchObject({ members: [], partitions: [{ lag: 1 }] });
  expect(await readConfigs(clientOf(fork), { type: "group", name: "workers" })).toContainEqual(
    expect.objectContaining({ name: "share.auto.offset.reset", value: "earliest" }),
  );
  const other = await join(fork);
  expect(await other.acquire()).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 2 }]);
  await other.acknowledge(0, "accept");
  await fork.untilConsumed("workers", { timeoutMs: 30_000 });
  await expect(check()).rejects.toThrow("it has not finished 1 record");
});

test("a topic filter matches the fetches of a share session, which do not list the topic", async () => {
  const member = await join();
  await member.acquire();
  kafka.failNext("ShareFetch", "UNKNOWN_SERVER_ERROR", { topic: "dlq.jobs" });
  kafka.failNext("ShareFetch", "SHARE_SESSION_NOT_FOUND", { topic: "jobs" });
  expect((await member.fetch()).errorCode).toBe(errorCodes.SHARE_SESSION_NOT_FOUND);
  expect(kafka.requests({ api: "ShareFetch", topic: "jobs" }).at(-1)?.error).toBe("SHARE_SESSION_NOT_FOUND");
  expect(kafka.requests({ api: "ShareFetch", topic: "dlq.jobs" })).toEqual([]);
});

test("configureGroup rejects invalid configurations, also over HTTP", async () => {
  for (const controls of [kafka, await connect(kafka.controlUrl!)]) {
    await controls.configureGroup("workers", { "share.delivery.count.limit": 2 });
    await expect(controls.configureGroup("workers", { "share.auto.offset.rest": "latest" })).rejects.toThrow(
      /group workers cannot be configured: .*share.auto.offset.rest/,
    );
    await expect(controls.configureGroup("workers", null as never)).rejects.toThrow("configs");
  }
});
