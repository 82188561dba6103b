import { describeConfigs, errorCodes, listConfigResources } from "@chronik/kafka-protocol";
import { QUEUE_ENABLE, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { type Cluster, withRetries } from "../cluster.ts";
import { configItems } from "../configs/configs.ts";
import { groupsOn } from "../groups/groups.ts";
import { shareOffsetsOn } from "../share/admin-offsets.ts";
import { isUnsupported } from "../unsupported.ts";
import { readFromAllNodes } from "./inspection.ts";
import type { QueueName } from "./names.ts";
import { isTrue } from "./queue-configs.ts";
import { OFFSET_RESET } from "./queue-counts.ts";

/** The type of a resource, and the source of the settings that are set on the resource itself. */
const KINDS = { topic: { resourceType: 2, source: 1 }, group: { resourceType: 32, source: 8 } } as const;
const RESOURCES_PER_REQUEST = 1000;

interface ConfiguredQueues {
  readonly queues: readonly QueueName[];
  readonly declaredTopics: readonly string[];
}

/**
 * Lists the queues that the client may describe, sorted by topic and group: every topic that a share group has read or
 * has declared, every topic for which a share group of the same name is configured, and every other declared topic
 * with the group of the same name.
 *
 * @throws ClientError
 */
export async function findQueues(cluster: Cluster): Promise<QueueName[]> {
  const [started, { queues, declaredTopics }] = await Promise.all([
    readFromAllNodes(cluster, "the queues", () => startedQueues(cluster)),
    withRetries(() => configuredQueues(cluster)),
  ]);
  const found = [...started, ...queues];
  const withGroup = new Set(found.map(({ topic }) => topic));
  for (const topic of declaredTopics) if (!withGroup.has(topic)) found.push({ topic, group: topic });
  // A space sorts before every character of a topic name.
  const distinct = new Map(found.map((queue) => [`${queue.topic} ${queue.group}`, queue]));
  return [...distinct.keys()].sort().map((key) => distinct.get(key)!);
}

async function startedQueues(cluster: Cluster): Promise<QueueName[]> {
  const offsets = await Promise.all(
    (await cluster.brokers()).map(async (broker) => shareOffsetsOn(cluster, broker, await groupsOn(cluster, broker))),
  );
  return offsets.flatMap((each) => [...each]).flatMap(([group, own]) => own.map(({ topic }) => ({ topic, group })));
}

async function configuredQueues(cluster: Cluster): Promise<ConfiguredQueues> {
  const described = (await cluster.describe(null)).topics;
  const topics = new Set(described.filter(({ isInternal }) => !isInternal).map(({ name }) => name!));
  if (topics.size === 0) return { queues: [], declaredTopics: [] };
  const groups = (await configuredGroups(cluster)) ?? topics;
  const [ofGroups, ofTopics] = await Promise.all([
    readOwnSettings(cluster, "group", [...groups], [OFFSET_RESET, QUEUE_TOPICS]),
    readOwnSettings(cluster, "topic", [...topics], [QUEUE_ENABLE]),
  ]);
  const queues = ofGroups.flatMap(({ resource: group, name, value }) =>
    (name === QUEUE_TOPICS ? configItems(value) : [group]).map((topic) => ({ topic, group })),
  );
  return {
    queues: queues.filter(({ topic }) => topics.has(topic)),
    declaredTopics: ofTopics.filter(({ value }) => isTrue(value)).map(({ resource }) => resource),
  };
}

/** Lists the groups that may have settings. Returns null if the client may not list them, or the cluster cannot. */
async function configuredGroups(cluster: Cluster): Promise<string[] | null> {
  const body = { resourceTypes: [KINDS.group.resourceType] };
  try {
    const response = await cluster.request("any", listConfigResources, body, { versionMin: 1 });
    if (response.errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return null;
    cluster.checkResponse(listConfigResources, "the groups", response);
    return response.configResources.map(({ resourceName }) => resourceName);
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}

/** Returns those of the settings that are set on the resources themselves. */
async function readOwnSettings(
  cluster: Cluster,
  kind: keyof typeof KINDS,
  names: readonly string[],
  configurationKeys: string[],
): Promise<{ readonly resource: string; readonly name: string; readonly value: string | null }[]> {
  const { resourceType, source } = KINDS[kind];
  const candidates = names.map((resourceName) => ({ resourceType, resourceName, configurationKeys }));
  const settings = [];
  while (candidates.length > 0) {
    const resources = candidates.splice(0, RESOURCES_PER_REQUEST);
    // A resource whose configuration the client may not read has an error, and no settings.
    for (const { resourceName, configs } of (await cluster.request("any", describeConfigs, { resources })).results) {
      for (const { name, value, configSource } of configs) {
        if (configSource === source) settings.push({ resource: resourceName, name, value });
      }
    }
  }
  return settings;
}
