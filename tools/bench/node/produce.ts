/*
 * Measures the cost of validating a batch's records during a produce request:
 *
 * `npm run bench -- produce [--only text] [--rounds 7] [--directory path] [--json]`
 *
 * Runs a complete node on the local disk, from request bytes to response bytes, without sockets. Rounds with and
 * without validation alternate.
 */

import { mkdtempSync, rmSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DIRECTORY_FLAGS, OUTPUT_FLAGS, positiveInteger, select } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatNumber } from "../shared/output.ts";
import { BenchNode } from "./bench-node.ts";
import { CODECS, type Codec, compressionOf } from "./codecs.ts";
import { type Cost, measure } from "./measure.ts";

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    rounds: { type: "string", default: "7" },
    ...DIRECTORY_FLAGS,
    ...OUTPUT_FLAGS,
  },
});

const HELP = `npm run bench -- produce [options]

Measure the cost of record validation in a produce request, for small and large batches and each codec.

  --only <text>      Run only measurements whose name contains this text, e.g. "zstd"
  --rounds <n>       Rounds with validation, and as many without (default 7)
  --directory <path> Directory for up to 3 GB of temporary data (default: the system's temporary directory)
  --json             Print one JSON document instead of the table`;

interface Scenario {
  readonly name: string;
  readonly codec: Codec;
  readonly records: number;
  readonly recordBytes: number;
  /** Concurrent requests. */
  readonly inFlight: number;
  /** Requests per round. */
  readonly requests: number;
}

const SIZES = [
  { what: "1 record of 100 B", records: 1, recordBytes: 100, inFlight: 32, requests: 8000 },
  { what: "100 of 100 B", records: 100, recordBytes: 100, inFlight: 16, requests: 3000 },
  { what: "1,000 of 1 KB", records: 1000, recordBytes: 1000, inFlight: 4, requests: 60 },
  { what: "10,000 of 100 B", records: 10_000, recordBytes: 100, inFlight: 4, requests: 60 },
];
const SCENARIOS: readonly Scenario[] = CODECS.flatMap((codec) =>
  SIZES.filter(({ records }) => codec === "none" || records === 100 || records === 10_000).map(({ what, ...size }) => {
    return { name: `${codec === "none" ? "plain" : codec}, ${what}`, codec, ...size };
  }),
);

async function run(): Promise<void> {
  const rounds = positiveInteger("rounds", values.rounds);
  const chosen = select(SCENARIOS, values.only, ({ name }) => name);
  const measurements: object[] = [];
  if (!values.json) {
    console.log(`${ENVIRONMENT_TEXT}; CPU µs per batch, best of ${rounds} rounds`);
    console.log(`${"".padEnd(24)}   batch    all threads: without, with        main thread: without, with`);
  }
  for (const scenario of chosen) {
    const compression = compressionOf(scenario.codec);
    if (compression === null) {
      console.error(`${scenario.name}: skipped; requires Node.js 22.15 or the zstd program`);
      continue;
    }
    const load = loadavg()[0]!;
    const directory = mkdtempSync(join(values.directory ?? values.folder, "chronik-bench-"));
    const node = await BenchNode.start(directory);
    try {
      const cost = await measure(node, { ...scenario, compression, rounds });
      measurements.push({ name: scenario.name, load, ...cost });
      if (!values.json) console.log(line(scenario.name, cost, load));
    } finally {
      await node.stop();
      rmSync(directory, { recursive: true });
    }
  }
  if (values.json) console.log(JSON.stringify({ environment: ENVIRONMENT, rounds, measurements }, undefined, 2));
  process.exit(0);
}

function line(name: string, { batchBytes, without, with: reading }: Cost, load: number): string {
  const pair = (before: number, after: number) =>
    `${number(before)} ${number(after)} (${after < before ? "" : "+"}${number(after - before).trim()})`.padEnd(32);
  return [
    name.padEnd(24),
    `${(batchBytes / 1000).toFixed(1).padStart(7)} KB`,
    pair(without.cpuUs, reading.cpuUs),
    pair(without.mainThreadUs, reading.mainThreadUs),
    `[load ${load.toFixed(1)}]`,
  ].join("  ");
}

function number(value: number): string {
  return formatNumber(value).padStart(7);
}

if (values.help) console.log(HELP);
else await run();
