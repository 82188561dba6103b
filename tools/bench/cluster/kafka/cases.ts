/* The loads of the comparison with Apache Kafka, each with its lines in the table. */
import { setTimeout as sleep } from "node:timers/promises";
import { sumOf } from "../figures.ts";
import { CODECS, type Codec, JSON_TOPIC, produceCompressed } from "./compressed.ts";
import { CHRONIK, type Contender, endpointOf, KAFKA, listenerOf, THREADED, type Variant } from "./contenders.ts";
import { runFanOut } from "./fan-out.ts";
import { findLeaders, groupByLeader, type Topic } from "./leaders.ts";
import type { Figure, Line } from "./lines.ts";
import { requireAppended } from "./offsets.ts";
import { type Latency, runOpenLoop } from "./open-loop.ts";
import { PACED_RECORD_BYTES, sendPaced } from "./paced.ts";
import { runPerfTool } from "./perf-tool.ts";
import { CONNECTIONS, prebuiltRequest, RECORD_BYTES, requireAccepted, sendInRotation } from "./prebuilt.ts";
import { prebuiltFetches, sendFetches, writeRecordsToFetch } from "./prebuilt-fetches.ts";
import { DISK, FLOOR } from "./references.ts";

/** Paths of third-party tools. */
interface Tools {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string | undefined;
  /** A Python interpreter with the confluent-kafka package. */
  readonly python: string | undefined;
}

export interface BenchContext extends Tools {
  readonly seconds: number;
  readonly signal: AbortSignal;
}

export const SUITES = ["cores", "general", "paths"] as const;

export interface Case {
  readonly name: string;
  readonly suite: (typeof SUITES)[number];
  readonly nodes: 1 | 3;
  /** The unit of a result's value. */
  readonly unit: "MB/s" | "ms p99" | "CPU s/GB" | "% of a core" | "operations/s";
  readonly lines: readonly Line[];
  /** Created in advance, with a replica on each node. */
  readonly topic?: Topic;
  /** The simplest durable program for this load. It is measured in turn with the servers. */
  readonly reference?: typeof DISK | typeof FLOOR;
  readonly variant?: Variant;
  /** Runs the case on clusters that no other case uses, and only on builds of Chronik. */
  readonly ownCluster?: { readonly settings?: readonly string[]; readonly isSecure?: boolean };
  /** Whether the servers need a TLS listener. */
  readonly hasTls?: boolean;
  /** The tool that this case requires. */
  readonly needs?: keyof Tools;
  /** Duration of the only measured turn, for a case that takes too long for several rounds. */
  readonly singleTurnS?: number;
  /** Whether the case runs librdkafka at a fixed rate. */
  readonly isOpenLoop?: boolean;
  /** Writes the records that the case reads. Called once for each server. */
  readonly prepare?: (server: Contender, context: BenchContext) => Promise<void>;
  run(server: Contender, context: BenchContext): Promise<Result>;
}

export interface Result {
  readonly value: number;
  readonly bytes: number;
  readonly records?: number;
  readonly operations?: number;
  /** The server's totals at the start of the measured part, if the turn has an unmeasured part before it. */
  readonly since?: { readonly cpuMs: number; readonly eventLoopMs: number };
  readonly latency?: Latency;
  /** Duration of a load that sends a fixed amount, however long that takes. */
  readonly loadS?: number;
}

const IDLE_PARTITIONS: Variant = {
  name: "with 5,000 idle partitions",
  topics: [1, 2, 3, 4, 5].map((index) => ({ topic: `idle-${index}`, numPartitions: 1000, replicationFactor: 1 })),
};
/** An upper bound for a journal on its own device. */
const TMPFS_JOURNAL: Variant = { name: "journal on tmpfs", hasTmpfsJournal: true };

const COLLECTOR: Line = ["collector, % of CPU", ["≤", 5]];
const UNAFFECTED_BY_IDLE: Line = ["MB/s", ["≥", 0.9, CHRONIK, IDLE_PARTITIONS.name]];
const withinFloor = (figure: Figure, bound: number): Line => [figure, ["≤", bound, FLOOR]];

