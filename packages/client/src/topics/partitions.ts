import { createTopics, errorCodes, metadata } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withRetries } from "../cluster.ts";

/** One partition of a topic. */
export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** How long to wait for the metadata of a topic that was just created, perhaps by the same script. */
const NEW_TOPIC_MS = 500;
/** How long to wait for automatic topic creation, which completes after the metadata response. */
const CREATION_MS = 5000;

export function keyOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Orders partitions by topic and number. */
export function comparePartitions(a: TopicPartition, b: TopicPartition): number {
  if (a.topic === b.topic) return a.partition - b.partition;
  return a.topic < b.topic ? -1 : 1;
}

/**
 * Returns a topic's partitions in order.
 *
 * @param creating See {@link Cluster.describe}.
 * @throws ClientError if the topic does not exist.
 */
export function findPartitions(cluster: Cluster, topic: string, creating = false): Promise<TopicPartition[]> {
  return withRetries(() => awaitPartitions(cluster, topic, creating));
}

/** Like {@link findPartitions}, but retries only an unknown topic, and only briefly. */
export async function awaitPartitions(cluster: Cluster, topic: string, creating: boolean): Promise<TopicPartition[]> {
  const lookUp = () => lookUpPartitions(cluster, topic, creating);
  const timeoutMs = creating ? CREATION_MS : NEW_TOPIC_MS;
  try {
    const found = await withRetries(lookUp, { timeoutMs, isRetriable: isUnknownTopic });
    return found.sort(comparePartitions);
  } catch (error) {
    throw isUnknownTopic(error) ? unknownTopic(topic) : error;
  }
}

/**
 * Returns the partitions of a topic that have these numbers, or all if there are no numbers.
 *
 * @throws ClientError if the topic or one of the partitions does not exist.
 */
export async function selectPartitions(
  cluster: Cluster,
  topic: string,
  numbers: readonly number[],
): Promise<TopicPartition[]> {
  const all = await findPartitions(cluster, topic);
  const unknown = numbers.find((partition) => partition >= all.length);
  if (unknown !== undefined) {
    const message = `topic ${topic} has no partition ${unknown}; its partitions are 0 to ${all.length - 1}`;
    throw new ClientError("REFUSED", message);
  }
  const wanted = new Set(numbers);
  return all.filter(({ partition }) => wanted.size === 0 || wanted.has(partition));
}

/** Returns whether a topic exists, without creating it. */
export async function topicExists(cluster: Cluster, topic: string): Promise<boolean> {
  // Another broker may just have created the topic, in which case `findPartitions` waits for its metadata.
  const find = (await cluster.brokers()).length > 1 ? findPartitions : lookUpPartitions;
  try {
    await withRetries(() => find(cluster, topic), { isRetriable: isRetriableExceptUnknownTopic });
    return true;
  } catch (error) {
    if (isUnknownTopic(error)) return false;
    throw error;
  }
}

function isRetriableExceptUnknownTopic(error: unknown): boolean {
  return isRetriableError(error) && !isUnknownTopic(error);
}

function isUnknownTopic(error: unknown): boolean {
  return error instanceof ClientError && error.kafkaCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
}

/**
 * Returns the partitions currently known to one broker.
 *
 * @throws ClientError NOT_NOW if the topic is unknown.
 */
export async function lookUpPartitions(cluster: Cluster, topic: string, creating = false): Promise<TopicPartition[]> {
  const described = (await cluster.describe([topic], creating)).topics[0];
  const errorCode = described?.errorCode ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  if (creating && errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) {
    // The error code is the same for a missing Describe and a missing Create permission.
    await lookUpPartitions(cluster, topic).catch((error) => {
      if (!isUnknownTopic(error)) throw error;
    });
    throw cluster.responseError(createTopics, `topic ${topic}`, errorCode);
  }
  if (errorCode !== errorCodes.NONE) throw cluster.responseError(metadata, `topic ${topic}`, errorCode);
  return described!.partitions.map(({ partitionIndex }) => ({ topic, partition: partitionIndex }));
}

export function unknownTopic(topic: string): ClientError {
  const message = `topic ${topic} does not exist; list the topics with chronik topics list`;
  return new ClientError("REFUSED", message, { kafkaCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION });
}

/**
 * Groups partitions by leader.
 *
 * @throws ClientError NOT_NOW if a partition has no leader.
 */
export async function findLeaders<Partition extends TopicPartition>(
  cluster: Cluster,
  partitions: readonly Partition[],
): Promise<Map<number, Partition[]>> {
  const { topics } = await cluster.describeLeaders([...new Set(partitions.map(({ topic }) => topic))]);
  const leaders = new Map(
    topics.flatMap(({ name, partitions: own }) =>
      own.map(({ partitionIndex, leaderId }) => [keyOf({ topic: name!, partition: partitionIndex }), leaderId]),
    ),
  );
  return Map.groupBy(partitions, (partition) => {
    const leader = leaders.get(keyOf(partition)) ?? -1;
    if (leader >= 0) return leader;
    const kafkaCode = errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    if (topics.some(({ name, errorCode }) => name === partition.topic && errorCode === kafkaCode)) {
      throw cluster.metadataError(`topic ${partition.topic} does not exist`);
    }
    if (!leaders.has(keyOf(partition)) && leaders.has(keyOf({ ...partition, partition: 0 }))) {
      const problem = `topic ${partition.topic} has no partition ${partition.partition}`;
      throw cluster.metadataError(`${problem}: was it deleted and created again?`);
    }
    throw cluster.metadataError(`${keyOf(partition)} has no leader: is a node down?`);
  });
}
