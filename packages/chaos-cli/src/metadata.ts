import { type Address, encodeRequest, encodeString, Reader, sendRequest } from "./wire.ts";

/** A partition as reported in a Metadata response. */
export interface PartitionMetadata {
  readonly partition: number;
  /** Kafka error code: 0 on success, 5 while there is no leader. */
  readonly errorCode: number;
  /** Node id; −1 for none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

export interface TopicMetadata {
  readonly errorCode: number;
  readonly partitions: readonly PartitionMetadata[];
}

/** One broker's view of the cluster. */
export interface ClusterMetadata {
  /** Ids of the live brokers, in ascending order. */
  readonly brokerIds: readonly number[];
  /** The metadata leader, or −1 if the broker knows of none. */
  readonly controllerId: number;
}

/** A Metadata response: the cluster and the requested topics. */
export interface MetadataResponse extends ClusterMetadata {
  readonly topics: readonly TopicMetadata[];
}

const METADATA_KEY = 3;
/** The first version with leader epochs (KIP-320). It is not a flexible version. */
const METADATA_VERSION = 7;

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
 * Fetches the live brokers and the metadata leader from one broker.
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
  const topicCount = Buffer.alloc(4);
  topicCount.writeInt32BE(topics.length);
  const allowAutoTopicCreation = Buffer.from([0]);
  const body = [topicCount, ...topics.map(encodeString), allowAutoTopicCreation];
  return encodeRequest({ key: METADATA_KEY, version: METADATA_VERSION }, body);
}

/** Decodes a response without its length prefix. @throws Error if it is truncated or has the wrong correlation id. */
export function decodeMetadataResponse(bytes: Buffer): MetadataResponse {
  const reader = Reader.ofResponse(bytes);
  reader.int32(); // throttle_time_ms
  const brokerIds = reader.array(() => readBrokerId(reader)).sort((a, b) => a - b);
  reader.string(); // cluster_id
  const controllerId = reader.int32();
  return { brokerIds, controllerId, topics: reader.array(() => readTopic(reader)) };
}

function readBrokerId(reader: Reader): number {
  const brokerId = reader.int32();
  reader.string(); // host
  reader.int32(); // port
  reader.string(); // rack
  return brokerId;
}

function readTopic(reader: Reader): TopicMetadata {
  const errorCode = reader.int16();
  reader.string(); // name
  reader.int8(); // is_internal
  const partitions = reader.array(() => {
    const partition = {
      errorCode: reader.int16(),
      partition: reader.int32(),
      leader: reader.int32(),
      leaderEpoch: reader.int32(),
      replicas: reader.array(() => reader.int32()),
      isr: reader.array(() => reader.int32()),
    };
    reader.array(() => reader.int32()); // offline_replicas
    return partition;
  });
  return { errorCode, partitions: partitions.sort((a, b) => a.partition - b.partition) };
}
