import { counted, formatAddress } from "@chronik/common";
import type { NodeCommand, PortableScenario } from "../scenario/scenario.ts";
import type { ClusterFile, Commands } from "./cluster-file.ts";
import { formatCommand } from "./command-template.ts";
import { faultsToTry } from "./command-trial.ts";
import type { DiscoveredCluster } from "./discovery.ts";
import { canRun } from "./run-command.ts";

const OPTIONAL: readonly NodeCommand[] = ["disconnect", "reconnect"];

/**
 * Returns the file with only the commands that the scenario may run.
 *
 * @throws Error if the file lacks a command that the scenario needs, or if its program is not installed.
 */
export function selectCommands(scenario: PortableScenario, file: ClusterFile): ClusterFile {
  checkCommands(scenario, file);
  const select = (commands: Commands): Commands =>
    Object.fromEntries(scenario.commands.flatMap((name) => (commands[name] ? [[name, commands[name]]] : [])));
  return { ...file, nodes: new Map([...file.nodes].map(([nodeId, commands]) => [nodeId, select(commands)])) };
}

function checkCommands(scenario: PortableScenario, file: ClusterFile): void {
  const { commands: needed, invocation: name = scenario.name } = scenario;
  for (const commands of file.nodes.values()) {
    const missing = needed.filter((command) => commands[command] === undefined && !OPTIONAL.includes(command));
    if (missing.length > 0) throw new Error(`${name} needs these commands in ${file.path}: ${missing.join(", ")}`);
    for (const command of needed) {
      const program = commands[command]?.[0];
      if (program === undefined || canRun(program, file.directory)) continue;
      throw new Error(
        `commands.${command} in ${file.path} runs ${formatCommand([program])}, which is not an executable file; ` +
          "list each argument separately, and give a path relative to the cluster file or a program on the PATH",
      );
    }
  }
}

/** Describes everything that the runs may do to the cluster. */
export function formatPlan(
  scenario: PortableScenario,
  { file, cluster, runs }: { file: ClusterFile; cluster: DiscoveredCluster; runs: number },
): string {
  const nodes = [...file.nodes].flatMap(([nodeId, commands]) => [
    `  node ${nodeId} at ${formatAddress(cluster.addresses.get(nodeId)!)}`,
    ...Object.entries(commands).map(([name, command]) => `    ${name.padEnd(10)} ${formatCommand(command)}`),
  ]);
  const id = cluster.clusterId === null ? "without an id" : JSON.stringify(cluster.clusterId);
  const faults = faultsToTry(scenario, file);
  return [
    `The cluster ${id} has ${file.nodes.size} brokers and ${counted(cluster.topicCount, "topic")}.`,
    `${scenario.invocation ?? scenario.name} ${scenario.impact}${runs > 1 ? `, in each of ${runs} runs` : ""}.`,
    ...(faults.length > 0
      ? [`Before that, it tries these faults on one node, and undoes each: ${faults.join(", ")}.`]
      : []),
    "Every other client of the cluster is affected too, and can lose records unless it produces with acks=all.",
    "Partitions with one replica are offline while their broker is down.",
    ...(scenario.warning === undefined ? [] : [scenario.warning]),
    ...(scenario.commands.includes("start")
      ? ["It repeats start until a broker responds, so start must do nothing if the broker is already running."]
      : []),
    `It creates topics and groups named ${file.prefix}*, and may run these commands in ${file.directory}:`,
    ...nodes,
  ].join("\n");
}
