/**
 * Measures the resource use and failover times of a large cluster: `npm run bench -- sim-large`. Not run by the tests.
 *
 * Simulated times are the same on every machine. CPU time is not, and covers all nodes, their network and their disks.
 */

import { parseArgs } from "node:util";
import { LargeCluster, VOTERS_MAX } from "../../packages/simulator/src/cluster/testing/large-cluster.ts";
import { formatRow } from "./shared/output.ts";

const IDLE_S = 10;
const MIB = 1024 * 1024;

const HELP = `npm run bench -- sim-large [options]

Simulate a cluster with many partitions of three replicas each, in one thread. Measure the cost of creating the
partitions, the cost of idling, and the time until all partitions are available again after a node is killed.

  --nodes <n>        Number of nodes, at least 4; the first ${VOTERS_MAX} are voters (default 50)
  --partitions <n>   Total number of partitions (default 20000)
  --topics <n>       Number of topics (default 200)`;

const { values } = parseArgs({
  options: {
    nodes: { type: "string", default: "50" },
    partitions: { type: "string", default: "20000" },
    topics: { type: "string", default: "200" },
    help: { type: "boolean", default: false },
  },
});

function run(): void {
  const topics = countOf("topics", 1);
  const size = { nodes: countOf("nodes", 4), topics, partitions: countOf("partitions", topics) };
  const cluster = new LargeCluster(size);
  console.log(
    `${size.nodes} nodes, ${size.partitions} partitions of 3 replicas in ${topics} topics, Node ${process.version}`,
  );
  console.log(lineOf(["", "simulated ms", "CPU ms", "log entries", "log bytes", "RSS MiB", "heap MiB"]));
  measure(cluster, "start", () => cluster.world.startAll());
  measure(cluster, `idle for ${IDLE_S} s, no topics`, () => cluster.world.queue.runFor(IDLE_S * 1000));
  measure(cluster, "create the topics", () => cluster.createTopics());
  cluster.world.queue.runFor(1000);
  measure(cluster, `idle for ${IDLE_S} s`, () => cluster.world.queue.runFor(IDLE_S * 1000));
  const { controller } = cluster;
  failOver(cluster, { node: controller === size.nodes ? 1 : size.nodes, what: "a node" });
  failOver(cluster, { node: controller, what: "the metadata leader" });
  console.log(`a snapshot of the metadata has ${cluster.snapshotBytes} bytes`);
}

function failOver(cluster: LargeCluster, { node, what }: { readonly node: number; readonly what: string }): void {
  const machine = cluster.world.cluster.machine(node);
  const orphans = cluster.ledBy(node);
  measure(cluster, `kill ${what} (leads ${orphans.length})`, () => {
    machine.kill();
    cluster.produceTo(orphans);
  });
  cluster.world.queue.runFor(1000);
  measure(cluster, "restart it, until in sync", () => {
    machine.start();
    cluster.untilInSync();
  });
}

function measure(cluster: LargeCluster, name: string, action: () => void): void {
  const { queue } = cluster.world;
  const isUp = cluster.world.cluster.readyNodes.length > 0;
  const before = { ms: queue.nowMs, index: isUp ? cluster.appliedIndex : 0, bytes: isUp ? cluster.logBytes : 0 };
  const usage = process.cpuUsage();
  action();
  const { user, system } = process.cpuUsage(usage);
  const { rss, heapUsed } = process.memoryUsage();
  const numbers = [
    queue.nowMs - before.ms,
    (user + system) / 1000,
    cluster.appliedIndex - before.index,
    cluster.logBytes - before.bytes,
    rss / MIB,
    heapUsed / MIB,
  ];
  console.log(lineOf([name, ...numbers.map((number) => number.toFixed(0))]));
}

function lineOf(cells: readonly string[]): string {
  return formatRow(cells, 40, 13);
}

function countOf(name: "nodes" | "partitions" | "topics", least: number): number {
  const count = Number(values[name]);
  if (Number.isSafeInteger(count) && count >= least) return count;
  console.error(`--${name} must be an integer of at least ${least}, not "${values[name]}"`);
  process.exit(1);
}

if (values.help) console.log(HELP);
else run();
