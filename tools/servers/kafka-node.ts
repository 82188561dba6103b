import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { fetchClusterMetadata } from "../../packages/chaos-cli/src/metadata.ts";
import { waitFor } from "../../packages/chaos-cli/src/wait-for.ts";

/** A JVM takes many seconds to start on a busy machine. */
const READY_MS_MAX = 300_000;
const METADATA_MS_MAX = 2000;
const STOP_MS_MAX = 15_000;
/** 16 bytes in Base64, as Kafka requires. */
const CLUSTER_ID = "YmVuY2gtY2x1c3Rlci0wMA";
/** The JVM flags of Kafka's start scripts. */
const JAVA_FLAGS = [
  "-Xms1g",
  "-Xmx1g",
  "-server",
  "-XX:+UseG1GC",
  "-XX:MaxGCPauseMillis=20",
  "-XX:InitiatingHeapOccupancyPercent=35",
  "-XX:+ExplicitGCInvokesConcurrent",
];

export interface KafkaNodeOptions {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  /** Its configuration file and its log go here. */
  readonly directory: string;
  /** Base name of those files. */
  readonly name: string;
  /** The text of its `server.properties`. */
  readonly properties: string;
  /** Extra arguments for `kafka-storage format`, such as bootstrap users. */
  readonly format?: readonly string[];
  /** Extra JVM flags. */
  readonly javaFlags?: readonly string[];
  readonly signal: AbortSignal;
}

/** Returns the version of the Kafka server jar. @throws Error if there is none. */
export function kafkaVersion(libs: string): string {
  for (const name of readdirSync(libs)) {
    const version = /^kafka_2\.13-(.+)\.jar$/.exec(name)?.[1];
    if (version !== undefined) return version;
  }
  throw new Error(`no kafka_2.13 jar in ${libs}; docs/internals/client-checks.md explains how to get it`);
}

/** An Apache Kafka process with a freshly formatted data directory. */
export class KafkaNode {
  readonly #spawn: () => ChildProcess;
  readonly #logFile: string;
  #child: ChildProcess;

  private constructor(logFile: string, spawnChild: () => ChildProcess) {
    this.#logFile = logFile;
    this.#spawn = spawnChild;
    this.#child = spawnChild();
  }

  /**
   * Starts a cluster of one node. Resolves when it serves clients, and stops it if it does not.
   *
   * @param port The port of a plaintext listener without authentication.
   */
  static async start(port: number, options: KafkaNodeOptions): Promise<KafkaNode> {
    const node = await KafkaNode.spawn(options);
    try {
      await node.untilServing(port, 1, options.signal);
      return node;
    } catch (error) {
      await node.stop();
      throw error;
    }
  }

  /** Resolves when the process has been spawned, before it serves clients. */
  static async spawn(options: KafkaNodeOptions): Promise<KafkaNode> {
    const { libs, directory, name, properties, format = [], javaFlags = [], signal } = options;
    mkdirSync(directory, { recursive: true });
    const config = join(directory, `${name}.properties`);
    writeFileSync(config, properties, { mode: 0o600 });
    const classPath = ["-cp", join(libs, "*")];
    const formatting = ["kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", config, ...format];
    await promisify(execFile)("java", [...classPath, ...formatting], { signal });
    const args = [...JAVA_FLAGS, ...javaFlags, ...classPath, "kafka.Kafka", config];
    const logFile = join(directory, `${name}.log`);
    return new KafkaNode(logFile, () => {
      const log = openSync(logFile, "a");
      const child = spawn("java", args, { stdio: ["ignore", log, log] });
      closeSync(log);
      return child;
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get #isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Resolves when the metadata from this plaintext port lists this many brokers. */
  async untilServing(port: number, brokerCount: number, signal: AbortSignal): Promise<void> {
    const what = `Apache Kafka to serve clients; its log is ${this.#logFile}`;
    await waitFor({ what, timeoutMs: READY_MS_MAX, signal }, async () => {
      const { brokerIds } = await fetchClusterMetadata({ host: "127.0.0.1", port }, { timeoutMs: METADATA_MS_MAX });
      return brokerIds.length === brokerCount ? true : undefined;
    });
  }

  /** Starts a new process on the same data directory, unless one is running. */
  restart(): void {
    if (!this.#isRunning) this.#child = this.#spawn();
  }

  /** Sends a signal. For SIGKILL and SIGTERM, resolves when the process has exited. */
  async signal(name: NodeJS.Signals): Promise<void> {
    if (!this.#isRunning) return;
    this.#child.kill(name);
    if (name === "SIGKILL" || name === "SIGTERM") await once(this.#child, "exit");
  }

  /** Resolves when the process has exited. Kills it after a grace period. */
  async stop(): Promise<void> {
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), STOP_MS_MAX);
    await this.signal("SIGTERM");
    clearTimeout(timer);
  }
}
