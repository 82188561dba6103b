/** Request bodies that several clients send. */

export interface TopicSpec {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly configs?: Readonly<Record<string, string>>;
}

/** How long a broker may take for a request: half of the default request timeout. */
export const BROKER_TIMEOUT_MS = 1000;

export function createTopicBody(topic: TopicSpec, timeoutMs = BROKER_TIMEOUT_MS) {
  const { name, partitions: numPartitions, replicationFactor } = topic;
  const configs = Object.entries(topic.configs ?? {}).map(([config, value]) => ({ name: config, value }));
  return { topics: [{ name, numPartitions, replicationFactor, assignments: [], configs }], timeoutMs };
}

/** Appends one batch with acks=all. */
export function produceBody(topic: { name: string; topicId?: string }, index: number, records: Uint8Array) {
  return { acks: -1, timeoutMs: BROKER_TIMEOUT_MS, topicData: [{ ...topic, partitionData: [{ index, records }] }] };
}

/** Reassigns one partition, or cancels its reassignment if `replicas` is null. */
export function reassignBody(name: string, partitionIndex: number, replicas: readonly number[] | null) {
  return { timeoutMs: BROKER_TIMEOUT_MS, topics: [{ name, partitions: [{ partitionIndex, replicas }] }] };
}
