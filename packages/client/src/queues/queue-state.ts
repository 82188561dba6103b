/** Reads the state of a queue that only partition leaders know. */

import type { RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { describeQueue } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "../cluster.ts";
import { EARLIEST, type OffsetQuery, offsetsOnLeader } from "../topics/offsets.ts";
import { findLeaders, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { unlessUnsupported } from "../unsupported.ts";

type PartitionResponse = ResponseOf<typeof describeQueue>["topics"][number]["partitions"][number];
type QueueQuery = Omit<RequestInputOf<typeof describeQueue>, "topics">;
export type QueueState = NonNullable<PartitionResponse["state"]>;

export interface LedPartition extends TopicPartition {
  readonly logStartOffset: number;
  /** Null if the leader is Apache Kafka. */
  readonly state: QueueState | null;
  /** Whether retention stops at unfinished jobs. */
  readonly isQueue: boolean;
  /** Whether the group of the query could skip or discard jobs. False if the client may not describe it. */
  readonly isUndeclaredGroup: boolean;
}

/**
 * Queries the leaders of partitions of one topic, once.
 *
 * @throws ClientError
 */
export async function readQueueState(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  query: QueueQuery,
): Promise<LedPartition[]> {
  const leaders = await findLeaders(cluster, partitions);
  const results = await Promise.all(Array.from(leaders, ([id, led]) => stateOnLeader(cluster, id, led, query)));
  return results.flat();
}

async function stateOnLeader(
  cluster: Cluster,
  leader: number,
  partitions: readonly TopicPartition[],
  query: QueueQuery,
): Promise<LedPartition[]> {
  const { topic } = partitions[0]!;
  const topics = [{ name: topic, partitions: partitions.map(({ partition }) => ({ partitionIndex: partition })) }];
  const response = await unlessUnsupported(cluster.request(leader, describeQueue, { topics, ...query }));
  if (response === null) {
    // Apache Kafka can report only the log start offsets.
    const earliest = { timestamp: EARLIEST, isolation: "read_uncommitted" } as const;
    const starts = new Map(await offsetsOnLeader(cluster, leader, partitions, earliest));
    return partitions.map(({ partition }) => {
      const logStartOffset = starts.get(keyOf({ topic, partition }))!;
      return { topic, partition, logStartOffset, state: null, isQueue: false, isUndeclaredGroup: false };
    });
  }
  return response.topics[0]!.partitions.map(
    ({ partitionIndex: partition, errorCode, logStartOffset, state, isQueue, isUndeclaredGroup }) => {
      cluster.checkResponse(describeQueue, { topic, partition }, { errorCode });
      return { topic, partition, logStartOffset, state, isQueue, isUndeclaredGroup };
    },
  );
}

/**
 * Like `findOffsets`, but does not retry.
 *
 * @throws ClientError
 */
export async function readOffsets(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  query: OffsetQuery,
): Promise<Map<string, number>> {
  const leaders = await findLeaders(cluster, partitions);
  const found = await Promise.all(Array.from(leaders, ([id, led]) => offsetsOnLeader(cluster, id, led, query)));
  return new Map(found.flat());
}
