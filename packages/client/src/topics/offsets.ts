import { errorCodes, listOffsets } from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../cluster.ts";
import { ISOLATION, type IsolationLevel } from "./isolation.ts";
import { findLeaders, keyOf, type TopicPartition } from "./partitions.ts";

/** Special timestamps for {@link findOffsets}: the start and the end of the log. */
export const EARLIEST = -2;
export const LATEST = -1;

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
  return findOnLeaders(cluster, partitions, { timestamp, isolation }, () => true);
}

/** Like {@link findOffsets}, but omits the partitions of a topic that is being restored instead of waiting for them. */
export function findAvailableOffsets(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  timestamp: number,
): Promise<Map<string, number>> {
  const query = { timestamp, isolation: "read_uncommitted" } as const;
  return findOnLeaders(cluster, partitions, query, ({ errorCode }) => errorCode !== errorCodes.LEADER_NOT_AVAILABLE);
}

function findOnLeaders(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  query: OffsetQuery,
  isWanted: (result: OffsetResult) => boolean,
): Promise<Map<string, number>> {
  return withRetries(async () => {
    const leaders = await findLeaders(cluster, partitions);
    const found = await Promise.all([...leaders].map(([leader, led]) => requestOffsets(cluster, leader, led, query)));
    const wanted = found.flat().filter(isWanted);
    return new Map(wanted.map((result) => entryOf(cluster, result)));
  });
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
  return found.map((result) => entryOf(cluster, result));
}

/** @throws ClientError if the result is an error. */
export function entryOf(
  cluster: Cluster,
  { errorCode, offset, ...topicPartition }: OffsetResult,
): readonly [string, number] {
  if (errorCode !== errorCodes.NONE) throw cluster.responseError(listOffsets, topicPartition, errorCode);
  return [keyOf(topicPartition), offset];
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
  const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, own]) => ({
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
