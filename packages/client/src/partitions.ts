import { groupBy } from "@chronik/common";
import { createTopics, errorCodes, listOffsets, metadata } from "@chronik/kafka-protocol";
import { ClientError } from "./client-error.ts";
import { type Cluster, isRetriableError, withRetries } from "./cluster.ts";
import { ISOLATION, type IsolationLevel } from "./isolation.ts";

/** One partition of a topic. */
export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Special timestamps for {@link findOffsets}: the start and the end of the log. */
export const EARLIEST = -2;
export const LATEST = -1;

/** How long to wait for the metadata of a topic that was just created, perhaps by the same script. */
const NEW_TOPIC_MS = 500;
/** How long to wait for automatic topic creation, which completes after the metadata response. */
const CREATION_MS = 5000;

export function keyOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/**
 * Returns a topic's partitions in order.
 *
 * @param creating See {@link Cluster.describe}.
 * @throws ClientError if the topic does not exist.
 */
export async function findPartitions(cluster: Cluster, topic: string, creating = false): Promise<TopicPartition[]> {
  // An unknown topic gets a shorter timeout than other retriable errors.
  const lookUp = () =>
    withRetries(() => lookUpPartitions(cluster, topic, creating), {
      isRetriable: (error) => isRetriableError(error) && !isUnknownTopic(error),
    });
  const timeoutMs = creating ? CREATION_MS : NEW_TOPIC_MS;
  try {
    const found = await withRetries(lookUp, { timeoutMs, isRetriable: isUnknownTopic });
    return found.sort((a, b) => a.partition - b.partition);
  } catch (error) {
    throw isUnknownTopic(error) ? unknownTopic(topic) : error;
  }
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
  const { topics } = await cluster.describe([...new Set(partitions.map(({ topic }) => topic))]);
  const leaders = new Map(
    topics.flatMap(({ name, partitions: own }) =>
      own.map(({ partitionIndex, leaderId }) => [keyOf({ topic: name!, partition: partitionIndex }), leaderId]),
    ),
  );
  return groupBy(partitions, (partition) => {
    const leader = leaders.get(keyOf(partition)) ?? -1;
    if (leader >= 0) return leader;
    throw new ClientError("NOT_NOW", `${keyOf(partition)} has no leader: is a node down?`);
  });
}

/**
 * Looks up an offset for each partition, keyed by {@link keyOf}.
 *
 * @param timestamp {@link EARLIEST}, {@link LATEST}, or a time in milliseconds to find the first record at or after
 * that time (−1 if none).
 */
export function findOffsets(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  timestamp: number,
  isolation: IsolationLevel = "read_uncommitted",
): Promise<Map<string, number>> {
  const attempt = async () => {
    const leaders = await findLeaders(cluster, partitions);
    const found = await Promise.all(
      [...leaders].map(([leader, led]) => offsetsOnLeader(cluster, leader, led, { timestamp, isolation })),
    );
    return new Map(found.flat());
  };
  return withRetries(attempt);
}

/**
 * Looks up offsets on one leader.
 *
 * @throws ClientError if it no longer leads one of the partitions.
 */
export async function offsetsOnLeader(
  cluster: Cluster,
  leader: number,
  led: readonly TopicPartition[],
  query: OffsetQuery,
): Promise<(readonly [string, number])[]> {
  const found = await requestOffsets(cluster, leader, led, query);
  return found.map(({ errorCode, offset, ...topicPartition }) => {
    if (errorCode !== errorCodes.NONE) throw cluster.responseError(listOffsets, topicPartition, errorCode);
    return [keyOf(topicPartition), offset] as const;
  });
}

export interface OffsetQuery {
  /** As for {@link findOffsets}. */
  readonly timestamp: number;
  readonly isolation: IsolationLevel;
}

/** The ListOffsets result for one partition. */
export interface OffsetResult extends TopicPartition {
  readonly errorCode: number;
  /** −1 if there is none. */
  readonly offset: number;
  readonly timestamp: number;
}

export async function requestOffsets(
  cluster: Cluster,
  leader: number,
  partitions: readonly TopicPartition[],
  { timestamp, isolation }: OffsetQuery,
): Promise<OffsetResult[]> {
  const topics = [...groupBy(partitions, ({ topic }) => topic)].map(([name, own]) => ({
    name,
    partitions: own.map(({ partition }) => ({ partitionIndex: partition, timestamp })),
  }));
  const body = { replicaId: -1, isolationLevel: ISOLATION[isolation], topics };
  const response = await cluster.request(leader, listOffsets, body, { versionMax: 9 });
  return response.topics.flatMap(({ name: topic, partitions: found }) =>
    found.map(({ partitionIndex: partition, errorCode, offset, timestamp: time }) => {
      return { topic, partition, errorCode, offset, timestamp: time };
    }),
  );
}
