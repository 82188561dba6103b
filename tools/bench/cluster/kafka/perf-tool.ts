import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

export interface PerfToolLoad {
  readonly topic: string;
  readonly recordBytes: number;
  readonly records: number;
}

export interface PerfToolResult {
  readonly bytesPerS: number;
  /** Includes the warm-up records. */
  readonly sentRecords: number;
}

/** The fifth column of the share consumer's tool: records per second. */
const SHARED = /^(?:[^,]+, ){4}([\d.]+), (\d+), \d+$/;
/** The share consumer's tool applies its timeout to the whole run. */
const SHARE_RUN_MS_MAX = 600_000;
const SUMMARY = /steady state records sent, ([\d.]+) records\/sec /;

/**
 * Runs `kafka-producer-perf-test` unthrottled, with its defaults. An equal number of warm-up records is sent first,
 * because connection setup and JIT compilation would otherwise dominate the result.
 *
 * @throws Error if it prints no summary.
 */
export async function runPerfTool(
  libs: string,
  bootstrapServers: readonly string[],
  { topic, recordBytes, records }: PerfToolLoad,
  signal: AbortSignal,
): Promise<PerfToolResult> {
  const sentRecords = 2 * records;
  const counts = ["--num-records", sentRecords, "--warmup-records", records];
  const load = ["--topic", topic, "--record-size", recordBytes, "--throughput", -1, ...counts];
  const found = await runTool(libs, "ProducerPerformance", { bootstrapServers, load, summary: SUMMARY, signal });
  return { bytesPerS: Number(found[1]) * recordBytes, sentRecords };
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
