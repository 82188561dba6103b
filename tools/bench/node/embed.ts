/*
 * Measures the startup time and idle footprint of an embedded node:
 *
 * `npm run bench -- embed`
 *
 * Each start uses a new process and a new directory, like each file of a test suite.
 */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { readProcessUsage } from "../../../packages/chaos-cli/src/process-usage.ts";
import { inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { startChronikNode } from "../../servers/chronik.ts";
import { ENVIRONMENT_TEXT, formatInteger, formatRow } from "../shared/output.ts";
import { median } from "../shared/statistics.ts";
import type { EmbeddedStart } from "./embedded-start.ts";

const HELP = `npm run bench -- embed [options]

Measure the median time until a node is ready, and on Linux its memory while idle.

  --rounds <n>   Starts of each kind (default 20)`;

/** Time for a node's post-startup work to finish. */
const SETTLED_MS = 2000;

const { values } = parseFlags(HELP, { options: { rounds: { type: "string", default: "20" } } });
const rounds = positiveInteger("rounds", values.rounds);

async function startEmbedded(signal: AbortSignal): Promise<EmbeddedStart> {
  const args = [...process.execArgv, join(import.meta.dirname, "embedded-start.ts")];
  return JSON.parse((await promisify(execFile)(process.execPath, args, { signal })).stdout);
}

async function startProcess(directory: string): Promise<{ readyMs: number; memoryBytes: number }> {
  const properties = `listeners=PLAINTEXT://127.0.0.1:0\nlog.dirs=${join(directory, "data").replaceAll("\\", "/")}\n`;
  const startMs = performance.now();
  const node = await startChronikNode(directory, properties);
  const readyMs = performance.now() - startMs;
  await sleep(SETTLED_MS);
  const memoryBytes = readProcessUsage(node.pid!)?.residentBytes ?? Number.NaN;
  await node.kill();
  return { readyMs, memoryBytes };
}

await inTempDir({ name: "bench" }, async (directory, signal) => {
  const samples = new Map<string, number[]>();
  const record = (name: string, value: number) => samples.getOrInsert(name, []).push(value);
  for (let round = 0; round < rounds; round++) {
    const embedded = await startEmbedded(signal);
    record("startNode() until it is ready, ms", embedded.readyMs);
    record("startNode() until the first record is acknowledged, ms", embedded.recordMs);
    const separate = await startProcess(join(directory, `${round}`));
    record("chronik start, from the start of the process until it is ready, ms", separate.readyMs);
    record("memory of an idle process, MB", separate.memoryBytes / 1e6);
  }
  console.log(ENVIRONMENT_TEXT);
  for (const [name, figures] of samples) console.log(formatRow([name, formatInteger(median(figures))], 70, 8));
});
