import { NO_PRODUCER_ID, type produce, type RequestOf, readBatchHeader } from "@chronik/kafka-protocol";

/** The newest version of Produce that KafkaJS has. */
export const KAFKAJS_VERSION = 7;

/**
 * Returns the producer id of a request that looks like one of KafkaJS (−1 without idempotence), or else null.
 *
 * KafkaJS does not send its name. It writes the leader epoch 0, where Java's client writes −1, and the producer epoch
 * 0 even without a producer id. The idempotent producers of a few other clients match too if they use this version.
 * That is harmless, because whatever is forwarded for them is deduplicated.
 */
export function kafkaJsProducerId({ acks, topicData }: RequestOf<typeof produce>, apiVersion: number): number | null {
  if (apiVersion !== KAFKAJS_VERSION || acks === 0) return null;
  const records = topicData[0]?.partitionData[0]?.records;
  const read = records ? readBatchHeader(records) : null;
  if (read?.ok !== true) return null;
  const { partitionLeaderEpoch, producerId, producerEpoch } = read.header;
  return partitionLeaderEpoch === 0 && (producerId !== NO_PRODUCER_ID || producerEpoch === 0) ? producerId : null;
}
