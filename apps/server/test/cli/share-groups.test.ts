import { EventEmitter } from "node:events";
import { describeGroupsCommand, showStatus } from "@chronik/cli/client-commands";
import { Interruption, printRecords } from "@chronik/cli/testing";
import { expect, onTestFinished, test } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import { RecordedOutput } from "../storage-directory.ts";

test("chronik consume --share accepts exactly the records that it prints", { tags: ["long"] }, async () => {
  const kafka = await startNode({ memory: true, topics: [{ name: "jobs", records: ["a", "b", "c"] }] });
  onTestFinished(() => kafka.close());
  const connection = { bootstrapServer: [{ host: "127.0.0.1", port: kafka.port }] };
  const consume = async (more: { share?: true; maxMessages?: number }) => {
    const flags = {
      ...connection,
      group: "workers",
      from: { kind: "start" },
      isolationLevel: "read_uncommitted",
    } as const;
    const chunks: Buffer[] = [];
    const output = { write: async (bytes: Buffer) => chunks.push(bytes) } as never;
    await printRecords(["jobs"], { ...flags, ...more }, { output, interruption: new Interruption(new EventEmitter()) });
    return Buffer.concat(chunks).toString();
  };
  expect(await consume({ share: true, maxMessages: 1 })).toBe("a\n");
  const output = new RecordedOutput();
  await describeGroupsCommand(["workers"], connection, output);
  expect(output.lines[0]).toBe("share group workers: Empty, 0 members, lag 2");
  const health = new RecordedOutput();
  await showStatus({ ...connection, json: true }, health);
  expect(health.objects[0]).toMatchObject({ groups: [{ group: "workers", lag: 2 }] });
  expect(await consume({ share: true })).toBe("b\nc\n");
  expect(await consume({ share: true })).toBe("");
  await expect(consume({})).rejects.toThrow("group workers is a share group; add --share");
});
