import { EventEmitter } from "node:events";
import { describeGroupsCommand, showStatus } from "@chronik/cli/client-commands";
import { Interruption, printRecords } from "@chronik/cli/testing";
import { Cluster, ShareConsumer } from "@chronik/client";
import { expect, onTestFinished, test, vi } from "vitest";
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

test("consume --share reports that it is waiting for the records of another member", { tags: ["long"] }, async () => {
  const kafka = await startNode({ memory: true, topics: [{ name: "jobs", records: ["a"] }] });
  onTestFinished(() => kafka.close());
  await kafka.configureGroup("workers", { "share.auto.offset.reset": "earliest" });
  const bootstrapServer = [{ host: "127.0.0.1", port: kafka.port }];
  const onDelivery = vi.fn();
  const other = { group: "workers", topics: ["jobs"], capacity: 1, onDelivery, onError() {}, onAssignment() {} };
  const holder = new ShareConsumer(new Cluster(bootstrapServer), other);
  onTestFinished(() => holder.destroy());
  await vi.waitUntil(() => onDelivery.mock.calls.length > 0, 30_000);
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  const flags = {
    bootstrapServer,
    group: "workers",
    share: true,
    from: { kind: "start" },
    isolationLevel: "read_uncommitted",
  } as const;
  const output = { write: async () => {} } as never;
  const reading = printRecords(["jobs"], flags, { output, interruption: new Interruption(new EventEmitter()) });
  const notice = "waiting for records of group workers in 1 of 1 partitions; the group has other members";
  await vi.waitFor(() => expect(stderr).toHaveBeenCalledWith(expect.stringContaining(notice)), 30_000);
  await onDelivery.mock.calls[0]![0].acknowledge("accept");
  await reading;
});
