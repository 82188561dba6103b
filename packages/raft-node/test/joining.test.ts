import { expect, test } from "vitest";
import type { RaftNode } from "../src/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

const roles = (node: RaftNode) => node.status().members.map(({ id, role }) => `${id} ${role}`);
const VOTERS = ["1 voter", "2 voter", "3 voter"];

test(
  "nodes with seeds join at the same time, and through a change of leader",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    await cluster.node(1).submit("a");
    const nodes = [4, 5].map((id) => cluster.start(id, { seeds: [leader, follower, id, 9] }));
    await sleep(12);
    cluster.kill(leader);
    for (const node of nodes) expect(await node.read(() => cluster.machine(+node.id).entries)).toEqual(["a"]);
    await sleep(1000);
    expect(roles(cluster.node(follower))).toEqual([...VOTERS, "4 voter", "5 voter"]);
  }),
);

test(
  "a node with seeds replaces its lost disk without a warning, and a removed one stays out",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    await cluster.node(1).submit("a");
    cluster.kill(follower, { loseDisk: true });
    const warnings: unknown[] = [];
    const node = cluster.start(follower, { seeds: [1, 2, 3] }).on("warning", (warning) => warnings.push(warning));
    expect(await node.submit("b")).toBe(2);
    await sleep(1000);
    expect([roles(cluster.node(leader)), node.status().state, warnings]).toEqual([VOTERS, "follower", []]);
    cluster.kill(follower);
    await cluster.node(leader).remove(follower);
    cluster.start(follower, { seeds: [1, 2, 3] });
    await sleep(1000);
    expect([cluster.node(follower).status().state, roles(cluster.node(leader)).length]).toEqual(["removed", 2]);
  }),
);

test(
  "a node with older code does not join",
  simulated(async () => {
    const { cluster } = await start({ machine: (id) => Object.assign(new Journal(), { version: id < 4 ? 2 : 1 }) });
    const error = await new Promise((resolve) => cluster.start(4, { seeds: [1] }).on("error", resolve));
    expect([error, roles(cluster.node(1))]).toMatchObject([{ code: "machineOutdated" }, VOTERS]);
  }),
);

test(
  "a read replica serves calls, never votes, and changes its role only on request",
  simulated(async () => {
    const { cluster, leader, follower } = await start();
    const warnings: string[] = [];
    const startNode = (id: number, options: Parameters<typeof cluster.start>[1]) =>
      cluster.start(id, options).on("warning", ({ message }) => warnings.push(message));
    startNode(4, { readReplica: true });
    await cluster.node(follower).add(4, cluster.address(4));
    startNode(5, { readReplica: true, seeds: [4] });
    expect([await cluster.node(4).submit("a"), await cluster.node(5).submit("b")]).toEqual([1, 2]);
    cluster.kill(4, { loseDisk: true });
    startNode(4, { readReplica: true, seeds: [1] });
    await sleep(5000);
    expect(roles(cluster.node(leader))).toEqual([...VOTERS, "4 replica", "5 replica"]);
    expect([cluster.node(4).status(), warnings]).toMatchObject([{ state: "replica", problem: null }, []]);
    await expect(cluster.node(1).transferLeadership(4)).rejects.toThrow("node 4 is not a voter");

    for (const id of [5, follower]) cluster.kill(id);
    startNode(5, { seeds: [1] });
    startNode(follower, { readReplica: true, seeds: [leader] });
    await sleep(1000);
    expect(roles(cluster.node(leader))).toEqual([...VOTERS, "4 replica", "5 replica"]);
    expect(warnings).toEqual([
      expect.stringContaining("stays a read replica"),
      expect.stringContaining("stays a voter"),
    ]);
    await expect(cluster.node(leader).add(follower, cluster.address(follower))).rejects.toThrow("remove it before");
    await cluster.node(leader).add(5, cluster.address(5));
    expect(roles(cluster.node(leader)).at(-1)).toBe("5 voter");
  }),
);

test(
  "every member knows the latest metadata of the others, even while they are down",
  simulated(async () => {
    const { cluster } = await start();
    const reported: unknown[] = [];
    cluster.node(3).on("members", (members) => reported.push(members[0]!.metadata));
    for (const metadata of [{ http: "a:80" }, {}, { http: "b:80", zone: 2 }]) {
      cluster.kill(1);
      cluster.start(1, { metadata });
      await sleep(1000);
    }
    expect(reported.slice(-3)).toEqual([{ http: "a:80" }, undefined, { http: "b:80", zone: 2 }]);
    await cluster.node(2).snapshot();
    for (const id of [1, 2]) cluster.kill(id);
    await cluster.start(2).read(() => {});
    expect(cluster.node(2).status().members[0]!.metadata).toEqual({ http: "b:80", zone: 2 });
    expect(() => cluster.start(1, { metadata: { nested: {} as never } })).toThrow(TypeError);
    expect(() => cluster.start(1, { metadata: { large: "a".repeat(5000) } })).toThrow(RangeError);
  }),
);

test(
  "any node transfers the leadership, and a transfer to a node that is down disturbs nothing",
  simulated(async () => {
    const { cluster, leader, follower, other } = await start();
    expect(await cluster.node(follower).transferLeadership(other)).toBe(other);
    expect(await cluster.node(other).transferLeadership(String(other))).toBe(other);
    cluster.kill(follower);
    await sleep(50);
    const { term } = cluster.node(other).status();
    const rejected = { code: "changeRejected", message: `the leader cannot reach node ${follower}` };
    await expect(cluster.node(leader).transferLeadership(follower)).rejects.toMatchObject(rejected);
    expect(cluster.node(other).status().term).toBe(term);
    expect(await cluster.node(other).transferLeadership()).toBe(leader);
    cluster.partition([leader]);
    await expect(cluster.node(leader).transferLeadership(leader)).rejects.toMatchObject({ code: "timeout" });
  }),
);
