import { expect, test } from "vitest";
import type { RaftNodeError } from "../src/index.ts";
import { createTestCluster } from "../src/testing/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

async function* slowly(records: Iterable<unknown>): AsyncGenerator<unknown> {
  for (const record of records) yield await sleep(500).then(() => record);
}

test(
  "commands are applied while a captured snapshot is written, and are not in it",
  simulated(async () => {
    class Captured extends Journal {
      override snapshot() {
        const captured = [...this.entries];
        return () => slowly(captured);
      }
    }
    const { cluster } = await start({ size: 1, machine: () => new Captured() });
    const node = cluster.node(1);
    await node.submit("before");
    const order: string[] = [];
    const snapshot = node.snapshot().finally(() => order.push("snapshot"));
    await sleep(10);
    await node.submit("during").finally(() => order.push("command"));
    expect(await snapshot).toMatchObject({ index: node.status().snapshotIndex });
    expect(order).toEqual(["command", "snapshot"]);
    await sleep(10);
    cluster.kill(1);
    expect(await cluster.start(1).read(() => cluster.machine(1).entries)).toEqual(["before", "during"]);
  }),
);

test(
  "commands wait for a snapshot that reads the live state, with a warning",
  simulated(async () => {
    class Live extends Journal {
      override snapshot() {
        return slowly(this.entries);
      }
    }
    const { cluster } = await start({ size: 1, machine: () => new Live() });
    const node = cluster.node(1);
    const warning = new Promise((resolve) => node.on("warning", resolve));
    await node.submit("before");
    await Promise.all([node.snapshot(), sleep(10).then(() => node.submit("during"))]);
    expect(await warning).toMatchObject({ code: "machineSlow" });
    await sleep(10);
    cluster.kill(1);
    expect(await cluster.start(1).read(() => cluster.machine(1).entries)).toEqual(["before", "during"]);
  }),
);

test(
  "the nodes take their snapshots in turn",
  simulated(async () => {
    const { cluster } = await start({ snapshotIntervalCommands: 30 });
    const taken: [unknown, number][] = [];
    for (const node of cluster.nodes) node.on("snapshot", ({ index }) => taken.push([node.id, index]));
    for (let count = 0; count < 65; count++)
      await cluster
        .node(1)
        .submit(count)
        .then(() => sleep(10));
    expect(taken.map(([id]) => id)).toEqual([3, 2, 1, 3, 2, 1]);
    for (let at = 1; at < taken.length; at++) expect(taken[at]![1] - taken[at - 1]![1]).toBeGreaterThanOrEqual(9);
  }),
);

test(
  "a failed snapshot is reported, the node continues, and the next one works",
  simulated(async () => {
    const { cluster } = await start({ size: 1, snapshotIntervalCommands: 5 });
    const node = cluster.node(1);
    const warnings: RaftNodeError[] = [];
    node.on("warning", (warning) => warnings.push(warning));
    cluster.machine(1).snapshot = () => [new URL("https://example.com/")];
    for (let count = 0; count < 7; count++) await node.submit(count);
    await expect(node.snapshot()).rejects.toMatchObject({ code: "snapshotFailed" });
    expect(warnings[0]).toMatchObject({ code: "snapshotFailed", message: expect.stringContaining("instance of URL") });
    expect(node.status().snapshotIndex).toBe(1);
    cluster.machine(1).snapshot = Journal.prototype.snapshot;
    for (let count = 0; count < 7; count++) await node.submit(count);
    await sleep(50);
    expect(node.status().snapshotIndex).toBeGreaterThan(7);
  }),
);

test(
  "every node starts from the initial state of the first one, and a restart discards what the machine already has",
  simulated(async () => {
    const { cluster } = await start({ machine: (id) => Object.assign(new Journal(), { entries: [`seed of ${id}`] }) });
    await cluster.node(2).submit("a");
    cluster.kill(2);
    cluster.start(2);
    await cluster.settle();
    for (const id of [1, 2, 3]) expect(cluster.machine(id).entries).toEqual(["seed of 1", "a"]);
  }),
);

test(
  "a restore that does not read its records stops the node",
  simulated(async () => {
    const machine = () => ({ apply() {}, snapshot: () => ({ count: 0 }), restore() {} });
    await expect(start({ machine })).rejects.toThrow("it returned before it had read all records");
  }),
);

test(
  "the test cluster exposes a restore that does not discard the state",
  simulated(async () => {
    class Careless extends Journal {
      override async restore(records: AsyncIterable<unknown>) {
        for await (const record of records) this.entries.push(record);
      }
    }
    const { cluster, leader, follower } = await start({ machine: () => new Careless() });
    await cluster.node(follower).submit("a");
    cluster.partition([follower]);
    for (let count = 0; count < 150; count++) await cluster.node(leader).submit(count);
    cluster.heal();
    cluster.node(follower).on("warning", () => {});
    await expect(cluster.settle()).rejects.toMatchObject({ code: "diverged" });
    expect([cluster.machine(leader).entries.length, cluster.machine(follower).entries.length]).toEqual([151, 152]);
  }),
);

