import { describeConfigs } from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../cluster.ts";
import { groupsOn } from "../groups/groups.ts";
import { shareOffsetsOn } from "../share/admin-offsets.ts";
import type { QueueName } from "./dead-letter-log.ts";
import { readFromAllNodes } from "./inspection.ts";
import { OFFSET_RESET } from "./queue-counts.ts";

const GROUP_RESOURCE = 32;
const GROUP_SOURCE = 8;
const GROUPS_PER_REQUEST = 1000;

/**
 * Lists the queues that the client may describe, sorted by topic and group: every topic of a share group, and every
 * topic for which a share group of the same name is configured but has not started yet.
 *
 * @throws ClientError
 */
export async function findQueues(cluster: Cluster): Promise<QueueName[]> {
  const found = await Promise.all([
    readFromAllNodes(cluster, "the queues", () => startedQueues(cluster)),
    withRetries(() => setUpQueues(cluster)),
  ]);
  // A space sorts before every character of a topic name.
  const distinct = new Map(found.flat().map((queue) => [`${queue.topic} ${queue.group}`, queue]));
  return [...distinct.keys()].sort().map((key) => distinct.get(key)!);
}

async function startedQueues(cluster: Cluster): Promise<QueueName[]> {
  const offsets = await Promise.all(
    (await cluster.brokers()).map(async (broker) => shareOffsetsOn(cluster, broker, await groupsOn(cluster, broker))),
  );
  return offsets.flatMap((each) => [...each]).flatMap(([group, own]) => own.map(({ topic }) => ({ topic, group })));
}

async function setUpQueues(cluster: Cluster): Promise<QueueName[]> {
  const { topics } = await cluster.describe(null);
  const candidates = topics
    .filter(({ isInternal }) => !isInternal)
    .map(({ name }) => ({ resourceType: GROUP_RESOURCE, resourceName: name!, configurationKeys: [OFFSET_RESET] }));
  const queues: QueueName[] = [];
  while (candidates.length > 0) {
    const resources = candidates.splice(0, GROUPS_PER_REQUEST);
    // A group whose configuration the client may not read has an error, and no settings.
    for (const { resourceName, configs } of (await cluster.request("any", describeConfigs, { resources })).results) {
      const isSetUp = configs.some(({ configSource }) => configSource === GROUP_SOURCE);
      if (isSetUp) queues.push({ topic: resourceName, group: resourceName });
    }
  }
  return queues;
}