/** The event loop's share of the CPU time, and the rate that it would allow on a larger host. */
function scaling(percentMax: number, subject: string = THREADED): Line[] {
  return [["event loop, % of CPU", ["≤", percentMax, undefined, subject]], ["calculated ceiling on 8 cores, MB/s"]];
}

function producingAgainstKafka(cpuRatioMax: number): Line[] {
  return [
    ["MB/s", ["≥", 1, KAFKA], ["≥", 0.95, DISK]],
    ["CPU s/GB", ["≤", cpuRatioMax, KAFKA]],
  ];
}

function fanOut(name: string, { hasTls, cpuRatioMax }: { hasTls: boolean; cpuRatioMax: number }): Case {
  const topic = { name: "fan-out", partitions: 1 };
  return {
    name,
    suite: "general",
    hasTls,
    topic,
    nodes: 1,
    unit: "CPU s/GB",
    lines: [["CPU s per GB delivered", ["≤", cpuRatioMax, KAFKA]], ["median, ms"], ["p99, ms"], COLLECTOR],
    run: async (server, { seconds, signal }) => {
      const { cpuMs } = server;
      const endpoint = listenerOf(server, hasTls);
      const { bytes, latency, ...used } = await runFanOut({ endpoint, topic: topic.name, seconds, cpuMs, signal });
      return { value: used.cpuMs / 1000 / (bytes / 1e9), bytes, latency };
    },
  };
}

interface PrebuiltShape {
  readonly partitions: number;
  readonly batchBytes: number;
  readonly nodes?: 1 | 3;
  readonly hasTls?: boolean;
}

/** Each request has one batch for each partition that its node leads. */
function prebuilt(name: string, shape: PrebuiltShape, lines: readonly Line[]): Case & { readonly topic: Topic } {
  const { batchBytes, nodes = 1, hasTls = false } = shape;
  const topic = { name: `prebuilt-${shape.partitions}-${batchBytes}`, partitions: shape.partitions };
  return {
    name,
    suite: "cores",
    topic,
    nodes,
    hasTls,
    unit: "MB/s",
    lines: [...lines, COLLECTOR],
    reference: DISK,
    run: async (server, { seconds }) => {
      const leaders = await groupByLeader(server, topic);
      return requireAppended(endpointOf(server), topic.name, async () => {
        const sending = Array.from(leaders, async ([nodeId, partitions]) => {
          const request = prebuiltRequest(topic.name, { partitions, batchBytes });
          const sent = await sendInRotation(listenerOf(server, hasTls, nodeId), [request], seconds, CONNECTIONS);
          return { ...sent, records: (sent.bytes / request.length) * partitions.length * (batchBytes / RECORD_BYTES) };
        });
        const byNode = await Promise.all(sending);
        const total = (key: keyof (typeof byNode)[number]) => sumOf(byNode, (sent) => sent[key]);
        return { value: total("bytesPerS") / 1e6, bytes: total("bytes"), records: total("records") };
      });
    },
  };
}

/** Reads the topic of another case from the page cache, with prebuilt fetches that cost the client almost nothing. */
function fetching({ name, topic, hasTls = false }: ReturnType<typeof prebuilt>, lines: readonly Line[]): Case {
  return {
    name: `${name} fetched, just written`,
    suite: "cores",
    topic,
    nodes: 1,
    hasTls,
    unit: "MB/s",
    lines: [...lines, ["CPU s/GB"], ...scaling(25), COLLECTOR],
    prepare: (server) => writeRecordsToFetch(endpointOf(server), topic.name, topic.partitions),
    run: async (server, { seconds }) => {
      const fetches = await prebuiltFetches(endpointOf(server), topic.name);
      const { bytes, bytesPerS } = await sendFetches(listenerOf(server, hasTls), fetches, seconds);
      return { value: bytesPerS / 1e6, bytes };
    },
  };
}

function json(codec: Codec): Case {
  return {
    name: `1 node, requests of 4 x 500 JSON events in ${codec}`,
    suite: "cores",
    topic: JSON_TOPIC,
    nodes: 1,
    unit: "MB/s",
    lines: [...producingAgainstKafka(0.9), ["CPU µs per record"], ...scaling(15), COLLECTOR],
    reference: DISK,
    run: (server, { seconds }) => produceCompressed(endpointOf(server), JSON_TOPIC.name, codec, seconds),
  };
}

