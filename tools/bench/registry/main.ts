/*
 * Compares lookups by id and memory with a running Confluent Schema Registry:
 *
 * `npm run bench -- registry --confluent http://127.0.0.1:8081 --confluent-pid 1234`
 */

import { join } from "node:path";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { readProcessUsage } from "../../../packages/chaos-cli/src/process-usage.ts";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { startChronikNode } from "../../servers/chronik.ts";
import { ENVIRONMENT_TEXT, formatInteger, formatRow } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import { measureLookups, registerSubjects } from "./loads.ts";

const HELP = `npm run bench -- registry --confluent <url> --confluent-pid <pid> [options]

Register the same subjects in one Chronik node and in an empty Confluent Schema Registry on this machine, and compare
their lookups by id and their resident memory. Chronik's memory includes its broker; Confluent's excludes Kafka.

  --confluent <url>      The other registry, which is written to
  --confluent-pid <pid>  Its Java process (memory is measured only on Linux)
  --broker-pid <pid>     A Chronik node without a registry that serves as its Kafka. This adds two comparisons: both
                         registries with a broker, and both without
  --subjects <n>         Subjects, each with its own Avro schema of 20 fields (default 10000)
  --seconds <n>          Duration of a turn (default 10)
  --rounds <n>           Measured turns per registry and load, after one to warm up (default 3)`;

const CONNECTIONS = 16;

const { values } = parseFlags(HELP, {
  options: {
    confluent: { type: "string" },
    "confluent-pid": { type: "string" },
    "broker-pid": { type: "string" },
    subjects: { type: "string", default: "10000" },
    seconds: { type: "string", default: "10" },
    rounds: { type: "string", default: "3" },
  },
});
const confluentUrl = values.confluent ?? exitWithUsageError("--confluent is required");
const confluentPid = positiveInteger(
  "confluent-pid",
  values["confluent-pid"] ?? exitWithUsageError("--confluent-pid is required"),
);
const brokerPid = values["broker-pid"] === undefined ? null : positiveInteger("broker-pid", values["broker-pid"]);
const subjects = positiveInteger("subjects", values.subjects);
const seconds = positiveInteger("seconds", values.seconds);
const rounds = positiveInteger("rounds", values.rounds);

interface Registry {
  readonly name: string;
  readonly url: string;
  readonly pid: number;
}

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const port = await findFreePorts(2);
  const node = await startChronikNode(
    directory,
    `listeners=PLAINTEXT://127.0.0.1:${port}\nlog.dirs=${join(directory, "data").replaceAll("\\", "/")}\n` +
      `chronik.schema.registry.listener=127.0.0.1:${port + 1}\n`,
  );
  try {
    const chronik = { name: "Chronik", url: `http://127.0.0.1:${port + 1}`, pid: node.pid! };
    await measure([chronik, { name: "Confluent", url: confluentUrl, pid: confluentPid }], signal);
  } finally {
    await node.kill();
  }
}

async function measure(registries: readonly Registry[], signal: AbortSignal): Promise<void> {
  const ids = new Map<Registry, number[]>();
  for (const registry of registries) {
    console.error(`${registry.name}: registering ${formatInteger(subjects)} subjects`);
    ids.set(registry, await registerSubjects(registry.url, subjects, signal));
  }
  const lookups = (connections: number): Promise<number[]> =>
    takeTurns(registries, { rounds, unit: `lookups/s on ${connections} connections` }, (registry) =>
      measureLookups(registry.url, ids.get(registry)!, { connections, seconds, signal }),
    );
  const concurrent = await lookups(CONNECTIONS);
  const sequential = await lookups(1);
  const summary = registries.map(({ name, pid }, index) => ({
    name,
    lookupsPerSecond: concurrent[index]!,
    latencyMicroseconds: 1e6 / sequential[index]!,
    residentBytes: readProcessUsage(pid)?.residentBytes ?? Number.NaN,
  }));
  const brokerBytes = brokerPid === null ? undefined : (readProcessUsage(brokerPid)?.residentBytes ?? Number.NaN);
  const row = (label: string, figure: (each: (typeof summary)[number]) => number): string => {
    const [ours, theirs] = summary.map(figure) as [number, number];
    return formatRow([label, formatInteger(ours), formatInteger(theirs), (ours / theirs).toFixed(2)], 44, 12);
  };
  console.log(`${formatInteger(subjects)} subjects; ${ENVIRONMENT_TEXT}`);
  console.log(formatRow(["", ...summary.map(({ name }) => name), "ratio"], 44, 12));
  console.log(row(`lookups by id per second, ${CONNECTIONS} connections`, (each) => each.lookupsPerSecond));
  console.log(row("mean time of a lookup, one connection (µs)", (each) => each.latencyMicroseconds));
  console.log(row("resident memory at the end (MB)", (each) => each.residentBytes / 1e6));
  if (brokerBytes === undefined) return;
  const ownBytes = (each: (typeof summary)[number]): number =>
    each.residentBytes - (each === summary[0] ? brokerBytes : 0);
  console.log(row("  both with a broker", (each) => (ownBytes(each) + brokerBytes) / 1e6));
  console.log(row("  both without a broker", (each) => ownBytes(each) / 1e6));
}

await inTempDir({ name: "bench" }, run);
