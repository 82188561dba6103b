import { fileURLToPath } from "node:url";
import { resultOf } from "./perf-tool.ts";

const SCRIPT = fileURLToPath(new URL("open-loop.py", import.meta.url));

export interface OpenLoopLoad {
  readonly topic: string;
  readonly partitions: number;
  readonly recordBytes: number;
  readonly recordsPerS: number;
  readonly seconds: number;
}

/** Milliseconds from a record's send time, planned or actual, until its acknowledgment. */
export interface Latency {
  readonly p50: number;
  readonly p99: number;
  /** The p99 of the records that were due in each second. */
  readonly p99BySecond: readonly number[];
}

/** Produces at a fixed rate, however slowly the broker responds. @throws Error if a delivery fails. */
export async function runOpenLoop(
  python: string,
  bootstrapServers: readonly string[],
  { topic, partitions, recordBytes, recordsPerS, seconds }: OpenLoopLoad,
  signal: AbortSignal,
): Promise<Latency> {
  const args = [SCRIPT, bootstrapServers.join(), topic, partitions, recordBytes, recordsPerS, seconds].map(String);
  const [line] = await resultOf({ name: "the open-loop producer", program: python, args, summary: /^\{.*\}$/, signal });
  return JSON.parse(line) as Latency;
}
