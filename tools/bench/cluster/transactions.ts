/*
 * Compares the transaction throughput of Chronik and Apache Kafka:
 *
 * `npm run bench -- transactions --kafka-libs <directory>`
 *
 * Both clusters run throughout and receive the load in turn, so background noise affects both.
 */

import { cpus, loadavg } from "node:os";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { OUTPUT_FLAGS } from "../shared/flags.ts";
import { type BenchCluster, prepareChronik, prepareKafka, type Target } from "./bench-cluster.ts";
import { inTempDir } from "./in-temp-dir.ts";
import { javaLoad } from "./transactions/java-load.ts";
import { kafkajsLoad } from "./transactions/kafkajs-load.ts";
import type { Load, Turn } from "./transactions/load.ts";
import { formatTable, summarize } from "./transactions/summary.ts";

const HELP = `npm run bench -- transactions [options]

Compare the transactions per second of Chronik and Apache Kafka, with 100 records of 100 B per transaction.

  --kafka-libs <dir>     Apache Kafka's jars, which need Java 17 (see docs/reference/clients.md).
                         Without them, only Chronik is measured, with KafkaJS as the client
  --against <chronik.js> Also measure another build of Chronik
  --nodes <n>            Nodes per cluster (default 3)
  --producers <n,...>    Concurrent transactional producers (default 1,8)
  --seconds <n>          Duration of each cluster's turn (default 5)
  --rounds <n>           Measured turns per cluster (default 10)
  --warm-up <n>          Seconds of warm-up; both JIT compilers need a few thousand transactions (default 30)
  --keep                 Keep data and logs (always kept after an error)
  --json                 Print one JSON document instead of the table`;

const { values } = parseArgs({
  options: {
    "kafka-libs": { type: "string" },
    against: { type: "string" },
    nodes: { type: "string", default: "3" },
    producers: { type: "string", default: "1,8" },
    seconds: { type: "string", default: "5" },
    rounds: { type: "string", default: "10" },
    "warm-up": { type: "string", default: "30" },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});

const REPLICAS_MAX = 3;

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const clusters = await prepareClusters(directory, signal);
  try {
    await Promise.all(clusters.map((cluster) => cluster.start()));
    const turns = await measure(clusters, signal);
    const summary = summarize(turns, clusters[0]!.name);
    if (values.json) console.log(JSON.stringify({ cpus: cpus().length, load: loadavg(), summary, turns }));
    else console.log(formatTable(summary));
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

/** Chronik comes first because it is the baseline. */
async function prepareClusters(directory: string, signal: AbortSignal): Promise<BenchCluster[]> {
  const { against, "kafka-libs": libs } = values;
  const options = { directory, nodeCount: Number(values.nodes), settings: settings(), signal };
  const clusters = [await prepareChronik(options)];
  if (against !== undefined) {
    clusters.push(await prepareChronik(options, { name: "the other Chronik", path: resolve(against) }));
  }
  if (libs !== undefined) clusters.push(await prepareKafka(libs, options));
  else console.error("measuring only Chronik: --kafka-libs was not given");
  return clusters;
}

/** Settings for all nodes: Kafka's defaults, limited by the number of nodes. */
function settings(): string[] {
  const replicas = Math.min(REPLICAS_MAX, Number(values.nodes));
  const inSync = Math.max(1, replicas - 1);
  return [
    "num.partitions=6",
    `default.replication.factor=${replicas}`,
    `min.insync.replicas=${inSync}`,
    `offsets.topic.replication.factor=${replicas}`,
    `transaction.state.log.replication.factor=${replicas}`,
    `transaction.state.log.min.isr=${inSync}`,
  ];
}

function measure(clusters: readonly Target[], signal: AbortSignal): Promise<Turn[]> {
  const load: Load = {
    records: 100,
    recordBytes: 100,
    producers: values.producers.split(",").map(Number),
    seconds: Number(values.seconds),
    rounds: Number(values.rounds),
    warmUpSeconds: Number(values["warm-up"]),
  };
  const libs = values["kafka-libs"];
  return libs === undefined ? kafkajsLoad(clusters, load, signal) : javaLoad(libs, clusters, load, signal);
}

if (values.help) console.log(HELP);
else await inTempDir({ keep: values.keep }, run);
