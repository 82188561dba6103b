/** Local clusters of Apache Kafka and of Chronik, which `chronik-chaos` controls through the same cluster file. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { Report } from "../../../packages/chaos-cli/src/report.ts";
import { type Actions, actionsOf, serveControl } from "../../../packages/chaos-cli/test/control-server.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { type KafkaClusterOptions, startKafkaCluster } from "../../servers/kafka-cluster.ts";

const CLI = fileURLToPath(new URL("../../../packages/chaos-cli/dist/cli.js", import.meta.url));
const BROKER_IDS = [1, 2, 3];

export interface ControlledCluster {
  readonly directory: string;
  readonly bootstrapServers: readonly string[];
  readonly actions: Actions;
  killAll(): Promise<unknown>;
}

export async function startChronik(directory: string, signal: AbortSignal): Promise<ControlledCluster> {
  const cluster = await startChronikCluster({ directory, nodeCount: BROKER_IDS.length, signal });
  const killAll = () => cluster.killAll();
  return { directory, bootstrapServers: cluster.bootstrapServers, actions: actionsOf(cluster), killAll };
}

/** Starts three brokers with Kafka's defaults, except that `acks=all` needs two replicas. */
export async function startKafka(
  directory: string,
  options: Pick<KafkaClusterOptions, "libs" | "hasSeparateController">,
  signal: AbortSignal,
): Promise<ControlledCluster> {
  const { bootstrapServers, nodes, killAll } = await startKafkaCluster({
    ...options,
    directory,
    brokerCount: BROKER_IDS.length,
    settings: ["min.insync.replicas=2"],
    signal,
  });
  const send = (name: NodeJS.Signals) => (nodeId: number) => nodes.get(nodeId)!.signal(name);
  const actions: Actions = {
    kill: send("SIGKILL"),
    stop: send("SIGTERM"),
    start: (nodeId) => nodes.get(nodeId)!.restart(),
    pause: send("SIGSTOP"),
    resume: send("SIGCONT"),
  };
  return { directory, bootstrapServers, actions, killAll };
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
