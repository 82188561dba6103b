import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { fetchClusterMetadata, fetchTopicMetadata } from "../../src/metadata.ts";
import type { Target } from "../bench-cluster.ts";
import type { Door } from "../exchange.ts";
import { runLibrdkafka } from "./librdkafka.ts";
import { runConsumerTool, runPerfTool } from "./perf-tool.ts";
import { CONNECTIONS, prebuiltRequest, RECORD_BYTES, sendPrebuilt } from "./prebuilt.ts";
import { prebuiltFetches, sendFetches } from "./prebuilt-fetches.ts";

/** Programs of others, where they are. */
export interface Tools {
  /** Of Apache Kafka's jars. */
  readonly libs: string | undefined;
  /** librdkafka's `rdkafka_performance`. */
  readonly rdkafka: string | undefined;
}

export interface Surroundings extends Tools {
  readonly seconds: number;
  readonly signal: AbortSignal;
}

export type Unit = "MB/s" | "ms p99";

export interface Case {
  readonly name: string;
  readonly nodes: 1 | 2 | 3;
  readonly unit: Unit;
  /** Made beforehand, with as many replicas as there are nodes if it does not say how many. */
  readonly topic: { readonly name: string; readonly partitions: number; readonly replicas?: number };
  /** Whether it is also measured how Apache Kafka does that where it syncs each batch before it answers, as Chronik does. */
  readonly isFlushed?: boolean;
  /** Whether it takes root, who alone may empty the system's page cache. */
  readonly needsRoot?: boolean;
  /** Whether the null broker can do it as well. */
  readonly hasCeiling: boolean;
  /** What it cannot do without. */
  readonly needs?: keyof Tools;
  /** @param topic That of the case, or one like it. */
  run(target: Target, surroundings: Surroundings, topic: string): Promise<Result>;
}

interface Result {
  readonly value: number;
  readonly bytes: number;
}

/** Of each request. */
interface RequestShape {
  readonly partitions: number;
  readonly batchBytes: number;
}

const KIB = 1024;

function prebuilt(name: string, shape: RequestShape): Case {
  const topic = { name: `prebuilt-${shape.partitions}-${shape.batchBytes}`, partitions: shape.partitions };
  return {
    ...{ name, topic, nodes: 1, unit: "MB/s", hasCeiling: true, isFlushed: true },
    run: async ({ bootstrapServers }, { seconds }, topicName) => {
      const partitions = Array.from({ length: shape.partitions }, (_, index) => index);
      const request = prebuiltRequest(topicName, { ...shape, partitions });
      const bytesPerS = await sendPrebuilt(doorOf(bootstrapServers[0]!), request, seconds);
      return { value: bytesPerS / 1e6, bytes: bytesPerS * seconds };
    },
  };
}

/** The same load as {@link prebuilt}, shared by two nodes: what a machine gains by a second one. */
function shared(name: string, shape: RequestShape): Case {
  const topic = { name: `shared-${shape.partitions}-${shape.batchBytes}`, partitions: shape.partitions, replicas: 1 };
  return {
    ...{ name, topic, nodes: 2, unit: "MB/s", hasCeiling: false },
    run: async ({ bootstrapServers }, { seconds }, topicName) => {
      const doors = bootstrapServers.map(doorOf);
      const led = await partitionsByLeader(doors, topicName);
      const sent = doors.map((door, node) => {
        const request = prebuiltRequest(topicName, { ...shape, partitions: led[node]! });
        return sendPrebuilt(door, request, seconds, CONNECTIONS / doors.length);
      });
      const bytesPerS = (await Promise.all(sent)).reduce((sum, each) => sum + each, 0);
      return { value: bytesPerS / 1e6, bytes: bytesPerS * seconds };
    },
  };
}

/** Of each node, in the order of their ids. */
async function partitionsByLeader(doors: readonly Door[], topic: string): Promise<number[][]> {
  const timeoutMs = 10_000;
  const { brokerIds } = await fetchClusterMetadata(doors[0]!, { timeoutMs });
  const { partitions } = await fetchTopicMetadata(doors[0]!, { topic, timeoutMs });
  return brokerIds.map((id) => partitions.filter(({ leader }) => leader === id).map(({ partition }) => partition));
}

interface ToolCase extends Pick<Case, "name" | "nodes" | "unit"> {
  readonly partitions: number;
  readonly recordBytes: number;
  /** Of the rate that is asked for, or else that can be expected. */
  readonly recordsPerS: number;
}

/** With `kafka-producer-perf-test`: as fast as it can where MB/s are wanted, else at the given rate. */
function withTool({ partitions, recordBytes, recordsPerS, ...rest }: ToolCase): Case {
  const isLimited = rest.unit === "ms p99";
  const topic = { name: `tool-${rest.nodes}-${partitions}`, partitions };
  return {
    ...{ ...rest, topic, hasCeiling: false, needs: "libs" },
    run: async ({ bootstrapServers }, { libs, seconds, signal }, topicName) => {
      const records = Math.ceil(recordsPerS * seconds);
      const load = { topic: topicName, recordBytes, records, throughput: isLimited ? recordsPerS : -1 };
      const { bytesPerS, p99Ms, sentRecords } = await runPerfTool(libs!, bootstrapServers, load, signal);
      return { value: isLimited ? p99Ms : bytesPerS / 1e6, bytes: sentRecords * recordBytes };
    },
  };
}

