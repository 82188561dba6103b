/* Starts the brokers that take turns under a load. */
import { join } from "node:path";
import type { ITopicConfig } from "kafkajs";
import { type Command, findChronik } from "../../../../packages/chaos-cli/src/chronik-command.ts";
import type { Cluster } from "../../../../packages/chaos-cli/src/cluster.ts";
import { startChronikCluster } from "../../../servers/chronik.ts";
import { startKafkaCluster } from "../../../servers/kafka-cluster.ts";
import { prepareTlsListener, type TlsListener } from "../../../servers/tls-listener.ts";
import { collectorMsOf, withCollectorTrace } from "../collector.ts";
import type { Endpoint, Listener } from "../exchange.ts";
import { cpuMsOf, mainThreadMsOf, memoryBytesOf, sumOf, watchCompilerThreads } from "../figures.ts";

export const CHRONIK = "Chronik";
/** Another build of Chronik. */
export const BASELINE = "baseline";
/** This build with network threads, which a small host lacks by default. */
export const THREADED = "two threads";
export const KAFKA = "Apache Kafka";

/** A system under load. Disposing it stops its processes. */
export interface Contender extends AsyncDisposable {
  readonly name: string;
  readonly bootstrapServers: readonly string[];
  readonly tls?: TlsListener | undefined;
  /** Controls the nodes. Only Chronik has this. */
  readonly cluster?: Cluster;
  /** Total CPU time of its processes since they started, or NaN if unavailable. */
  readonly cpuMs: () => number;
  /** The part of that time that JIT compiler threads used. Only a JVM has this. */
  readonly compilerMs?: () => number;
  /** The part of that time that went to garbage collection. Only Chronik has this. */
  readonly collectorMs?: () => number;
  /** The part of that time that the main threads used. Only Chronik has this. */
  readonly eventLoopMs?: () => number;
  /** Sum of the peak memory of its processes, or NaN if unavailable. Only a broker has this. */
  readonly memoryBytes?: () => number;
}

/** A second Chronik node, which runs only during one case and takes its turns with the other contenders. */
export interface Variant {
  readonly name: string;
  /** Topics that it has in addition to that of the case. */
  readonly topics?: readonly ITopicConfig[];
  readonly hasTmpfsJournal?: boolean;
}

export interface BrokerOptions {
  /** Data and logs go into a subdirectory of this one. */
  readonly directory: string;
  readonly nodes: number;
  /** Node settings other than addresses, each as name=value. */
  readonly settings: readonly string[];
  /** Whether to add a TLS listener. Requires a single node. */
  readonly hasTls: boolean;
  /** Whether all clients need TLS and SASL. Only Chronik supports this. */
  readonly isSecure: boolean;
  readonly signal: AbortSignal;
}

/** Returns the plaintext listener of a node. */
export function endpointOf({ bootstrapServers }: Contender, nodeId = 1): Endpoint {
  const [host, port] = bootstrapServers[nodeId - 1]!.split(":");
  return { host: host!, port: Number(port) };
}

/** Returns the TLS listener or the plaintext listener of a node. */
export function listenerOf(server: Contender, hasTls: boolean, nodeId = 1): Listener {
  if (!hasTls) return endpointOf(server, nodeId);
  const { host, port, ca } = server.tls!;
  return { host, port, ca };
}

/** @param build Default: this checkout's. */
export async function startChronik(
  name: string,
  { directory: parent, nodes, settings, hasTls, isSecure, signal }: BrokerOptions,
  build: Command = findChronik(undefined),
): Promise<Contender> {
  const directory = join(parent, name.replace(/\W+/g, "-"));
  const tls = hasTls ? await prepareTlsListener(directory) : undefined;
  const cluster = await startChronikCluster({
    directory,
    nodeCount: nodes,
    // As in Apache Kafka's defaults.
    settings: () => ["min.insync.replicas=1", ...settings],
    command: withCollectorTrace(build),
    tls,
    secure: isSecure,
    signal,
  });
  return {
    name,
    tls,
    cluster,
    bootstrapServers: cluster.bootstrapServers,
    cpuMs: () => sumOf(cluster.nodeIds, (nodeId) => cluster.usage(nodeId)?.cpuMs),
    collectorMs: () => collectorMsOf(cluster),
    eventLoopMs: () => mainThreadMsOf(cluster.nodeIds.map((nodeId) => cluster.pid(nodeId))),
    memoryBytes: () => sumOf(cluster.nodeIds, (nodeId) => cluster.usage(nodeId)?.residentBytesPeak),
    async [Symbol.asyncDispose]() {
      const unclean = await cluster.stop();
      if (unclean.length > 0) console.error(`did not stop cleanly: ${unclean.join(", ")}`);
    },
  };
}

/** @param libs Directory of Apache Kafka's jars. */
export async function startKafka(
  libs: string,
  { directory: parent, nodes, settings, hasTls, signal }: BrokerOptions,
): Promise<Contender> {
  const directory = join(parent, "kafka");
  const tls = hasTls ? await prepareTlsListener(directory) : undefined;
  const cluster = await startKafkaCluster({ libs, directory, brokerCount: nodes, settings, tls, signal });
  const pids = Array.from(cluster.nodes.values(), ({ pid }) => pid);
  return {
    name: KAFKA,
    tls,
    bootstrapServers: cluster.bootstrapServers,
    cpuMs: () => cpuMsOf(pids),
    compilerMs: watchCompilerThreads(pids),
    memoryBytes: () => memoryBytesOf(pids),
    [Symbol.asyncDispose]: cluster.killAll,
  };
}
