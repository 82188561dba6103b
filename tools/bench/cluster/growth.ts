/* Measures what idle partitions cost a node: `npm run bench -- growth`. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { createTopics } from "../../servers/create-topics.ts";
import { ENVIRONMENT_TEXT } from "../shared/output.ts";
import { prebuiltRequest, requireAccepted, sendPrebuilt } from "./kafka/prebuilt.ts";

const HELP = `npm run bench -- growth [options]

Measure the idle CPU usage, the memory and the restart time of one node, with one partition and with many. Each
measurement follows a load on one partition. Needs Linux.

  --partitions <n>   Number of partitions, each with one record (default 10000)
  --seconds <n>      Duration of each load and idle phase (default 3)`;

const NODE = 1;
const CALM_SHARE = 0.15;
const CALM_S_MAX = 300;
const LARGE_BATCH_BYTES = 10_000_000;
/** Short retention, so that the disk does not fill up. */
const BUSY_CONFIGS = {
  "max.message.bytes": 2 * LARGE_BATCH_BYTES,
  "segment.bytes": 2 ** 26,
  "retention.bytes": 2 ** 26,
};

const { values } = parseFlags(HELP, {
  options: {
    partitions: { type: "string", default: "10000" },
    seconds: { type: "string", default: "3" },
  },
});
const partitionCount = positiveInteger("partitions", values.partitions);
const seconds = positiveInteger("seconds", values.seconds);

type Figures = Record<string, number>;

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const settings = () => ["log.retention.check.interval.ms=5000"];
  const cluster = await startChronikCluster({ directory, nodeCount: 1, settings, signal });
  const create = (topic: string, numPartitions: number, configs: object = {}) => {
    const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value: `${value}` }));
    const topics = [{ topic, numPartitions, replicationFactor: 1, configEntries }];
    return createTopics(cluster.bootstrapServers[0]!, topics, signal);
  };
  const table: Record<string, Figures> = {};
  try {
    await create("busy", 1, BUSY_CONFIGS);
    table["1 partition"] = { ...(await afterLoad(cluster)), ...(await restarts(cluster)) };
    await create("quiet", partitionCount);
    const partitions = Array.from({ length: partitionCount }, (_, index) => index);
    await requireAccepted(cluster.address(NODE), prebuiltRequest("quiet", { partitions, batchBytes: 1000 }));
    table[`${partitionCount} more`] = { ...(await afterLoad(cluster)), ...(await restarts(cluster)) };
  } finally {
    await cluster.killAll();
  }
  console.log(ENVIRONMENT_TEXT);
  console.table(table);
}

async function afterLoad(cluster: Cluster): Promise<Figures> {
  for (const batchBytes of [1000, LARGE_BATCH_BYTES]) {
    await sendPrebuilt(cluster.address(NODE), prebuiltRequest("busy", { partitions: [0], batchBytes }), seconds);
  }
  return {
    "busy afterwards, s": await untilCalm(cluster),
    "idle, % of a core": Math.round((await cpuShare(cluster, seconds)) * 1000) / 10,
    "memory, MB": Math.round(cluster.usage(NODE)!.residentBytes / 1e6),
  };
}

/** Measures CPU usage over the next seconds, as a fraction of one core. */
async function cpuShare(cluster: Cluster, forS: number): Promise<number> {
  const before = cluster.usage(NODE);
  await sleep(forS * 1000);
  const after = cluster.usage(NODE);
  if (before === undefined || after === undefined)
    throw new Error("this system does not report the CPU usage of processes");
  return (after.cpuMs - before.cpuMs) / (forS * 1000);
}

/** Waits for the node's background work to finish. Returns the seconds waited. */
async function untilCalm(cluster: Cluster): Promise<number> {
  for (let waitedS = 0; waitedS < CALM_S_MAX; waitedS++) {
    if ((await cpuShare(cluster, 1)) < CALM_SHARE) return waitedS;
  }
  throw new Error(`the node is still busy ${CALM_S_MAX} s after its load`);
}

/** Measures the time from process start until the node serves clients. */
async function restarts(cluster: Cluster): Promise<Figures> {
  const startS = async () => {
    const startMs = performance.now();
    await cluster.start();
    return Math.round((performance.now() - startMs) / 100) / 10;
  };
  await cluster.kill();
  const afterKill = await startS();
  await untilCalm(cluster);
  await cluster.stop();
  return { "start after kill -9, s": afterKill, "after a stop, s": await startS() };
}

await inTempDir({ name: "bench" }, run);