/** With `rdkafka_performance`, as fast as it can. */
function withLibrdkafka({ partitions, recordBytes, recordsPerS, ...rest }: ToolCase): Case {
  const topic = { name: `tool-${rest.nodes}-${partitions}`, partitions };
  return {
    ...{ ...rest, topic, hasCeiling: false, needs: "rdkafka" },
    run: async ({ bootstrapServers }, { rdkafka, seconds, signal }, topicName) => {
      const records = Math.ceil(recordsPerS * seconds);
      const load = { topic: topicName, recordBytes, records };
      const bytesPerS = await runLibrdkafka(rdkafka!, bootstrapServers, load, signal);
      return { value: bytesPerS / 1e6, bytes: records * recordBytes };
    },
  };
}

/** Reads what the case before it has left, from the page cache or from the disk. */
function reading(name: string, { topic }: Case, { isCold }: { readonly isCold: boolean }): Case {
  return {
    ...{ name, topic, nodes: 1, unit: "MB/s", hasCeiling: false, needs: "libs", needsRoot: isCold },
    run: async ({ bootstrapServers }, { libs, signal }, topicName) => {
      if (isCold) emptyPageCache();
      const load = { topic: topicName, records: RECORDS_READ };
      const bytesPerS = await runConsumerTool(libs!, bootstrapServers, load, signal);
      return { value: bytesPerS / 1e6, bytes: RECORDS_READ * RECORD_BYTES };
    },
  };
}

/** The same with fetches that cost their sender next to nothing. What has to come from the disk is read once. */
function fetching(name: string, { topic }: Case, { isCold }: { readonly isCold: boolean }): Case {
  return {
    ...{ name, topic, nodes: 1, unit: "MB/s", hasCeiling: false, needsRoot: isCold },
    run: async ({ bootstrapServers }, { seconds }, topicName) => {
      const door = doorOf(bootstrapServers[0]!);
      const fetches = await prebuiltFetches(door, topicName);
      if (isCold) emptyPageCache();
      const { bytes, bytesPerS } = await sendFetches(door, fetches, isCold ? 0 : seconds);
      return { value: bytesPerS / 1e6, bytes };
    },
  };
}

function emptyPageCache(): void {
  execFileSync("sync");
  writeFileSync("/proc/sys/vm/drop_caches", "3");
}

/** Less than retention leaves of the topic. */
const RECORDS_READ = 400_000;
const KILOBYTE = { recordBytes: KIB, recordsPerS: 100_000 } as const;
const SMALL = { recordBytes: 100, recordsPerS: 500_000 } as const;

const WRITTEN = prebuilt("1 node, requests of 12 x 64 KB", { partitions: 12, batchBytes: 64_000 });

export const CASES: readonly Case[] = [
  prebuilt("1 node, requests of one 1 MB batch", { partitions: 1, batchBytes: 1_000_000 }),
  WRITTEN,
  fetching("1 node, requests of 12 x 64 KB fetched, just written", WRITTEN, { isCold: false }),
  reading("1 node, Kafka's consumer tool, just written", WRITTEN, { isCold: false }),
  fetching("1 node, requests of 12 x 64 KB fetched, from the disk", WRITTEN, { isCold: true }),
  reading("1 node, Kafka's consumer tool, from the disk", WRITTEN, { isCold: true }),
  prebuilt("1 node, requests of 12 x 16 KB", { partitions: 12, batchBytes: 16_000 }),
  shared("2 nodes, requests of 12 x 64 KB", { partitions: 12, batchBytes: 64_000 }),
  shared("2 nodes, requests of 12 x 16 KB", { partitions: 12, batchBytes: 16_000 }),
  withTool({ name: "1 node, Kafka's tool, 1 KiB", nodes: 1, unit: "MB/s", partitions: 12, ...KILOBYTE }),
  withTool({ name: "1 node, Kafka's tool, 100 B", nodes: 1, unit: "MB/s", partitions: 12, ...SMALL }),
  withLibrdkafka({ name: "1 node, librdkafka, 1 KiB", nodes: 1, unit: "MB/s", partitions: 12, ...KILOBYTE }),
  withLibrdkafka({ name: "1 node, librdkafka, 100 B", nodes: 1, unit: "MB/s", partitions: 12, ...SMALL }),
  withTool({ name: "3 nodes, Kafka's tool, 1 KiB", nodes: 3, unit: "MB/s", partitions: 12, ...KILOBYTE }),
  withTool({ name: "3 nodes, Kafka's tool, 100 B", nodes: 3, unit: "MB/s", partitions: 12, ...SMALL }),
  withLibrdkafka({ name: "3 nodes, librdkafka, 1 KiB", nodes: 3, unit: "MB/s", partitions: 12, ...KILOBYTE }),
  withLibrdkafka({ name: "3 nodes, librdkafka, 100 B", nodes: 3, unit: "MB/s", partitions: 12, ...SMALL }),
  withTool({ name: "3 nodes, 1,000 partitions, 1 KiB", nodes: 3, unit: "MB/s", partitions: 1000, ...KILOBYTE }),
  withTool({
    name: "3 nodes, 2,000 records/s",
    nodes: 3,
    unit: "ms p99",
    partitions: 12,
    ...KILOBYTE,
    recordsPerS: 2000,
  }),
  withTool({
    name: "3 nodes, 20,000 records/s",
    ...{ nodes: 3, unit: "ms p99", partitions: 12, recordBytes: 100, recordsPerS: 20_000 },
  }),
];

function doorOf(address: string): Door {
  const [host, port] = address.split(":");
  return { host: host!, port: Number(port), ca: undefined };
}
