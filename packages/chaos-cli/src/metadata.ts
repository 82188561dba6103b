import type { Address } from "./address.ts";
import { clientOf } from "./brokers.ts";
import { type PartitionMetadata, toPartitionMetadata } from "./partition-metadata.ts";

/** One broker's view of a topic. */
export interface TopicMetadata {
  readonly errorCode: number;
  readonly partitions: readonly PartitionMetadata[];
}

/** One broker's view of the cluster. */
export interface ClusterMetadata {
  /** Ids of the live brokers, in ascending order. */
  readonly brokerIds: readonly number[];
  /** The controller, or −1 if the broker knows of none. */
  readonly controllerId: number;
}

/**
 * Fetches one topic's metadata from one broker. Uses the protocol directly, because KafkaJS does not expose leader
 * epochs, and caching or retries would hide the state under test.
 *
 * @throws Error if the broker is unreachable or times out.
 */
export async function fetchTopicMetadata(
  broker: Address,
  options: { readonly topic: string; readonly timeoutMs: number },
): Promise<TopicMetadata> {
  using client = clientOf(broker);
  const [topic] = (await client.metadata([options.topic], broker, options.timeoutMs)).topics;
  if (topic === undefined) throw new Error("the response contains no topic");
  return { errorCode: topic.errorCode, partitions: toPartitionMetadata(topic.partitions) };
}

/**
 * Fetches the live brokers and the controller from one broker.
 *
 * @throws Error if the broker is unreachable or times out.
 */
export async function fetchClusterMetadata(
  broker: Address,
  options: { readonly timeoutMs: number },
): Promise<ClusterMetadata> {
  using client = clientOf(broker);
  const { brokers, controllerId } = await client.metadata([], broker, options.timeoutMs);
  return { brokerIds: brokers.map(({ nodeId }) => nodeId).sort((a, b) => a - b), controllerId };
}
