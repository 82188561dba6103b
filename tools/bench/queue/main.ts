/*
 * Compares `@chronik/queue` on one node with BullMQ on Redis, both syncing every write:
 *
 * `npm run bench -- queue`
 *
 * Both servers run throughout, and take turns.
 */

import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { ENVIRONMENT_TEXT, formatInteger, formatRow } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import { prepareBullMq, redisVersion } from "./bullmq.ts";
import { prepareChronik } from "./chronik.ts";
import {
  addDelayedJobs,
  CONCURRENCY,
  JOB_BYTES,
  measureJobsPerSecond,
  measureLatencyMs,
  measureRestart,
  withClient,
} from "./loads.ts";
import { measureReads, PAGE_JOBS, type ReadTimes } from "./reads.ts";
import type { System } from "./system.ts";

const HELP = `npm run bench -- queue [options]

Compare @chronik/queue on one node with BullMQ on Redis with appendfsync always: jobs per second, latency, the cost of
many delayed jobs, and the time to list and find them. Each server is a process; the producer and the worker share
another. Needs redis-server on the PATH. BullMQ is installed on demand.

  --jobs <n>     Jobs per turn (default 50000)
  --delayed <n>  Jobs that are delayed by one to two days (default 1000000)
  --rounds <n>   Measured turns per system, after one to warm up (default 3)`;

const { values } = parseFlags(HELP, {
  options: {
    jobs: { type: "string", default: "50000" },
    delayed: { type: "string", default: "1000000" },
    rounds: { type: "string", default: "3" },
  },
});

const jobs = positiveInteger("jobs", values.jobs);
const delayed = positiveInteger("delayed", values.delayed);
const rounds = positiveInteger("rounds", values.rounds);

/** Jobs per turn that are added one at a time. */
const LATENCY_JOBS = 500;
const TARGETS = { jobsPerSecondRatio: 3, memoryGrowthBytes: 100e6, readMs: 100 };

interface Figures {
  readonly name: string;
  readonly jobsPerSecond: number;
  readonly latencyMs: number;
  /** The following are measured with the delayed jobs. */
  readonly loadedJobsPerSecond: number;
  readonly memoryGrowthBytes: number;
  /** Directly after the last job was added, so it includes the garbage of that load. */
  readonly addingGrowthBytes: number;
  readonly reads: ReadTimes;
  readonly readyMs: number;
  readonly schedulingMs: number;
  /** Compared with the server that had just started without jobs. */
  readonly restartedGrowthBytes: number;
}

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const systems = [await prepareChronik(join(directory, "chronik")), await prepareBullMq(join(directory, "redis"))];
  try {
    for (const system of systems) {
      await system.start();
      await withClient(system, (client) => client.setup());
    }
    const summary = await measure(systems, signal);
    console.log(`${formatTable(summary)}\n${formatTargets(summary[0]!, summary[1]!)}`);
  } finally {
    await Promise.all(systems.map((system) => system.kill()));
  }
}

async function measure(systems: readonly System[], signal: AbortSignal): Promise<Figures[]> {
  const throughput = (system: System) => withClient(system, (client) => measureJobsPerSecond(client, jobs, signal));
  const latency = (system: System) => withClient(system, (client) => measureLatencyMs(client, LATENCY_JOBS, signal));
  const bytesAtStart = systems.map((system) => system.residentBytes());
  const latencies = await takeTurns(systems, { rounds, unit: "ms from add() to the handler" }, latency);
  const rates = await takeTurns(systems, { rounds, unit: "jobs/s" }, throughput);
  const bytesBefore = systems.map((system) => system.residentBytes());
  const reads: ReadTimes[] = [];
  const bytesAfterAdding: number[] = [];
  for (const system of systems) {
    console.error(`${system.name}: adding ${formatInteger(delayed)} delayed jobs`);
    const ids = await withClient(system, (client) => addDelayedJobs(client, delayed, signal));
    bytesAfterAdding.push(system.residentBytes());
    console.error(`${system.name}: reading delayed jobs`);
    reads.push(await withClient(system, (client) => measureReads(client, delayed, ids)));
  }
  const loadedRates = await takeTurns(systems, { rounds, unit: "jobs/s beside the delayed jobs" }, throughput);
  const figures: Figures[] = [];
  for (const [index, system] of systems.entries()) {
    figures.push({
      name: system.name,
      jobsPerSecond: rates[index]!,
      latencyMs: latencies[index]!,
      loadedJobsPerSecond: loadedRates[index]!,
      // Both readings follow the same load of immediate jobs.
      memoryGrowthBytes: system.residentBytes() - bytesBefore[index]!,
      addingGrowthBytes: bytesAfterAdding[index]! - bytesBefore[index]!,
      reads: reads[index]!,
      ...(await measureRestart(system, delayed)),
      restartedGrowthBytes: system.residentBytes() - bytesAtStart[index]!,
    });
  }
  return figures;
}

