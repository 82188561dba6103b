/** Pauses a queue for all workers of its group. */
import { errorCodes } from "@chronik/kafka-protocol";
import { QUEUE_PAUSED_TOPICS } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { type Config, changeConfigs, configItems, readConfigs } from "../configs/configs.ts";
import { findPartitions } from "../topics/partitions.ts";
import { readFromAllNodes } from "./inspection.ts";
import type { QueueName } from "./names.ts";
import { readGroupConfigs, valueIn } from "./queue-configs.ts";

/** @throws ClientError */
export async function isQueuePaused(cluster: Cluster, { topic, group }: QueueName): Promise<boolean> {
  return isPausedIn(await readGroupConfigs(cluster, group), topic);
}

/**
 * Stops or resumes the acquisition of jobs by the queue's group. Active jobs continue, and jobs can still be added.
 * Resolves when all live nodes apply the change.
 *
 * @throws ClientError
 */
export async function setQueuePaused(cluster: Cluster, { topic, group }: QueueName, isPaused: boolean): Promise<void> {
  await findPartitions(cluster, topic);
  const resource = { type: "group", name: group } as const;
  const change = { name: QUEUE_PAUSED_TOPICS, value: topic, operation: isPaused ? "append" : "subtract" } as const;
  const verb = isPaused ? "pause" : "resume";
  try {
    await withRetries(() => changeConfigs(cluster, resource, [change]));
  } catch (cause) {
    if (!(cause instanceof ClientError) || cause.kafkaCode !== errorCodes.INVALID_CONFIG) throw cause;
    const need = "Apache Kafka and clusters that are not fully upgraded do not support it";
    throw new ClientError("REFUSED", `cannot ${verb} queue ${topic}: ${cause.message}; ${need}`, {
      cause,
      kafkaCode: cause.kafkaCode,
    });
  }
  const check = async (broker: number): Promise<void> => {
    if (isPausedIn(await readConfigs(cluster, resource, broker), topic) === isPaused) return;
    const cause = `node ${broker} has not applied that yet, or another client has undone it`;
    throw new ClientError("NOT_NOW", `queue ${topic} was ${verb}d, but ${cause}`);
  };
  await readFromAllNodes(cluster, `the configuration of group ${group}`, async () =>
    Promise.all((await cluster.brokers()).map(check)),
  );
}

function isPausedIn(configs: readonly Config[], topic: string): boolean {
  return configItems(valueIn(configs, QUEUE_PAUSED_TOPICS)).includes(topic);
}
