/*
 * Compares the share group throughput of Chronik and Apache Kafka:
 *
 * `npm run bench -- shares --kafka-libs <directory>`
 *
 * Both clusters run throughout. Each is filled once, and in every turn a new group consumes the whole topic.
 */

import { cpus, loadavg } from "node:os";
import { resolve } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { OUTPUT_FLAGS } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatInteger, formatRow } from "../shared/output.ts";
import { median, type Spread, spreadOf } from "../shared/statistics.ts";
import { type BenchCluster, prepareChronik, type Target } from "./bench-cluster.ts";
import { exitedChildrenCpuMs } from "./figures.ts";
import { runPerfTool, runShareConsumerTool, startGroupAtEarliest } from "./kafka/perf-tool.ts";
import { prepareKafka } from "./kafka-cluster.ts";
import { untilServing } from "./until-serving.ts";

const HELP = `npm run bench -- shares --kafka-libs <dir> [options]

Compare the records per second of kafka-share-consumer-perf-test on three Chronik nodes and three Apache Kafka nodes.
Records and share group state have three replicas.

  --kafka-libs <dir>     Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md)
  --against <chronik.js> Also measure another build of Chronik
  --consumers <n,...>    Members of the group (default 1,8)
  --partitions <n>       Partitions of the topic (default 6)
  --records <n>          Records per turn; the tool's time includes about 1 s for joining (default 2000000)
  --record-bytes <n>     Size of a record (default 100)
  --rounds <n>           Measured turns per cluster (default 3)
  --warm-up <n>          Turns per cluster before those, while the JVM compiles (default 3)
  --keep                 Keep data and logs (always kept after an error)
  --json                 Print one JSON document instead of the table`;

const { values } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    against: { type: "string" },
    consumers: { type: "string", default: "1,8" },
    partitions: { type: "string", default: "6" },
    records: { type: "string", default: "2000000" },
    "record-bytes": { type: "string", default: "100" },
    rounds: { type: "string", default: "3" },
    "warm-up": { type: "string", default: "3" },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});

const TOPIC = "jobs";
const NODES = 3;
const READY_MS_MAX = 120_000;
const SETTINGS = [
  "min.insync.replicas=2",
  `offsets.topic.replication.factor=${NODES}`,
  `share.coordinator.state.topic.replication.factor=${NODES}`,
  "share.coordinator.state.topic.min.isr=2",
  // A new member waits at least one heartbeat for its partitions, and the tool counts that time.
  "group.share.heartbeat.interval.ms=250",
  "group.share.min.heartbeat.interval.ms=250",
];
/** Without this, Apache Kafka delays a new assignment by up to a second. */
const KAFKA_SETTINGS = [...SETTINGS, "group.share.assignment.interval.ms=0"];

const groupSizes = values.consumers.split(",").map((text) => positiveInteger("consumers", text));
const partitions = positiveInteger("partitions", values.partitions);
const records = positiveInteger("records", values.records);
const recordBytes = positiveInteger("record-bytes", values["record-bytes"]);
const rounds = positiveInteger("rounds", values.rounds);
const warmUps = positiveInteger("warm-up", values["warm-up"]);

interface Figures {
  readonly recordsPerSecond: number;
  /** Fractions of all cores during the tool's run, including the start of its JVM. */
  readonly clientCpu: number;
  readonly brokerCpu: number;
}

interface Turn extends Figures {
  readonly target: string;
  readonly consumers: number;
}

/** Medians of a cluster's turns. */
interface Row extends Turn {
  /** Per-round ratios of Chronik's throughput to this cluster's. Null for Chronik. */
  readonly ratio: Spread | null;
}

