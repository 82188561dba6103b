import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readMembers, withCluster } from "@chronik/cli/testing";
import { electLeaders, metadata } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { AdminClient } from "./admin-client.ts";
import { ChronikProcess, findBasePort } from "./chronik-process.ts";
import { SteadyProducer } from "./steady-producer.ts";

const RAFT_PORT_ABOVE = 100;
const READY = "startup 7/7";
/** The election type of ElectLeaders. */
const UNCLEAN = 1;

let cwd: string;
let basePort: number;
let initialVoters: number[];
const nodes = new Map<number, ChronikProcess>();
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-recovery-"));
  basePort = await findBasePort(1, 5);
  initialVoters = [1, 2, 3];
});
afterEach(async () => {
  for (const node of nodes.values()) node.signal("SIGKILL");
  await Promise.all([...nodes.values()].map((node) => node.exited()));
  nodes.clear();
  rmSync(cwd, { recursive: true });
});

const server = (node: number) => ({ host: "127.0.0.1", port: basePort + node - 1 });
const raftAddress = (node: number) => `127.0.0.1:${server(node).port + RAFT_PORT_ABOVE}`;

/** Always uses the same configuration. */
function start(node: number): ChronikProcess {
  return startWith(node, []);
}

function startWith(node: number, flags: readonly string[]): ChronikProcess {
  const voters = initialVoters.map((voter) => `${voter}@${raftAddress(voter)}`).join(",");
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${server(node).port},CONTROLLER://${raftAddress(node)}`;
  const identity = ["--node-id", String(node), "--cluster-id", "test", "--data", `node-${node}`, "--admin-port", "0"];
  const args = ["start", ...identity, "--override", listeners, "--voters", voters, ...flags];
  const chronik = new ChronikProcess(args, { cwd });
  nodes.set(node, chronik);
  return chronik;
}

async function stop(signal: NodeJS.Signals, ...stopped: number[]): Promise<void> {
  for (const node of stopped) nodes.get(node)!.signal(signal);
  await Promise.all(stopped.map((node) => nodes.get(node)!.exited()));
}

function loseDisks(...lost: number[]): void {
  for (const node of lost) rmSync(join(cwd, `node-${node}`), { recursive: true });
}

async function recover(node: number, ...flags: string[]): Promise<{ code: number | null; output: string }> {
  const command = new ChronikProcess(["member", "recover", `node-${node}`, ...flags], { cwd });
  const code = await command.exited();
  return { code, output: command.stdout + command.stderr };
}

async function runningCluster(): Promise<SteadyProducer> {
  await Promise.all([1, 2, 3].map((node) => start(node).prints(READY)));
  const producer = new SteadyProducer([1, 2, 3].map(server), "orders");
  await producer.start([1, 2, 3]);
  await expect.poll(() => producer.acknowledged, { timeout: 30_000 }).toBeGreaterThan(100);
  await producer.stop();
  // The leader logs this once. By then node 3 has learned of the commit too.
  await expect
    .poll(() => [...nodes.values()].some(({ stdout }) => /directory ids of nodes .*3.* are stored/.test(stdout)), {
      timeout: 30_000,
    })
    .toBe(true);
  return producer;
}

async function expectWhole(producer: SteadyProducer): Promise<void> {
  await Promise.all([1, 2, 3].map((node) => nodes.get(node)!.prints(READY)));
  const votes = async () =>
    (await withCluster({ bootstrapServer: [server(3)] }, readMembers)).filter(({ role }) => /leader|voter/.test(role))
      .length;
  await expect.poll(votes, { timeout: 60_000 }).toBe(3);
  expect(await producer.consume()).toEqual(Array.from({ length: producer.acknowledged }, (_, value) => value));
}

