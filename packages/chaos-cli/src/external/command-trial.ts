/** Tries each fault and its undo on one node, so that a wrong command cannot leave several nodes down. */
import { SetupError } from "../failure.ts";
import { awaitSuccessor, failover } from "../scenario/failover.ts";
import { watchForHandover } from "../scenario/handover.ts";
import type { PortableContext, PortableScenario } from "../scenario/scenario.ts";
import { type ClusterFile, UNDO } from "./cluster-file.ts";
import type { FaultCommand } from "./node-control.ts";

type Trial = (context: PortableContext, nodeId: number) => Promise<void>;

const TRIALS: Readonly<Record<Exclude<FaultCommand, "kill">, Trial>> = {
  async stop({ cluster }, nodeId) {
    await cluster.stop([nodeId]);
    await cluster.start([nodeId]);
  },
  async pause({ cluster }, nodeId) {
    await cluster.pause(nodeId);
    await cluster.resume(nodeId);
  },
  async disconnect({ cluster }, nodeId) {
    await cluster.external!.network!.disconnect(nodeId);
    await cluster.external!.network!.reconnect(nodeId);
  },
};

/**
 * Returns the faults to try before a scenario. One that takes down a single node at a time, with a single kind of fault,
 * is its own trial: `failover`, and those that kill nothing.
 */
export function faultsToTry({ name, commands }: PortableScenario, file: ClusterFile): FaultCommand[] {
  if (!commands.includes("kill") || name === failover.name) return [];
  const isInFile = (fault: FaultCommand) => [...file.nodes.values()].every((node) => node[fault] !== undefined);
  return (Object.keys(UNDO) as FaultCommand[]).filter((fault) => commands.includes(fault) && isInFile(fault));
}

/**
 * Injects and undoes each of these faults on one node.
 *
 * @throws SetupError if a command does not work, or if the kill command is a clean shutdown, with which the scenario
 * would pass without testing a crash.
 */
export async function tryCommands(context: PortableContext, faults: readonly FaultCommand[]): Promise<void> {
  if (faults.length === 0) return;
  const { cluster, client, steps, prefix, run } = context;
  const topic = `${prefix}kill-check-${run}`;
  await client.createTopic(topic);
  const before = (await cluster.waitForSync(topic))[0]!;
  const { leader } = before;
  const tryKill: Trial = async () => {
    const checkCrashed = await watchForHandover(cluster, { topic, leader, offset: 0 }, context.signal);
    await cluster.kill([leader]);
    await awaitSuccessor(cluster, { topic, before, sinceMs: cluster.faultMs });
    await checkCrashed();
    await cluster.start([leader]);
  };
  for (const fault of faults) {
    steps.progress(`trying the ${fault} and ${UNDO[fault]} commands on node ${leader}`);
    await (fault === "kill" ? tryKill : TRIALS[fault])(context, leader).catch((cause: Error) => {
      throw new SetupError(cause.message, { cause });
    });
    await cluster.waitForHealth();
  }
  // If the topic remains, it is still the run's own, and the end of the run reports it.
  await client.removeOwn();
}
