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
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { megabytes } from "../../../packages/chaos-cli/src/process-usage.ts";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { hasMinio, NO_MINIO } from "../../minio.ts";
import { DIRECTORY_FLAGS, OUTPUT_FLAGS } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT } from "../shared/output.ts";
import { BACKUP_CASE, measureBackup } from "./kafka/backup-case.ts";
import { CASES, type Case, narrowCases, type Tools } from "./kafka/cases.ts";
import { listCaveats } from "./kafka/caveats.ts";
import { bareDisk } from "./kafka/ceilings.ts";
import { CHECKSUM_CASES, measureChecksums } from "./kafka/checksums.ts";
import { type Baseline, byCluster, type Measured, type MeasureOptions, measure } from "./kafka/clusters.ts";
import { formatHeadline } from "./kafka/headline.ts";
import { HEADLINE } from "./kafka/headline-rows.ts";
import { plotLatency } from "./kafka/latency-plot.ts";
import { plot } from "./kafka/plot.ts";
import { formatTable, type Started, summarize } from "./kafka/summary.ts";

const HELP = `npm run bench -- kafka [options]

Compare Chronik with Apache Kafka, and with the limits of this machine: the disk's durable rate, and the minimum that
Node.js must do on one node (the null broker) and on three (the floor).

  --headline                 Run only the headline cases, without the null broker and flushed Kafka,
                             and print a Markdown table with their targets. Adds the CRC-32C cases,
                             and the backup case if minio is on the PATH
  --kafka-libs <dir>         Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md).
                             Without them, Kafka and the cases that use its tools are skipped
  --rdkafka <program>        Path of rdkafka_performance, built by "make examples" in librdkafka
  --python <program>         Python with the confluent-kafka package, for the open-loop cases
  --baseline [name=]<path>   Also measure the Chronik build with this chronik.js (repeatable).
                             Each row shows the ratio to it. One target for fetches refers to the first
  --only <text>              Run only cases whose name contains this text (repeatable), such as JSON, LZ4,
                             "idle partitions", fetched, backup or ProducerPerformance
  --seconds <n>              Duration of each turn (default 10, or 4 with --headline)
  --rounds <n>               Measured rounds (default 3)
  --latency-seconds <n>      Duration of the single open-loop turn (default 120, or 30 with --headline;
                             at most 20 for the CPU case)
  --warm-up-seconds <n>      Time limit for the warm-up of one server in one case (default 300)
  --directory <path>         Directory for data (default: a temporary directory)
  --keep                     Keep data and logs (always kept after an error)
  --json                     Print one JSON document instead of the table
  --plot <file.svg>          Also plot the medians
  --latency-plot <file.svg>  Also plot the p99 of each second of the open-loop latency cases

Each server is warmed up until the median of the last third of its turns is within 10% of that of the third before.
Kafka must meet this rule after three consecutive turns, with its JIT compiler at no more than 5% of its CPU time, and
its cluster must have had 150 s of load (in every case, if the compiler's share is unavailable). A server that does not
settle within --warm-up-seconds gets no figure. The CRC-32C and backup cases have a fixed warm-up instead, and the idle
case has none.

In the backup case, a proxy discards the uploads, and there is no verdict if the upload rate is below 95% of the produce
rate. A fan-out case has no verdict if a side's median latency is above 100 ms, which shows a backlog.

The JSON cases send batches that librdkafka compressed, and count their compressed bytes. Chronik also receives
uncompressed batches of the same size. If those stay below the target rate while the node and the load generator each
use less than 90% of one core, the disk limits the row, and its target is 95% of the uncompressed rate.

The rows with idle partitions start a second node of each build, which takes its turns in the same case.

The collector's share needs Linux. It adds the pauses and marking steps that --trace-gc logs for all isolates to the CPU
time of V8's background threads, and divides by the CPU time of the nodes. It errs on the high side, because pauses are
elapsed time and those threads also compile. Compiling can add several percentage points, so confirm a narrow miss with
a profiler.

Dirty pages are flushed between turns. A turn with more than 10% CPU steal is repeated, at most twice. Progress is
printed to stderr. After an error, the results of the groups of cases that finished are printed, and the exit code
is 1.`;

const TOOL_FLAGS = { libs: "--kafka-libs", rdkafka: "--rdkafka", python: "--python" } as const;
const HEADLINE_DISK_S_MAX = 2;

const { values } = parseFlags(HELP, {
  options: {
    headline: { type: "boolean", default: false },
    "kafka-libs": { type: "string" },
    rdkafka: { type: "string" },
    python: { type: "string" },
    baseline: { type: "string", multiple: true, default: [] },
    only: { type: "string", multiple: true, default: [""] },
    seconds: { type: "string" },
    rounds: { type: "string", default: "3" },
    "latency-seconds": { type: "string" },
    "warm-up-seconds": { type: "string", default: "300" },
    ...DIRECTORY_FLAGS,
    keep: { type: "boolean", default: false },
    plot: { type: "string" },
    "latency-plot": { type: "string" },
    ...OUTPUT_FLAGS,
  },
});

/** Cases that run together, in a directory of their own. */
type Group = (directory: string, options: MeasureOptions) => Promise<Measured>;

