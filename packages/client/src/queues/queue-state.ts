/** Reads the state of a queue that only partition leaders know. */
import type { RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { describeQueue } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "../cluster.ts";
import { type OffsetQuery, offsetsOnLeader } from "../topics/offsets.ts";
import { findLeaders, type TopicPartition } from "../topics/partitions.ts";

type PartitionResponse = ResponseOf<typeof describeQueue>["topics"][number]["partitions"][number];
export type QueueState = NonNullable<PartitionResponse["state"]>;

export interface LedPartition extends TopicPartition {
  readonly logStartOffset: number;
  /** Null if the leader is Apache Kafka or an older Chronik. */
  readonly state: QueueState | null;
  /** Whether retention stops at unfinished jobs. */
  readonly isQueue: boolean;
}

/**
 * Queries the leaders of partitions of one topic, once.
 *
 * @throws ClientError
 */
export async function readQueueState(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  query: Omit<RequestInputOf<typeof describeQueue>, "topics">,
): Promise<LedPartition[]> {
  const { topic } = partitions[0]!;
  const results = await Promise.all(
    Array.from(await findLeaders(cluster, partitions), async ([leader, led]) => {
      const wanted = led.map(({ partition }) => ({ partitionIndex: partition }));
      const body = { topics: [{ name: topic, partitions: wanted }], ...query };
      return (await cluster.request(leader, describeQueue, body)).topics[0]!.partitions;
    }),
  );
  return results.flat().map(({ partitionIndex: partition, errorCode, logStartOffset, state, isQueue }) => {
    cluster.checkResponse(describeQueue, { topic, partition }, { errorCode });
    return { topic, partition, logStartOffset, state, isQueue };
  });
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
