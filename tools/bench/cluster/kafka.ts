/*
 * Compares Chronik with Apache Kafka on this machine, both with default settings:
 *
 * `npm run bench -- kafka --kafka-libs <directory>`
 *
 * The servers run side by side and receive the load in turn, so background noise affects all of them. Chronik syncs to
 * disk before it responds, and Apache Kafka does not.
 */
import { rmSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { megabytes } from "../../../packages/chaos-cli/src/process-usage.ts";
import { inTempDir, parseFlags, positiveInteger } from "../../command.mjs";
import { DIRECTORY_FLAGS, OUTPUT_FLAGS } from "../shared/flags.ts";
import { CASES, type Case, type Tools } from "./kafka/cases.ts";
import { listCaveats } from "./kafka/caveats.ts";
import { bareDisk } from "./kafka/ceilings.ts";
import { byCluster, type Measured, measure } from "./kafka/clusters.ts";
import { formatHeadline, HEADLINE } from "./kafka/headline.ts";
import { plotLatency } from "./kafka/latency-plot.ts";
import { plot } from "./kafka/plot.ts";
import { formatTable, type Started, summarize } from "./kafka/summary.ts";

const HELP = `npm run bench -- kafka [options]

Compare Chronik with Apache Kafka, and with the limits of this machine: the disk's durable rate, and the minimum that
Node.js must do on one node (the null broker) and on three (the floor).

  --headline                 Run only the headline cases, without the null broker and flushed Kafka,
                             and print a Markdown table with their targets
  --kafka-libs <dir>         Apache Kafka's jars, which need Java 17 (see docs/reference/clients.md).
                             Without them, Kafka and the cases that use its tools are skipped
  --rdkafka <program>        Path of rdkafka_performance, built by "make examples" in librdkafka
  --python <program>         Python with the confluent-kafka package, for the open-loop cases
  --baseline <chronik.js>    Also measure another Chronik build
  --only <text>              Run only cases whose name contains this text (repeatable)
  --seconds <n>              Duration of each turn (default 10, or 4 with --headline)
  --rounds <n>               Measured rounds (default 3)
  --latency-seconds <n>      Duration of the single open-loop turn (default 120, or 30 with --headline;
                             at most 20 for the CPU case)
  --directory <path>         Directory for data (default: a temporary directory)
  --keep                     Keep data and logs (always kept after an error)
  --json                     Print one JSON document instead of the table
  --plot <file.svg>          Also plot the medians
  --latency-plot <file.svg>  Also plot the p99 of each second of the open-loop latency cases

Each server is warmed up until two consecutive results (three for open-loop latency) differ by less than 15%. Dirty
pages are flushed between turns. A turn with more than 10% CPU steal is repeated, at most twice. Progress is printed to
stderr.`;

const TOOL_FLAGS = { libs: "--kafka-libs", rdkafka: "--rdkafka", python: "--python" } as const;
const HEADLINE_DISK_S_MAX = 2;

const { values } = parseFlags(HELP, {
  options: {
    headline: { type: "boolean", default: false },
    "kafka-libs": { type: "string" },
    rdkafka: { type: "string" },
    python: { type: "string" },
    baseline: { type: "string" },
    only: { type: "string", multiple: true, default: [""] },
    seconds: { type: "string" },
    rounds: { type: "string", default: "3" },
    "latency-seconds": { type: "string" },
    ...DIRECTORY_FLAGS,
    keep: { type: "boolean", default: false },
    plot: { type: "string" },
    "latency-plot": { type: "string" },
    ...OUTPUT_FLAGS,
  },
});

async function run(): Promise<void> {
  const tools: Tools = { libs: values["kafka-libs"], rdkafka: values.rdkafka, python: values.python };
  const options = {
    ...tools,
    baseline: values.baseline,
    seconds: Number(values.seconds ?? (values.headline ? 4 : 10)),
    rounds: Number(values.rounds),
    latencySeconds: positiveInteger("latency-seconds", values["latency-seconds"] ?? (values.headline ? "30" : "120")),
  };
  if (tools.libs === undefined) console.error("skipping Apache Kafka: --kafka-libs was not given");
  const chosen = chooseCases(tools);
  await inTempDir(
    { name: "bench", parent: values.directory ?? values.folder, keep: values.keep },
    async (directory, signal) => {
      const diskS = values.headline ? Math.min(options.seconds, HEADLINE_DISK_S_MAX) : options.seconds;
      const diskBytesPerS = await bareDisk(directory, diskS);
      const groups: Measured[] = [];
      for (const [index, cases] of byCluster(chosen).entries()) {
        const groupDirectory = join(directory, `${index + 1}`);
        groups.push(await measure(cases, groupDirectory, { ...options, signal }));
        if (!values.keep) rmSync(groupDirectory, { recursive: true });
      }
      report(chosen, groups, diskBytesPerS);
    },
  );
}

/** @throws Error if no case can run. */
function chooseCases(tools: Tools): Case[] {
  const available = values.headline
    ? CASES.filter(({ name }) => HEADLINE.has(name)).map((each) => ({ ...each, hasCeiling: false, isFlushed: false }))
    : CASES;
  const chosen = available.filter(({ name, needs, needsRoot }) => {
    if (!values.only.some((text) => name.includes(text))) return false;
    const lacksTool = needs !== undefined && tools[needs] === undefined;
    const lacksRoot = needsRoot && process.getuid?.() !== 0;
    if (lacksTool || lacksRoot) console.error(`skipped, requires ${lacksTool ? TOOL_FLAGS[needs] : "root"}: ${name}`);
    return !lacksTool && !lacksRoot;
  });
  if (chosen.length > 0) return chosen;
  throw new Error(`no case matches; available cases: ${available.map(({ name }) => name).join("; ")}`);
}

function report(cases: readonly Case[], groups: readonly Measured[], diskBytesPerS: number): void {
  const turns = groups.flatMap((group) => group.turns);
  const warmUps = groups.flatMap((group) => group.warmUps);
  const clusters = groups.flatMap((group) => group.clusters);
  const rows = summarize(cases, turns);
  const caveats = listCaveats(turns, warmUps);
  if (values.json) {
    const machine = { cpus: cpus().length, load: loadavg(), diskBytesPerS };
    console.log(JSON.stringify({ ...machine, clusters, rows, turns, warmUps, caveats }));
  } else {
    const disk = `${(diskBytesPerS / 1e6).toFixed(0)} MB/s`;
    const lines = values.headline
      ? [formatHeadline(turns, clusters)]
      : [`the disk alone: ${disk}`, formatTable(rows), ...clusters.map(formatCluster)];
    console.log([...lines, ...caveats.map((caveat) => `- Warning: ${caveat}`)].join("\n"));
  }
  if (values.plot !== undefined) writeFileSync(values.plot, plot(rows));
  const latencyPlot = values["latency-plot"];
  if (latencyPlot === undefined) return;
  const long = turns.filter((turn) => turn.latency && cases.some((each) => each.name === turn.case && each.isOpenLoop));
  if (long.length > 0) writeFileSync(latencyPlot, plotLatency(long));
  else console.error(`${latencyPlot} was not written: no open-loop latency case ran`);
}

function formatCluster({ name, nodes, partitions, readyMs, memoryBytes }: Started): string {
  return (
    `${name}, ${nodes === 1 ? "1 node" : `${nodes} nodes`}, ${partitions} partitions: topics ready after ` +
    `${(readyMs / 1000).toFixed(1)} s, peak memory ${megabytes(memoryBytes)}`
  );
}

await run();
