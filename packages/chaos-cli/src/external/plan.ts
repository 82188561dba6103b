import { formatAddress } from "@chronik/common";
import type { NodeCommand, PortableScenario } from "../scenario/scenario.ts";
import type { ClusterFile, Commands } from "./cluster-file.ts";
import { formatCommand } from "./command-template.ts";
import type { DiscoveredCluster } from "./discovery.ts";
import { needsKillCheck } from "./kill-check.ts";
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

function checkCommands({ name, commands: needed }: PortableScenario, file: ClusterFile): void {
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
  const topics = `${cluster.topicCount} ${cluster.topicCount === 1 ? "topic" : "topics"}`;
  return [
    `The cluster ${cluster.clusterId ?? "without an id"} has ${file.nodes.size} brokers and ${topics}.`,
    `${scenario.name} ${scenario.impact}${runs > 1 ? `, in each of ${runs} runs` : ""}.`,
    ...(needsKillCheck(scenario) ? ["Before that, it kills and starts one node to try the commands."] : []),
    "Every other client of the cluster is affected too.",
    `It creates topics and groups named ${file.prefix}*, and may run these commands in ${file.directory}:`,
    ...nodes,
  ].join("\n");
}
