import { resetGroup, trimTopic } from "@chronik/cli/client-commands";
import { withCluster } from "@chronik/cli/testing";
import { findGroup, parseOffsetSpec } from "@chronik/client";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import type { RunningNode } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

let node: RunningNode;
beforeAll(async () => {
  const configs = { "offsets.topic.num.partitions": 1, "share.coordinator.state.topic.num.partitions": 1 };
  node = await startNode({ memory: true, configs });
});
afterAll(() => node.close());
afterEach(() => vi.restoreAllMocks());

const flags = () => ({ bootstrapServer: [{ host: "127.0.0.1", port: node.port }], json: true, yes: true }) as const;

/** Creates two partitions with one record for each of January 1 to 4, 2020. */
async function createTopic(name: string): Promise<void> {
  const records = [0, 1].flatMap((partition) =>
    [1, 2, 3, 4].map((day) => ({ partition, value: "x", timestamp: Date.UTC(2020, 0, day) })),
  );
  await node.createTopic({ name, partitions: 2, configs: { "retention.ms": "-1" }, records });
}

async function run(command: (output: RecordedOutput) => Promise<number>) {
  const output = new RecordedOutput();
  const write = vi.spyOn(process.stderr, "write").mockClear().mockReturnValue(true);
  await command(output);
  return { rows: output.objects, notes: write.mock.calls.join("") };
}

const trim = (topic: string, before: string, partition: number[] = []) =>
  run((output) => trimTopic(topic, { ...flags(), before: parseOffsetSpec(before)!, partition }, output));

describe.each(["consumer", "share"])("groups reset of a %s group", (type) => {
  const reset = (to: string, more = {}) => {
    const own = { to: parseOffsetSpec(to)!, topic: [type], ...(type === "share" && ({ share: true } as const)) };
    return run((output) => resetGroup(type, { ...flags(), ...own, ...more }, output));
  };
  const offsets = async () => {
    const { committed } = await withCluster(flags(), (cluster) => findGroup(cluster, type));
    return [...committed].sort((a, b) => a.partition - b.partition).map(({ offset }) => offset);
  };
  beforeAll(() => createTopic(type));

  it("reports that it creates the group, and of which type", async () => {
    const created = { rows: [{ creates: type }, { creates: type }], notes: expect.stringContaining(`a ${type} group`) };
    expect(await reset("1", { yes: undefined })).toMatchObject(created);
    expect(await reset("1", { topic: [type, type] })).toMatchObject(created);
    expect(await reset("1")).toMatchObject({ rows: [expect.not.objectContaining({ creates: type }), {}], notes: "" });
  });

  it("changes nothing for an unknown topic or partition, or a position past the end", async () => {
    await reset("1");
    await expect(reset("0", { topic: [type, "typo"] })).rejects.toThrow("topic typo does not exist");
    await expect(reset("0", { partition: [0, 7] })).rejects.toThrow("has no partition 7");
    await expect(reset("5")).rejects.toThrow(`offset 5 is past the end of ${type}-0 (4), ${type}-1 (4)`);
    await expect(reset("2920-01-01")).rejects.toThrow("2920-01-01T00:00:00Z is in the future");
    expect(await offsets()).toEqual([1, 1]);
    await reset("4", { partition: [0, 1] });
    expect(await offsets()).toEqual([4, 4]);
  });

  it("reports the time in UTC, and where it uses a boundary of the log", async () => {
    expect((await reset("2020-01-01T19:00-05:00")).notes).toContain("at or after 2020-01-02T00:00:00Z");
    expect(await offsets()).toEqual([1, 1]);
    expect(await reset("2020-02-01", { partition: [1] })).toMatchObject({
      rows: [{ to: 4, clamped: "end" }],
      notes: expect.stringContaining(`using the end of ${type}-1 (4)`),
    });
    await trim(type, "2", [0]);
    for (const to of ["0", "2020-01-01"]) {
      expect(await reset(to)).toMatchObject({
        rows: [{ to: 2, clamped: "start" }, { to: 0 }],
        notes: expect.stringContaining(`using the start of ${type}-0 (2)`),
      });
    }
  });
});

it("topics trim rejects a time in the future, and reports a time that deletes everything", async () => {
  await createTopic("events");
  await expect(trim("events", "2920-01-01")).rejects.toThrow("is in the future");
  expect((await trim("events", "2020-01-03", [0])).rows).toMatchObject([{ from: 0, to: 2 }]);
  expect((await trim("events", "1d")).notes).toContain("using the end of events-0 (4), events-1 (4)");
});
