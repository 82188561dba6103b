import { describeLogDirs } from "@chronik/kafka-protocol";
import { type Cluster, isRetriableError } from "../cluster.ts";
import { within } from "../within.ts";
import { keyOf } from "./partitions.ts";

/** Sizes on disk in bytes, by partition (see `keyOf`) and then by node id. */
export type ReplicaSizes = ReadonlyMap<string, ReadonlyMap<number, number>>;

type ReplicaSize = readonly [key: string, bytes: number];

/** How long a live node may take to respond. */
const TIMEOUT_MS = 5000;

/**
 * Reads the size of every replica. Omits the replicas of nodes that are down or do not respond.
 *
 * @throws ClientError REFUSED if the client may not describe the cluster.
 */
export async function readReplicaSizes(cluster: Cluster): Promise<ReplicaSizes> {
  const brokers = await cluster.brokers();
  const found = await Promise.all(brokers.map((broker) => sizesOn(cluster, broker)));
  const sizes = new Map<string, Map<number, number>>();
  for (const [index, broker] of brokers.entries()) {
    for (const [key, bytes] of found[index]!) sizes.getOrInsertComputed(key, () => new Map()).set(broker, bytes);
  }
  return sizes;
}

function sizesOn(cluster: Cluster, broker: number): Promise<ReplicaSize[]> {
  return readReplicasOn(cluster, broker).catch((error: unknown) => {
    if (isRetriableError(error)) return [];
    throw error;
  });
}

/**
 * Lists the replicas of one node.
 *
 * @throws ClientError if the node does not respond.
 */
export async function readReplicasOn(cluster: Cluster, broker: number): Promise<ReplicaSize[]> {
  const response = await within(TIMEOUT_MS, cluster.request(broker, describeLogDirs, { topics: null }));
  cluster.checkResponse(describeLogDirs, `node ${broker}`, response);
  return response.results
    .flatMap(({ topics }) => topics)
    .flatMap(({ name: topic, partitions }) =>
      partitions
        // A future replica is a copy that Kafka is moving to another disk of the same broker.
        .filter(({ isFutureKey }) => !isFutureKey)
        .map(({ partitionIndex: partition, partitionSize }) => [keyOf({ topic, partition }), partitionSize] as const),
    );
}