function formatTable(summary: readonly Figures[]): string {
  const row = (label: string, cell: (figures: Figures) => string) => formatRow([label, ...summary.map(cell)], 46, 28);
  const readRow = (label: string, name: keyof ReadTimes) =>
    row(label, ({ reads }) => `${reads[name].medianMs.toFixed(1)} ms (slowest ${reads[name].slowestMs.toFixed(1)})`);
  return [
    `Jobs of about ${JOB_BYTES} B, concurrency ${CONCURRENCY}; ${ENVIRONMENT_TEXT}`,
    row("", ({ name }) => name),
    row("jobs per second", ({ jobsPerSecond }) => formatInteger(jobsPerSecond)),
    row("median latency from add() to the handler", ({ latencyMs }) => `${latencyMs.toFixed(2)} ms`),
    `With ${formatInteger(delayed)} jobs delayed by one to two days, in random order:`,
    row("  immediate jobs per second", ({ loadedJobsPerSecond }) => formatInteger(loadedJobsPerSecond)),
    row("  growth of the server's resident memory", (each) => `${formatInteger(each.memoryGrowthBytes / 1e6)} MB`),
    row("  the same, directly after adding them", (each) => `${formatInteger(each.addingGrowthBytes / 1e6)} MB`),
    readRow(`  first page of ${PAGE_JOBS} jobs`, "firstPage"),
    readRow("  the page after 90% of the jobs", "deepPage"),
    readRow("  lookup of a job by id", "hit"),
    readRow("  lookup of an unknown id", "miss"),
    row("  restart after SIGKILL until ready", ({ readyMs }) => `${formatInteger(readyMs)} ms`),
    row("  restart until a delayed job is accepted", ({ schedulingMs }) => `${formatInteger(schedulingMs)} ms`),
    row("  growth of the memory after that restart", (each) => `${formatInteger(each.restartedGrowthBytes / 1e6)} MB`),
  ].join("\n");
}

function formatTargets(chronik: Figures, bullMq: Figures): string {
  const ratio = chronik.jobsPerSecond / bullMq.jobsPerSecond;
  const growthBytes = Math.max(chronik.memoryGrowthBytes, chronik.restartedGrowthBytes);
  const readMs = Math.max(...Object.values(chronik.reads).map(({ slowestMs }) => slowestMs));
  const row = (label: string, value: string, isMet: boolean) =>
    formatRow([label, value, isMet ? "met" : "MISSED"], 46, 28);
  return [
    "Chronik's targets:",
    row(
      `  at least ${TARGETS.jobsPerSecondRatio} times BullMQ's jobs per second`,
      `${ratio.toFixed(2)} times`,
      ratio >= TARGETS.jobsPerSecondRatio,
    ),
    row(
      `  memory growth under ${TARGETS.memoryGrowthBytes / 1e6} MB`,
      `${formatInteger(growthBytes / 1e6)} MB`,
      growthBytes < TARGETS.memoryGrowthBytes,
    ),
    row(`  slowest page or lookup under ${TARGETS.readMs} ms`, `${readMs.toFixed(1)} ms`, readMs < TARGETS.readMs),
  ].join("\n");
}

if (redisVersion() === undefined) {
  exitWithUsageError("cannot run redis-server; install Redis (apt install redis-server)");
}
await inTempDir({ name: "bench" }, run);
