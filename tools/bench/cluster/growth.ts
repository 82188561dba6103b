/* Measures what idle partitions and connections cost a node: `npm run bench -- growth`. */

import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { inTempDir, parseFlags } from "../../command.ts";
import { OUTPUT_FLAGS } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT } from "../shared/output.ts";
import type { Endpoint } from "./exchange.ts";
import { prebuiltRequest, requireAccepted, sendPrebuilt } from "./kafka/prebuilt.ts";
import { untilServing } from "./until-serving.ts";

const HELP = `npm run bench -- growth [options]

Measure one node with one partition, with many, and then also with many connections. Only one partition has load.

  --partitions <n>   Number of partitions, each with one record (default 10000)
  --connections <n>  Number of connections; ulimit -n must allow 4000 more (default 10000)
  --seconds <n>      Duration of each load and idle phase (default 3)
  --keep             Keep data and logs (always kept after an error)
  --json             Print one JSON document instead of the table`;

const NODE = 1;
const READY_MS_MAX = 120_000;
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
    connections: { type: "string", default: "10000" },
    seconds: { type: "string", default: "3" },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});
const seconds = Number(values.seconds);

type Figures = Record<string, number>;

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const overrides = () => ["min.insync.replicas=1", "log.retention.check.interval.ms=5000"];
  const options = { directory, signal, overrides, nodeCount: 1, basePort: undefined };
  const cluster = await Cluster.prepare({ ...options, chronik: findChronik(undefined) });
  const endpoint = cluster.address(NODE);
  const create = (topic: string, numPartitions: number, configs: object = {}) => {
    const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value: `${value}` }));
    const topics = [{ topic, numPartitions, replicationFactor: 1, configEntries }];
    const where = { broker: cluster.bootstrapServers[0]!, directory, signal, timeoutMs: READY_MS_MAX };
    return untilServing({ name: "Chronik", stop: () => cluster.stop() }, { ...where, topics });
  };
  const sockets: Socket[] = [];
  const table: Record<string, Figures> = {};
  try {
    await cluster.start();
    await create("busy", 1, BUSY_CONFIGS);
    table["1 partition"] = { ...(await underLoad(cluster, endpoint)), ...(await restarts(cluster)) };
    await create("quiet", Number(values.partitions));
    await writeToEach(endpoint, "quiet", Number(values.partitions));
    table[`${values.partitions} more`] = { ...(await underLoad(cluster, endpoint)), ...(await restarts(cluster)) };
    while (sockets.length < Number(values.connections)) {
      sockets.push(connect(endpoint));
      await once(sockets.at(-1)!, "connect");
    }
    table[`and ${values.connections} connections`] = await underLoad(cluster, endpoint);
  } finally {
    for (const socket of sockets) socket.destroy();
    await cluster.killAll();
  }
  if (values.json) return console.log(JSON.stringify({ environment: ENVIRONMENT, ...table }));
  console.log(ENVIRONMENT_TEXT);
  console.table(table);
}

async function writeToEach(endpoint: Endpoint, topic: string, partitionCount: number): Promise<void> {
  const partitions = Array.from({ length: partitionCount }, (_, index) => index);
  const request = prebuiltRequest(topic, { partitions, batchBytes: 1000 });
  await requireAccepted(endpoint, request);
}

async function underLoad(cluster: Cluster, endpoint: Endpoint): Promise<Figures> {
  const send = (batchBytes: number) => {
    return sendPrebuilt(endpoint, prebuiltRequest("busy", { partitions: [0], batchBytes }), seconds);
  };
  // Warm-up: the JIT compiles the hot paths, and the node starts to checkpoint earlier writes.
  await send(1000);
  await send(LARGE_BATCH_BYTES);
  const calmS = await untilCalm(cluster);
  const small = await send(1000);
  const large = await send(LARGE_BATCH_BYTES);
  await untilCalm(cluster);
  const idle = await cpuShare(cluster, seconds);
  return {
    "busy afterwards, s": calmS,
    "1 KB batches, MB/s": Math.round(small / 1e5) / 10,
    "10 MB batches, MB/s": Math.round(large / 1e6),
    "idle, % of a core": Math.round(idle * 1000) / 10,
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

await inTempDir({ name: "bench", keep: values.keep }, run);
