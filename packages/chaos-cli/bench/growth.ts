/*
 * What partitions and connections cost a node while nobody uses them:
 *
 *   npm run bench -- growth
 */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { findChronik } from "../src/chronik-command.ts";
import { Cluster } from "../src/cluster.ts";
import type { Door } from "./exchange.ts";
import { inFolder } from "./in-folder.ts";
import { prebuiltRequest, requireAccepted, sendPrebuilt } from "./kafka/prebuilt.ts";
import { untilServing } from "./until-serving.ts";

const HELP = `npm run bench -- growth [options]

One node is measured with one partition, with many, and with many connections, too. Only one partition has load.

  --partitions <n>   default 10000; each gets a record
  --connections <n>  default 10000; ulimit -n has to allow 4000 more
  --seconds <n>      how long each load lasts, and each time without load (default 3)
  --keep             keep data and logs; they stay anyway after an error
  --json             one JSON document instead of the table`;

const NODE = 1;
const READY_MS_MAX = 120_000;
const CALM_SHARE = 0.15;
const CALM_S_MAX = 300;
const LARGE_BATCH_BYTES = 10_000_000;
/** Records are soon deleted, or the disk would be full. */
const BUSY_CONFIGS = {
  "max.message.bytes": 2 * LARGE_BATCH_BYTES,
  "segment.bytes": 2 ** 26,
  "retention.bytes": 2 ** 26,
};

const { values } = parseArgs({
  options: {
    partitions: { type: "string", default: "10000" },
    connections: { type: "string", default: "10000" },
    seconds: { type: "string", default: "3" },
    keep: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    help: { type: "boolean", default: false },
  },
});
const seconds = Number(values.seconds);

type Figures = Record<string, number>;

async function run(folder: string, signal: AbortSignal): Promise<void> {
  const overrides = () => ["min.insync.replicas=1", "log.retention.check.interval.ms=5000"];
  const options = { folder, signal, overrides, nodeCount: 1, basePort: undefined };
  const cluster = await Cluster.prepare({ ...options, chronik: findChronik(undefined) });
  const door = { ...cluster.address(NODE), ca: undefined };
  const create = (topic: string, numPartitions: number, configs: object = {}) => {
    const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value: `${value}` }));
    const topics = [{ topic, numPartitions, replicationFactor: 1, configEntries }];
    const where = { broker: cluster.bootstrapServers[0]!, folder, signal, timeoutMs: READY_MS_MAX };
    return untilServing({ name: "Chronik", stop: () => cluster.stop() }, { ...where, topics });
  };
  const sockets: Socket[] = [];
  const table: Record<string, Figures> = {};
  try {
    await cluster.start();
    await create("busy", 1, BUSY_CONFIGS);
    table["1 partition"] = { ...(await underLoad(cluster, door)), ...(await restarts(cluster)) };
    await create("quiet", Number(values.partitions));
    await writeToEach(door, "quiet", Number(values.partitions));
    table[`${values.partitions} more`] = { ...(await underLoad(cluster, door)), ...(await restarts(cluster)) };
    while (sockets.length < Number(values.connections)) {
      sockets.push(connect(door));
      await once(sockets.at(-1)!, "connect");
    }
    table[`and ${values.connections} connections`] = await underLoad(cluster, door);
  } finally {
    for (const socket of sockets) socket.destroy();
    await cluster.killAll();
  }
  if (values.json) console.log(JSON.stringify(table));
  else console.table(table);
}

async function writeToEach(door: Door, topic: string, partitionCount: number): Promise<void> {
  const partitions = Array.from({ length: partitionCount }, (_, index) => index);
  const request = prebuiltRequest(topic, { partitions, batchBytes: 1000 });
  await requireAccepted(door, request);
}

async function underLoad(cluster: Cluster, door: Door): Promise<Figures> {
  const send = (batchBytes: number) => {
    return sendPrebuilt(door, prebuiltRequest("busy", { partitions: [0], batchBytes }), seconds);
  };
  // These do not count: the node is compiled meanwhile, and begins a checkpoint of what it was given before.
  await send(1000);
  await send(LARGE_BATCH_BYTES);
  const calmS = await untilCalm(cluster);
  const [small, large] = [await send(1000), await send(LARGE_BATCH_BYTES)];
  await untilCalm(cluster);
  const idle = await processorShare(cluster, seconds);
  return {
    "busy afterwards, s": calmS,
    "1 KB batches, MB/s": Math.round(small / 1e5) / 10,
    "10 MB batches, MB/s": Math.round(large / 1e6),
    "idle, % of a processor": Math.round(idle * 1000) / 10,
    "memory, MB": Math.round(cluster.usage(NODE)!.residentBytes / 1e6),
  };
}

/** Of one processor, in the next seconds. */
async function processorShare(cluster: Cluster, forS: number): Promise<number> {
  const before = cluster.usage(NODE);
  await sleep(forS * 1000);
  const after = cluster.usage(NODE);
  if (before === undefined || after === undefined) throw new Error("this system does not tell what a process uses");
  return (after.cpuMs - before.cpuMs) / (forS * 1000);
}

/** Waits for the end of the node's work in the background. How many seconds that took. */
async function untilCalm(cluster: Cluster): Promise<number> {
  for (let waitedS = 0; waitedS < CALM_S_MAX; waitedS++) {
    if ((await processorShare(cluster, 1)) < CALM_SHARE) return waitedS;
  }
  throw new Error(`the node is still busy ${CALM_S_MAX} s after its load`);
}

/** From the start of the process until it serves clients. */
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

if (values.help) console.log(HELP);
else await inFolder({ keep: values.keep }, run);
