/** Starts processes of Chronik on the loopback interface, and runs its command line. */
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { type Command, findChronik } from "../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster } from "../../packages/chaos-cli/src/cluster.ts";
import { findFreePorts } from "../../packages/chaos-cli/src/free-ports.ts";
import { NodeProcess } from "../../packages/chaos-cli/src/node-process.ts";
import type { TlsListener } from "./tls-listener.ts";

const PORTS_PER_NODE = 3;

export interface ChronikClusterOptions {
  /** Directory for the nodes' data and logs. */
  readonly directory: string;
  readonly nodeCount: number;
  /** Returns further settings of a node, each as name=value. */
  readonly settings?: (nodeId: number) => readonly string[];
  /** The command that runs the nodes. Default: this checkout's build. */
  readonly command?: Command | undefined;
  /** An additional listener. Requires a single node. */
  readonly tls?: TlsListener | undefined;
  /** Whether clients need TLS and SASL. */
  readonly secure?: boolean | undefined;
  readonly signal: AbortSignal;
}

/** Resolves when all nodes serve clients. Kills them if one does not. */
export async function startChronikCluster(options: ChronikClusterOptions): Promise<Cluster> {
  const { directory, nodeCount, settings = () => [], command = findChronik(undefined), tls, secure, signal } = options;
  const basePort = await findFreePorts(PORTS_PER_NODE * nodeCount, tls && [tls.port]);
  const overrides = (nodeId: number) => [`min.insync.replicas=${Math.min(2, nodeCount)}`, ...settings(nodeId)];
  const cluster = await Cluster.prepare({
    chronik: command,
    directory,
    nodeCount,
    basePort,
    overrides,
    secure,
    signal,
  });
  if (tls !== undefined) {
    const [plaintext, controller] = cluster.ports.map((port) => `${tls.host}:${port}`);
    const listeners = `listeners=PLAINTEXT://${plaintext},CONTROLLER://${controller},${tls.url}`;
    cluster.configure(() => [listeners, ...tls.settings]);
  }
  try {
    await cluster.start();
    return cluster;
  } catch (error) {
    await cluster.killAll();
    throw error;
  }
}

/** Starts this checkout's build with the given `server.properties` text. Resolves when it serves clients. */
export async function startChronikNode(directory: string, properties: string): Promise<NodeProcess> {
  mkdirSync(directory, { recursive: true });
  const config = join(directory, "chronik.properties");
  writeFileSync(config, properties, { mode: 0o600 });
  const [program, ...args] = findChronik(undefined);
  const node = new NodeProcess({
    nodeId: 1,
    command: [program, ...args, "start", config, "--supervised", "--admin-port", "0"],
    logFile: join(directory, "chronik.log"),
  });
  await node.ready();
  return node;
}

/** Runs a command of this checkout's build, and returns its output. @throws Error if it exits with a nonzero code. */
export async function runChronik(args: readonly string[], signal?: AbortSignal): Promise<string> {
  const [program, ...prefix] = findChronik(undefined);
  return (await promisify(execFile)(program, [...prefix, ...args], { signal, maxBuffer: Infinity })).stdout;
}

/** Runs a client command against the cluster, and returns its output. Spaces separate the arguments. */
export function runClientCommand(cluster: Cluster, command: string, signal?: AbortSignal): Promise<string> {
  return runChronik([...command.split(" "), "--bootstrap-server", cluster.bootstrapServers[0]!], signal);
}
