/** Local clusters of Apache Kafka and of Chronik, which `chronik-chaos` controls through the same cluster file. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { fetchClusterMetadata } from "../../../packages/chaos-cli/src/metadata.ts";
import type { Report } from "../../../packages/chaos-cli/src/report.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { type Actions, actionsOf, serveControl } from "../../../packages/chaos-cli/test/control-server.ts";
import { KafkaNode } from "../../bench/cluster/kafka-node.ts";

const CLI = fileURLToPath(new URL("../../../packages/chaos-cli/dist/cli.js", import.meta.url));
const HOST = "127.0.0.1";
const BROKER_IDS = [1, 2, 3];
const CONTROLLER_ID = 4;
const READY_MS_MAX = 300_000;

export interface ControlledCluster {
  readonly directory: string;
  readonly bootstrapServers: readonly string[];
  readonly actions: Actions;
  killAll(): Promise<unknown>;
}

export interface KafkaOptions {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  /** Otherwise each broker is also a controller, like Chronik's nodes. */
  readonly hasSeparateController?: boolean;
}

export async function startChronik(directory: string, signal: AbortSignal): Promise<ControlledCluster> {
  const cluster = await Cluster.prepare({ directory, signal, basePort: undefined, chronik: findChronik(undefined) });
  const killAll = () => cluster.killAll();
  await cluster.start().catch((error: unknown) => killAll().then(() => Promise.reject(error)));
  return { directory, bootstrapServers: cluster.bootstrapServers, actions: actionsOf(cluster), killAll };
}

/** Starts three brokers with Kafka's defaults, except that `acks=all` needs two replicas. */
export async function startKafka(
  directory: string,
  { libs, hasSeparateController }: KafkaOptions,
  signal: AbortSignal,
): Promise<ControlledCluster> {
  const controllerIds = hasSeparateController ? [CONTROLLER_ID] : BROKER_IDS;
  const basePort = await findFreePorts(2 * CONTROLLER_ID);
  const clientPort = (nodeId: number) => basePort + nodeId - 1;
  const controllerPort = (nodeId: number) => clientPort(nodeId) + CONTROLLER_ID;
  const nodes = new Map<number, KafkaNode>();
  const killAll = () => Promise.all([...nodes.values()].map((node) => node.signal("SIGKILL")));
  try {
    for (const nodeId of new Set([...controllerIds, ...BROKER_IDS])) {
      const listeners = {
        ...(BROKER_IDS.includes(nodeId) && { broker: `PLAINTEXT://${HOST}:${clientPort(nodeId)}` }),
        ...(controllerIds.includes(nodeId) && { controller: `CONTROLLER://${HOST}:${controllerPort(nodeId)}` }),
      };
      const name = `node-${nodeId}`;
      const properties = [
        `process.roles=${Object.keys(listeners)}`,
        `node.id=${nodeId}`,
        `log.dirs=${join(directory, name)}`,
        `listeners=${Object.values(listeners)}`,
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "controller.listener.names=CONTROLLER",
        `controller.quorum.voters=${controllerIds.map((id) => `${id}@${HOST}:${controllerPort(id)}`)}`,
        "min.insync.replicas=2",
      ].join("\n");
      nodes.set(nodeId, await KafkaNode.start({ libs, directory, name, properties, signal }));
    }
    await waitFor({ what: `Apache Kafka; its logs are in ${directory}`, timeoutMs: READY_MS_MAX, signal }, async () => {
      const views = BROKER_IDS.map((id) =>
        fetchClusterMetadata({ host: HOST, port: clientPort(id) }, { timeoutMs: 2000 }),
      );
      return (await Promise.all(views)).every(({ brokerIds }) => brokerIds.length === 3) ? true : undefined;
    });
  } catch (error) {
    await killAll();
    throw error;
  }
  const send = (name: NodeJS.Signals) => (nodeId: number) => nodes.get(nodeId)!.signal(name);
  const actions: Actions = {
    kill: send("SIGKILL"),
    stop: send("SIGTERM"),
    start: (nodeId) => nodes.get(nodeId)!.restart(),
    pause: send("SIGSTOP"),
    resume: send("SIGCONT"),
  };
  return { directory, bootstrapServers: BROKER_IDS.map((id) => `${HOST}:${clientPort(id)}`), actions, killAll };
}

/** Runs the built `chronik-chaos` against the cluster, with its progress on standard error, and returns its report. */
export async function runChaos(
  { directory, bootstrapServers, actions }: ControlledCluster,
  { args, topicConfig = {} }: { args: readonly string[]; topicConfig?: Readonly<Record<string, string>> | undefined },
  signal: AbortSignal,
): Promise<Report> {
  const control = await serveControl(actions);
  try {
    const file = join(directory, "cluster.json");
    const { commands } = control;
    writeFileSync(file, JSON.stringify({ bootstrapServers, nodes: BROKER_IDS, commands, topicConfig }));
    const words = [CLI, ...args, "--cluster", file, "--yes", "--json"];
    // After an abort the cluster is discarded, so the tool must not try to restore it.
    const child = spawn(process.execPath, words, {
      stdio: ["ignore", "pipe", "inherit"],
      signal,
      killSignal: "SIGKILL",
    });
    const [output] = await Promise.all([text(child.stdout), once(child, "exit")]);
    const report = output === "" ? undefined : (JSON.parse(output) as Report);
    if (report !== undefined && report.error === undefined) return report;
    throw new Error(`chronik-chaos ${args.join(" ")} did not start a run: ${report?.error ?? "see its message above"}`);
  } finally {
    control.close();
  }
}
