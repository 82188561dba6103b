import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { metadata } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { AdminClient } from "./admin-client.ts";
import { ChronikProcess, childrenOf, eventually, findBasePort, isAlive } from "./chronik-process.ts";
import { KafkaClient } from "./kafka-client.ts";

const TOPIC = "orders";
const PORT_STEP = 10;

let cwd: string;
let base: number;
let nodes: ChronikProcess | undefined;
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-nodes-"));
  base = await findBasePort(PORT_STEP);
});
afterEach(async () => {
  const pids = childrenOf(nodes);
  nodes?.signal("SIGKILL");
  await nodes?.exited();
  await eventually("the nodes to exit", async () => !pids.some(isAlive));
  rmSync(cwd, { recursive: true });
});

const portOf = (nodeId: number) => base + (nodeId - 1) * PORT_STEP;

function pidOf(nodeId: number): number {
  const isIt = (pid: number) => readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(`\0node.id=${nodeId}\0`);
  return childrenOf(nodes).find(isIt)!;
}

/** Returns the leader of each partition. */
async function leaders(): Promise<number[]> {
  const client = new AdminClient([{ host: "127.0.0.1", port: portOf(3) }]);
  const { topics } = await client.ask(metadata, { topics: [{ name: TOPIC }], allowAutoTopicCreation: false });
  const partitions = [...topics[0]!.partitions].sort((a, b) => a.partitionIndex - b.partitionIndex);
  return partitions.map(({ leaderId }) => leaderId);
}

it("start --nodes runs several nodes, restarts a killed one, and stops them all", { tags: "long" }, async () => {
  const listeners = `listeners=PLAINTEXT://localhost:${base},CONTROLLER://127.0.0.1:${base + 100}`;
  const flags = ["--override", listeners, "--admin-port", String(base + 200), "--topic", `${TOPIC}:6`];
  nodes = new ChronikProcess(["start", "--nodes", "3", ...flags], { cwd });
  const servers = [1, 2, 3].map((nodeId) => `localhost:${portOf(nodeId)}`);
  await nodes.prints(`all nodes are ready; bootstrap servers: ${servers.join(",")}`);
  expect(nodes.stdout).toContain(`console: http://127.0.0.1:${base + 200}\n`);
  const led = await leaders();
  expect([...led].sort()).toEqual([1, 1, 2, 2, 3, 3]);

  const leader = led[0]!;
  const client = new KafkaClient(portOf(leader));
  await eventually("the leader to accept a record", async () => (await client.produce(TOPIC, "kept")) === 0);
  process.kill(pidOf(leader), "SIGKILL");
  await nodes.prints(`node ${leader} exited (signal SIGKILL) and restarts in 1 s`);
  const starts = () => nodes!.stdout.match(new RegExp(`^\\[${leader}\\] .* node is ready`, "gm"))?.length;
  await eventually("the node to come back", async () => starts() === 2);
  await eventually("the record to be read", async () => String(await client.consume(TOPIC)) === "kept");

  const pids = childrenOf(nodes);
  expect(pids).toHaveLength(3);
  nodes.signal("SIGTERM");
  expect(await nodes.exited()).toBe(0);
  expect(pids.some(isAlive)).toBe(false);
});

it("member recover counts the replicas and logs of all nodes of the machine", { tags: "long" }, async () => {
  const voters = ["--cluster-id", "c", "--voters", `1@127.0.0.1:${base + 100},11@127.0.0.1:${base + 101}`];
  const start = (port: number, ...flags: string[]) => {
    const listeners = `listeners=PLAINTEXT://localhost:${port},CONTROLLER://127.0.0.1:${port + 100}`;
    return new ChronikProcess(["start", "--override", listeners, "--admin-port", "0", ...voters, ...flags], { cwd });
  };
  const run = async (...words: string[]) => {
    const command = new ChronikProcess(words, { cwd });
    return { code: await command.exited(), output: command.stdout + command.stderr };
  };
  const lost = start(base + 1, "--node-id", "11", "--data", "lost");
  onTestFinished(() => lost.signal("SIGKILL"));
  nodes = start(base, "--nodes", "3", "--data", "data");
  await nodes.prints("all nodes are ready");
  await run("topics", "create", TOPIC, "-p", "4", "-r", "1", "-b", `localhost:${base}`);
  const led = await leaders();
  expect(await run("member", "recover", "data")).toMatchObject({ code: 1, output: expect.stringContaining("in use") });
  nodes.signal("SIGTERM");
  await nodes.exited();
  lost.signal("SIGKILL");

  const { output: summary } = await run("member", "recover", "data/nodes/node-3", "--json");
  expect(
    JSON.parse(summary)
      .sameMachine.map(({ id }: { id: number }) => id)
      .sort(),
  ).toEqual([1, 2]);
  const { code, output } = await run("member", "recover", "data", "--yes");
  expect(output).toContain(
    `Node 2 runs on this machine too: keep its data directory, ${join(cwd, "data/nodes/node-2")}`,
  );
  expect(output).toContain(`offline because this machine has no replica: 1 (${TOPIC}-${led.indexOf(11)})`);
  expect(code).toBe(0);

  nodes = start(base, "--nodes", "3", "--data", "data");
  await nodes.prints("all nodes are ready");
  const expected = String(led.map((leader) => (leader === 11 ? -1 : leader)));
  await eventually("the machine's partitions to have leaders", async () => String(await leaders()) === expected);
});
