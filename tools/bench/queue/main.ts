/*
 * Compares `@chronik/queue` on one node with BullMQ on Redis, both syncing every write:
 *
 * `npm run bench -- queue`
 *
 * Both servers run throughout, and take turns.
 */

import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.mjs";
import { OUTPUT_FLAGS } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatInteger, formatRow } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import { prepareBullMq, redisVersion } from "./bullmq.ts";
import { prepareChronik } from "./chronik.ts";
import {
  addDelayedJobs,
  type Load,
  measureJobsPerSecond,
  measureLatencyMs,
  measureRestart,
  withClient,
} from "./loads.ts";
import type { System } from "./system.ts";

const HELP = `npm run bench -- queue [options]

Compare @chronik/queue on one node with BullMQ on Redis with appendfsync always: jobs per second, latency, and the cost
of many delayed jobs. Each server is a process; the producer and the worker share another. BullMQ is installed on demand.

  --redis-server <path>  The Redis program (default: redis-server on the PATH)
  --jobs <n>             Jobs per turn (default 50000)
  --concurrency <n>      Slots of the worker, and concurrent calls of add() (default 100)
  --latency-jobs <n>     Jobs per turn that are added one at a time (default 500)
  --delayed <n>          Jobs that are delayed by a day (default 1000000)
  --job-bytes <n>        Padding in a job's data (default 100)
  --rounds <n>           Measured turns per system, after one to warm up (default 3)
  --directory <dir>      Parent of the data directories, which decides the disk (default: the temporary directory)
  --keep                 Keep data and logs (always kept after an error)
  --json                 Print one JSON document instead of the table`;

const { values } = parseFlags(HELP, {
  options: {
    "redis-server": { type: "string", default: "redis-server" },
    jobs: { type: "string", default: "50000" },
    concurrency: { type: "string", default: "100" },
    "latency-jobs": { type: "string", default: "500" },
    delayed: { type: "string", default: "1000000" },
    "job-bytes": { type: "string", default: "100" },
    rounds: { type: "string", default: "3" },
    directory: { type: "string", default: tmpdir() },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});

const jobs = positiveInteger("jobs", values.jobs);
const concurrency = positiveInteger("concurrency", values.concurrency);
const latencyJobs = positiveInteger("latency-jobs", values["latency-jobs"]);
const delayed = positiveInteger("delayed", values.delayed);
const jobBytes = positiveInteger("job-bytes", values["job-bytes"]);
const rounds = positiveInteger("rounds", values.rounds);
const redis = values["redis-server"];

interface Figures {
  readonly name: string;
  readonly jobsPerSecond: number;
  readonly latencyMs: number;
  /** The following are measured with the delayed jobs. */
  readonly delayedPerSecond: number;
  readonly throughputRatio: number;
  readonly memoryGrowthBytes: number;
  readonly readyMs: number;
  readonly schedulingMs: number;
}

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const load = { concurrency, padding: "x".repeat(jobBytes), signal };
  const systems = [
    await prepareChronik(join(directory, "chronik")),
    await prepareBullMq(redis, join(directory, "redis")),
  ];
  try {
    for (const system of systems) {
      await system.start();
      await withClient(system, (client) => client.setup());
    }
    const summary = await measure(systems, load);
    const sizes = { jobs, concurrency, latencyJobs, delayed, jobBytes, rounds };
    if (values.json) console.log(JSON.stringify({ environment: ENVIRONMENT, load: loadavg(), sizes, summary }));
    else console.log(formatTable(summary));
  } finally {
    await Promise.all(systems.map((system) => system.kill()));
  }
}

async function measure(systems: readonly System[], load: Load): Promise<Figures[]> {
  const throughput = (system: System) => withClient(system, (client) => measureJobsPerSecond(client, jobs, load));
  const latency = (system: System) => withClient(system, (client) => measureLatencyMs(client, latencyJobs, load));
  const latencies = await takeTurns(systems, { rounds, unit: "ms from add() to the handler" }, latency);
  const rates = await takeTurns(systems, { rounds, unit: "jobs/s" }, throughput);
  const bytesBefore = systems.map((system) => system.residentBytes());
  const fillRates: number[] = [];
  for (const system of systems) {
    console.error(`${system.name}: adding ${formatInteger(delayed)} delayed jobs`);
    const startMs = performance.now();
    await withClient(system, (client) => addDelayedJobs(client, delayed, load));
    fillRates.push((1000 * delayed) / (performance.now() - startMs));
  }
  const loadedRates = await takeTurns(systems, { rounds, unit: "jobs/s beside the delayed jobs" }, throughput);
  const figures: Figures[] = [];
  for (const [index, system] of systems.entries()) {
    figures.push({
      name: system.name,
      jobsPerSecond: rates[index]!,
      latencyMs: latencies[index]!,
      delayedPerSecond: fillRates[index]!,
      throughputRatio: loadedRates[index]! / rates[index]!,
      // Both readings follow the same load of immediate jobs.
      memoryGrowthBytes: system.residentBytes() - bytesBefore[index]!,
      ...(await measureRestart(system, delayed, load)),
    });
  }
  return figures;
}

function formatTable(summary: readonly Figures[]): string {
  const row = (label: string, cell: (figures: Figures) => string) => formatRow([label, ...summary.map(cell)], 46, 28);
  return [
    `Jobs of about ${jobBytes} B, concurrency ${concurrency}; ${ENVIRONMENT_TEXT}`,
    row("", ({ name }) => name),
    row("jobs per second", ({ jobsPerSecond }) => formatInteger(jobsPerSecond)),
    row("median latency from add() to the handler", ({ latencyMs }) => `${latencyMs.toFixed(2)} ms`),
    `With ${formatInteger(delayed)} jobs delayed by a day:`,
    row("  delayed jobs added per second", ({ delayedPerSecond }) => formatInteger(delayedPerSecond)),
    row("  throughput of immediate jobs", ({ throughputRatio }) => `${Math.round(100 * throughputRatio)}%`),
    row("  growth of the server's resident memory", (each) => `${formatInteger(each.memoryGrowthBytes / 1e6)} MB`),
    row("  restart after SIGKILL until ready", ({ readyMs }) => `${formatInteger(readyMs)} ms`),
    row("  restart until a delayed job is accepted", ({ schedulingMs }) => `${formatInteger(schedulingMs)} ms`),
  ].join("\n");
}

if (redisVersion(redis) === undefined) {
  exitWithUsageError(`cannot run ${redis}; install Redis (apt install redis-server), or pass --redis-server <path>`);
}
await inTempDir({ name: "bench", parent: values.directory, keep: values.keep }, run);
