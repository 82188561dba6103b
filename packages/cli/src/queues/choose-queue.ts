import { type Cluster, findGroup, findPartitions, findQueues, type QueueName } from "@chronik/client";
import { UsageError } from "@chronik/common";
import { note } from "../note.ts";
import type { CommandFlags } from "../with-cluster.ts";

export interface QueueFlags extends CommandFlags {
  readonly group?: string;
}

/**
 * Returns the queue that a command refers to.
 *
 * @throws UsageError if the topic has several groups and none is the default.
 */
export async function chooseQueue(cluster: Cluster, topic: string, flags: QueueFlags): Promise<QueueName> {
  await findPartitions(cluster, topic);
  const groups = await groupsOf(cluster, topic, flags.group);
  const group = flags.group ?? (groups.length === 1 ? groups[0]! : topic);
  if (groups.includes(group)) return { topic, group };
  if (groups.length > 1) {
    throw new UsageError(`topic ${topic} has several share groups; choose one with --group: ${groups.join(", ")}`);
  }
  note(`no share group ${group} has read topic ${topic} yet; list the queues with chronik queues list`);
  return { topic, group };
}

/** Checks only the chosen group if there is one, so that the command does not depend on other coordinators. */
async function groupsOf(cluster: Cluster, topic: string, chosen: string | undefined): Promise<string[]> {
  if (chosen === undefined) {
    return (await findQueues(cluster)).filter((queue) => queue.topic === topic).map(({ group }) => group);
  }
  const { type, committed } = await findGroup(cluster, chosen);
  return type === "share" && committed.some((offset) => offset.topic === topic) ? [chosen] : [];
}

/** Returns the name of a queue for messages. */
export function nameOf({ topic, group }: QueueName): string {
  return group === topic ? `queue ${topic}` : `queue ${topic} (group ${group})`;
}