async function run(libs: string, directory: string, signal: AbortSignal): Promise<void> {
  const options = { directory, nodeCount: NODES, settings: SETTINGS, signal };
  const clusters = [await prepareChronik(options)];
  if (values.against !== undefined) {
    clusters.push(await prepareChronik(options, { name: "the other Chronik", path: resolve(values.against) }));
  }
  clusters.push(await prepareKafka(libs, { ...options, settings: KAFKA_SETTINGS }));
  try {
    for (const cluster of clusters) await startAndFill(libs, cluster, directory, signal);
    const turns = await measure(libs, clusters, signal);
    const summary = summarize(turns, clusters);
    if (values.json) console.log(JSON.stringify({ environment: ENVIRONMENT, load: loadavg(), summary, turns }));
    else console.log(formatTable(summary));
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

async function startAndFill(
  libs: string,
  cluster: BenchCluster,
  directory: string,
  signal: AbortSignal,
): Promise<void> {
  console.error(`starting and filling ${cluster.name}`);
  await cluster.start();
  const { bootstrapServers } = cluster;
  const topics = [{ topic: TOPIC, numPartitions: partitions, replicationFactor: NODES }];
  await untilServing(cluster, { broker: bootstrapServers[0]!, topics, directory, signal, timeoutMs: READY_MS_MAX });
  // The producer's tool sends as many warm-up records as measured ones.
  const load = { topic: TOPIC, recordBytes, records: Math.ceil(records / 2), throughput: -1 };
  await runPerfTool(libs, bootstrapServers, load, signal);
}

/** The order of the clusters reverses every round, so that a drift of the machine affects all of them. */
async function measure(libs: string, targets: readonly Target[], signal: AbortSignal): Promise<Turn[]> {
  const turns: Turn[] = [];
  for (const [index, consumers] of groupSizes.entries()) {
    for (let round = -warmUps; round < rounds; round++) {
      for (const target of round % 2 === 0 ? targets : targets.toReversed()) {
        const turn = await takeTurn(libs, target, { group: `workers-${index}-${round + warmUps}`, consumers }, signal);
        const label = `${round < 0 ? "warm-up" : `round ${round + 1}`}, group of ${consumers}, ${target.name}`;
        console.error(`${label}: ${formatInteger(turn.recordsPerSecond)} records/s`);
        if (round >= 0) turns.push(turn);
      }
    }
  }
  return turns;
}

async function takeTurn(
  libs: string,
  { name, bootstrapServers, cpuMs }: Target,
  { group, consumers }: { readonly group: string; readonly consumers: number },
  signal: AbortSignal,
): Promise<Turn> {
  await startGroupAtEarliest(libs, bootstrapServers, group, signal);
  const before = { ms: performance.now(), client: exitedChildrenCpuMs(), brokers: cpuMs() };
  const load = { topic: TOPIC, records, group, consumers };
  const recordsPerSecond = await runShareConsumerTool(libs, bootstrapServers, load, signal);
  const availableMs = (performance.now() - before.ms) * cpus().length;
  const clientCpu = (exitedChildrenCpuMs() - before.client) / availableMs;
  return { target: name, consumers, recordsPerSecond, clientCpu, brokerCpu: (cpuMs() - before.brokers) / availableMs };
}

/** @param targets Chronik comes first. */
function summarize(turns: readonly Turn[], targets: readonly Target[]): Row[] {
  return groupSizes.flatMap((consumers) => {
    const byTarget = targets.map(({ name }) => turns.filter((t) => t.target === name && t.consumers === consumers));
    return byTarget.map((own, index) => {
      const medianOf = (figure: keyof Figures) => median(own.map((turn) => turn[figure]));
      const ratios = own.map((turn, round) => byTarget[0]![round]!.recordsPerSecond / turn.recordsPerSecond);
      return {
        target: targets[index]!.name,
        consumers,
        recordsPerSecond: medianOf("recordsPerSecond"),
        clientCpu: medianOf("clientCpu"),
        brokerCpu: medianOf("brokerCpu"),
        ratio: index === 0 ? null : spreadOf(ratios),
      };
    });
  });
}

function formatTable(rows: readonly Row[]): string {
  const percent = (share: number) => `${Math.round(100 * share)}%`;
  const lines = rows.map(({ target, consumers, recordsPerSecond, clientCpu, brokerCpu, ratio }) => {
    const cells = [target, String(consumers), formatInteger(recordsPerSecond), percent(clientCpu), percent(brokerCpu)];
    if (ratio === null) return formatRow(cells, 24, 13);
    const range = `${ratio.min.toFixed(2)}–${ratio.max.toFixed(2)}`;
    return `${formatRow(cells, 24, 13)}  Chronik does × ${ratio.median.toFixed(2)} (${range})`;
  });
  const load = `${formatInteger(records)} records of ${recordBytes} B in ${partitions} partitions`;
  const heading = `${load}; ${ENVIRONMENT_TEXT}`;
  return [heading, formatRow(["", "consumers", "records/s", "client CPU", "broker CPU"], 24, 13), ...lines].join("\n");
}

const libs = values["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");
await inTempDir({ name: "bench", keep: values.keep }, (directory, signal) => run(libs, directory, signal));