it("recovers from the last node with a disk, and the others rejoin automatically", { tags: "long" }, async () => {
  const producer = await runningCluster();
  const lone = new SteadyProducer([1, 2, 3].map(server), "lone");
  await lone.start([1]);
  await lone.stop();
  await stop("SIGKILL", 1, 2);
  loseDisks(1, 2);
  // Simulates a slow recovery.
  nodes.get(3)!.signal("SIGSTOP");
  // The flag overrides their receipts, but not the voter that has data.
  const emptied = [1, 2].map((node) => startWith(node, ["--new-cluster"]));
  await Promise.all(emptied.map((node) => node.prints("3 (starting)")));
  nodes.get(3)!.signal("SIGCONT");
  await Promise.all(emptied.map((node) => node.prints("waits to join that cluster again")));
  await nodes.get(3)!.prints(/nodes 1, 2 came back with empty data directories.*chronik member recover/);

  expect(await recover(3)).toMatchObject({ code: 1, output: expect.stringContaining("is in use by a running node") });
  await stop("SIGTERM", 3);
  const { code, output } = await recover(3);
  expect(code).toBe(0);
  expect(output).toContain("Nodes 1, 2 must never be started with the old data directory again");
  expect(output).toContain("would be offline because this node has no replica: 1 (lone-0)");
  expect(output).toContain("Dry run: nothing was changed");
  expect(await recover(3, "--yes")).toMatchObject({
    code: 0,
    output: expect.stringContaining("Node 3 is now the only voter"),
  });
  start(3);
  await expectWhole(producer);

  // Partitions that existed only on the lost disks restart empty after an unclean election.
  const client = new AdminClient([server(3)]);
  const leader = async () =>
    (await client.ask(metadata, { topics: [{ name: "lone" }] })).topics[0]?.partitions[0]?.leaderId;
  expect(await leader()).toBe(-1);
  const topicPartitions = [{ topic: "lone", partitions: [0] }];
  await client.ask(electLeaders, { electionType: UNCLEAN, topicPartitions, timeoutMs: 30_000 });
  await expect.poll(leader, { timeout: 30_000 }).toBe(1);
  expect(await lone.consume()).toEqual([]);
});

it("distinguishes two clusters with the same id, and returns to the one with the data", {
  tags: "long",
}, async () => {
  const producer = await runningCluster();
  await stop("SIGKILL", 1, 2, 3);
  loseDisks(1, 2);
  const unsafe = ["--override", "cluster.bootstrap.policy=majority", "--new-cluster"];
  await Promise.all([1, 2].map((node) => startWith(node, unsafe).prints(READY)));
  start(3);
  const output = /two clusters have the id test/;
  await Promise.all([1, 2, 3].map((node) => nodes.get(node)!.prints(output)));
  expect(nodes.get(3)!.stdout).not.toContain(READY);

  await stop("SIGTERM", 1, 2, 3);
  loseDisks(1, 2);
  expect(await recover(3, "--yes")).toMatchObject({ code: 0 });
  start(3);
  await Promise.all([1, 2].map(start));
  await expectWhole(producer);
});

it("names the most up-to-date survivor, and is unnecessary if a majority has its disks", { tags: "long" }, async () => {
  await runningCluster();
  await stop("SIGTERM", 1, 2, 3);
  const { output } = await recover(2, "--json");
  writeFileSync(join(cwd, "node2.json"), output);
  expect(await recover(3, "--compare", "node2.json", "--yes")).toMatchObject({
    code: 1,
    output: expect.stringContaining("nodes 2, 3 are a majority of the voters 1, 2, 3: start them"),
  });
  expect(await recover(2, "--compare", "node2.json")).toMatchObject({ code: 2 });
});

it("tells the operator to keep the data of a second survivor, which then rejoins with it", {
  tags: "long",
}, async () => {
  initialVoters = [1, 2, 3, 4, 5];
  await Promise.all(initialVoters.map((node) => start(node).prints(READY)));
  const produceOn = async (node: number) => {
    const producer = new SteadyProducer([server(1), server(node)], `only-on-${node}`);
    await producer.start([node]);
    await expect.poll(() => producer.acknowledged, { timeout: 30_000 }).toBeGreaterThan(10);
    await producer.stop();
    return producer;
  };
  const producers = [await produceOn(2)];
  await stop("SIGTERM", 2);
  // Node 2 misses the creation of this topic, so node 1 is the better survivor.
  producers.push(await produceOn(1));
  await stop("SIGKILL", 3, 4, 5);
  await stop("SIGTERM", 1);
  loseDisks(3, 4, 5);
  for (const node of [1, 2]) writeFileSync(join(cwd, `node${node}.json`), (await recover(node, "--json")).output);

  expect((await recover(2, "--compare", "node1.json")).output).toContain("Nodes 1, 3, 4, 5 must never");
  const { output } = await recover(1, "--compare", "node2.json", "--yes");
  expect(output).toContain("Nodes 3, 4, 5 must never");
  expect(output).toContain("then node 2 with the existing data, and the other nodes with empty data");

  await Promise.all(initialVoters.map((node) => start(node).prints(READY)));
  for (const producer of producers) {
    expect(await producer.consume()).toEqual(Array.from({ length: producer.acknowledged }, (_, value) => value));
  }
});
