import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { metadata } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { AdminClient } from "./admin-client.ts";
import { ChronikProcess, findBasePort } from "./chronik-process.ts";
import { SteadyProducer } from "./steady-producer.ts";

const RAFT_PORT_ABOVE = 100;
const READY = "startup 7/7";
const VOTERS = [1, 2];
/** Joins later, so it is in no voter list. */
const JOINER = 3;
const NODES = [...VOTERS, JOINER];
const WAIT = { timeout: 30_000 };

/** The directories and ports of a cluster. */
interface Site {
  readonly directory: string;
  readonly basePort: number;
}

let cwd: string;
let production: Site;
let copy: Site;
let originals: ChronikProcess[];
let producer: SteadyProducer;
/** Number of records that were acknowledged before the backup. */
let backedUp: number;
const processes: ChronikProcess[] = [];

const server = (site: Site, node: number) => ({ host: "127.0.0.1", port: site.basePort + node - 1 });
const raftAddress = (site: Site, node: number) => `127.0.0.1:${server(site, node).port + RAFT_PORT_ABOVE}`;
const sequence = (length: number) => Array.from({ length }, (_, value) => value);

function chronik(...args: string[]): ChronikProcess {
  const process = new ChronikProcess(args, { cwd });
  processes.push(process);
  return process;
}

function start(site: Site, node: number, { clusterId = "orders", peers = site } = {}): ChronikProcess {
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${server(site, node).port},CONTROLLER://${raftAddress(site, node)}`;
  const quorum =
    node === JOINER
      ? ["--join", VOTERS.map((voter) => raftAddress(peers, voter)).join(",")]
      : ["--voters", VOTERS.map((voter) => `${voter}@${raftAddress(peers, voter)}`).join(",")];
  const identity = ["--node-id", `${node}`, "--cluster-id", clusterId, "--data", `${site.directory}/${node}`];
  return chronik("start", ...identity, "--admin-port", "0", "--override", listeners, ...quorum);
}

async function brokerPorts(site: Site): Promise<number[]> {
  const { brokers } = await new AdminClient([server(site, 1)]).ask(metadata, { topics: [] });
  return brokers.map(({ port }) => port).sort((a, b) => a - b);
}

async function expectProductionIntact(): Promise<void> {
  const before = producer.acknowledged;
  await expect.poll(() => producer.acknowledged, WAIT).toBeGreaterThan(before + 10);
  await producer.stop();
  expect(await producer.consume()).toEqual(sequence(producer.acknowledged));
  expect(await brokerPorts(production)).toEqual(NODES.map((node) => server(production, node).port));
}

beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-copy-"));
  production = { directory: "production", basePort: await findBasePort() };
  originals = NODES.map((node) => start(production, node));
  await Promise.all(originals.map((node) => node.prints(READY)));
  copy = { directory: "copy", basePort: await findBasePort() };
  producer = new SteadyProducer([server(production, 1)], "orders");
  await producer.start(NODES);
  await expect.poll(() => producer.acknowledged, WAIT).toBeGreaterThan(20);
  backedUp = producer.acknowledged;
  // Equivalent to a snapshot of all disks.
  for (const node of originals) node.signal("SIGSTOP");
  const filter = (path: string) => !path.includes(".lock");
  cpSync(join(cwd, production.directory), join(cwd, copy.directory), { recursive: true, filter });
  for (const node of originals) node.signal("SIGCONT");
}, 90_000);

afterEach(async () => {
  for (const process of processes) process.signal("SIGKILL");
  await Promise.all(processes.splice(0).map((process) => process.exited()));
  rmSync(cwd, { recursive: true });
});

it("starts a copy as docs/operations/copy-a-cluster.md describes, isolated from the original", {
  tags: "long",
}, async () => {
  const clusterId = "orders-drill";
  expect(await chronik("fork", "production/1", "--cluster-id", clusterId).exited()).toBe(1);
  for (const node of NODES) expect(await chronik("fork", `copy/${node}`, "--cluster-id", clusterId).exited()).toBe(0);

  // Even an address of the original that was left in the configuration does no harm.
  const misconfigured = start(copy, JOINER, { clusterId, peers: production });
  await originals[0]!.prints("wrongCluster");
  misconfigured.signal("SIGKILL");
  await misconfigured.exited();

  await Promise.all(NODES.map((node) => start(copy, node, { clusterId }).prints(READY)));
  expect(await brokerPorts(copy)).toEqual(NODES.map((node) => server(copy, node).port));
  const restored = new SteadyProducer([server(copy, 1)], "orders");
  await expect.poll(async () => (await restored.consume()).slice(0, backedUp), WAIT).toEqual(sequence(backedUp));

  const drill = new SteadyProducer([server(copy, 1)], "drill");
  await drill.start(NODES);
  await expect.poll(() => drill.acknowledged, WAIT).toBeGreaterThan(10);
  await drill.stop();
  const { topics } = await new AdminClient([server(production, 1)]).ask(metadata, { topics: null });
  expect(topics.map(({ name }) => name)).not.toContain("drill");
  await expectProductionIntact();
});

it("keeps a copy that was not forked away from the stored addresses", { tags: "long" }, async () => {
  const copies = VOTERS.map((node) => start(copy, node));
  await copies[0]!.prints(READY);
  // The joiner was not restored. Clients of the copy must not be sent to its original.
  expect(await brokerPorts(copy)).toEqual(VOTERS.map((node) => server(copy, node).port));
  const copyLogs = copies.map(({ stdout }) => stdout).join();
  for (const node of NODES) expect(copyLogs).not.toContain(raftAddress(production, node));
  await expectProductionIntact();
});

it("rejects a second process with the id of a running node, and explains the fix", { tags: "long" }, async () => {
  const duplicate = start(copy, JOINER, { peers: production });
  await duplicate.prints(/ERROR.*another node with this id is running\. Stop this process/);
  expect(duplicate.stdout).not.toContain(READY);
  await expectProductionIntact();
});
