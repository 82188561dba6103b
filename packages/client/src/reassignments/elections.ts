import { electLeaders, errorCodes } from "@chronik/kafka-protocol";
import type { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { comparePartitions, type TopicPartition } from "../topics/partitions.ts";

export interface Election extends TopicPartition {
  /** Null if the partition has the requested kind of leader, now or already before. */
  readonly error: ClientError | null;
}

const ELECTION_TYPES = { preferred: 0, unclean: 1 } as const;
/** Bounded because a controller handles a request in a single step. */
const PARTITIONS_AT_ONCE = 1000;

/** Elects the preferred replicas, or any live replica for partitions without a leader, which may lose records. */
export async function electPartitionLeaders(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  type: keyof typeof ELECTION_TYPES,
): Promise<Election[]> {
  const elections: Election[] = [];
  for (let at = 0; at < partitions.length; at += PARTITIONS_AT_ONCE) {
    const byTopic = Map.groupBy(partitions.slice(at, at + PARTITIONS_AT_ONCE), ({ topic }) => topic);
    const topicPartitions = [...byTopic].map(([topic, own]) => {
      return { topic, partitions: own.map(({ partition }) => partition) };
    });
    const body = { electionType: ELECTION_TYPES[type], topicPartitions, timeoutMs: RETRY_TIMEOUT_MS };
    const { replicaElectionResults } = await withRetries(async () => {
      const response = await cluster.request("any", electLeaders, body);
      cluster.checkResponse(electLeaders, "the leader election", response);
      return response;
    });
    for (const { topic, partitionResult } of replicaElectionResults) {
      for (const { partitionId: partition, errorCode, errorMessage } of partitionResult) {
        const isElected = errorCode === errorCodes.NONE || errorCode === errorCodes.ELECTION_NOT_NEEDED;
        const error = isElected
          ? null
          : cluster.responseError(electLeaders, { topic, partition }, errorCode, errorMessage);
        elections.push({ topic, partition, error });
      }
    }
  }
  return elections.sort(comparePartitions);
}
