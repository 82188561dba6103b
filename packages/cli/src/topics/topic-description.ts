import { type Cluster, EARLIEST, findAvailableOffsets, keyOf, LATEST, replicatedPartitions } from "@chronik/client";
import { describeConfigs } from "@chronik/kafka-protocol";

export interface TopicDescription {
  readonly topic: string;
  /** The topic's configuration overrides. */
  readonly configs: readonly { readonly name: string; readonly value: string | null }[];
  readonly partitions: readonly {
    readonly partition: number;
    readonly leader: number | null;
    readonly replicas: readonly number[];
    readonly inSync: readonly number[];
    /** Log start offset and end offset. Null if the partition has no leader or is being restored. */
    readonly start: number | null;
    readonly end: number | null;
  }[];
}

const TOPIC = 2;
const SET_FOR_TOPIC = 1;

export async function describeTopics(cluster: Cluster, names: readonly string[]): Promise<TopicDescription[]> {
  const described = await cluster.describe(names);
  const all = replicatedPartitions(described);
  const led = all.filter(({ leader }) => leader !== null);
  const starts = await findAvailableOffsets(cluster, led, EARLIEST);
  const ends = await findAvailableOffsets(cluster, led, LATEST);
  const configs = await readConfigs(cluster, names);
  const byTopic = Map.groupBy(all, ({ topic }) => topic);
  return described.topics.map(({ name }) => ({
    topic: name!,
    configs: configs.get(name!) ?? [],
    partitions: (byTopic.get(name!) ?? []).map(({ topic, partition, leader, replicas, inSync }) => {
      const key = keyOf({ topic, partition });
      return { partition, leader, replicas, inSync, start: starts.get(key) ?? null, end: ends.get(key) ?? null };
    }),
  }));
}

async function readConfigs(
  cluster: Cluster,
  names: readonly string[],
): Promise<Map<string, TopicDescription["configs"]>> {
  const resources = names.map((resourceName) => ({ resourceType: TOPIC, resourceName, configurationKeys: null }));
  const { results } = await cluster.request("any", describeConfigs, { resources, includeSynonyms: false });
  return new Map(
    results.map(({ resourceName, configs, ...status }) => {
      cluster.checkResponse(describeConfigs, `topic ${resourceName}`, status);
      const own = configs.filter(({ configSource }) => configSource === SET_FOR_TOPIC);
      return [resourceName, own.map(({ name, value }) => ({ name, value }))];
    }),
  );
}
