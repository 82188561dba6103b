import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

export interface PerfToolLoad {
  readonly topic: string;
  readonly recordBytes: number;
  readonly records: number;
  /** Records per second, or −1 for unthrottled. */
  readonly throughput: number;
}

export interface PerfToolResult {
  readonly bytesPerS: number;
  readonly p99Ms: number;
  /** Includes the warm-up records. */
  readonly sentRecords: number;
}

/** The tenth column: throughput while fetching, excluding the time to join the group. */
const FETCHED = /^(?:[^,]+, ){8}([\d.]+), /;
/** The fifth column of the share consumer's tool: records per second. */
const SHARED = /^(?:[^,]+, ){4}([\d.]+), (\d+), \d+$/;
/** The share consumer's tool applies its timeout to the whole run. */
const SHARE_RUN_MS_MAX = 600_000;
const BYTES_PER_MB = 1024 * 1024;
const SUMMARY = /steady state records sent, ([\d.]+) records\/sec .* ([\d.]+) ms 99th/;

/**
 * Runs `kafka-producer-perf-test` with its defaults. An equal number of warm-up records is sent first, because
 * connection setup and JIT compilation would otherwise dominate the tail latency.
 *
 * @throws Error if it prints no summary.
 */
export async function runPerfTool(
  libs: string,
  bootstrapServers: readonly string[],
  { topic, recordBytes, records, throughput }: PerfToolLoad,
  signal: AbortSignal,
): Promise<PerfToolResult> {
  const sentRecords = 2 * records;
  const counts = ["--num-records", sentRecords, "--warmup-records", records];
  const load = ["--topic", topic, "--record-size", recordBytes, "--throughput", throughput, ...counts];
  const found = await runTool(libs, "ProducerPerformance", { bootstrapServers, load, summary: SUMMARY, signal });
  return { bytesPerS: Number(found[1]) * recordBytes, p99Ms: Number(found[2]), sentRecords };
}

/**
 * Runs `kafka-consumer-perf-test` from the start of a topic and returns bytes per second. @throws Error if it prints no
 * summary.
 */
export async function runConsumerTool(
  libs: string,
  bootstrapServers: readonly string[],
  { topic, records }: Pick<PerfToolLoad, "topic" | "records">,
  signal: AbortSignal,
): Promise<number> {
  const load = ["--topic", topic, "--num-records", records];
  const found = await runTool(libs, "ConsumerPerformance", { bootstrapServers, load, summary: FETCHED, signal });
  return Number(found[1]) * BYTES_PER_MB;
}

export interface ShareToolLoad extends Pick<PerfToolLoad, "topic" | "records"> {
  readonly group: string;
  readonly consumers: number;
}

/** Makes a share group start at the beginning of its topics, which only a group configuration can do. */
export async function startGroupAtEarliest(
  libs: string,
  bootstrapServers: readonly string[],
  group: string,
  signal: AbortSignal,
): Promise<void> {
  const load = ["--alter", "--group", group, "--add-config", "share.auto.offset.reset=earliest"];
  await runTool(libs, "ConfigCommand", { bootstrapServers, load, summary: /^Completed/, signal });
}

/**
 * Runs `kafka-share-consumer-perf-test` and returns records per second, including the time to join the group.
 *
 * @throws Error if it prints no summary or consumes too few records.
 */
export async function runShareConsumerTool(
  libs: string,
  bootstrapServers: readonly string[],
  { topic, records, group, consumers }: ShareToolLoad,
  signal: AbortSignal,
): Promise<number> {
  const limits = ["--num-records", records, "--timeout", SHARE_RUN_MS_MAX];
  const load = ["--topic", topic, "--group", group, "--threads", consumers, ...limits];
  const found = await runTool(libs, "ShareConsumerPerformance", { bootstrapServers, load, summary: SHARED, signal });
  if (Number(found[2]) < records) throw new Error(`group ${group} consumed ${found[2]} of ${records} records`);
  return Number(found[1]);
}

interface ToolRun {
  readonly bootstrapServers: readonly string[];
  readonly load: readonly (string | number)[];
  /** Matches the last line of output. */
  readonly summary: RegExp;
  readonly signal: AbortSignal;
}

async function runTool(
  libs: string,
  tool: string,
  { bootstrapServers, load, summary, signal }: ToolRun,
): Promise<RegExpExecArray> {
  const program = ["-cp", join(libs, "*"), `org.apache.kafka.tools.${tool}`];
  const args = [...program, "--bootstrap-server", bootstrapServers.join(), ...load.map(String)];
  return resultOf({ name: tool, program: "java", args, summary, signal });
}

interface ProgramRun extends Pick<ToolRun, "summary" | "signal"> {
  /** Used in error messages. */
  readonly name: string;
  readonly program: string;
  readonly args: readonly string[];
}

/** Runs a program to completion. @throws Error if its last line is not a summary. */
export async function resultOf({ name, program, args, summary, signal }: ProgramRun): Promise<RegExpExecArray> {
  const { stdout } = await promisify(execFile)(program, args, { signal, maxBuffer: 64 * 1024 * 1024 });
  const found = summary.exec(stdout.trim().split("\n").at(-1) ?? "");
  if (found === null) throw new Error(`${name} printed no result:\n${stdout.slice(-1000)}`);
  return found;
}
