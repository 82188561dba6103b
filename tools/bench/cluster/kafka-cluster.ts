import { readdirSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { fetchClusterMetadata } from "../../../packages/chaos-cli/src/metadata.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import type { BenchCluster, BenchClusterOptions } from "./bench-cluster.ts";
import { cpuMsOf, memoryBytesOf, watchCompilerThreads } from "./figures.ts";
import { KafkaNode } from "./kafka-node.ts";
import { prepareTlsListener } from "./tls-listener.ts";

const HOST = "127.0.0.1";
/** A JVM takes many seconds to start on a busy machine. */
const READY_MS_MAX = 120_000;
const METADATA_MS_MAX = 2000;

/** Returns the version of the Kafka server jar. @throws Error if there is none. */
export function kafkaVersion(libs: string): string {
  for (const name of readdirSync(libs)) {
    const version = /^kafka_2\.13-(.+)\.jar$/.exec(name)?.[1];
    if (version !== undefined) return version;
  }
  throw new Error(`no kafka_2.13 jar in ${libs}; docs/internals/client-checks.md explains how to get it`);
}

/**
 * Allocates ports for an Apache Kafka cluster in KRaft mode. Like Chronik's nodes, each is both broker and controller.
 *
 * @param libs Directory of Apache Kafka's jars.
 */
export async function prepareKafka(libs: string, options: BenchClusterOptions): Promise<BenchCluster> {
  const { nodeCount, settings, signal } = options;
  const directory = join(options.directory, "kafka");
  const basePort = await findFreePorts(2 * nodeCount);
  const ports = Array.from({ length: nodeCount }, (_, index) => basePort + index);
  const voters = ports.map((port, index) => `${index + 1}@${HOST}:${port + nodeCount}`);
  const reserved = ports.flatMap((port) => [port, port + nodeCount]);
  const tls = options.hasTls ? await prepareTlsListener(directory, reserved) : undefined;
  const nodes: KafkaNode[] = [];
  let isStopped = false;

  /** Resolves when the node's metadata lists all nodes. */
  async function startNode(port: number, index: number): Promise<void> {
    const name = `node-${index + 1}`;
    const lines = [
      "process.roles=broker,controller",
      `node.id=${index + 1}`,
      `log.dirs=${join(directory, name)}`,
      `listeners=PLAINTEXT://${HOST}:${port},CONTROLLER://${HOST}:${port + nodeCount}${tls ? `,${tls.url}` : ""}`,
      ...(tls?.settings ?? ["listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"]),
      "controller.listener.names=CONTROLLER",
      `controller.quorum.voters=${voters.join(",")}`,
      ...settings,
    ];
    const node = await KafkaNode.start({ libs, directory, name, properties: `${lines.join("\n")}\n`, signal });
    nodes.push(node);
    // The cluster was stopped meanwhile, because another node failed or the run was aborted.
    if (isStopped) return node.stop();
    const what = `Apache Kafka at ${HOST}:${port}; its log: ${join(directory, `${name}.log`)}`;
    await waitFor({ what, timeoutMs: READY_MS_MAX, signal }, async () => {
      const { brokerIds } = await fetchClusterMetadata({ host: HOST, port }, { timeoutMs: METADATA_MS_MAX });
      return brokerIds.length === nodeCount ? true : undefined;
    });
  }

  return {
    name: `Apache Kafka ${kafkaVersion(libs)}`,
    bootstrapServers: ports.map((port) => `${HOST}:${port}`),
    tls,
    cpuMs: () => cpuMsOf(nodes.map(({ pid }) => pid)),
    compilerMs: watchCompilerThreads(() => nodes.map(({ pid }) => pid)),
    memoryBytes: () => memoryBytesOf(nodes.map(({ pid }) => pid)),
    start: () => Promise.all(ports.map(startNode)),
    stop: () => {
      isStopped = true;
      return Promise.all(nodes.map((node) => node.stop()));
    },
  };
}
