/** Reads the state of a queue that only partition leaders know, through Chronik's tagged fields of ListOffsets. */
import { type ListOffsetsRequest, type ListOffsetsResponse, listOffsets } from "@chronik/kafka-protocol";
import type { Cluster } from "../cluster.ts";
import { EARLIEST, type OffsetQuery, offsetsOnLeader } from "../topics/offsets.ts";
import { findLeaders, type TopicPartition } from "../topics/partitions.ts";

type PartitionResponse = ListOffsetsResponse["topics"][number]["partitions"][number];
export type QueueState = NonNullable<PartitionResponse["queueState"]>;

export interface LedPartition extends TopicPartition {
  readonly logStartOffset: number;
  /** Null if the leader is Apache Kafka or an older Chronik. */
  readonly state: QueueState | null;
}

/**
 * Queries the leaders of partitions of one topic, once.
 *
 * @throws ClientError
 */
export async function readQueueState(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  queueQuery: Partial<NonNullable<ListOffsetsRequest["queueQuery"]>>,
): Promise<LedPartition[]> {
  const { topic } = partitions[0]!;
  const results = await Promise.all(
    Array.from(await findLeaders(cluster, partitions), async ([leader, led]) => {
      const wanted = led.map(({ partition }) => ({ partitionIndex: partition, timestamp: EARLIEST }));
      const body = { replicaId: -1, topics: [{ name: topic, partitions: wanted }], queueQuery };
      return (await cluster.request(leader, listOffsets, body, { versionMax: 9 })).topics[0]!.partitions;
    }),
  );
  return results.flat().map(({ partitionIndex: partition, errorCode, offset, queueState }) => {
    cluster.checkResponse(listOffsets, { topic, partition }, { errorCode });
    return { topic, partition, logStartOffset: offset, state: queueState };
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
