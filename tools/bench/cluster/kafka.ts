/*
 * Compares Chronik with Apache Kafka on this machine, both with default settings:
 *
 * `npm run bench -- kafka --kafka-libs <directory>`
 *
 * The servers run side by side and receive the load in turn, so background noise affects all of them. Chronik syncs to
 * disk before it responds, and Apache Kafka does not.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { ITopicConfig } from "kafkajs";
import { megabytes } from "../../../packages/chaos-cli/src/process-usage.ts";
import { DIRECTORY_FLAGS, OUTPUT_FLAGS } from "../shared/flags.ts";
import {
  type BenchCluster,
  type BenchClusterOptions,
  prepareChronik,
  prepareKafka,
  type Target,
} from "./bench-cluster.ts";
import { cpuMsOf, memoryBytesOf, watchSteal } from "./figures.ts";
import { inTempDir } from "./in-temp-dir.ts";
import { type BenchContext, CASES, type Case, type Tools } from "./kafka/cases.ts";
import { bareDisk, NullBroker } from "./kafka/ceilings.ts";
import { plot } from "./kafka/plot.ts";
import { formatTable, summarize, type Turn } from "./kafka/summary.ts";
import { untilServing } from "./until-serving.ts";

const HELP = `npm run bench -- kafka [options]

Compare Chronik with Apache Kafka, and with a null broker that does the minimum a Node.js broker must do.

  --kafka-libs <dir>     Apache Kafka's jars, which need Java 17 (see docs/reference/clients.md).
                         Without them, Kafka and the cases that use its tools are skipped
  --rdkafka <program>    Path of rdkafka_performance, built by "make examples" in librdkafka
  --only <text>          Run only cases whose name contains this text
  --seconds <n>          Duration of each load (default 5)
  --rounds <n>           Measured rounds, after one warm-up round (default 3)
  --directory <path>     Directory for data (default: a temporary directory)
  --keep                 Keep data and logs (always kept after an error)
  --json                 Print one JSON document instead of the table
  --plot <file.svg>      Also plot the medians`;

const READY_MS_MAX = 120_000;
const MANY_PARTITIONS = 1000;
/** Short retention, so that the disk does not fill up. */
const PRODUCED = { "segment.bytes": 64 * 1024 * 1024, "retention.bytes": 64 * 1024 * 1024 } as const;

const { values } = parseArgs({
  options: {
    "kafka-libs": { type: "string" },
    rdkafka: { type: "string" },
    only: { type: "string", default: "" },
    seconds: { type: "string", default: "5" },
    rounds: { type: "string", default: "3" },
    ...DIRECTORY_FLAGS,
    keep: { type: "boolean", default: false },
    plot: { type: "string" },
    ...OUTPUT_FLAGS,
  },
});

interface Server extends Target {
  /** Appended to the topic names of the cases. */
  readonly suffix?: string;
  stop(): Promise<unknown>;
}

/** A cluster that was started for the cases. */
interface Started {
  readonly name: string;
  readonly nodes: number;
  /** Partition count of its largest topic. */
  readonly partitions: number;
  /** Time from starting the first process until the topics existed. */
  readonly readyMs: number;
  /** Sum of the nodes' peak memory. */
  readonly memoryBytes: number;
}

async function run(): Promise<void> {
  const tools: Tools = { libs: values["kafka-libs"], rdkafka: values.rdkafka };
  if (tools.libs === undefined) console.error("skipping Apache Kafka: --kafka-libs was not given");
  const isRoot = process.getuid?.() === 0;
  const chosen = CASES.filter(({ name, needs, needsRoot }) => {
    const isWanted = name.includes(values.only) && (needs === undefined || tools[needs] !== undefined);
    if (isWanted && needsRoot && !isRoot) console.error(`skipped, requires root: ${name}`);
    return isWanted && (isRoot || !needsRoot);
  });
  if (chosen.length === 0)
    throw new Error(`no case matches; available cases: ${CASES.map(({ name }) => name).join("; ")}`);
  await inTempDir({ parent: values.directory ?? values.folder, keep: values.keep }, async (directory, signal) => {
    const context = { ...tools, seconds: Number(values.seconds), signal };
    const diskBytesPerS = await bareDisk(directory, context.seconds);
    const turns: Turn[] = [];
    const clusters: Started[] = [];
    for (const [index, cases] of byCluster(chosen).entries()) {
      const measured = await measure(cases, join(directory, `${index + 1}`), context);
      turns.push(...measured.turns);
      clusters.push(...measured.clusters);
    }
    const rows = summarize(chosen, turns);
    if (values.plot !== undefined) writeFileSync(values.plot, plot(rows));
    const machine = { cpus: cpus().length, load: loadavg(), diskBytesPerS };
    if (values.json) return console.log(JSON.stringify({ ...machine, clusters, rows, turns }));
    console.log(`the disk alone: ${(diskBytesPerS / 1e6).toFixed(0)} MB/s\n${formatTable(rows)}`);
    for (const { name, nodes, partitions, readyMs, memoryBytes } of clusters) {
      const seconds = (readyMs / 1000).toFixed(1);
      console.log(
        `${name}, ${nodes === 1 ? "1 node" : `${nodes} nodes`}, ${partitions} partitions: topics ready after ` +
          `${seconds} s, peak memory ${megabytes(memoryBytes)}`,
      );
    }
  });
}

/**
 * Groups the cases that can share clusters. A cluster with many partitions uses CPU while idle, so it runs only for its
 * own case.
 */
