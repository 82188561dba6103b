/*
 * Compares Chronik with Apache Kafka on this machine, both with default settings:
 *
 * `npm run bench -- kafka --kafka-libs <directory>`
 *
 * The servers run side by side and receive the load in turn, so background noise affects all of them. Chronik syncs to
 * disk before it responds, and Apache Kafka does not.
 */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";
import { ENVIRONMENT_TEXT } from "../shared/output.ts";
import { CASES, type Case } from "./kafka/cases.ts";
import { listCaveats } from "./kafka/caveats.ts";
import { measureCases } from "./kafka/clusters.ts";
import { plotLatency } from "./kafka/latency-plot.ts";
import type { Results } from "./kafka/results.ts";
import { formatTable } from "./kafka/table.ts";

const HELP = `npm run bench -- kafka [options]

Compare Chronik with Apache Kafka, and with the limits of this machine: the disk's durable rate, and the minimum that
Node.js must do on three nodes (the floor). Prints a Markdown table with the targets. docs/reference/performance.md
describes the method.

  --kafka-libs <dir>         Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md).
                             Without them, Kafka and the case that uses its producer are skipped
  --python <program>         Python with the confluent-kafka package, for the open-loop case
  --baseline <chronik.js>    Also measure this build of Chronik. Each row shows the ratio to it
  --only <text>              Run only cases whose name contains this text (repeatable), such as JSON, LZ4, fetched
                             or "3 nodes"
  --seconds <n>              Duration of each turn, except that of the open-loop case (default 4)
  --rounds <n>               Measured rounds (default 3)
  --warm-up-seconds <n>      A server that does not settle in this time gets no figure in that case (default 300)
  --latency-plot <file.svg>  Also plot the p99 of each second of the open-loop case

Dirty pages are flushed between turns. A turn with more than 10% CPU steal is repeated, at most twice. A fan-out case
has no verdict if a side's median latency is above 100 ms, which shows a backlog. CPU time and memory need Linux.
Progress is printed to stderr. If a case on three nodes fails, the results on one node are still printed.`;

const TOOL_FLAGS = { libs: "--kafka-libs", python: "--python" } as const;

const { values } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    python: { type: "string" },
    baseline: { type: "string" },
    only: { type: "string", multiple: true, default: [""] },
    seconds: { type: "string", default: "4" },
    rounds: { type: "string", default: "3" },
    "warm-up-seconds": { type: "string", default: "300" },
    "latency-plot": { type: "string" },
  },
});
const options = {
  libs: values["kafka-libs"],
  python: values.python,
  baseline: values.baseline === undefined ? undefined : findChronik(values.baseline),
  seconds: positiveInteger("seconds", values.seconds),
  rounds: positiveInteger("rounds", values.rounds),
  warmUpSeconds: positiveInteger("warm-up-seconds", values["warm-up-seconds"]),
};
const notes = [
  ENVIRONMENT_TEXT,
  options.libs === undefined
    ? "Skipped: Apache Kafka (requires --kafka-libs)"
    : `Apache Kafka ${kafkaVersion(options.libs)}`,
];

const cases: Case[] = [];
for (const each of CASES.filter(({ name }) => values.only.some((text) => name.includes(text)))) {
  if (each.needs === undefined || options[each.needs] !== undefined) cases.push(each);
  else notes.push(`Skipped: ${each.name} (requires ${TOOL_FLAGS[each.needs]})`);
}
for (const note of notes) console.error(note);
if (cases.length === 0) {
  exitWithUsageError(`no matching case can run; the cases are: ${CASES.map(({ name }) => name).join("; ")}`);
}

function report(groups: readonly Results[]): void {
  const turns = groups.flatMap((group) => group.turns);
  const warmUps = groups.flatMap((group) => group.warmUps);
  const remarks = [...notes, ...listCaveats(turns, warmUps).map((caveat) => `Warning: ${caveat}`)];
  console.log([formatTable(cases, groups), "", ...remarks.map((remark) => `- ${remark}`)].join("\n"));
  const file = values["latency-plot"];
  if (file === undefined) return;
  const openLoop = turns.filter((turn) => cases.some((each) => each.name === turn.case && each.isOpenLoop));
  if (openLoop.length > 0) writeFileSync(file, plotLatency(openLoop));
  else console.error(`${file} was not written: the open-loop case has no result`);
}

await inTempDir({ name: "bench" }, async (parent, signal) => {
  const groups: Results[] = [];
  try {
    for (const [nodes, own] of Map.groupBy(cases, (each) => each.nodes)) {
      const directory = join(parent, `${nodes}`);
      groups.push(await measureCases(own, { ...options, nodes, directory, signal }));
      rmSync(directory, { recursive: true });
    }
  } finally {
    if (groups.length > 0) report(groups);
  }
});
