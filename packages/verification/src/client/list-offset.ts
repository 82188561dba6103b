import { errorCodes, listOffsets } from "@chronik/kafka-protocol";
import type { ClusterClient } from "./cluster-client.ts";
import type { PartitionLeader } from "./metadata-view.ts";

/** Timestamps that select the end and the start of the log. */
export const LATEST = -1;
export const EARLIEST = -2;

export interface OffsetQuery {
  readonly topic: string;
  readonly partition: number;
  readonly timestamp: number;
  readonly readCommitted?: boolean | undefined;
}

interface ListedOffset {
  /** −1 if no record is as new as the timestamp. */
  readonly offset: number;
  readonly timestamp: number;
}

/** Sends one ListOffsets request. Calls `done` with null if it fails. */
export function listOffset(
  cluster: ClusterClient,
  leader: PartitionLeader,
  { topic, partition, timestamp, readCommitted }: OffsetQuery,
  done: (found: ListedOffset | null) => void,
): void {
  const partitions = [{ partitionIndex: partition, currentLeaderEpoch: leader.epoch, timestamp }];
  cluster.send(leader.nodeId, {
    api: listOffsets,
    body: (version) => ({
      replicaId: -1,
      ...(version >= 2 && { isolationLevel: readCommitted === true ? 1 : 0 }),
      topics: [{ name: topic, partitions }],
    }),
    done: (reply) => {
      const found = reply.body?.topics[0]?.partitions[0];
      const needsOffset = timestamp === LATEST || timestamp === EARLIEST;
      done(found?.errorCode !== errorCodes.NONE || (needsOffset && found.offset < 0) ? null : found);
    },
  });
}

/** Asks the partition's current leader, and retries until that succeeds or the client ends. */
export function awaitOffset(cluster: ClusterClient, query: OffsetQuery, done: (found: ListedOffset) => void): void {
  const retry = () => {
    cluster.refresh();
    cluster.retryLater(() => awaitOffset(cluster, query, done));
  };
  const leader = cluster.metadata.leader(query.topic, query.partition);
  if (leader === undefined) retry();
  else listOffset(cluster, leader, query, (found) => (found === null ? retry() : done(found)));
}