function byCluster(cases: readonly Case[]): Case[][] {
  const keyOf = ({ nodes, topic }: Case) => `${nodes} ${topic.partitions >= MANY_PARTITIONS}`;
  return Array.from(new Set(cases.map(keyOf)), (key) => cases.filter((each) => keyOf(each) === key));
}

/** Reverses the order of the servers in each round. */
async function measure(
  cases: readonly Case[],
  directory: string,
  context: BenchContext,
): Promise<{ turns: Turn[]; clusters: Started[] }> {
  const servers: Server[] = [];
  const started: (Omit<Started, "memoryBytes"> & { readonly cluster: BenchCluster })[] = [];
  const turns: Turn[] = [];
  try {
    const { libs, signal } = context;
    const { nodes } = cases[0]!;
    const partitions = Math.max(...cases.map(({ topic }) => topic.partitions));
    const options = { directory, nodeCount: nodes, settings: settingsFor(nodes), signal };
    const chronik = await prepareChronik({ ...options, settings: ["min.insync.replicas=1", ...options.settings] });
    const start = async (cluster: BenchCluster, suffixes: readonly string[]) => {
      const startMs = performance.now();
      servers.push(await startWithTopics(cluster, topicsOf(cases, suffixes), options));
      started.push({ name: cluster.name, nodes, partitions, readyMs: performance.now() - startMs, cluster });
    };
    await start(chronik, [""]);
    if (libs !== undefined) {
      const kafka = await prepareKafka(libs, options);
      await start(kafka, ["", FLUSHED]);
      servers.push({ ...kafka, name: `${kafka.name}, flushed`, suffix: FLUSHED, stop: async () => {} });
    }
    if (cases.some(({ hasCeiling }) => hasCeiling)) servers.push(await startNullBroker(directory));
    for (let round = 0; round <= Number(values.rounds); round++) {
      for (const each of cases) {
        const able = servers.filter(({ name, suffix }) => {
          return (each.hasCeiling || name !== NULL_BROKER) && (each.isFlushed || suffix === undefined);
        });
        for (const server of round % 2 === 0 ? able : able.toReversed()) {
          context.signal.throwIfAborted();
          const turn = await takeTurn(each, server, context);
          if (round > 0) turns.push(turn);
        }
      }
    }
    // The first contender of a case is the baseline.
    turns.sort((a, b) => rankOf(servers, a) - rankOf(servers, b));
    const clusters = started.map(({ cluster, ...rest }) => ({ ...rest, memoryBytes: cluster.memoryBytes() }));
    return { turns, clusters };
  } finally {
    await Promise.all(servers.map((server) => server.stop()));
  }
}

function rankOf(servers: readonly Server[], { contender }: Turn): number {
  return servers.findIndex(({ name }) => name === contender);
}

async function takeTurn(each: Case, server: Server, context: BenchContext): Promise<Turn> {
  const cpuMs = server.cpuMs();
  const stolen = watchSteal();
  const { value, bytes } = await each.run(server, context, `${each.topic.name}${server.suffix ?? ""}`);
  const cpuSPerGb = (server.cpuMs() - cpuMs) / 1000 / (bytes / 1e9);
  return { case: each.name, contender: server.name, value, cpuSPerGb, stolen: stolen() };
}

function settingsFor(nodes: number): string[] {
  return [
    `offsets.topic.replication.factor=${nodes}`,
    "log.retention.check.interval.ms=1000",
    "log.segment.delete.delay.ms=1000",
  ];
}

/** Suffix of topics with `flush.messages=1`, which makes Apache Kafka sync each batch before responding. */
const FLUSHED = "-flushed";

/** Each topic of the cases, once for each suffix. */
function topicsOf(cases: readonly Case[], suffixes: readonly string[]): ITopicConfig[] {
  // Several cases can share a topic.
  const flushed = new Set(cases.filter(({ isFlushed }) => isFlushed).map(({ topic }) => topic.name));
  const topics = new Map(cases.map((each) => [each.topic.name, each]));
  return [...topics.values()].flatMap(({ topic, nodes }) =>
    suffixes
      .filter((suffix) => suffix === "" || flushed.has(topic.name))
      .map((suffix) => {
        const configs = { ...PRODUCED, ...(suffix === FLUSHED && { "flush.messages": 1 }) };
        const configEntries = Object.entries(configs).map(([name, value]) => ({ name, value: String(value) }));
        const shape = { numPartitions: topic.partitions, replicationFactor: topic.replicas ?? nodes, configEntries };
        return { topic: `${topic.name}${suffix}`, ...shape };
      }),
  );
}

/** Resolves when the cluster serves clients and has the topics. */
async function startWithTopics(
  cluster: BenchCluster,
  topics: ITopicConfig[],
  { directory, signal }: BenchClusterOptions,
): Promise<BenchCluster> {
  try {
    await cluster.start();
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  const broker = cluster.bootstrapServers[0]!;
  return untilServing(cluster, { broker, topics, directory, signal, timeoutMs: READY_MS_MAX });
}

const NULL_BROKER = "null broker";

async function startNullBroker(directory: string): Promise<Server> {
  mkdirSync(directory, { recursive: true });
  const broker = await NullBroker.start(directory);
  const { host, port } = broker.endpoint;
  return {
    name: NULL_BROKER,
    bootstrapServers: [`${host}:${port}`],
    cpuMs: () => cpuMsOf([broker.pid]),
    memoryBytes: () => memoryBytesOf([broker.pid]),
    stop: () => broker.stop(),
  };
}

if (values.help) console.log(HELP);
else await run();
