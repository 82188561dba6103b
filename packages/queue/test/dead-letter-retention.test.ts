/** @module-tag long */

/** Tests that dead letters stay until they are handled, and then stay handled. */
import { EARLIEST, findOffsets, planOffsetReset, removeGroup } from "@chronik/client";
import { UnrecoverableError } from "@chronik/queue";
import { startCluster } from "@chronik/server";
import { expect, it, onTestFinished } from "vitest";
import { adminOf, openNode, openQueue, openWorker, until } from "./fixture.ts";

const WEEKS_MS = 14 * 86_400_000;

async function fail(topic: string, count: number, options: { brokers: string[]; group?: string }) {
  const queue = openQueue<number>(topic, options);
  const { worker } = openWorker(topic, () => Promise.reject(new UnrecoverableError("invalid")), options);
  for (let data = 0; data < count; data++) {
    await queue.add(data);
    await until(async () => (await queue.getDeadLetters()).length > data);
  }
  await worker.close();
  return queue;
}

it("keeps dead letters beyond the retention until they are handled, on whichever node", async () => {
  const cluster = await startCluster({ nodes: 3 });
  onTestFinished(() => cluster.close());
  const { brokers } = cluster;
  const admin = adminOf(cluster.nodes[0]!);
  const startOf = async (topic: string) =>
    [...(await findOffsets(admin, [{ topic: `dlq.${topic}`, partition: 0 }], EARLIEST)).values()][0];
  // With several queues, some redrive groups have their coordinator on another node than the dead letters.
  const topics = ["a", "b", "c"];
  const untilStartAt = (offset: number) =>
    until(async () => {
      await cluster.advanceTime(WEEKS_MS);
      return (await Promise.all(topics.map(startOf))).every((start) => start === offset);
    });
  const queues = await Promise.all(topics.map((topic) => fail(topic, 3, { brokers, group: `${topic}-workers` })));
  for (const queue of queues) for (const id of ["dead-0-0", "dead-0-2"]) await queue.discardDeadLetters({ id });
  await untilStartAt(1);
  for (const queue of queues) {
    expect(await queue.getDeadLetters()).toMatchObject([{ data: 1 }]);
    await queue.discardDeadLetters({ all: true });
  }
  await untilStartAt(3);
});

it("releases a shared dead-letter topic once each of its queues has discarded all", async () => {
  const kafka = await openNode();
  const { brokers } = kafka;
  const idle = openQueue("idle", { brokers });
  for (const queue of [idle, openQueue("jobs", { brokers })]) await queue.setup({ deadLetterTopic: "dlq.all" });
  await (await fail("jobs", 1, { brokers })).discardDeadLetters({ all: true });
  const startAfterWeeks = async () => {
    await kafka.advanceTime(WEEKS_MS);
    return (await findOffsets(admin, [{ topic: "dlq.all", partition: 0 }], EARLIEST)).values().next().value;
  };
  const admin = adminOf(kafka);
  expect(await startAfterWeeks()).toBe(0);
  expect(await idle.discardDeadLetters({ all: true })).toMatchObject({ discarded: 0 });
  await until(async () => (await startAfterWeeks()) === 1);
});

it("rejects the deletion and the reset of a redrive group while its queue exists", async () => {
  const kafka = await openNode();
  const queue = await fail("jobs", 1, { brokers: kafka.brokers });
  await queue.discardDeadLetters({ all: true });
  expect((await removeGroup(adminOf(kafka), "jobs:redrive:jobs"))?.message).toContain("they would return");
  const reset = planOffsetReset(adminOf(kafka), "jobs:redrive:jobs", { topics: [], to: { kind: "start" } });
  await expect(reset).rejects.toThrow("would revive or dismiss");
  expect(await queue.getDeadLetters()).toEqual([]);
  await kafka.deleteTopic("jobs");
  expect(await removeGroup(adminOf(kafka), "jobs:redrive:jobs")).toBeNull();
});
