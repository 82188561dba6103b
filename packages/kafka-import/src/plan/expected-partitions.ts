/**
 * Finds what is missing from directories that have no metadata log. Their names show only a gap between partitions: if
 * a broker is left out, its topics and the last partitions of other topics would vanish without a trace.
 */
import { randomBytes } from "node:crypto";
import type { CoordinatorFindings } from "../source/coordinator-logs.ts";
import { replicaName } from "../source/kafka-log-dir.ts";
import type { KafkaSource, SourcePartition, SourceTopic } from "../source/kafka-source.ts";
import type { DescribedTopic } from "./described-configs.ts";

export interface Evidence extends Pick<CoordinatorFindings, "committedPartitionCounts"> {
  readonly described: ReadonlyMap<string, DescribedTopic>;
  /** Topics that the operator has excluded. */
  readonly without: readonly string[];
}

export interface CheckedSource {
  /** Includes the missing partitions, without a replica. */
  readonly source: KafkaSource;
  /** Topics that have no directory and an unknown number of partitions, so that they cannot be created. */
  readonly missingTopics: readonly string[];
  /** Topics whose last partitions could be missing unnoticed. */
  readonly uncountedTopics: readonly string[];
  /** Topics that are known only from committed offsets. They were deleted, or their brokers are left out. */
  readonly unconfirmedTopics: readonly string[];
}

const MISSING: SourcePartition = { replica: null, mayLackRecords: false, leaderEpoch: 0 };

/** Compares the directories with the other evidence. A metadata log is complete, and overrides that evidence. */
export function checkPartitions(source: KafkaSource, evidence: Evidence): CheckedSource {
  if (source.metadata !== null) return { source, missingTopics: [], uncountedTopics: [], unconfirmedTopics: [] };
  const { described, committedPartitionCounts, without } = evidence;
  const found = new Map(source.topics.map((topic) => [topic.name, topic]));
  const copies = new Set(
    source.directories.flatMap(({ nodeId, replicas }) => replicas.map((each) => `${nodeId} ${replicaName(each)}`)),
  );
  const brokers = [...new Set(source.directories.map(({ nodeId }) => nodeId))];
  const topics: SourceTopic[] = [];
  const missingTopics: string[] = [];
  const uncountedTopics: string[] = [];
  // Committed offsets do not add topics, because they can outlive a deleted one.
  for (const name of [...new Set([...found.keys(), ...described.keys()])].sort()) {
    if (without.includes(name)) continue;
    const { partitionCount, inSync, replicationFactor = 1 } = described.get(name) ?? {};
    if (partitionCount === undefined && !found.has(name)) {
      missingTopics.push(name);
      continue;
    }
    if (partitionCount === undefined) uncountedTopics.push(name);
    const topic = found.get(name) ?? emptyTopic(name);
    const length = Math.max(topic.partitions.length, partitionCount ?? committedPartitionCounts.get(name) ?? 0);
    const partitions = Array.from({ length }, (_, number): SourcePartition => {
      const partition = topic.partitions[number] ?? MISSING;
      const holders = brokers.filter((broker) => copies.has(`${broker} ${name}-${number}`));
      // The ISR was saved while Kafka ran. It may have shrunk to any one of its members before the last broker stopped.
      const isr = inSync?.get(number) ?? [];
      const lacksCopy =
        isr.length > 0 ? isr.some((broker) => !holders.includes(broker)) : holders.length < replicationFactor;
      return { ...partition, mayLackRecords: partition.replica !== null && lacksCopy };
    });
    topics.push({ ...topic, partitions, replicationFactor: Math.max(topic.replicationFactor, replicationFactor) });
  }
  const isUnconfirmed = (name: string) => !found.has(name) && !described.has(name) && !without.includes(name);
  const unconfirmedTopics = [...committedPartitionCounts.keys()].filter(isUnconfirmed).sort();
  return { source: { ...source, topics }, missingTopics, uncountedTopics, unconfirmedTopics };
}

function emptyTopic(name: string): SourceTopic {
  return { name, topicId: randomBytes(16).toString("hex"), partitions: [], replicationFactor: 1 };
}
