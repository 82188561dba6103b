import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { CHRONIK } from "../../built-server.ts";
import { type Checks, linesOf, type Run, same } from "./checks.ts";
import { type Java, javaWith, missingJava } from "./java.ts";
import type { LocalTarget } from "./target.ts";

const CLIENT = "Kafka Connect";
const CONNECTORS = join(import.meta.dirname, "FileConnectors.java");
const COMPILER = "com.sun.tools.javac.Main";
export const WORKER = "org.apache.kafka.connect.cli.ConnectDistributed";
const TOPIC = "connect-lines";
const LINES = Array.from({ length: 2000 }, (_, index) => `line ${index}`);
const KILLED_NODE = 2;
/** Timeout for each wait. */
const WAIT_MS_MAX = 90_000;
const PAUSE_MS = 200;

type Settings = Readonly<Record<string, string>>;

interface ConnectorStatus {
  readonly tasks: readonly { readonly worker_id: string }[];
}

interface WorkerOptions {
  readonly run: Run;
  readonly java: Java;
  readonly bootstrap: string;
  readonly directory: string;
  readonly port: number;
}

/**
 * Two workers copy a file to a topic exactly once, and the topic to another file, while one worker and a node are
 * killed.
 */
export async function checkConnect(
  checks: Checks,
  { bootstrap, directory, libs, cluster, signal }: LocalTarget,
): Promise<void> {
  const advice = await missingJava(libs, "connect-runtime");
  if (advice !== undefined) return checks.notInstalled(CLIENT, advice);
  await checks.check(CLIENT, "copies each line once, though a worker and a node are killed", async (run) => {
    const own = join(directory, "connect");
    const java = javaWith(libs!, await compileConnectors(run, libs!, join(own, "classes")));
    const firstPort = await findFreePorts(2);
    const workers = [firstPort, firstPort + 1].map(
      (port) => new Worker({ run, java, bootstrap, directory: own, port }),
    );
    try {
      await copyLines(workers, cluster, own, signal);
    } finally {
      await Promise.all(workers.map((worker) => worker.kill()));
    }
    const committed = ["--bootstrap-server", bootstrap, "--isolation-level", "read_committed"];
    const { stdout } = await run([process.execPath, CHRONIK, "consume", TOPIC, ...committed]);
    same("committed records", linesOf(stdout), LINES);
    await cluster.start([KILLED_NODE]);
  });
}

async function copyLines(
  workers: readonly Worker[],
  cluster: Cluster,
  directory: string,
  signal: AbortSignal,
): Promise<void> {
  const until = (what: string, poll: () => Promise<unknown>) => waitFor({ what, timeoutMs: WAIT_MS_MAX, signal }, poll);
  const input = join(directory, "input.txt");
  const output = join(directory, "output.txt");
  writeFileSync(input, LINES.map((line) => `${line}\n`).join(""));
  await Promise.all(workers.map((worker) => until("the workers to start", () => worker.request("/connectors"))));
  const firstWorker = workers[0]!;
  const configure = (connector: string, settings: Settings) =>
    until(`the connector ${connector}`, () => firstWorker.request(`/connectors/${connector}/config`, settings));
  await configure("file-source", { "connector.class": "FileConnectors$Source", file: input, topic: TOPIC });
  await configure("file-sink", { "connector.class": "FileConnectors$Sink", file: output, topics: TOPIC });
  // A sink may write lines twice after a failure.
  const copied = () => new Set(existsSync(output) ? linesOf(readFileSync(output, "utf8")) : []).size;
  await until("the first lines", async () => copied() > 0 || undefined);
  const { tasks } = (await firstWorker.request("/connectors/file-source/status")) as ConnectorStatus;
  const nodeKilled = cluster.kill([KILLED_NODE]);
  await workers.find(({ address }) => address === tasks[0]!.worker_id)!.kill();
  await nodeKilled;
  if (copied() === LINES.length) throw new Error("the copy finished before a worker was killed");
  await until("all lines", async () => copied() === LINES.length || undefined);
}

/** Compiles the connectors and registers them for ServiceLoader discovery. Returns the class directory. */
export async function compileConnectors(run: Run, libs: string, classes: string): Promise<string> {
  const services = join(classes, "META-INF/services");
  mkdirSync(services, { recursive: true });
  writeFileSync(join(services, "org.apache.kafka.connect.source.SourceConnector"), "FileConnectors$Source\n");
  writeFileSync(join(services, "org.apache.kafka.connect.sink.SinkConnector"), "FileConnectors$Sink\n");
  await run(javaWith(libs)(COMPILER, "-d", classes, CONNECTORS));
  return classes;
}

/** A Kafka Connect worker process in distributed mode. */
class Worker {
  readonly address: string;
  readonly #killer = new AbortController();
  readonly #ended: Promise<unknown>;

  constructor({ run, java, bootstrap, directory, port }: WorkerOptions) {
    this.address = `127.0.0.1:${port}`;
    const file = join(directory, `worker-${port}.properties`);
    writeFileSync(file, workerProperties(bootstrap, this.address));
    const { signal } = this.#killer;
    this.#ended = run(java(WORKER, file), { timeoutMs: 4 * WAIT_MS_MAX, signal }).catch(() => {});
  }

  /** Calls the worker's REST API: PUT if `settings` is given, otherwise GET. */
  async request(path: string, settings?: Settings): Promise<unknown> {
    // Limit the polling rate, since a starting worker is busy.
    await sleep(PAUSE_MS);
    const put = { method: "PUT", headers: { "content-type": "application/json" }, body: JSON.stringify(settings) };
    const response = await fetch(`http://${this.address}${path}`, settings && put);
    if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
    return response.json();
  }

  async kill(): Promise<void> {
    this.#killer.abort();
    await this.#ended;
  }
}

export function workerProperties(bootstrap: string, address: string): string {
  const converter = "org.apache.kafka.connect.storage.StringConverter";
  const settings = {
    "bootstrap.servers": bootstrap,
    "group.id": "connect",
    "config.storage.topic": "connect-configs",
    "offset.storage.topic": "connect-offsets",
    "status.storage.topic": "connect-status",
    "key.converter": converter,
    "value.converter": converter,
    "exactly.once.source.support": "enabled",
    listeners: `http://${address}`,
    "plugin.discovery": "service_load",
    // Detect a killed worker quickly.
    "session.timeout.ms": 6_000,
    "heartbeat.interval.ms": 1_000,
    "consumer.session.timeout.ms": 6_000,
    "scheduled.rebalance.max.delay.ms": 0,
  };
  return Object.entries(settings)
    .map(([name, value]) => `${name}=${value}\n`)
    .join("");
}
