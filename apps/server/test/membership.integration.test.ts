import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Member, readMembers, withCluster } from "@chronik/cli/testing";
import { deleteTopics, metadata } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { AdminClient } from "./admin-client.ts";
import { ChronikProcess, findBasePort } from "./chronik-process.ts";
import { SteadyProducer } from "./steady-producer.ts";

const RAFT_PORT_ABOVE = 100;

let cwd: string;
const nodes = new Map<number, ChronikProcess>();
const ports = new Map<number, number>();
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-membership-"));
  const [initialVoters, others] = [await findBasePort(), await findBasePort()];
  for (const node of [1, 2, 3]) ports.set(node, initialVoters + node - 1);
  for (const node of [4, 5]) ports.set(node, others + node - 4);
});
afterEach(async () => {
  for (const node of nodes.values()) node.signal("SIGKILL");
  await Promise.all([...nodes.values()].map((node) => node.exited()));
  nodes.clear();
  rmSync(cwd, { recursive: true });
});

const raftAddress = (node: number) => `127.0.0.1:${ports.get(node)! + RAFT_PORT_ABOVE}`;
const server = (node: number) => ({ host: "127.0.0.1", port: ports.get(node)! });

async function start(node: number, ...how: string[]): Promise<void> {
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${ports.get(node)},CONTROLLER://${raftAddress(node)}`;
  const identity = ["--node-id", String(node), "--cluster-id", "test", "--data", `node-${node}`, "--admin-port", "0"];
  const chronik = new ChronikProcess(["start", ...identity, "--override", listeners, ...how], { cwd });
  nodes.set(node, chronik);
  await chronik.prints("startup 7/7");
}

/** Runs `chronik member …` against one node and returns its output. */
async function member(
  via: number,
  ...args: string[]
): Promise<{ code: number | null; stdout: string; stderr: string }> {
  const command = new ChronikProcess(["member", ...args, "--bootstrap-server", `127.0.0.1:${ports.get(via)}`], { cwd });
  const code = await command.exited();
  return { code, stdout: command.stdout, stderr: command.stderr };
}

const membersOf = (via: number) => withCluster({ bootstrapServer: [server(via)] }, readMembers);

const rolesOf = (members: readonly Member[]) =>
  members.map(({ nodeId, role }) => `${nodeId} ${role === "leader" ? "voter" : role}`);

it("grows from three nodes to five and shrinks again without losing records", { tags: "long" }, async () => {
  const voters = [1, 2, 3].map((node) => `${node}@${raftAddress(node)}`).join(",");
  await Promise.all([1, 2, 3].map((node) => start(node, "--voters", voters)));
  const producer = new SteadyProducer([1, 2, 3].map(server), "orders");
  await producer.start([2, 3, 1]);

  await Promise.all([4, 5].map((node) => start(node, "--join", `${raftAddress(1)},${raftAddress(2)}`)));
  for (const node of [4, 5]) {
    expect(await member(node, "promote", String(node))).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(`node ${node} is now a voter`),
    });
  }
  const client = new AdminClient([server(4)]);
  expect(rolesOf(await membersOf(4))).toEqual(["1 voter", "2 voter", "3 voter", "4 voter", "5 voter"]);

  // The new nodes cannot be removed while they hold replicas.
  const other = new SteadyProducer([4, 5].map(server), "temporary");
  await other.start([4, 5]);
  const rejected = await member(1, "remove", "5");
  expect(rejected).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/replicas of 1 partition;.*\n {2}temporary-0/),
  });
  await other.stop();
  expect(await other.consume()).toEqual(Array.from({ length: other.acknowledged }, (_, value) => value));
  await client.ask(deleteTopics, { topics: [{ name: "temporary" }], timeoutMs: 30_000 });

  const before = producer.acknowledged;
  for (const node of [5, 4]) {
    expect(await member(node, "remove", String(node))).toMatchObject({ code: 0 });
    // The node learns that it was removed and exits.
    expect(await nodes.get(node)!.exited()).toBe(1);
    expect(nodes.get(node)!.stdout).toContain("this node was removed from the cluster");
  }
  expect(rolesOf(await membersOf(2))).toEqual(["1 voter", "2 voter", "3 voter"]);
  await expect.poll(() => producer.acknowledged, { timeout: 30_000 }).toBeGreaterThan(before + 10);
  await producer.stop();
  expect(await producer.consume()).toEqual(Array.from({ length: producer.acknowledged }, (_, value) => value));
});

it("replaces a node that lost its disk by simply restarting it", async () => {
  const voters = [1, 2, 3].map((node) => `${node}@${raftAddress(node)}`).join(",");
  await Promise.all([1, 2, 3].map((node) => start(node, "--voters", voters)));
  nodes.get(3)!.signal("SIGKILL");
  await nodes.get(3)!.exited();
  rmSync(join(cwd, "node-3"), { recursive: true });
  await start(3, "--voters", voters);
  await expect
    .poll(async () => rolesOf(await membersOf(1)), { timeout: 30_000 })
    .toEqual(["1 voter", "2 voter", "3 voter"]);
  expect([1, 2].map((node) => nodes.get(node)!.stdout).join()).toContain(
    "it has come back with another data directory",
  );
});

it("finds a node that restarted at another address, and keeps its data", { tags: "long" }, async () => {
  const voters = [1, 2, 3].map((node) => `${node}@${raftAddress(node)}`).join(",");
  await Promise.all([1, 2, 3].map((node) => start(node, "--voters", voters)));
  const producer = new SteadyProducer([1, 2].map(server), "orders");
  await producer.start([1, 2, 3]);
  nodes.get(3)!.signal("SIGTERM");
  expect(await nodes.get(3)!.exited()).toBe(0);
  ports.set(3, ports.get(4)!);
  await start(3, "--join", `${raftAddress(1)},${raftAddress(2)}`);
  // A node that is configured with the old address also finds it.
  nodes.get(1)!.signal("SIGTERM");
  expect(await nodes.get(1)!.exited()).toBe(0);
  await start(1, "--voters", voters);
  const inSync = async () => {
    const { topics } = await new AdminClient([server(3)]).ask(metadata, { topics: [{ name: "orders" }] });
    return topics[0]?.partitions[0]?.isrNodes;
  };
  await expect.poll(inSync, { timeout: 60_000 }).toEqual([1, 2, 3]);
  expect(rolesOf(await membersOf(3))).toEqual(["1 voter", "2 voter", "3 voter"]);
  await producer.stop();
  expect(await producer.consume()).toEqual(Array.from({ length: producer.acknowledged }, (_, value) => value));
});
