import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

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

/** An Apache Kafka process with a freshly formatted data directory. */
export class KafkaNode {
  readonly #spawn: () => ChildProcess;
  #child: ChildProcess;

  private constructor(spawnChild: () => ChildProcess) {
    this.#spawn = spawnChild;
    this.#child = spawnChild();
  }

  /** Resolves when the process has been spawned, before it serves clients. */
  static async start(options: KafkaNodeOptions): Promise<KafkaNode> {
    const { libs, directory, name, properties, format = [], javaFlags = [], signal } = options;
    mkdirSync(directory, { recursive: true });
    const config = join(directory, `${name}.properties`);
    writeFileSync(config, properties, { mode: 0o600 });
    const classPath = ["-cp", join(libs, "*")];
    const formatting = ["kafka.tools.StorageTool", "format", "-t", CLUSTER_ID, "-c", config, ...format];
    await promisify(execFile)("java", [...classPath, ...formatting], { signal });
    const args = [...JAVA_FLAGS, ...javaFlags, ...classPath, "kafka.Kafka", config];
    return new KafkaNode(() => {
      const log = openSync(join(directory, `${name}.log`), "a");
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
