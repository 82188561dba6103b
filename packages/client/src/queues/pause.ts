/** Pauses a queue for all workers of its group. */
import { errorCodes } from "@chronik/kafka-protocol";
import { QUEUE_PAUSED_TOPICS, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { type Config, changeConfigs, configItems, readConfigs } from "../configs/configs.ts";
import { findPartitions } from "../topics/partitions.ts";
import { findQueues } from "./find-queues.ts";
import { readFromAllNodes, unlessDenied } from "./inspection.ts";
import type { QueueName } from "./names.ts";
import { readGroupConfigs, valueIn } from "./queue-configs.ts";
import { readStartOffsets } from "./queue-counts.ts";

/** The last change that each client has started. */
const lastChanges = new WeakMap<Cluster, Promise<unknown>>();

/** @throws ClientError */
export async function isQueuePaused(cluster: Cluster, { topic, group }: QueueName): Promise<boolean> {
  return isPausedIn(await readGroupConfigs(cluster, group), topic);
}

/**
 * Stops or resumes the acquisition of jobs by the queue's group. Active jobs continue, and jobs can still be added.
 * Resolves when all live nodes apply the change. Overlapping calls take effect in their order.
 *
 * @throws ClientError, also if the group is not one of the queue's groups.
 */
export function setQueuePaused(cluster: Cluster, queue: QueueName, isPaused: boolean): Promise<void> {
  const result = Promise.allSettled([lastChanges.get(cluster)]).then(() => changePause(cluster, queue, isPaused));
  lastChanges.set(cluster, result);
  return result;
}

async function changePause(cluster: Cluster, { topic, group }: QueueName, isPaused: boolean): Promise<void> {
  await findPartitions(cluster, topic);
  await checkGroup(cluster, { topic, group }, isPaused);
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

/** Pausing the wrong group would succeed, while the workers continue. Passes if the client may not find out. */
async function checkGroup(cluster: Cluster, queue: QueueName, isPausing: boolean): Promise<void> {
  const { topic, group } = queue;
  const configs = await unlessDenied(readGroupConfigs(cluster, group));
  if (configs === null || configItems(valueIn(configs, QUEUE_TOPICS)).includes(topic)) return;
  // A pause can always be undone, even if the queue has gained other groups since.
  if (!isPausing && isPausedIn(configs, topic)) return;
  if ((await unlessDenied(readStartOffsets(cluster, queue)))?.size !== 0) return;
  const groups = (await findQueues(cluster)).filter((each) => each.topic === topic).map((each) => each.group);
  if (groups.length === 0 ? group === topic : groups.includes(group)) return;
  const known = groups.length === 0 ? "it has no known group" : `choose one of its groups: ${groups.join(", ")}`;
  throw new ClientError("REFUSED", `no share group ${group} has read topic ${topic} yet; ${known}`);
}

function isPausedIn(configs: readonly Config[], topic: string): boolean {
  return configItems(valueIn(configs, QUEUE_PAUSED_TOPICS)).includes(topic);
}