async function run(): Promise<void> {
  const tools: Tools = { libs: values["kafka-libs"], rdkafka: values.rdkafka, python: values.python };
  const options = {
    ...tools,
    baselines: values.baseline.map(parseBaseline),
    warmUpSeconds: positiveInteger("warm-up-seconds", values["warm-up-seconds"]),
    seconds: Number(values.seconds ?? (values.headline ? 4 : 10)),
    rounds: Number(values.rounds),
    latencySeconds: positiveInteger("latency-seconds", values["latency-seconds"] ?? (values.headline ? "30" : "120")),
  };
  if (tools.libs === undefined) console.error("skipping Apache Kafka: --kafka-libs was not given");
  if (new Set(options.baselines.map(({ name }) => name)).size < options.baselines.length) {
    exitWithUsageError("each --baseline needs a different name");
  }
  const { cases, groups, skipped } = chooseCases(tools);
  await inTempDir({ name: "bench", parent: values.directory, keep: values.keep }, async (directory, signal) => {
    const diskS = values.headline ? Math.min(options.seconds, HEADLINE_DISK_S_MAX) : options.seconds;
    const diskBytesPerS = await bareDisk(directory, diskS);
    const results: Measured[] = [];
    try {
      for (const [index, group] of groups.entries()) {
        const groupDirectory = join(directory, `${index + 1}`);
        results.push(await group(groupDirectory, { ...options, signal }));
        if (!values.keep) rmSync(groupDirectory, { recursive: true, force: true });
      }
    } catch (error) {
      skipped.push(`Incomplete: an error ended the run after ${results.length} of ${groups.length} groups of cases`);
      throw error;
    } finally {
      const baselines = options.baselines.map(({ name }) => name);
      if (results.length > 0) report(cases, results, { diskBytesPerS, skipped, baselines });
    }
  });
}

/** @throws Error if the build does not exist. */
function parseBaseline(text: string, index: number): Baseline {
  const [, name = `baseline ${index + 1}`, path = ""] = /^(?:([^=/\\]+)=)?(.*)$/.exec(text)!;
  findChronik(path);
  return { name: `Chronik ${name}`, path };
}

/** Returns the cases that can run, and the reason for each that cannot. @throws Error if none can run. */
function chooseCases(tools: Tools): { cases: Case[]; groups: Group[]; skipped: string[] } {
  const available = values.headline
    ? CASES.filter(({ name }) => HEADLINE.has(name)).map((each) => ({ ...each, hasCeiling: false, isFlushed: false }))
    : CASES;
  const names = values.headline ? [...HEADLINE] : available.map(({ name }) => name);
  const skipped: string[] = [];
  const canRun = (name: string, obstacle: string | null): boolean => {
    if (obstacle !== null) skipped.push(`Skipped: ${name} (${obstacle})`);
    return obstacle === null;
  };
  const isChosen = (name: string): boolean => names.includes(name) && values.only.some((text) => name.includes(text));
  const cases = narrowCases(available, values.only).filter(({ name, needs, needsRoot }) => {
    if (needs !== undefined && tools[needs] === undefined) return canRun(name, `requires ${TOOL_FLAGS[needs]}`);
    return canRun(name, needsRoot && process.getuid?.() !== 0 ? "requires root" : null);
  });
  const groups = byCluster(cases).map(
    (own): Group =>
      (directory, options) =>
        measure(own, directory, options),
  );
  if (Object.values(CHECKSUM_CASES).some((name) => isChosen(name))) groups.unshift(measureChecksums);
  if (isChosen(BACKUP_CASE) && canRun(BACKUP_CASE, hasMinio() ? null : NO_MINIO)) groups.push(measureBackup);
  for (const line of skipped) console.error(line);
  if (groups.length > 0) return { cases, groups, skipped };
  throw new Error(`no matching case can run; available cases: ${names.join("; ")}`);
}

interface ReportContext {
  readonly diskBytesPerS: number;
  readonly skipped: readonly string[];
  readonly baselines: readonly string[];
}

function report(cases: readonly Case[], groups: readonly Measured[], context: ReportContext): void {
  const { diskBytesPerS, skipped, baselines } = context;
  const turns = groups.flatMap((group) => group.turns);
  const warmUps = groups.flatMap((group) => group.warmUps);
  const clusters = groups.flatMap((group) => group.clusters);
  const notes = [...groups.flatMap((group) => group.notes ?? []), ...skipped];
  const rows = summarize(cases, turns, warmUps);
  const caveats = listCaveats(turns, warmUps);
  if (values.json) {
    const machine = { environment: ENVIRONMENT, cpus: cpus().length, load: loadavg(), diskBytesPerS };
    console.log(JSON.stringify({ ...machine, clusters, rows, turns, warmUps, notes, caveats }));
  } else {
    const lines = values.headline
      ? [formatHeadline({ turns, warmUps, clusters }, baselines), ""]
      : [formatTable(rows), ...clusters.map(formatCluster)];
    const disk = `The disk's durable rate: ${(diskBytesPerS / 1e6).toFixed(0)} MB/s`;
    const remarks = [ENVIRONMENT_TEXT, disk, ...notes, ...caveats.map((caveat) => `Warning: ${caveat}`)];
    console.log([...lines, ...remarks.map((remark) => `- ${remark}`)].join("\n"));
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
