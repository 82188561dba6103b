import { readdirSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { fetchClusterMetadata } from "../../../packages/chaos-cli/src/metadata.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { KafkaNode } from "./kafka-node.ts";

const HOST = "127.0.0.1";
/** A JVM takes many seconds to start on a busy machine. */
const READY_MS_MAX = 120_000;
const METADATA_MS_MAX = 2000;
interface KafkaClusterOptions {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  /** The nodes' data and logs go here. */
  readonly directory: string;
  readonly nodeCount: number;
  /** Node settings other than addresses, each as name=value. */
  readonly settings: readonly string[];
  readonly signal: AbortSignal;
}

/** Returns the version of the Kafka server jar. @throws Error if there is none. */
export function kafkaVersion(libs: string): string {
  for (const name of readdirSync(libs)) {
    const version = /^kafka_2\.13-(.+)\.jar$/.exec(name)?.[1];
    if (version !== undefined) return version;
  }
  throw new Error(`no kafka_2.13 jar in ${libs}; docs/reference/clients.md explains how to get it`);
}

/** An Apache Kafka cluster in KRaft mode. Like Chronik's nodes, each node is both broker and controller. */
export class KafkaCluster {
  readonly bootstrapServers: readonly string[];
  readonly #options: KafkaClusterOptions;
  readonly #voters: string;
  readonly #nodes: KafkaNode[] = [];
  #isStopped = false;

  private constructor(options: KafkaClusterOptions, basePort: number) {
    const { nodeCount } = options;
    const ports = Array.from({ length: nodeCount }, (_, index) => basePort + index);
    this.#options = options;
    this.bootstrapServers = ports.map((port) => `${HOST}:${port}`);
    this.#voters = ports.map((port, index) => `${index + 1}@${HOST}:${port + nodeCount}`).join(",");
  }

  /** Allocates ports without starting any node. */
  static async prepare(options: KafkaClusterOptions): Promise<KafkaCluster> {
    return new KafkaCluster(options, await findFreePorts(2 * options.nodeCount));
  }

  /** Resolves when every node's metadata lists all nodes. */
  async start(): Promise<void> {
    const { signal, nodeCount } = this.#options;
    await Promise.all(this.bootstrapServers.map((address, index) => this.#startNode(address, index + 1)));
    for (const [index, address] of this.bootstrapServers.entries()) {
      const [host, port] = address.split(":");
      const what = `Apache Kafka at ${address}; its log: ${join(this.#options.directory, `node-${index + 1}.log`)}`;
      await waitFor({ what, timeoutMs: READY_MS_MAX, signal }, async () => {
        const target = { host: host!, port: Number(port) };
        const { brokerIds } = await fetchClusterMetadata(target, { timeoutMs: METADATA_MS_MAX });
        return brokerIds.length === nodeCount ? true : undefined;
      });
    }
  }

  get pids(): number[] {
    return this.#nodes.flatMap(({ pid }) => pid ?? []);
  }

  /** Stops all processes. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#nodes.map((node) => node.stop()));
  }

  async #startNode(address: string, nodeId: number): Promise<void> {
    const { directory, libs, settings, nodeCount, signal } = this.#options;
    const port = Number(address.split(":")[1]);
    const lines = [
      "process.roles=broker,controller",
      `node.id=${nodeId}`,
      `log.dirs=${join(directory, `node-${nodeId}`)}`,
      `listeners=PLAINTEXT://${address},CONTROLLER://${HOST}:${port + nodeCount}`,
      "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
      "controller.listener.names=CONTROLLER",
      `controller.quorum.voters=${this.#voters}`,
      ...settings,
    ];
    const properties = `${lines.join("\n")}\n`;
    const node = await KafkaNode.start({ libs, directory, name: `node-${nodeId}`, properties, signal });
    this.#nodes.push(node);
    // The cluster was stopped meanwhile, because another node failed or the run was aborted.
    if (this.#isStopped) await node.stop();
  }
}
