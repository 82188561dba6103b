import { describeQueue, listQueues, redriveCommand, showDeadLetters } from "@chronik/cli/client-commands";
import { resetOffsets } from "@chronik/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { addLetters, openQueueNode } from "../queues/queue-node.ts";
import { RecordedOutput } from "../storage-directory.ts";

async function openCommands() {
  const { kafka, client } = await openQueueNode();
  const connection = { bootstrapServer: [{ host: "127.0.0.1", port: kafka.port }] };
  const run = async <Flags>(
    command: (topic: string, flags: Flags, output: RecordedOutput) => Promise<number>,
    flags: Omit<Flags, "bootstrapServer">,
    topic = "jobs",
  ) => {
    const output = new RecordedOutput();
    expect(await command(topic, { ...connection, ...flags } as Flags, output)).toBe(0);
    return output;
  };
  return { kafka, client, connection, run };
}

test("lists and describes queues, and chooses the topic's only group", async () => {
  const { kafka, client, connection, run } = await openCommands();
  await addLetters(client, ["a"]);
  await kafka.createTopic("mail");
  const start = (group: string) => resetOffsets(client, group, [{ topic: "mail", partition: 0, offset: 0 }], "share");
  await start("senders");
  const output = new RecordedOutput();
  await listQueues(connection, output);
  expect(output.lines).toEqual([
    "TOPIC  GROUP    WAITING  ACTIVE  DELAYED  DEAD",
    "jobs   jobs     0        0       0        1",
    "mail   senders  0        0       0        0",
  ]);
  expect((await run(describeQueue, { json: true }, "mail")).objects).toEqual([
    { topic: "mail", group: "senders", waiting: 0, active: 0, delayed: 0, dead: 0, schedules: [] },
  ]);
  await start("archivers");
  await expect(run(describeQueue, {}, "mail")).rejects.toThrow("choose one with --group: archivers, senders");
  expect((await run(describeQueue, { group: "archivers" }, "mail")).lines[0]).toBe("queue mail (group archivers)");
});

test("shows dead letters with their errors, as text", async () => {
  const { client, run } = await openCommands();
  const headers = { "__dlq.errors.message": "\u001b[2Jfull\nid: 9", "chronik-error-stack": "Error\n at f", a: "b" };
  await addLetters(client, [{ value: "x".repeat(100), headers }, "b"]);
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  const { lines } = await run(showDeadLetters, { limit: 1 });
  expect(lines).toEqual([
    expect.any(String),
    expect.stringMatching(/^dead-0-0 .* 3 +- +\\u001b\[2Jfull\S+ 9 +x{57}\.\.\.$/),
  ]);
  expect(stderr).toHaveBeenCalledWith(expect.stringContaining("raise --limit"));
  expect((await run(showDeadLetters, { id: "dead-0-0" })).lines.slice(-4)).toEqual([
    "header a: b",
    "stack:",
    "  Error",
    "   at f",
  ]);
  expect((await run(showDeadLetters, { json: true })).objects[1]).toMatchObject({
    id: "dead-0-1",
    key: null,
    value: "b",
  });
});

test("lists the id and name of the job in each dead letter", async () => {
  const { client, run } = await openCommands();
  const headers = { "chronik-original-id": "order-7", "chronik-job-name": "welcome" };
  await addLetters(client, [{ value: "a", headers }, "b"]);
  const { lines } = await run(showDeadLetters, {});
  expect(lines.map((line) => line.split(/ {2,}/, 3).join(" "))).toEqual([
    "ID JOB ID NAME",
    "dead-0-0 order-7 welcome",
    "dead-0-1 - -",
  ]);
  expect((await run(showDeadLetters, { json: true })).objects[0]).toMatchObject({ jobId: "order-7", name: "welcome" });
});

test("sends dead letters back only after a confirmation", async () => {
  const { client, run } = await openCommands();
  await addLetters(client, ["a", "b", { value: null }]);
  await expect(run(redriveCommand, { group: "typo", yes: true })).rejects.toThrow("no share group typo has read");
  await expect(run(redriveCommand, {})).rejects.toThrow("Send 3 dead letters back to queue jobs? Add --yes");
  expect((await run(redriveCommand, { dryRun: true, json: true })).objects).toEqual([
    { topic: "jobs", group: "jobs", count: 3, result: "wouldRedrive" },
  ]);
  expect((await run(redriveCommand, { id: "dead-0-1", yes: true })).lines.at(-1)).toBe(
    "sent 1 dead letter back to queue jobs",
  );
  expect((await run(redriveCommand, { yes: true })).lines).toEqual([
    "sent 1 dead letter back to queue jobs",
    "dismissed 1 dead letter without a copy of the job",
  ]);
  expect((await run(redriveCommand, {})).lines).toEqual(["sent 0 dead letters back to queue jobs"]);
});
