/*
 * Measures the commit rate of three servers in one process, on one core, without a network or a disk:
 *
 * `npm run bench -- raft [--only text] [--rounds 7] [--round-ms 300] [--json]`
 *
 * It measures the built package (`dist`). `--only` selects the scenarios whose printed name contains the text.
 */

import { parseArgs } from "node:util";
import { OUTPUT_FLAGS, positiveInteger, select } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatInteger, formatSpread } from "../shared/output.ts";
import { type Measurement, measure, SCENARIOS, type Scenario } from "./measure.ts";

const { values } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    rounds: { type: "string", default: "7" },
    "round-ms": { type: "string", default: "300" },
    ...OUTPUT_FLAGS,
  },
});

const HELP = `npm run bench -- raft [options]

Measure the commit rate of three servers in one process, on one core, without a network or a disk.

  --only <text>      Run only scenarios whose name contains the text, e.g. "256 x 0 B"
  --rounds <n>       Measure n rounds after three warm-up rounds (default 7)
  --round-ms <ms>    Set the approximate duration of a round (default 300)
  --json             Print one JSON document instead of the table`;

function run(): void {
  const rounds = {
    count: positiveInteger("rounds", values.rounds),
    ms: positiveInteger("round-ms", values["round-ms"]),
  };
  const scenarios = select(SCENARIOS, values.only, nameOf);
  if (values.json) {
    const measurements = scenarios.map((scenario) => measure(scenario, rounds));
    console.log(JSON.stringify({ environment: ENVIRONMENT, rounds, measurements }, undefined, 2));
    return;
  }
  console.log(`${ENVIRONMENT_TEXT}; median (min–max) of ${rounds.count}`);
  console.log(lineOf(HEAD));
  for (const scenario of scenarios) console.log(lineOf(cellsOf(measure(scenario, rounds))));
  console.log(
    "of all three servers, per commit: log reads (firstIndex lastIndex term entries), messages sent, bytes allocated",
  );
}

const HEAD = [
  "scenario",
  "commits/s, leader",
  "commits/s, all three",
  "ns/commit",
  "CPU ns",
  "log reads",
  "messages",
  "bytes",
];
const WIDTHS = [30, 33, 33, 9, 7, 27, 8, 6];

function cellsOf(measurement: Measurement): string[] {
  const { commitsPerSecond, commitsByAllPerSecond, perCommit } = measurement;
  const { firstIndex, lastIndex, term, entries, messages, allocatedBytes } = perCommit;
  return [
    nameOf(measurement),
    formatSpread(commitsPerSecond),
    formatSpread(commitsByAllPerSecond),
    formatInteger(measurement.nanosecondsPerCommit),
    formatInteger(measurement.cpuNanosecondsPerCommit),
    [firstIndex, lastIndex, term, entries].map((reads) => reads.toFixed(2)).join(" "),
    messages.toFixed(2),
    formatInteger(allocatedBytes),
  ];
}

function nameOf({ driver, inFlight, payloadBytes }: Scenario): string {
  return `${driver} ${inFlight} x ${payloadBytes} B`;
}

function lineOf(cells: readonly string[]): string {
  return cells.map((cell, at) => (at === 0 ? cell.padEnd(WIDTHS[at]!) : cell.padStart(WIDTHS[at]!))).join("  ");
}

if (values.help) console.log(HELP);
else run();
