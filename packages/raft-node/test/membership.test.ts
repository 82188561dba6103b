import { expect, test } from "vitest";
import type { RaftNode, RaftNodeError } from "../src/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

const rolesOf = (node: RaftNode) => node.status().members.map(({ id, role }) => `${id} ${role}`);

test(
  "add works on a follower, promotes the node once it has the state, and can be repeated",
  simulated(async () => {
    const { cluster, follower } = await start();
    const node = cluster.node(follower);
    await node.submit("a");
    const joiner = cluster.start(4);
    await sleep(500);
    expect(joiner.status()).toMatchObject({ state: "joining", problem: expect.stringContaining("call add(4") });
    const members: string[] = [];
    node.on("members", (now) => members.push(now.map(({ role }) => role).join()));
    await node.add(4, cluster.address(4));
    expect(cluster.machine(4).entries).toEqual(["a"]);
    const { commitIndex } = node.status();
    await node.add("4", cluster.address(4));
    await sleep(50);
    expect(node.status().commitIndex).toBe(commitIndex);
    expect(members.at(-1)).toBe("voter,voter,voter,voter");
  }),
);

test(
  "a group grows from one node, and a mistaken add changes nothing",
  simulated(async () => {
    const { cluster } = await start({ size: 1 });
    const node = cluster.node(1);
    const absent = { code: "timeout", outcome: "notApplied", message: expect.stringContaining("cannot reach node-2") };
    await expect(node.add(2, cluster.address(2))).rejects.toMatchObject(absent);
    cluster.start(2);
    cluster.start(3);
    await expect(node.add(3, cluster.address(2))).rejects.toThrow("is node 2, not node 3");
    await expect(node.replace(2, cluster.address(2))).rejects.toThrow("node 2 is not a member");
    await expect(node.remove(1)).rejects.toThrow("the last voter cannot be removed");
    expect(rolesOf(node)).toEqual(["1 voter"]);
    await Promise.all([2, 3].map((id) => node.add(id, cluster.address(id))));
    expect(rolesOf(node)).toEqual(["1 voter", "2 voter", "3 voter"]);
  }),
);

test(
  "a leader can remove itself, and a node that was down learns of its removal",
  simulated(async () => {
    const { cluster, leader, follower, other } = await start();
    expect(await cluster.node(leader).remove(leader)).toBe(true);
    await sleep(500);
    expect(cluster.node(leader).status().state).toBe("removed");
    expect(await cluster.node(other).remove(leader)).toBe(false);
    cluster.start(4);
    await cluster.node(other).add(4, cluster.address(4));
    cluster.kill(follower);
    await cluster.node(other).remove(follower);
    const returned = cluster.start(follower);
    await new Promise<void>((resolve) => returned.on("removed", resolve));
    expect(await cluster.node(4).submit("a")).toBe(1);
    // A supervisor may restart a node whose log already has its removal.
    await new Promise<void>((resolve) => cluster.start(leader).on("removed", resolve));
  }),
);

test(
  "a removal that leaves no reachable majority is rejected, even if a voter has only just failed",
  simulated(async () => {
    const { cluster, leader, follower, other } = await start();
    cluster.kill(other);
    const removal = cluster.node(leader).remove(follower);
    await expect(removal).rejects.toMatchObject({ code: "changeRejected", outcome: "notApplied" });
    expect(await cluster.node(leader).submit("a")).toBe(1);
  }),
);

test(
  "a node that has lost its disk does not vote, says how to replace it, and is replaced",
  simulated(async () => {
    const { cluster, leader, follower, other } = await start();
    cluster.kill(other);
    await cluster.node(leader).submit("committed");
    cluster.kill(follower, { loseDisk: true });
    cluster.kill(leader);
    const emptied = cluster.start(follower);
    const warning = new Promise((resolve) => emptied.on("warning", resolve));
    cluster.start(other);
    await expect(cluster.node(other).submit("overwrites")).rejects.toMatchObject({ outcome: "notApplied" });
    expect(await warning).toMatchObject({
      code: "stateLost",
      message: expect.stringContaining(`replace(${follower})`),
    });
    const node = cluster.start(leader);
    await expect(node.add(follower, cluster.address(follower))).rejects.toThrow(`call replace(${follower})`);
    await node.replace(follower);
    expect(rolesOf(node)).toEqual(["1 voter", "2 voter", "3 voter"]);
    expect(cluster.machine(follower).entries).toEqual(["committed"]);
  }),
);

