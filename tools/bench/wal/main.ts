/*
 * Benchmarks the WAL on the local disk against a bare loop of writes and syncs:
 *
 *   npm run bench -- wal [--only text] [--rounds 5] [--directory path] [--json]
 *
 * Measures the built package (`dist`) with the server's file system adapter. `--only` selects the measurements whose
 * printed name contains the text.
 */

import { mkdtempSync, rmSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DIRECTORY_FLAGS, OUTPUT_FLAGS, positiveInteger, select } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatNumber, formatSpread } from "../shared/output.ts";
import { measureManyPartitions, measureOperations, type Operation } from "./event-loop.ts";
import { measureRecovery, type RecoveryScenario } from "./recovery.ts";
import { measureStraight } from "./straight.ts";
import { measureThroughput, type Throughput, type ThroughputScenario } from "./throughput.ts";

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    rounds: { type: "string", default: "5" },
    ...DIRECTORY_FLAGS,
    ...OUTPUT_FLAGS,
  },
});

const HELP = `npm run bench -- wal [options]

Measure durable appends against a bare write-and-sync loop on the same disk, recovery time, and event loop delay.

  --only <text>         measurements whose name contains it, e.g. "64 KiB"
  --rounds <n>          measured rounds, each paired with a bare-loop round (default 5)
  --directory <path>    directory on the disk to measure; needs up to 4 GB (default: the temporary directory)
  --json                one JSON document instead of the table`;

const KiB = 1024;
const MiB = 1024 * KiB;

const THROUGHPUT: readonly ThroughputScenario[] = [
  { name: "4 KiB, one alone", batchBytes: 4 * KiB, inFlight: 1, partitions: 1, roundBytes: 8 * MiB },
  { name: "1 KiB x 256", batchBytes: KiB, inFlight: 256, partitions: 1, roundBytes: 256 * MiB },
  { name: "64 KiB x 4", batchBytes: 64 * KiB, inFlight: 4, partitions: 1, roundBytes: 512 * MiB },
  { name: "64 KiB x 4, 1,000 partitions", batchBytes: 64 * KiB, inFlight: 4, partitions: 1000, roundBytes: 512 * MiB },
  { name: "64 KiB x 32", batchBytes: 64 * KiB, inFlight: 32, partitions: 1, roundBytes: 512 * MiB },
  {
    name: "64 KiB x 32, 1,000 partitions",
    batchBytes: 64 * KiB,
    inFlight: 32,
    partitions: 1000,
    roundBytes: 512 * MiB,
  },
  { name: "1 MiB, one alone", batchBytes: MiB, inFlight: 1, partitions: 1, roundBytes: 512 * MiB },
  { name: "1 MiB x 8", batchBytes: MiB, inFlight: 8, partitions: 1, roundBytes: 512 * MiB },
];
const RECOVERY: readonly RecoveryScenario[] = [
  { name: "recovery of 512 MiB, 1 partition", partitions: 1, journalBytes: 512 * MiB },
  { name: "recovery of 512 MiB, 1,000 partitions", partitions: 1000, journalBytes: 512 * MiB },
];
const STRAIGHT_BATCH_BYTES = [64 * KiB, 256 * KiB, MiB, 4 * MiB, 16 * MiB];
const OPERATIONS = "event loop: one large log";
const MANY_PARTITIONS = "event loop: 10,000 partitions";
const MANY = 10_000;

/** Runs one measurement and returns its result and output lines. */
type Measure = (directory: string, rounds: number) => Promise<{ found: object; lines: readonly string[] }>;

