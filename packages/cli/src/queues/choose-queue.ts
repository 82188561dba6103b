import { type Cluster, findPartitions, findQueues, type QueueName } from "@chronik/client";
import { UsageError } from "@chronik/common";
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
  if (flags.group !== undefined) return { topic, group: flags.group };
  const groups = (await findQueues(cluster)).filter((queue) => queue.topic === topic).map(({ group }) => group);
  if (groups.length > 1 && !groups.includes(topic)) {
    throw new UsageError(`topic ${topic} has several share groups; choose one with --group: ${groups.join(", ")}`);
  }
  return { topic, group: groups.length === 1 ? groups[0]! : topic };
}

/** Returns the name of a queue for messages. */
export function nameOf({ topic, group }: QueueName): string {
  return group === topic ? `queue ${topic}` : `queue ${topic} (group ${group})`;
}

export function resumeCommandOf({ topic, group }: QueueName): string {
  const word = /^[\w.:-]+$/.test(group) ? group : `'${group.replaceAll("'", "'\\''")}'`;
  return `chronik queues resume ${topic} --group ${word}`;
}