const PACED_TOPIC = { name: "paced", partitions: 12 } as const;

function paced(name: string, requestsPerS: number | null, lines: readonly Line[]): Case {
  return {
    name,
    suite: "cores",
    topic: PACED_TOPIC,
    nodes: 3,
    unit: "ms p99",
    lines: [...lines, COLLECTOR],
    reference: FLOOR,
    run: async (server, { seconds, signal }) => {
      const leaders = (await findLeaders(server, PACED_TOPIC)).map((nodeId) => endpointOf(server, nodeId));
      const { requests, latency } = await sendPaced({
        topic: PACED_TOPIC.name,
        leaders,
        requestsPerS,
        seconds,
        signal,
      });
      return { value: latency.p99, bytes: requests * PACED_RECORD_BYTES, latency };
    },
  };
}

/** @param recordsPerS The expected rate, which determines the number of records. */
function producerPerformance(recordsPerS: number): Case {
  const topic = { name: "producer-performance", partitions: 12 };
  return {
    name: "3 nodes, ProducerPerformance, 1,000 B",
    suite: "general",
    topic,
    nodes: 3,
    unit: "MB/s",
    lines: [["MB/s"], ["CPU s/GB"], COLLECTOR],
    needs: "libs",
    run: async ({ bootstrapServers }, { libs, seconds, signal }) => {
      const load = { topic: topic.name, recordBytes: RECORD_BYTES, records: recordsPerS * seconds };
      const { bytesPerS, sentRecords } = await runPerfTool(libs!, bootstrapServers, load, signal);
      const bytes = sentRecords * RECORD_BYTES;
      return { value: bytesPerS / 1e6, bytes, loadS: bytes / bytesPerS };
    },
  };
}

/** Produces records of 1 KiB at a fixed rate with librdkafka, and measures their latency. */
function openLoop(name: string, recordsPerS: number): Case {
  const topic = { name: "open-loop", partitions: 12 };
  const recordBytes = 1024;
  return {
    name,
    suite: "general",
    topic,
    nodes: 3,
    unit: "ms p99",
    lines: [["p99, ms", ["≤", 0.5, KAFKA]], COLLECTOR],
    needs: "python",
    isOpenLoop: true,
    singleTurnS: 30,
    run: async ({ bootstrapServers }, { python, seconds, signal }) => {
      const load = { topic: topic.name, partitions: topic.partitions, recordBytes, recordsPerS, seconds };
      const latency = await runOpenLoop(python!, bootstrapServers, load, signal);
      return { value: latency.p99, bytes: recordsPerS * seconds * recordBytes, latency };
    },
  };
}

const IDLE: Case = {
  name: "3 nodes, idle",
  suite: "general",
  topic: PACED_TOPIC,
  nodes: 3,
  unit: "% of a core",
  lines: [["% of a core", ["≤", 2]]],
  run: (server, context) => measureIdle(server, 1, context),
};

const QUIET_TOPIC: Topic = { name: "quiet", partitions: 10_000 };
const QUIET_MS = 60_000;

const IDLE_AFTER_WRITES: Case = {
  name: "each of 3 nodes, idle, 10,000 partitions, a minute after the last write",
  suite: "cores",
  topic: QUIET_TOPIC,
  nodes: 3,
  // The default, because the frequent checks of the other cases would count as idle CPU time.
  ownCluster: { settings: ["log.retention.check.interval.ms=300000"] },
  singleTurnS: 15,
  unit: "% of a core",
  lines: [["% of a core", ["≤", 3]]],
  run: async (server, context) => {
    const leaders = await groupByLeader(server, QUIET_TOPIC);
    await requireAppended(endpointOf(server), QUIET_TOPIC.name, async () => {
      for (const [nodeId, partitions] of leaders) {
        const request = prebuiltRequest(QUIET_TOPIC.name, { partitions, batchBytes: RECORD_BYTES });
        await requireAccepted(endpointOf(server, nodeId), request);
      }
      return { records: QUIET_TOPIC.partitions };
    });
    await sleep(QUIET_MS, undefined, { signal: context.signal });
    return measureIdle(server, server.bootstrapServers.length, context);
  },
};

