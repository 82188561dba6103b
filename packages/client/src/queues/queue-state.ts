/** Reads the state of a queue that only partition leaders know, through Chronik's tagged fields of ListOffsets. */
import { errorCodes, type ListOffsetsRequest, type ListOffsetsResponse, listOffsets } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { EARLIEST } from "../topics/offsets.ts";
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

/** Resolves to null if the client lacks a permission for the topics or groups that `reading` needs. */
export async function unlessDenied<Result>(reading: Promise<Result>): Promise<Result | null> {
  try {
    return await reading;
  } catch (error) {
    const code = error instanceof ClientError ? error.kafkaCode : null;
    if (code === errorCodes.TOPIC_AUTHORIZATION_FAILED || code === errorCodes.GROUP_AUTHORIZATION_FAILED) return null;
    throw error;
  }
}
