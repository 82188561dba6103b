import { metadata } from "@chronik/kafka-protocol";
import type { Address } from "./address.ts";
import { type PartitionMetadata, toPartitionMetadata } from "./partition-metadata.ts";
import { decodeResponse, encodeRequest, sendRequest } from "./wire.ts";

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

/** A Metadata response: the cluster and the requested topics. */
export interface MetadataResponse extends ClusterMetadata {
  readonly topics: readonly TopicMetadata[];
}

/** Version 7 is the first with leader epochs (KIP-320). */
const METADATA = { api: metadata, version: 7 };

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
  const { topics } = await fetchMetadata(broker, [options.topic], options.timeoutMs);
  const [topic] = topics;
  if (topic === undefined) throw new Error("the response contains no topic");
  return topic;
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
  const { brokerIds, controllerId } = await fetchMetadata(broker, [], options.timeoutMs);
  return { brokerIds, controllerId };
}

async function fetchMetadata(broker: Address, topics: readonly string[], timeoutMs: number): Promise<MetadataResponse> {
  return decodeMetadataResponse(await sendRequest(broker, encodeMetadataRequest(topics), timeoutMs));
}

/** Encodes a length-prefixed request that does not create topics. An empty list requests no topics. */
export function encodeMetadataRequest(topics: readonly string[]): Buffer {
  return encodeRequest(METADATA, { topics: topics.map((name) => ({ name })), allowAutoTopicCreation: false });
}

/** Decodes a response without its length prefix. @throws Error if it is truncated or has the wrong correlation id. */
export function decodeMetadataResponse(bytes: Buffer): MetadataResponse {
  const { brokers, controllerId, topics } = decodeResponse(METADATA, bytes);
  return {
    brokerIds: brokers.map(({ nodeId }) => nodeId).sort((a, b) => a - b),
    controllerId,
    topics: topics.map(({ errorCode, partitions }) => ({ errorCode, partitions: toPartitionMetadata(partitions) })),
  };
}
