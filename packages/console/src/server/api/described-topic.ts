import { ClientError, type Cluster } from "@chronik/client";
import { errorCodes, type MetadataResponse, metadata } from "@chronik/kafka-protocol";
import { RequestError } from "./api-request.ts";

export type DescribedTopic = MetadataResponse["topics"][number];
export type DescribedPartition = DescribedTopic["partitions"][number];

/**
 * Describes one topic, with its partitions in order.
 *
 * @throws RequestError if the topic does not exist, or ClientError.
 */
export async function describeTopic(cluster: Cluster, name: string): Promise<DescribedTopic> {
  const topic = (await cluster.describe([name])).topics[0];
  const errorCode = topic?.errorCode ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION)
    throw new RequestError(404, `there is no topic ${name.slice(0, 249)}`);
  if (errorCode !== errorCodes.NONE) throw cluster.responseError(metadata, `topic ${name}`, errorCode);
  return { ...topic!, partitions: topic!.partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex) };
}

/** @param what A topic or a partition. */
export function noLeader(what: string): ClientError {
  return new ClientError("NOT_NOW", `${what} currently has no leader; a node may be down`);
}

/** @throws RequestError if the topic has no such partition. */
export function partitionOf({ name, partitions }: DescribedTopic, number: number): DescribedPartition {
  const found = partitions.find(({ partitionIndex }) => partitionIndex === number);
  if (found !== undefined) return found;
  throw new RequestError(404, `topic ${name} has no partition ${number}; it has 0 to ${partitions.length - 1}`);
}

/** Maps each partition to its leader's id, which is negative if there is no leader. */
export function leadersOf({ partitions }: DescribedTopic): ReadonlyMap<number, number> {
  return new Map(partitions.map(({ partitionIndex, leaderId }) => [partitionIndex, leaderId]));
}

export function isUnderReplicated({ isrNodes, replicaNodes }: DescribedPartition): boolean {
  return isrNodes.length < replicaNodes.length;
}

export function isOffline({ leaderId }: DescribedPartition): boolean {
  return leaderId < 0;
}
