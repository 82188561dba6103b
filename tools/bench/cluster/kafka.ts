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
import { buildRelease } from "../../compat/upgrade/builds.ts";
import { PREVIOUS_RELEASE, RELEASES } from "../../compat/upgrade/releases.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";
import { ENVIRONMENT_TEXT } from "../shared/output.ts";
import { CASES, type Case, SUITES } from "./kafka/cases.ts";
import { listCaveats } from "./kafka/caveats.ts";
import { clustersNameOf, measureCases, OPTIONAL } from "./kafka/clusters.ts";
import { plotLatency } from "./kafka/latency-plot.ts";
import { PATH_CASES } from "./kafka/path-cases.ts";
import type { Results } from "./kafka/results.ts";
import { formatTable } from "./kafka/table.ts";

const HELP = `npm run bench -- kafka [options]

Compare Chronik with Apache Kafka, and with the limits of this machine: the disk's durable rate, and the minimum that
Node.js must do on three nodes (the floor). Prints a Markdown table with the targets. docs/reference/performance.md
describes the method.

  --kafka-libs <dir>         Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md).
                             Without them, Kafka and the cases that use its clients are skipped
  --python <program>         Python with the confluent-kafka package, for the open-loop case
  --baseline <build>         Also measure this chronik.js, or the release with this commit, such as ${PREVIOUS_RELEASE.commit},
                             which is built from the git history. Each row shows the ratio to it
  --suite <name>             Run only these cases (repeatable):
                               cores    the event loop's share, rates, CPU time, latency, and 10,000 idle partitions
                               general  fan-out, other clients, a light load and an idle cluster
                               paths    transactions, share fetches, recompression, catch-up, SASL and 5,000
                                        connections, without Kafka as a contender
  --only <text>              Run only cases whose name contains this text (repeatable), such as JSON, LZ4, fetched
                             or "3 nodes"
  --without <contender>      Leave out one of ${OPTIONAL.join(", ")} (repeatable)
  --set <name=value>         A setting for the nodes of this checkout (repeatable)
  --quick                    One warm-up turn, one round of 2 s and no variants. Too short for Kafka's JVM to settle
  --seconds <n>              Duration of each turn, unless the case has a fixed size (default 4)
  --rounds <n>               Measured rounds (default 3)
  --warm-up-seconds <n>      A server that does not settle in this time gets no figure in that case (default 300)
  --latency-plot <file.svg>  Also plot the p99 of each second of the open-loop case

Dirty pages are flushed between turns. A turn with more than 10% CPU steal is repeated, at most twice. A fan-out case
has no verdict if a side's median latency is above 100 ms, which shows a backlog. CPU time and memory need Linux.
Progress is printed to stderr. If a case fails, the results from earlier clusters are still printed.`;

const TOOL_FLAGS = { libs: "--kafka-libs", python: "--python" } as const;

const { values } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    python: { type: "string" },
    baseline: { type: "string" },
    suite: { type: "string", multiple: true, default: [...SUITES] },
    only: { type: "string", multiple: true, default: [""] },
    without: { type: "string", multiple: true, default: [] },
    set: { type: "string", multiple: true, default: [] },
    quick: { type: "boolean", default: false },
    seconds: { type: "string" },
    rounds: { type: "string" },
    "warm-up-seconds": { type: "string", default: "300" },
    "latency-plot": { type: "string" },
  },
});

/** Exits if a value of the flag is not one of the choices. */
function choose<Choice extends string>(flag: string, given: string[], choices: readonly Choice[]): Set<Choice> {
  const reject = (text: string) => exitWithUsageError(`--${flag} must be one of ${choices.join(", ")}, not "${text}"`);
  return new Set(given.map((text) => choices.find((choice) => choice === text) ?? reject(text)));
}

const suites = choose("suite", values.suite, SUITES);
const release = RELEASES.find(({ commit }) => commit === values.baseline);
const givenBuild = values.baseline === undefined || release !== undefined ? undefined : findChronik(values.baseline);
const options = {
  libs: values["kafka-libs"],
  python: values.python,
  ownSettings: values.set,
  without: choose("without", [...values.without, ...(values.quick ? ["variants"] : [])], OPTIONAL),
  isQuick: values.quick,
  seconds: positiveInteger("seconds", values.seconds ?? (values.quick ? "2" : "4")),
  rounds: positiveInteger("rounds", values.rounds ?? (values.quick ? "1" : "3")),
  warmUpSeconds: positiveInteger("warm-up-seconds", values["warm-up-seconds"]),
};
const notes = [
  ENVIRONMENT_TEXT,
  options.libs === undefined
    ? "Skipped: Apache Kafka (requires --kafka-libs)"
    : `Apache Kafka ${kafkaVersion(options.libs)}`,
  "A ceiling is calculated from the CPU time per GB and the event loop's share of it, and was not measured",
];
if (values.baseline !== undefined) notes.push(`Baseline: ${values.baseline}`);
if (values.set.length > 0) notes.push(`Settings of Chronik: ${values.set.join(", ")}`);
if (values.quick) notes.push("Warning: in a quick run, the servers have not settled");

const allCases = [...CASES, ...PATH_CASES];
const cases: Case[] = [];
for (const each of allCases.filter(({ name }) => values.only.some((text) => name.includes(text)))) {
  if (!suites.has(each.suite)) continue;
  if (each.needs === undefined || options[each.needs] !== undefined) cases.push(each);
  else notes.push(`Skipped: ${each.name} (requires ${TOOL_FLAGS[each.needs]})`);
}
for (const note of notes) console.error(note);
if (cases.length === 0) {
  exitWithUsageError(`no matching case can run; the cases are: ${allCases.map(({ name }) => name).join("; ")}`);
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
  const baseline = release === undefined ? givenBuild : (await buildRelease(release, parent)).command;
  const groups: Results[] = [];
  try {
    for (const [name, own] of Map.groupBy(cases, clustersNameOf)) {
      const directory = join(parent, `${groups.length}`);
      groups.push(await measureCases(own, { ...options, baseline, name, directory, signal }));
      rmSync(directory, { recursive: true });
      // A whole run is long, and may be killed before it prints the table.
      console.error(formatTable(own, groups.slice(-1)));
    }
  } finally {
    if (groups.length > 0) report(groups);
  }
});
