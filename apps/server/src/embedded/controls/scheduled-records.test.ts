import { expect, onTestFinished, test } from "vitest";
import { startNode } from "../../index.ts";

const DAY_MS = 86_400_000;

async function start() {
  const kafka = await startNode({
    topics: [
      { name: "jobs", configs: { "chronik.schedule.source": "later" } },
      { name: "later", configs: { "chronik.schedule.target": "jobs", "cleanup.policy": "compact" } },
    ],
  });
  onTestFinished(() => kafka.close());
  await kafka.produce("later", [
    { value: "week", headers: { "chronik-delay-ms": `${7 * DAY_MS}` } },
    { value: "daily", headers: { "chronik-schedule-id": "s", "chronik-every-ms": `${DAY_MS}` } },
  ]);
  return { kafka, values: async () => (await kafka.records("jobs")).map(({ value }) => String(value)).sort() };
}

test("advanceTime resolves when every job and occurrence that became due is in its topic", async () => {
  const { kafka, values } = await start();
  await kafka.advanceTime(3 * DAY_MS + 1);
  expect(await values()).toEqual(Array(3).fill("daily"));
  await kafka.advanceTime(4 * DAY_MS);
  expect(await values()).toEqual([...Array(7).fill("daily"), "week"]);
});

test("advanceTime does not wait for a missing target, and emptyTopic discards the waiting jobs", async () => {
  const { kafka, values } = await start();
  await kafka.deleteTopic("jobs");
  await kafka.advanceTime(2 * DAY_MS);
  await kafka.emptyTopic("later");
  await kafka.createTopic({ name: "jobs", configs: { "chronik.schedule.source": "later" } });
  await kafka.advanceTime(7 * DAY_MS);
  expect(await values()).toEqual([]);
});