const MEASUREMENTS = new Map<string, Measure>([
  ...THROUGHPUT.map((scenario): [string, Measure] => [
    scenario.name,
    async (directory, rounds) => {
      const found = await measureThroughput(scenario, { directory, rounds });
      return { found, lines: throughputLines(found) };
    },
  ]),
  ...RECOVERY.map((scenario): [string, Measure] => [
    scenario.name,
    async (directory, rounds) => {
      const found = await measureRecovery(scenario, { directory, rounds: Math.min(rounds, 3) });
      return {
        found,
        lines: [`  ${formatSpread(found.megabytesPerSecond)} MB/s of journal; ${formatSpread(found.ms)} ms`],
      };
    },
  ]),
  ...STRAIGHT_BATCH_BYTES.map((batchBytes): [string, Measure] => [
    `straight to the segment: ${batchBytes / KiB} KiB, one alone`,
    async (directory, rounds) => {
      const found = await measureStraight(batchBytes, { directory, rounds });
      const { straightMegabytesPerSecond, throughJournalMegabytesPerSecond, straightOfThroughJournal } = found;
      const rates =
        `${formatSpread(straightMegabytesPerSecond)} MB/s, through the journal ` +
        `${formatSpread(throughJournalMegabytesPerSecond)}`;
      return { found, lines: [`  bare loops: ${rates}; × ${straightOfThroughJournal.toFixed(2)}`] };
    },
  ]),
  [
    OPERATIONS,
    async (directory) => {
      const found = await measureOperations(directory);
      return { found, lines: found.map(operationLine) };
    },
  ],
  [
    MANY_PARTITIONS,
    async (directory) => {
      const found = await measureManyPartitions(MANY, directory);
      const { operations, descriptorsWhileDirty, descriptors } = found;
      const files =
        `  descriptors open: ${descriptorsWhileDirty} with all of them to sync, ` +
        `${descriptors} after the checkpoint`;
      return { found, lines: [...operations.map(operationLine), files] };
    },
  ],
]);

async function run(): Promise<void> {
  const rounds = positiveInteger("rounds", values.rounds);
  const chosen = select([...MEASUREMENTS], values.only, ([name]) => name);
  const measurements: object[] = [];
  if (!values.json) console.log(`${ENVIRONMENT_TEXT}; median (min–max)`);
  for (const [name, measure] of chosen) {
    const load = loadavg()[0]!;
    const directory = mkdtempSync(join(values.directory ?? values.folder, "chronik-bench-"));
    try {
      const { found, lines } = await measure(directory, rounds);
      measurements.push({ name, load, found });
      if (!values.json) console.log([`${name}   [load ${load.toFixed(1)}]`, ...lines].join("\n"));
    } finally {
      rmSync(directory, { recursive: true });
    }
  }
  if (values.json) console.log(JSON.stringify({ environment: ENVIRONMENT, rounds, measurements }, undefined, 2));
  // Killed WALs still have open files.
  process.exit(0);
}

function throughputLines(found: Throughput): string[] {
  const { latencyMs, ceilingLatencyMs } = found;
  const p = (latency: { p50: number; p99: number }) => `p50 ${latency.p50.toFixed(2)} p99 ${latency.p99.toFixed(2)} ms`;
  return [
    `  ${formatSpread(found.megabytesPerSecond)} MB/s, ${percent(found.ofCeiling)} of the bare loop's ` +
      `${formatSpread(found.ceilingMegabytesPerSecond)}`,
    `  ${formatSpread(found.appendsPerSecond)} appends/s; with the last checkpoint ` +
      `${formatSpread(found.sustainedMegabytesPerSecond)} MB/s`,
    `  an append ${p(latencyMs)}, × ${found.latencyOfCeiling.toFixed(2)} the bare loop's ${p(ceilingLatencyMs)}`,
    `  longest turn ${formatSpread(found.longestTurnMs)} ms; loop delay ${formatSpread(found.loopDelayMs)} ms, beside the ` +
      `bare loop ${formatSpread(found.ceilingLoopDelayMs)} ms`,
  ];
}

function operationLine({ name, ms, longestTurnMs, loopDelayMs }: Operation): string {
  const cells =
    `${formatNumber(ms).padStart(9)} ms, longest turn ${formatNumber(longestTurnMs)} ms, loop delay ` +
    `${formatNumber(loopDelayMs)} ms`;
  return `  ${name.padEnd(32)}${cells}`;
}

function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}

if (values.help) console.log(HELP);
else await run();
