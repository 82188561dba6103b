import {
  deleteGroupsCommand,
  deleteOffsetsCommand,
  deleteTopicsCommand,
  resetGroup,
  trimTopic,
} from "@chronik/cli/client-commands";
import { parseOffsetSpec, RecordSender, resetOffsets } from "@chronik/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { RecordedOutput } from "../storage-directory.ts";
import { addLetters, allowOnly, enableScheduling, openQueueNode, recordOf, WITH_ACLS } from "./queue-node.ts";

const at = (position: string) => parseOffsetSpec(position)!;
const lost = (jobs: string, group: string) => `topic jobs is a queue: up to ${jobs} of group ${group} would be lost`;

/** Of five jobs, the group `jobs` has finished two and the group `audit` has finished four. One more is delayed. */
async function openBacklog(configs = {}) {
  const { kafka, client } = await openQueueNode(configs);
  await (await enableScheduling(client))({ value: "later" });
  const sender = new RecordSender(client, "jobs", "none");
  for (const value of "01234") await sender.send(recordOf({ value }));
  await resetOffsets(client, "jobs", [{ topic: "jobs", partition: 0, offset: 2 }], "share");
  await resetOffsets(client, "audit", [{ topic: "jobs", partition: 0, offset: 4 }], "share");
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  const notesOf = async (running: Promise<number>) => {
    expect(await running).toBe(0);
    const lines = stderr.mock.calls.map(([text]) => String(text).trim()).filter((line) => line.includes("queue"));
    stderr.mockClear();
    return lines.map((line) => line.replace("chronik: ", ""));
  };
  const connection = { bootstrapServer: [{ host: "127.0.0.1", port: kafka.port }] };
  const preview = { ...connection, dryRun: true } as const;
  return { kafka, client, connection, preview, notesOf, output: new RecordedOutput() };
}

test("deleting a queue's topics reports its unfinished and delayed jobs", async () => {
  const { kafka, connection, preview, notesOf, output } = await openBacklog();
  await kafka.createTopic({ name: "orders", records: [{ value: "a" }] });
  expect(await notesOf(deleteTopicsCommand(["orders"], preview, output))).toEqual([]);
  expect(await notesOf(deleteTopicsCommand(["jobs.scheduled"], preview, output))).toEqual([
    "topic jobs.scheduled belongs to queue jobs: 1 delayed job and all schedules would be lost",
  ]);
  const expected = [
    lost("1 unfinished job", "audit"),
    lost("3 unfinished jobs", "jobs"),
    "queue jobs also has 1 delayed job, which cannot run unless the queue is created again",
  ];
  expect(await notesOf(deleteTopicsCommand(["jobs"], preview, output))).toEqual(expected);
  expect(await notesOf(deleteTopicsCommand(["jobs"], { ...connection, yes: true }, output))).toEqual(expected);
});

test("deleting a queue names its outcome topic, but not another topic with that name", async () => {
  const { kafka, connection, preview, notesOf, output } = await openBacklog();
  const outcomeNotes = async (topic: string) =>
    (await notesOf(deleteTopicsCommand([topic], preview, output))).filter((note) => note.includes("outcome"));
  await kafka.createTopic({ name: "jobs.outcomes", configs: { "cleanup.policy": "compact,delete" } });
  expect(await outcomeNotes("jobs")).toEqual([
    "queue jobs also has the outcome topic jobs.outcomes, which stays, but its outcomes would be hidden",
  ]);
  expect(await outcomeNotes("jobs.scheduled")).toEqual([]);
  expect(await notesOf(deleteTopicsCommand(["jobs", "jobs.outcomes"], preview, output))).toContain(
    "queue jobs also has the outcome topic jobs.outcomes, whose outcomes would be lost",
  );
  await notesOf(deleteTopicsCommand(["jobs.outcomes"], { ...connection, yes: true }, output));
  await kafka.createTopic({ name: "jobs.outcomes" });
  expect(await outcomeNotes("jobs")).toEqual([]);
});

test("deleting a queue reports the dead letters that could no longer be listed", async () => {
  const { client, preview, notesOf, output } = await openBacklog();
  await addLetters(client, ["a", "b", { value: "c", topic: "other" }]);
  const notes = await notesOf(deleteTopicsCommand(["jobs"], preview, output));
  expect(notes.filter((note) => note.includes("dead letter"))).toEqual([
    "queue jobs also has 2 dead letters of group jobs, which cannot be listed or sent back without the queue, and then expire",
  ]);
});

test("deleting a dead-letter topic reports the dead letters of the queues that stay", async () => {
  const { client, preview, notesOf, output } = await openBacklog();
  await addLetters(client, ["a", "b", { value: "c", topic: "other" }]);
  const stall = "would be lost, and the queue can stall until the topic exists again";
  expect(await notesOf(deleteTopicsCommand(["dlq.jobs"], preview, output))).toEqual([
    `topic dlq.jobs belongs to queue jobs: 0 dead letters of group audit ${stall}`,
    `topic dlq.jobs belongs to queue jobs: 2 dead letters of group jobs ${stall}`,
  ]);
  expect((await notesOf(deleteTopicsCommand(["jobs", "dlq.jobs"], preview, output))).join()).not.toContain(stall);
});

test("trimming counts only the unfinished jobs before the new start", async () => {
  const { preview, notesOf, output } = await openBacklog();
  expect(await notesOf(trimTopic("jobs", { ...preview, before: at("4"), partition: [] }, output))).toEqual([
    "topic jobs is a queue: no unfinished job of group audit would be lost",
    lost("2 unfinished jobs", "jobs"),
  ]);
});

test("a reset counts the jobs that its share group would skip", async () => {
  const { connection, notesOf, output } = await openBacklog();
  const reset = (group: string, to: string) =>
    resetGroup(group, { ...connection, to: at(to), topic: ["jobs"] }, output);
  expect(await notesOf(reset("jobs", "3"))).toEqual([lost("1 unfinished job", "jobs")]);
  expect(await notesOf(reset("jobs", "end"))).toEqual([lost("3 unfinished jobs", "jobs")]);
  expect(await notesOf(reset("consumers", "end"))).toEqual([]);
});

test("deleting a group or its offsets reports its unfinished jobs", async () => {
  const { preview, notesOf, output } = await openBacklog();
  const expected = [expect.stringContaining(`${lost("3 unfinished jobs", "jobs")}, unless the group starts again`)];
  expect(await notesOf(deleteGroupsCommand(["jobs"], preview, output))).toEqual(expected);
  expect(await notesOf(deleteOffsetsCommand("jobs", ["jobs"], preview, output))).toEqual(expected);
});

test("a client that may not count the jobs still learns that the topic is a queue", async () => {
  const { client, preview, notesOf, output } = await openBacklog(WITH_ACLS);
  for (const group of ["jobs", "audit"]) await allowOnly(client, "GROUP", group, []);
  expect(await notesOf(trimTopic("jobs", { ...preview, before: at("end"), partition: [] }, output))).toEqual([
    expect.stringContaining("topic jobs is a queue: an unknown number of unfinished jobs would be lost"),
  ]);
});
