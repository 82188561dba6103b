import type { Output } from "@chronik/cli";
import {
  alterTopic,
  createTopicsCommand,
  deleteGroupsCommand,
  deleteOffsetsCommand,
  deleteTopicsCommand,
  demoteMember,
  describeGroupsCommand,
  describeTopicsCommand,
  listGroupsCommand,
  listMembers,
  listTopics,
  promoteMember,
  resetGroup,
} from "@chronik/cli/client-commands";
import { withCluster } from "@chronik/cli/testing";
import { commitOffsets } from "@chronik/client";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { RunningCluster } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

const WAIT = { timeout: 60_000 };

/** The field names asserted here are documented, and scripts rely on them. */
let cluster: RunningCluster;
let flags: { readonly bootstrapServer: { host: string; port: number }[]; readonly json: true };
beforeAll(async () => {
  cluster = await startCluster({ memory: true });
  flags = { json: true, bootstrapServer: cluster.nodes.map(({ port }) => ({ host: "127.0.0.1", port })) };
});
afterAll(() => cluster.close());

async function printed(command: (output: Output) => Promise<number>): Promise<object[]> {
  const output = new RecordedOutput();
  expect(await command(output)).toBe(0);
  return output.objects;
}

it("chronik topics prints each result as JSON", async () => {
  const create = { ...flags, config: [] };
  expect(await printed((output) => createTopicsCommand(["orders"], create, output))).toEqual([
    { topic: "orders", result: "created" },
  ]);
  const again = { ...create, ifNotExists: true } as const;
  expect(await printed((output) => createTopicsCommand(["orders"], again, output))).toEqual([
    { topic: "orders", result: "exists" },
  ]);
  const alter = { ...flags, partitions: 2, config: [{ name: "retention.ms", value: "5" }], deleteConfig: [] };
  expect(await printed((output) => alterTopic("orders", alter, output))).toEqual([
    { topic: "orders", result: "altered", configs: ["retention.ms"] },
    { topic: "orders", result: "altered", partitions: 2 },
  ]);
  // The queried node may receive the change slightly later.
  await vi.waitFor(async () => {
    const listed = await printed((output) => listTopics(flags, output));
    expect(listed).toEqual([{ topic: "orders", partitions: 2, replicas: 3 }]);
  }, WAIT);
  const [described] = await printed((output) => describeTopicsCommand(["orders"], flags, output));
  expect(described).toMatchObject({ topic: "orders", configs: [{ name: "retention.ms", value: "5" }] });
  const partition = { leader: expect.any(Number), replicas: expect.any(Array), inSync: expect.any(Array) };
  expect(described).toHaveProperty("partitions", [
    { partition: 0, ...partition, start: 0, end: 0 },
    { partition: 1, ...partition, start: 0, end: 0 },
  ]);
  expect(await printed((output) => deleteTopicsCommand(["orders"], { ...flags, dryRun: true }, output))).toEqual([
    { topic: "orders", result: "wouldDelete", partitions: 2 },
  ]);
  expect(await printed((output) => deleteTopicsCommand(["orders"], flags, output))).toEqual([
    { topic: "orders", result: "deleted" },
  ]);
});

it.each(["classic", "share"])("chronik groups creates a %s group and deletes its offsets", async (type) => {
  const topic = `jobs-${type}`;
  await cluster.createTopic({ name: topic, records: ["a", "b"] });
  const location = { topic, partition: 0 };
  const reset = { ...flags, to: { kind: "offset", offset: 1 }, topic: [topic], yes: true } as const;
  const asShare = { ...reset, share: true } as const;
  await printed((output) => resetGroup(type, type === "share" ? asShare : reset, output));
  if (type !== "share")
    await expect(printed((output) => resetGroup(type, asShare, output))).rejects.toThrow("is a consumer group");
  await printed((output) => resetGroup(type, { ...reset, to: { kind: "start" }, topic: [] }, output));
  const described = () => printed((output) => describeGroupsCommand([type], flags, output));
  const partitions = [{ ...location, committed: 0, end: 2, lag: 2, member: null }];
  expect(await described()).toEqual([{ group: type, type, state: "Empty", members: [], partitions }]);
  const deleteOffsets = (name: string) =>
    printed((output) => deleteOffsetsCommand(type, [name], { ...flags, yes: true }, output));
  await expect(deleteOffsets("other")).rejects.toThrow(`group ${type} has no offsets for topic other`);
  expect(await deleteOffsets(topic)).toEqual([{ group: type, ...location, offset: 0, result: "deleted" }]);
  // A consumer group without members ends with its last offset.
  if (type !== "share") return expect(described()).rejects.toThrow("does not exist");
  expect(await described()).toMatchObject([{ partitions: [] }]);
  await printed((output) => deleteGroupsCommand([type], flags, output));
});

it("chronik groups prints each result as JSON", async () => {
  await cluster.createTopic({ name: "read", records: ["a", "b"] });
  const location = { topic: "read", partition: 0 };
  await withCluster(flags, (client) =>
    commitOffsets(client, { group: "billing", offsets: [{ ...location, offset: 2 }] }),
  );
  expect(await printed((output) => listGroupsCommand(flags, output))).toEqual([
    { group: "billing", state: "Empty", type: "classic" },
  ]);
  const reset = { ...flags, to: { kind: "start" }, topic: [] } as const;
  const change = { group: "billing", ...location, from: 2, to: 0 };
  expect(await printed((output) => resetGroup("billing", reset, output))).toEqual([{ ...change, isChanged: false }]);
  const done = { ...reset, yes: true } as const;
  expect(await printed((output) => resetGroup("billing", done, output))).toEqual([{ ...change, isChanged: true }]);
  expect(await printed((output) => describeGroupsCommand(["billing"], flags, output))).toEqual([
    {
      group: "billing",
      type: "classic",
      state: "Empty",
      members: [],
      partitions: [{ ...location, committed: 0, end: 2, lag: 2, member: null }],
    },
  ]);
  expect(await printed((output) => deleteGroupsCommand(["billing"], { ...flags, dryRun: true }, output))).toEqual([
    { group: "billing", result: "wouldDelete" },
  ]);
  expect(await printed((output) => deleteGroupsCommand(["billing"], flags, output))).toEqual([
    { group: "billing", result: "deleted" },
  ]);
});

it("chronik member prints each result as JSON", async () => {
  const [first] = await printed((output) => listMembers(flags, output));
  expect(Object.keys(first!).sort()).toEqual([
    "address",
    "behind",
    "directoryId",
    "nodeId",
    "partitions",
    "role",
    "state",
  ]);
  const change = { ...flags, timeout: 60 };
  expect(await printed((output) => demoteMember(3, change, output))).toEqual([{ nodeId: 3, result: "demoted" }]);
  expect(await printed((output) => promoteMember(3, change, output))).toEqual([{ nodeId: 3, result: "promoted" }]);
  expect(await printed((output) => promoteMember(3, change, output))).toEqual([{ nodeId: 3, result: "unchanged" }]);
});