/** Returns the CPU time of all nodes as a percentage of this many cores. */
async function measureIdle({ cpuMs }: Contender, cores: number, { seconds, signal }: BenchContext): Promise<Result> {
  const beforeMs = cpuMs();
  await sleep(seconds * 1000, undefined, { signal });
  return { value: (100 * (cpuMs() - beforeMs)) / (cores * seconds * 1000), bytes: Number.NaN };
}

const MEDIUM = { partitions: 12, batchBytes: 64_000 };
const MEDIUM_BATCHES = prebuilt("1 node, requests of 12 x 64 KB", MEDIUM, [
  ...producingAgainstKafka(0.5),
  ...scaling(25),
  UNAFFECTED_BY_IDLE,
]);
const SMALL_BATCHES = prebuilt("1 node, requests of 12 x 16 KB", { partitions: 12, batchBytes: 16_000 }, [
  ...producingAgainstKafka(0.5),
  ...scaling(25),
  ["MB/s", ["≥", 1.5, CHRONIK, TMPFS_JOURNAL.name]],
]);
const TLS_BATCHES = prebuilt("1 node, TLS, requests of 12 x 64 KB", { ...MEDIUM, hasTls: true }, [
  ["MB/s"],
  ["CPU s/GB"],
  ...scaling(25),
]);

/** With the threads that a host with four cores has by default, which include the peer threads. */
const WITH_PEER_THREADS: Case = {
  ...prebuilt("3 nodes, four threads, TLS between them, requests of 4 x 64 KB", { ...MEDIUM, nodes: 3 }, [
    ["MB/s"],
    ["CPU s/GB"],
    ...scaling(30, CHRONIK),
  ]),
  ownCluster: { settings: ["num.network.threads=4", "chronik.cluster.secret=the-secret-of-a-benchmark"] },
};

export const CASES: readonly Case[] = [
  // A JVM compiles a method after a number of calls, so the cases with the most requests warm it up for the others.
  fanOut("1 node, fan-out to 5 consumers, plaintext", { hasTls: false, cpuRatioMax: 1 }),
  fanOut("1 node, fan-out to 5 consumers, TLS", { hasTls: true, cpuRatioMax: 0.7 }),
  prebuilt("1 node, requests of one 1 MB batch", { partitions: 1, batchBytes: 1_000_000 }, [
    ...producingAgainstKafka(0.5),
    ...scaling(15),
  ]),
  { ...MEDIUM_BATCHES, variant: IDLE_PARTITIONS },
  { ...fetching(MEDIUM_BATCHES, [["MB/s", ["≥", 0.8, KAFKA]], UNAFFECTED_BY_IDLE]), variant: IDLE_PARTITIONS },
  TLS_BATCHES,
  fetching(TLS_BATCHES, [["MB/s"]]),
  { ...SMALL_BATCHES, variant: TMPFS_JOURNAL },
  ...CODECS.map(json),
  // A cold JVM cannot sustain the fixed rates, so the case that waits for each response goes first.
  paced("3 nodes, one request at a time", null, [
    withinFloor("median, ms", 1.3),
    withinFloor("CPU ms per request", 1.7),
  ]),
  paced("3 nodes, 2,000 requests/s", 2000, [withinFloor("median, ms", 2), withinFloor("p99, ms", 2)]),
  {
    ...paced("3 nodes, 500 requests/s", 500, [
      withinFloor("median, ms", 1.5),
      withinFloor("p99, ms", 1.5),
      withinFloor("CPU ms per request", 1.5),
    ]),
    suite: "general",
  },
  prebuilt("3 nodes, requests of 4 x 64 KB", { ...MEDIUM, nodes: 3 }, [["MB/s"], ["CPU s/GB"], ...scaling(30)]),
  WITH_PEER_THREADS,
  producerPerformance(50_000),
  openLoop("3 nodes, open loop, 10,000 records/s", 10_000),
  IDLE,
  IDLE_AFTER_WRITES,
];
