import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withCluster } from "@chronik/cli/testing";
import { readMinInSync } from "@chronik/client";
import { encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, findBasePort } from "./chronik-process.ts";

const RAFT_PORT_ABOVE = 100;
const CLUSTER_ID = "AAAAAAAAQACAAAAAAAAAAQ";
/** The brokers that have a replica of each topic. */
const TOPICS = {
  __consumer_offsets: [1, 2, 3],
  __transaction_state: [1, 2, 3],
  orders: [1, 2, 3],
  pair: [2, 3],
  solo: [3],
};

let cwd: string;
let basePort: number;
const nodes: ChronikProcess[] = [];
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-migration-"));
  basePort = await findBasePort();
});
afterEach(async () => {
  for (const node of nodes) node.signal("SIGKILL");
  await Promise.all(nodes.splice(0).map((node) => node.exited()));
  rmSync(cwd, { recursive: true });
});

const portOf = (node: number) => basePort + node - 1;
const raftAddress = (node: number) => `127.0.0.1:${portOf(node) + RAFT_PORT_ABOVE}`;

/** Writes the data directory of a stopped ZooKeeper-based broker. */
function writeBroker(id: number): string {
  const directory = join(cwd, `kafka-${id}`);
  const batch = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value: Buffer.from("from Kafka") }] });
  for (const [topic] of Object.entries(TOPICS).filter(([, brokers]) => brokers.includes(id))) {
    mkdirSync(join(directory, `${topic}-0`), { recursive: true });
    writeFileSync(join(directory, `${topic}-0`, `${"0".repeat(20)}.log`), topic.startsWith("__") ? "" : batch);
  }
  writeFileSync(join(directory, "meta.properties"), `version=0\nbroker.id=${id}\ncluster.id=${CLUSTER_ID}\n`);
  writeFileSync(join(directory, ".kafka_cleanshutdown"), "");
  return directory;
}

async function start(node: number, ...how: string[]): Promise<void> {
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${portOf(node)},CONTROLLER://${raftAddress(node)}`;
  const identity = ["--node-id", String(node), "--data", `node-${node}`, "--admin-port", "0"];
  nodes.push(new ChronikProcess(["start", ...identity, "--override", listeners, ...how], { cwd }));
  await nodes.at(-1)!.prints("startup 7/7");
}

async function run(...args: string[]): Promise<{ code: number | null; stdout: string }> {
  const command = new ChronikProcess(args, { cwd });
  return { code: await command.exited(), stdout: command.stdout };
}

const via = (node: number) => ["-b", `127.0.0.1:${portOf(node)}`];

it("the migration of three brokers ends with three voters and Kafka's redundancy", { tags: "long" }, async () => {
  const inherited = "min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=2}";
  const list = Object.entries(TOPICS).map(
    ([topic, { length }]) => `Topic: ${topic}\tPartitionCount: 1\tReplicationFactor: ${length}\tConfigs:\n`,
  );
  // Without a minimum of its own, a topic with one replica keeps the cluster unhealthy.
  const solo = "Configs for topic 'solo' are min.insync.replicas=1";
  const described = `All configs for topic orders are:\n  ${inherited}\n${solo}\n${list.join("")}`;
  writeFileSync(join(cwd, "topics.txt"), described);
  const imported = await run(
    "import",
    ...[1, 2, 3].map(writeBroker),
    "--data",
    "node-1",
    "--topic-configs",
    "topics.txt",
  );
  expect(imported).toMatchObject({ code: 0, stdout: expect.stringContaining("Add 2 nodes") });
  expect(imported.stdout).toMatch(/min.insync.replicas is unknown for __consumer_offsets\W.*pair/);

  await start(1);
  await withCluster({ bootstrapServer: [{ host: "127.0.0.1", port: portOf(1) }] }, async (cluster) => {
    const records = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value: Buffer.from("too early") }] });
    const { topicId } = (await cluster.describe(["orders"])).topics[0]!;
    const topicData = [{ name: "orders", topicId, partitionData: [{ index: 0, records }] }];
    const { responses } = await cluster.request(1, produce, { acks: -1, timeoutMs: 5000, topicData });
    expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
  });
  for (const node of [2, 3]) {
    const lacking = expect.stringContaining(`runs on ${node - 1} of the 3 machines`);
    expect(await run("status", ...via(1))).toEqual({ code: 1, stdout: lacking });
    await start(node, "--cluster-id", CLUSTER_ID, "--join", raftAddress(1));
  }
  const healthy = await run("status", "--wait", "60", "--json", ...via(1));
  expect(JSON.parse(healthy.stdout)).toMatchObject({
    problems: [],
    quorum: { voters: [1, 2, 3], toleratedFailures: 1 },
  });
  await withCluster({ bootstrapServer: [{ host: "127.0.0.1", port: portOf(1) }] }, async (cluster) => {
    const { topics } = await cluster.describe(Object.keys(TOPICS));
    const inSync = topics.map(({ name, partitions }) => [name, partitions[0]!.isrNodes.length]);
    expect(inSync).toEqual(Object.entries(TOPICS).map(([name, brokers]) => [name, brokers.length]));
    const strict = ["orders", "__transaction_state"];
    expect(await readMinInSync(cluster, strict)).toEqual(strict.map((topic) => [topic, 2]));
  });

  nodes[0]!.signal("SIGKILL");
  await expect
    .poll(async () => (await run("status", ...via(2))).stdout, { timeout: 60_000 })
    .toContain("node 1 is down");
  expect(await run("consume", "orders", ...via(2))).toEqual({ code: 0, stdout: "from Kafka\n" });
});
