/** Gives a re-created queue the settings and the groups of the deleted one. */
import {
  applyConfigs,
  type Cluster,
  type ConfigResource,
  configItems,
  findQueues,
  readConfigs,
  scheduleTopicOf,
  topicExists,
  withRetries,
} from "@chronik/client";
import { counted } from "@chronik/common";
import {
  DELETION_PROTECTION,
  initializeShareState,
  QUEUE_PAUSED_TOPICS,
  QUEUE_TOPICS,
  SCHEDULE_SOURCE,
  SCHEDULE_TARGET,
} from "@chronik/kafka-protocol/internal";
import type { Copy } from "./copies.ts";

/** The copy's values of these are not those of the deleted topic. */
const OF_THE_COPY = [DELETION_PROTECTION, SCHEDULE_TARGET, SCHEDULE_SOURCE];

/** Adds the settings that the re-created topic lacks. Returns warnings if it is smaller than the deleted one. */
export async function mergeTopicSettings(cluster: Cluster, { topic, name }: Copy): Promise<string[]> {
  const resource = { type: "topic", name: topic } as const;
  const [own, old] = await Promise.all([readOwn(cluster, resource), readOwn(cluster, { type: "topic", name })]);
  const missing = [...old].filter(([key]) => !own.has(key) && !OF_THE_COPY.includes(key));
  const changes = missing.map(([key, value]) => ({ name: key, value }));
  await withRetries(() => applyConfigs(cluster, resource, changes));
  const partitionsOf = async (wanted: string) => (await cluster.describe([wanted])).topics[0]!.partitions;
  const [now, before] = await Promise.all([partitionsOf(topic), partitionsOf(name)]);
  const [replicas, oldReplicas] = [now[0]!.replicaNodes.length, before[0]!.replicaNodes.length];
  if (now.length >= before.length && replicas >= oldReplicas) return [];
  const layout = (partitions: number, each: number) =>
    `${counted(partitions, "partition")} of ${counted(each, "replica")}`;
  return [
    `${topic} has ${layout(now.length, replicas)}, but the deleted topic had ${layout(before.length, oldReplicas)}`,
  ];
}

/**
 * Returns whether the queue has its schedule topic. Adds the link to it, which is missing if a producer that is not a
 * queue's client has re-created the queue's topic.
 */
export async function linkScheduleTopic(cluster: Cluster, queue: string): Promise<boolean> {
  const resource = { type: "topic", name: queue } as const;
  const source = scheduleTopicOf(queue);
  if (!(await topicExists(cluster, source))) return false;
  if ((await readOwn(cluster, { type: "topic", name: source })).get(SCHEDULE_TARGET) !== queue) return false;
  const own = await readOwn(cluster, resource);
  if (own.has(SCHEDULE_SOURCE)) return own.get(SCHEDULE_SOURCE) === source;
  await withRetries(() => applyConfigs(cluster, resource, [{ name: SCHEDULE_SOURCE, value: source }]));
  return true;
}

/** Makes the copy's groups those of the queue too, so that they receive the merged jobs. Returns their ids. */
export async function mergeGroups(cluster: Cluster, { topic, name }: Copy): Promise<string[]> {
  // A queue without groups is listed with one of its own name.
  const queues = (await findQueues(cluster)).filter((queue) => queue.topic === name && queue.group !== name);
  for (const { group } of queues) {
    const resource = { type: "group", name: group } as const;
    const own = await readOwn(cluster, resource);
    if (!configItems(own.get(QUEUE_TOPICS)).includes(topic)) {
      const wasPaused = configItems(own.get(QUEUE_PAUSED_TOPICS)).includes(name);
      const lists = wasPaused ? [QUEUE_TOPICS, QUEUE_PAUSED_TOPICS] : [QUEUE_TOPICS];
      const changes = lists.map((list) => ({ name: list, value: topic, operation: "append" }) as const);
      await withRetries(() => applyConfigs(cluster, resource, changes));
    }
    // A group that starts at the latest offset would otherwise skip the merged jobs.
    await withRetries(async () => {
      const coordinator = await cluster.coordinatorOf(group);
      const response = await cluster.request(coordinator, initializeShareState, { groupId: group, topic });
      cluster.checkResponse(initializeShareState, `group ${group}`, response);
    });
  }
  return queues.map(({ group }) => group);
}

/** Removes the copy from the lists in a group's settings. */
export async function forgetCopy(cluster: Cluster, group: string, { name }: Copy): Promise<void> {
  const resource = { type: "group", name: group } as const;
  const own = await readOwn(cluster, resource);
  const lists = [QUEUE_TOPICS, QUEUE_PAUSED_TOPICS].filter((list) => configItems(own.get(list)).includes(name));
  const changes = lists.map((list) => ({ name: list, value: name, operation: "subtract" }) as const);
  await withRetries(() => applyConfigs(cluster, resource, changes));
}

async function readOwn(cluster: Cluster, resource: ConfigResource): Promise<Map<string, string | null>> {
  const configs = await withRetries(() => readConfigs(cluster, resource));
  return new Map(configs.filter(({ source }) => source === resource.type).map(({ name, value }) => [name, value]));
}
