import { describeQueue, showStatus } from "@chronik/cli/client-commands";
import { addTopics, changeConfigs, listSchedules, queueCounts, RecordSender } from "@chronik/client";
import { expect, test, vi } from "vitest";
import { RecordedOutput } from "../storage-directory.ts";
import { openQueueNode, recordOf } from "./queue-node.ts";

const JOBS = { type: "topic", name: "jobs" } as const;
const SOURCE = "chronik.schedule.source";

async function openScheduledQueue() {
  const { kafka, client } = await openQueueNode();
  await changeConfigs(client, JOBS, [{ name: SOURCE, value: "jobs.scheduled" }]);
  const configs = [
    { name: "cleanup.policy", value: "compact" },
    { name: "chronik.schedule.target", value: "jobs" },
  ];
  await addTopics(client, [{ name: "jobs.scheduled", partitions: 1, replicationFactor: 1, configs }]);
  const sender = new RecordSender(client, "jobs.scheduled", "none");
  const add = (headers: Record<string, string>) => sender.send(recordOf({ value: "job", headers }));
  return { kafka, client, add, connection: { bootstrapServer: [{ host: "127.0.0.1", port: kafka.port }] } };
}

test("does not read the schedules through a node whose metadata may be outdated", async () => {
  const { client } = await openScheduledQueue();
  const outdated = { ...(await client.describe([])), topics: [{ errorCode: 3 }], mayBeOutdated: true };
  const describe = vi.spyOn(client, "describe").mockResolvedValueOnce(outdated as never);
  expect(await listSchedules(client, "jobs")).toEqual([]);
  expect(describe.mock.calls.slice(0, 2)).toEqual([[["jobs.scheduled"]], [["jobs.scheduled"]]]);
});

test("counts delayed jobs, and describes schedules", async () => {
  const { client, add, connection } = await openScheduledQueue();
  await add({ "chronik-delay-ms": "86400000" });
  await add({ "chronik-schedule-id": "report", "chronik-cron": "0 9 29 2 *", "chronik-timezone": "Europe/Oslo" });
  await add({ "chronik-schedule-id": "ping", "chronik-every-ms": "3600000" });
  expect(await listSchedules(client, "jobs")).toEqual([
    { id: "ping", cron: null, timezone: null, everyMs: 3_600_000, nextAtMs: expect.any(Number) },
    { id: "report", cron: "0 9 29 2 *", timezone: "Europe/Oslo", everyMs: null, nextAtMs: expect.any(Number) },
  ]);
  const output = new RecordedOutput();
  await describeQueue("jobs", connection, output);
  expect(output.lines.slice(1)).toEqual([
    "WAITING  ACTIVE  DELAYED  DEAD",
    "0        0       1        0",
    "",
    "SCHEDULE  REPEATS                   NEXT",
    expect.stringMatching(/^ping +every 3600000 ms +\d{4}-/),
    expect.stringMatching(/^report +0 9 29 2 \* \(Europe\/Oslo\) +\d{4}-02-29T08:00:00Z$/),
  ]);
});

test("lists more schedules than fit in one response", async () => {
  const { client, add } = await openScheduledQueue();
  const ids = Array.from({ length: 1001 }, (_, index) => String(index));
  await Promise.all(ids.map((id) => add({ "chronik-schedule-id": id, "chronik-every-ms": "3600000" })));
  expect((await listSchedules(client, "jobs")).map(({ id }) => id)).toEqual(ids.sort());
});

test("chronik status reports jobs that cannot be delivered, with the command that fixes it", async () => {
  const { kafka, client, add, connection } = await openScheduledQueue();
  await add({ "chronik-delay-ms": "3600000" });
  await changeConfigs(client, JOBS, [{ name: SOURCE, value: null }]);
  await kafka.advanceTime(3_660_000);
  const output = new RecordedOutput();
  expect(await showStatus({ ...connection, json: true }, output)).toBe(1);
  const commands = [expect.stringContaining(`chronik configs set --topic jobs '${SOURCE}=jobs.scheduled'`)];
  expect(output.objects[0]).toMatchObject({ findings: [{ kind: "lateSchedule", commands }] });
  await changeConfigs(client, JOBS, [{ name: SOURCE, value: "jobs.scheduled" }]);
  await kafka.advanceTime(1);
  await expect.poll(() => queueCounts(client, "jobs", "jobs")).toMatchObject({ waiting: 1, delayed: 0 });
});