test(
  "two initial voters with empty disks do not create a second group while the third is down",
  simulated(async () => {
    const { cluster } = await start();
    cluster.kill(3);
    for (const id of [1, 2]) {
      cluster.kill(id, { loseDisk: true });
    }
    for (const id of [1, 2]) cluster.start(id);
    await expect(cluster.node(1).submit("a")).rejects.toThrow("node 3 must be running for the first start");
  }),
);

test(
  "the only initial voter does not bootstrap again after its group has grown",
  simulated(async () => {
    const { cluster } = await start({ size: 1 });
    const warning = new Promise((resolve) => cluster.node(1).on("warning", resolve));
    for (const id of [2, 3]) await cluster.node(1).add(cluster.start(id).id, cluster.address(id));
    expect(String(await warning)).toContain("has outgrown the bootstrap option");
    await cluster.node(1).submit("a");
    cluster.kill(1, { loseDisk: true });
    cluster.start(1).on("warning", () => {});
    await expect(cluster.node(1).submit("b")).rejects.toThrow("call replace(1)");
    await cluster.node(2).replace(1);
    expect(await cluster.node(1).submit("b")).toBe(2);
  }),
);

test(
  "a node is added while the state machines are saturated",
  simulated(async () => {
    const machine = () => Object.assign(new Journal(), { apply: (_: unknown) => sleep(5) });
    const { cluster } = await start({ size: 1, machine });
    const node = cluster.node(1);
    let isAdded = false;
    const client = async (_: unknown, at: number) => {
      await sleep(at);
      while (!isAdded) await node.submit(1);
    };
    const clients = Promise.all(Array.from({ length: 30 }, client));
    await sleep(300);
    await node.add(cluster.start(2).id, cluster.address(2), { timeoutMs: 5000 }).finally(() => {
      isAdded = true;
    });
    await clients;
    expect(rolesOf(node)).toEqual(["1 voter", "2 voter"]);
  }),
);

test(
  "add outlasts the default timeout while the new node restores records and applies commands",
  simulated(async () => {
    class Slow extends Journal {
      override apply(command: unknown) {
        return sleep(100).then(() => super.apply(command));
      }
      override async restore(records: AsyncIterable<unknown>) {
        for await (const record of records) await this.apply(record);
      }
    }
    const machine = (id: number) => (id === 1 ? new Journal() : new Slow());
    const { cluster } = await start({ size: 1, machine, snapshotIntervalCommands: 1000 });
    const node = cluster.node(1);
    const submitMany = () => Promise.all(Array.from({ length: 50 }, () => node.submit(1)));
    await submitMany();
    await node.snapshot();
    await submitMany();
    await node.add(cluster.start(2).id, cluster.address(2));
    expect(cluster.machine(2).entries).toHaveLength(100);
  }),
);

test(
  "a node that has created a second group while it was cut off stops when the first one finds it",
  simulated(async () => {
    const { cluster } = await start({ size: 1 });
    cluster.node(1).on("warning", () => {});
    for (const id of [2, 3]) await cluster.node(1).add(cluster.start(id).id, cluster.address(id));
    cluster.kill(1, { loseDisk: true });
    cluster.partition([1]);
    const failure = new Promise((resolve) => cluster.start(1).on("error", resolve));
    await cluster.node(1).read(() => {});
    cluster.heal();
    expect(await failure).toMatchObject({ code: "stateLost", message: expect.stringContaining("another group") });
  }),
);

test(
  "replace reports whether it replaced anything, and the emptied node rejects it at once",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    expect(await cluster.node(leader).replace(follower)).toBe(false);
    cluster.kill(follower, { loseDisk: true });
    const rejection = { code: "changeRejected", message: expect.stringContaining("on another node") };
    await expect(cluster.start(follower).replace(follower)).rejects.toMatchObject(rejection);
    expect(await cluster.node(leader).replace(follower)).toBe(true);
  }),
);

