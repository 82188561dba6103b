import { awaitSuccessor, failover } from "../scenario/failover.ts";
import { watchForHandover } from "../scenario/handover.ts";
import type { PortableContext, PortableScenario } from "../scenario/scenario.ts";

/** Whether a scenario kills nodes without being able to tell a crash from a clean shutdown, as `failover` can. */
export function needsKillCheck({ name, commands }: PortableScenario): boolean {
  return commands.includes("kill") && name !== failover.name;
}

/**
 * Kills and starts one node, before a scenario takes several down with the same commands.
 *
 * @throws Error if the kill command is a clean shutdown, with which the scenario would pass without testing a crash.
 */
export async function checkKillCommand({ cluster, client, steps, prefix, run }: PortableContext): Promise<void> {
  const topic = `${prefix}kill-check-${run}`;
  await client.createTopic(topic);
  const before = (await cluster.waitForSync(topic))[0]!;
  const { leader } = before;
  steps.progress(`trying the kill and start commands on node ${leader}`);
  const checkCrashed = await watchForHandover(cluster, { topic, leader, offset: 0 });
  await cluster.kill([leader]);
  await awaitSuccessor(cluster, { topic, before, sinceMs: cluster.faultMs });
  await checkCrashed();
  await cluster.start([leader]);
  await cluster.waitForHealth();
  // If the topic remains, it is still the run's own, and the end of the run reports it.
  await client.removeOwn();
}
