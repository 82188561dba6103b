/** Finds out which offsets still hold the records that they held earlier (KIP-320). */
import { offsetForLeaderEpoch } from "@chronik/kafka-protocol";
import type { LogHistory } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";

/** A partition, its leader, and the history of that leader's log. */
export interface CurrentHistory extends LogHistory, TopicPartition {
  readonly leaderId: number;
}

/**
 * Returns the history of each of the partitions, which must belong to one topic.
 *
 * @throws ClientError
 */
export async function readHistories(cluster: Cluster, keys: readonly TopicPartition[]): Promise<CurrentHistory[]> {
  const { topicId, partitions } = (await cluster.describeLeaders([keys[0]!.topic])).topics[0]!;
  const leaders = new Map(partitions.map((each) => [each.partitionIndex, each]));
  return Promise.all(
    keys.map(async ({ topic, partition }) => {
      const { leaderId = -1, leaderEpoch = -1 } = leaders.get(partition) ?? {};
      const led = { topic, partition, leaderId, leaderEpoch };
      if (leaderId < 0) {
        cluster.suspectMetadata();
        throw new ClientError("NOT_NOW", `${keyOf(led)} has no leader: is a node down?`);
      }
      const epochStart = leaderEpoch > 0 ? (await findEpochEnd(cluster, led, leaderEpoch - 1)).endOffset : 0;
      return { ...led, topicId, epochStart };
    }),
  );
}

/**
 * Returns the first offset at which the current log may differ from an earlier one, or `Infinity`.
 *
 * @throws ClientError
 */
export async function findDivergence(cluster: Cluster, current: CurrentHistory, earlier: LogHistory): Promise<number> {
  if (earlier.topicId !== current.topicId) return 0;
  if (earlier.leaderEpoch === current.leaderEpoch) return Number.POSITIVE_INFINITY;
  const { leaderEpoch, endOffset } = await findEpochEnd(cluster, current, earlier.leaderEpoch);
  // A leader that never had the epoch may have kept older records at the offsets that the epoch used.
  return leaderEpoch === earlier.leaderEpoch ? endOffset : Math.min(endOffset, earlier.epochStart);
}

/** Returns the log's last epoch that is not after `epoch`, and its end. The end is 0 if there is none. */
async function findEpochEnd(
  cluster: Cluster,
  led: Omit<CurrentHistory, "topicId" | "epochStart">,
  epoch: number,
): Promise<{ readonly leaderEpoch: number; readonly endOffset: number }> {
  const partitions = [{ partition: led.partition, currentLeaderEpoch: led.leaderEpoch, leaderEpoch: epoch }];
  const body = { replicaId: -1, topics: [{ topic: led.topic, partitions }] };
  const result = (await cluster.request(led.leaderId, offsetForLeaderEpoch, body)).topics[0]!.partitions[0]!;
  cluster.checkResponse(offsetForLeaderEpoch, led, result);
  return { leaderEpoch: result.leaderEpoch, endOffset: Math.max(0, result.endOffset) };
}