test.each([
  { size: 3, lost: [1, 2], names: "node 1 and node 2" },
  { size: 2, lost: [1], names: "node 1" },
])("every node of $size names the recovery if the data of $names is lost", ({ size, lost, names }) =>
  simulated(async () => {
    const { cluster } = await start({ size });
    await cluster.node(size).submit("a");
    const ids = cluster.nodes.map(({ id }) => id as number);
    for (const id of ids) cluster.kill(id, { loseDisk: lost.includes(id) });
    const warnings: string[] = [];
    for (const id of ids) cluster.start(id).on("warning", ({ message }) => warnings.push(message));
    await sleep(1000);
    const message = expect.stringMatching(
      `lost its majority, because the data of ${names} is.*unsafelyRecoverRaftNode`,
    );
    expect(warnings).toEqual(ids.map(() => message));
    for (const node of cluster.nodes) {
      expect(node.status().problem).toEqual(message);
      await expect(node.replace(1)).rejects.toMatchObject({ code: "changeRejected", message });
    }
  })(),
);

test(
  "a lost disk and a node that is merely down are not a lost majority",
  simulated(async () => {
    const { cluster } = await start();
    cluster.kill(1, { loseDisk: true });
    cluster.kill(2);
    cluster.start(1);
    await sleep(1000);
    expect(cluster.node(1).status().problem).toContain("call replace(1)");
    expect(cluster.node(3).status().problem).toMatch(/no leader; node 1 has a new directory.*no connection to node 2/);
  }),
);

test.each([
  { action: "add", id: 4 },
  { action: "replace", id: 3 },
] as const)("a node that $action has left as a learner reports it until the call is repeated", ({ action, id }) =>
  simulated(async () => {
    let delayMs = 0;
    class Slow extends Journal {
      override async restore(records: AsyncIterable<unknown>) {
        await sleep(delayMs);
        await super.restore(records);
      }
    }
    const { cluster } = await start({ machine: () => new Slow() });
    await cluster.settle();
    if (action === "replace") cluster.kill(id, { loseDisk: true });
    await cluster.node(1).submit("a");
    delayMs = 2000;
    const warnings: RaftNodeError[] = [];
    const learner = cluster.start(id).on("warning", (warning) => warnings.push(warning));
    const change = (timeoutMs: number) => cluster.node(1)[action](id, cluster.address(id), { timeoutMs });
    await expect(change(1000)).rejects.toThrow(`Call ${action} again`);
    await sleep(5000);
    await learner.read(() => {});
    const message = expect.stringContaining(`Unless ${action}(${id}, "${cluster.address(id)}") is still running`);
    expect(learner.status()).toMatchObject({ state: "learner", problem: message });
    expect(warnings.at(-1)).toMatchObject({ code: "changeUnfinished", message });
    if (action === "replace") {
      cluster.kill(2);
      await sleep(1000);
      expect(cluster.node(1).status().problem).toContain("node 3 has a new directory, and does not vote until");
      cluster.start(2);
    }
    await change(10_000);
    await learner.read(() => {});
    expect(learner.status().problem).toBeNull();
  })(),
);

test.each([1, 3])("an emptied node that is removed from a group begun by %i asks to be added", (size) =>
  simulated(async () => {
    const { cluster } = await start({ size });
    cluster.node(1).on("warning", () => {});
    if (size === 1) for (const id of [2, 3]) await cluster.node(1).add(cluster.start(id).id, cluster.address(id));
    await cluster.settle();
    cluster.kill(1, { loseDisk: true });
    const emptied = cluster.start(1).on("warning", () => {});
    await sleep(1000);
    expect(emptied.status().problem).toContain("call replace(1)");
    await cluster.node(2).remove(1);
    await sleep(1000);
    expect(emptied.status()).toMatchObject({ state: "joining", problem: expect.stringContaining("call add(1") });
    await cluster.node(2).add(1, cluster.address(1));
  })(),
);