test(
  "no group is created that would discard the larger initial state of another voter",
  simulated(async () => {
    const machine = (id: number) => Object.assign(new Journal(), { entries: id === 2 ? ["existing data"] : [] });
    await expect(start({ machine })).rejects.toThrow("start node 2 with only itself in bootstrap");
  }),
);

test(
  "a stalled snapshot is reported, and close rejects while it is running",
  simulated(async () => {
    const cluster = await createTestCluster({ size: 1, machine: () => new Journal() });
    const node = cluster.node(1);
    await node.submit("a");
    cluster.machine(1).snapshot = () => () => new Promise(() => {});
    const warning = new Promise((resolve) => node.on("warning", resolve));
    await expect(node.snapshot({ timeoutMs: 100 })).rejects.toThrow("the snapshot is still being written");
    expect(await warning).toMatchObject({ code: "machineSlow", message: expect.stringContaining("no progress") });
    await expect(node.close()).rejects.toThrow("a snapshot is still running");
  }),
);

test(
  "a small test shows a capture that later commands modify",
  simulated(async () => {
    class Live extends Journal {
      override snapshot() {
        return () => this.entries;
      }
    }
    const { cluster } = await start({ size: 1, machine: () => new Live(), snapshotIntervalCommands: 10 });
    for (let count = 0; count < 15; count++) await cluster.node(1).submit(count);
    await sleep(1000);
    cluster.kill(1);
    cluster.start(1);
    await cluster.settle();
    expect(cluster.machine(1).entries.length).toBeGreaterThan(15);
  }),
);

test(
  "settle rejects if a node has failed in restore",
  simulated(async () => {
    let isBroken = false;
    const machine = () => Object.assign(new Journal(), isBroken && { restore: () => Promise.reject(new Error("bug")) });
    const cluster = await createTestCluster({ machine });
    isBroken = true;
    cluster.kill(2);
    cluster.start(2);
    await expect(cluster.settle()).rejects.toThrow("restore failed: bug");
    await expect(cluster.close()).rejects.toThrow("restore failed: bug");
  }),
);

test.each([
  ["a snapshot that omits the state", { snapshot: () => [] }, []],
  ["nothing if they are correct", {}, ["a"]],
])("a restart after one command exposes %s", (_, methods, expected) =>
  simulated(async () => {
    const { cluster, leader, follower } = await start({ machine: () => Object.assign(new Journal(), methods) });
    await cluster.node(leader).submit("a");
    for (const id of [leader, follower]) {
      cluster.kill(id);
      cluster.start(id);
      await cluster.settle();
      expect(cluster.machine(id).entries).toEqual(expected);
      await expect(cluster.node(leader).submit("rejected")).rejects.toThrow("not allowed");
    }
  })(),
);

test(
  "a restart after one command exposes a restore that keeps the state",
  simulated(async () => {
    const { cluster } = await start({ machine: () => Object.assign(new Journal(), { restore: keepingRestore }) });
    await cluster.node(1).submit("a");
    cluster.kill(1);
    cluster.start(1).on("warning", () => {});
    await expect(cluster.settle()).rejects.toMatchObject({ code: "diverged" });
    expect(cluster.machine(1).entries).toEqual(["a", "a"]);
  }),
);

async function keepingRestore(this: Journal, records: AsyncIterable<unknown>): Promise<void> {
  for await (const record of records) this.entries.push(record);
}

test(
  "a restart exposes a state that cannot be encoded",
  simulated(async () => {
    class Unencodable extends Journal {
      override apply(_: unknown) {
        return super.apply(new URL("https://example.com/"));
      }
    }
    const cluster = await createTestCluster({ machine: () => new Unencodable() });
    await cluster.node(1).submit("a");
    cluster.kill(1);
    cluster.start(1);
    await expect(cluster.settle()).rejects.toThrow("instance of URL");
    await expect(cluster.close()).rejects.toMatchObject({ code: "snapshotFailed" });
  }),
);

test(
  "a slow capture does not get the advice to capture the state",
  simulated(async () => {
    const { cluster } = await start({ size: 1 });
    const node = cluster.node(1);
    await node.submit("a");
    cluster.machine(1).snapshot = () => sleep(300).then(() => () => []);
    const warning = new Promise((resolve) => node.on("warning", resolve));
    await node.snapshot();
    expect(String(await warning)).toContain("took that long to capture the state");
  }),
);

test(
  "the guide's readiness check outlasts a slow restore",
  simulated(async () => {
    class SlowRestore extends Journal {
      override async restore(records: AsyncIterable<unknown>) {
        this.entries = [];
        for await (const record of records) this.entries.push(await sleep(10_000).then(() => record));
      }
    }
    const { cluster, follower } = await start({ machine: () => new SlowRestore() });
    await cluster.node(follower).submit("a");
    await cluster.node(follower).snapshot();
    cluster.kill(follower);
    const node = cluster.start(follower);
    await node.read(() => {}, { timeoutMs: Number.POSITIVE_INFINITY });
    expect([node.status().problem, cluster.machine(follower).entries]).toEqual([null, ["a"]]);
  }),
);
