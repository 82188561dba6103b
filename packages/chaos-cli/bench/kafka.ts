/*
 * Chronik beside Apache Kafka on this machine, both at their defaults:
 *
 *   npm run bench -- kafka --kafka-libs <folder of jars>
 *
 * All servers of a kind are up together, and have the load in turn: whatever else the machine does hits all of them. Chronik syncs to the disk before it
 * answers, and Apache Kafka does not.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { cpus, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { ITopicConfig } from "kafkajs";
import { megabytes } from "../src/process-usage.ts";
import {
  type BenchCluster,
  type BenchClusterOptions,
  prepareChronik,
  prepareKafka,
  type Target,
} from "./bench-cluster.ts";
import { cpuMsOf, memoryBytesOf, watchSteal } from "./figures.ts";
import { inFolder } from "./in-folder.ts";
import { CASES, type Case, type Surroundings, type Tools } from "./kafka/cases.ts";
import { bareDisk, NullBroker } from "./kafka/ceilings.ts";
import { plot } from "./kafka/plot.ts";
import { formatTable, summarize, type Turn } from "./kafka/summary.ts";
import { untilServing } from "./until-serving.ts";

const HELP = `npm run bench -- kafka [options]

How fast Chronik is, and Apache Kafka beside it; and a null broker, which does the least that a Node.js program must do.

  --kafka-libs <folder>  the jars of Apache Kafka, which docs/clients.md tells how to get; they need Java 17.
                         Without them there is only Chronik, and no case that needs Kafka's tools
  --rdkafka <program>    librdkafka's rdkafka_performance, which "make examples" builds in its source
  --only <text>          cases whose name contains the text
  --seconds <n>          how long each load lasts (default 5)
  --rounds <n>           rounds that count, after one that does not (default 3)
  --folder <path>        where data goes (default: a temporary folder)
  --keep                 keep data and logs; they stay anyway after an error
  --json                 one JSON document instead of the table
  --plot <file.svg>      draw the medians, too`;

const READY_MS_MAX = 120_000;
const MANY_PARTITIONS = 1000;
/** Records are soon deleted, or the disk would be full. */
const PRODUCED = { "segment.bytes": 64 * 1024 * 1024, "retention.bytes": 64 * 1024 * 1024 } as const;

const { values } = parseArgs({
  options: {
    "kafka-libs": { type: "string" },
    rdkafka: { type: "string" },
    only: { type: "string", default: "" },
    seconds: { type: "string", default: "5" },
    rounds: { type: "string", default: "3" },
    folder: { type: "string", default: tmpdir() },
    keep: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    plot: { type: "string" },
    help: { type: "boolean", default: false },
  },
});

interface Server extends Target {
  /** What the names of its topics end with, beyond those of the cases. */
  readonly suffix?: string;
  stop(): Promise<unknown>;
}

/** A cluster that was started for the cases. */
interface Started {
  readonly name: string;
  readonly nodes: number;
  /** Of its largest topic. */
  readonly partitions: number;
  /** From the start of the first process until the topics were there. */
  readonly readyMs: number;
  /** Of all nodes together, at most. */
  readonly memoryBytes: number;
}

async function run(): Promise<void> {
  const tools: Tools = { libs: values["kafka-libs"], rdkafka: values.rdkafka };
  if (tools.libs === undefined) console.error("without --kafka-libs there is no Apache Kafka to compare with");
  const isRoot = process.getuid?.() === 0;
  const chosen = CASES.filter(({ name, needs, needsRoot }) => {
    const isWanted = name.includes(values.only) && (needs === undefined || tools[needs] !== undefined);
    if (isWanted && needsRoot && !isRoot) console.error(`only root can measure: ${name}`);
    return isWanted && (isRoot || !needsRoot);
  });
  if (chosen.length === 0) throw new Error(`no case is left; there are: ${CASES.map(({ name }) => name).join("; ")}`);
  await inFolder({ parent: values.folder, keep: values.keep }, async (folder, signal) => {
    const surroundings = { ...tools, seconds: Number(values.seconds), signal };
    const diskBytesPerS = await bareDisk(folder, surroundings.seconds);
    const turns: Turn[] = [];
    const clusters: Started[] = [];
    for (const [index, cases] of byCluster(chosen).entries()) {
      const measured = await measure(cases, join(folder, `${index + 1}`), surroundings);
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
        `${name}, ${nodes === 1 ? "1 node" : `${nodes} nodes`}, ${partitions} partitions: has its topics ${seconds} s after its start, and took ${megabytes(memoryBytes)}`,
      );
    }
  });
}

/** The cases that can share their clusters. One with many partitions takes processor time while it is idle, so it is up for its own case only. */
function byCluster(cases: readonly Case[]): Case[][] {
  const keyOf = ({ nodes, topic }: Case) => `${nodes} ${topic.partitions >= MANY_PARTITIONS}`;
  return Array.from(new Set(cases.map(keyOf)), (key) => cases.filter((each) => keyOf(each) === key));
}

/** The order turns round each time. */
async function measure(
  cases: readonly Case[],
  place: string,
  surroundings: Surroundings,
): Promise<{ turns: Turn[]; clusters: Started[] }> {
  const servers: Server[] = [];
  const started: (Omit<Started, "memoryBytes"> & { readonly cluster: BenchCluster })[] = [];
  const turns: Turn[] = [];
  try {
    const { libs, signal } = surroundings;
    const { nodes } = cases[0]!;
    const partitions = Math.max(...cases.map(({ topic }) => topic.partitions));
    const options = { folder: place, nodeCount: nodes, settings: settingsFor(nodes), signal };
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
    if (cases.some(({ hasCeiling }) => hasCeiling)) servers.push(await startNullBroker(place));
    for (let round = 0; round <= Number(values.rounds); round++) {
      for (const each of cases) {
        const able = servers.filter(({ name, suffix }) => {
          return (each.hasCeiling || name !== NULL_BROKER) && (each.isFlushed || suffix === undefined);
        });
        for (const server of round % 2 === 0 ? able : able.toReversed()) {
          surroundings.signal.throwIfAborted();
          const turn = await takeTurn(each, server, surroundings);
          if (round > 0) turns.push(turn);
        }
      }
    }
    // The first one of a case is what the others are compared with.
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

async function takeTurn(each: Case, server: Server, surroundings: Surroundings): Promise<Turn> {
  const cpuMs = server.cpuMs();
  const stolen = watchSteal();
  const { value, bytes } = await each.run(server, surroundings, `${each.topic.name}${server.suffix ?? ""}`);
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

/** Syncs each batch before it answers: what Apache Kafka does with `flush.messages=1`. */
const FLUSHED = "-flushed";

/** Each topic of the cases, once for each suffix. */
function topicsOf(cases: readonly Case[], suffixes: readonly string[]): ITopicConfig[] {
  // Several cases can have the same one.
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

/** Resolves when it serves clients, and has the topics. */
async function startWithTopics(
  cluster: BenchCluster,
  topics: ITopicConfig[],
  { folder, signal }: BenchClusterOptions,
): Promise<BenchCluster> {
  try {
    await cluster.start();
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  const broker = cluster.bootstrapServers[0]!;
  return untilServing(cluster, { broker, topics, folder, signal, timeoutMs: READY_MS_MAX });
}

const NULL_BROKER = "null broker";

async function startNullBroker(folder: string): Promise<Server> {
  mkdirSync(folder, { recursive: true });
  const broker = await NullBroker.start(folder);
  const { host, port } = broker.door;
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
