/*
 * Fills a real Apache Kafka, stops and imports it, and starts Chronik at the same address while clients keep running:
 *
 * `npm run verify clients -- import --kafka-libs <directory>`
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { runChronik, startChronikNode } from "../../servers/chronik.ts";
import { KafkaNode } from "../../servers/kafka-node.ts";
import { writeSample } from "./sample.ts";

const HELP = `npm run verify clients -- import --kafka-libs <dir> [options]

  --kafka-libs <dir>     Apache Kafka's jars (see docs/internals/client-checks.md)
  --crash                Kill the broker instead of shutting it down
  --sample <file>        Only archive a small Kafka log directory in this file, for tests
  --share-groups         With --sample: archive a share group instead of the other contents
  --keep                 Keep data and logs (always kept after a mismatch)`;

const HOST = "127.0.0.1";
const STOP_MS_MAX = 30_000;
const RECORDS = { many: 2000, few: 12 };

const { values: flags } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    crash: { type: "boolean", default: false },
    sample: { type: "string" },
    "share-groups": { type: "boolean", default: false },
    keep: { type: "boolean", default: false },
  },
});
const libs = flags["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");

interface Setup {
  readonly directory: string;
  readonly kafkaData: string;
  readonly port: number;
  readonly address: string;
  readonly properties: string;
  readonly signal: AbortSignal;
}

async function createSetup(directory: string, signal: AbortSignal): Promise<Setup> {
  const port = await findFreePorts(2);
  const address = `${HOST}:${port}`;
  const kafkaData = join(directory, "kafka-data");
  const properties = `
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@${HOST}:${port + 1}
listeners=PLAINTEXT://${address},CONTROLLER://${HOST}:${port + 1}
controller.listener.names=CONTROLLER
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
share.coordinator.state.topic.num.partitions=3
group.initial.rebalance.delay.ms=0
log.cleaner.backoff.ms=200
log.initial.task.delay.ms=500
`;
  return { directory, kafkaData, port, address, properties, signal };
}

function startKafka({ directory, kafkaData, port, properties, signal }: Setup): Promise<KafkaNode> {
  const text = `${properties}log.dirs=${kafkaData}\n`;
  return KafkaNode.start(port, { libs, directory, name: "kafka", properties: text, signal });
}

function java(program: string, ...args: readonly string[]): [string, string[]] {
  const source = fileURLToPath(new URL(program, import.meta.url));
  return ["java", ["-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", join(libs, "*"), source, ...args]];
}

async function contents({ address, signal }: Setup, ...args: readonly string[]): Promise<void> {
  await promisify(execFile)(...java("KafkaContents.java", address, ...args), { signal });
}

async function shareGroup({ address, signal }: Setup, step: "fill" | "check"): Promise<void> {
  await promisify(execFile)(...java("ShareGroupContents.java", address, step), { signal });
}

async function makeSample(setup: Setup, file: string): Promise<void> {
  const kafka = await startKafka(setup);
  try {
    await (flags["share-groups"] ? shareGroup(setup, "fill") : contents(setup, "fill", String(RECORDS.few)));
  } finally {
    await kafka.stop();
  }
  console.log(`${file}: ${writeSample(setup.kafkaData, file)} bytes`);
}

/** Runs this checkout's `chronik import`. @throws Error if it exits with a nonzero code. */
function runImport({ kafkaData, signal }: Setup, data: string): Promise<string> {
  return runChronik(["import", kafkaData, "--data", data], signal);
}

/** @throws Error if the import does not detect the running broker. */
async function requireRejection(setup: Setup): Promise<void> {
  const rejection = await runImport(setup, join(setup.directory, "rejected")).then(
    () => "it was imported",
    (error: Error) => error.message,
  );
  if (!rejection.includes("Kafka is running in"))
    throw new Error(`the import of a running broker was not rejected: ${rejection}`);
}

/** Migrates the broker. Returns whether all data is unchanged and the clients succeeded. */
async function migrate(setup: Setup): Promise<boolean> {
  const { directory, address, signal } = setup;
  const kafka = await startKafka(setup);
  let clients: ChildProcess | undefined;
  try {
    await contents(setup, "fill", String(RECORDS.many));
    await shareGroup(setup, "fill");
    await contents(setup, "dump", join(directory, "kafka.txt"));
    await requireRejection(setup);
    console.log("Kafka is filled, and the import is rejected while it runs");
    clients = spawn(...java("LiveClients.java", address), { stdio: ["pipe", "pipe", "inherit"], signal });
    clients.stdout!.setEncoding("utf8");
    const [line] = await once(clients.stdout!, "data", { signal });
    if (!String(line).startsWith("begun")) throw new Error(`the clients did not start: ${line}`);
    if (flags.crash) process.kill(kafka.pid!, "SIGKILL");
  } finally {
    await kafka.stop();
  }
  const data = join(directory, "chronik-data");
  console.log(await runImport(setup, data));
  const chronik = await startChronikNode(directory, `${setup.properties}log.dirs=${data}\n`);
  try {
    clients.stdout!.on("data", (text) => process.stdout.write(text));
    clients.stdin!.end("\n");
    const [code] = await once(clients, "exit");
    await contents(setup, "dump", join(directory, "chronik.txt"));
    await shareGroup(setup, "check");
    return isSame(directory) && code === 0;
  } finally {
    await chronik.stop(STOP_MS_MAX);
  }
}

/** Compares the dumps, ignoring records that the live clients wrote after the first one. */
function isSame(directory: string): boolean {
  const [before, after] = ["kafka.txt", "chronik.txt"].map((name) =>
    readFileSync(join(directory, name), "utf8")
      .split("\n")
      .filter((line) => !line.includes("living")),
  );
  const known = new Set(after);
  const had = new Set(before);
  const lost = before!.filter((line) => !known.has(line));
  const others = after!.filter((line) => !had.has(line));
  for (const line of lost.slice(0, 10)) console.log(`only in Kafka:   ${line}`);
  for (const line of others.slice(0, 10)) console.log(`only in Chronik: ${line}`);
  console.log(`${before!.length} lines of topics, records and groups; ${lost.length + others.length} differ`);
  return lost.length + others.length === 0;
}

await inTempDir({ name: "import", keep: flags.keep }, async (directory, signal) => {
  const setup = await createSetup(directory, signal);
  return flags.sample === undefined ? migrate(setup) : makeSample(setup, flags.sample);
});
