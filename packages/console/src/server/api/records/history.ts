/** Detects that a log no longer has the records of earlier pages, as after an unclean election (KIP-320). */
import type { Cluster } from "@chronik/client";
import { errorCodes, offsetForLeaderEpoch } from "@chronik/kafka-protocol";
import { RequestError } from "../api-request.ts";
import type { LedPartition } from "../offsets.ts";

/** The end of the newest records that were read from a partition. */
export interface ReadEnd {
  /** Exclusive. */
  readonly offset: number;
  /** The leader epoch of the last batch. */
  readonly epoch: number;
}

/** By partition. */
export type History = ReadonlyMap<number, ReadEnd>;

/** @throws RequestError if one of the partitions was truncated below its entry in the history. */
export async function checkHistory(
  cluster: Cluster,
  partitions: readonly LedPartition[],
  history: History,
): Promise<void> {
  const known = partitions.filter(({ partition }) => history.has(partition));
  const led = Map.groupBy(known, ({ leaderId }) => leaderId);
  await Promise.all(
    Array.from(led, async ([leader, own]) => {
      const { topic } = own[0]!;
      const wanted = own.map(({ partition }) => ({ partition, leaderEpoch: history.get(partition)!.epoch }));
      const body = { replicaId: -1, topics: [{ topic, partitions: wanted }] };
      const { topics } = await cluster.request(leader, offsetForLeaderEpoch, body);
      for (const { partition, errorCode, leaderEpoch, endOffset } of topics[0]?.partitions ?? []) {
        if (errorCode !== errorCodes.NONE)
          throw cluster.responseError(offsetForLeaderEpoch, { topic, partition }, errorCode);
        const { epoch, offset } = history.get(partition)!;
        if (leaderEpoch === epoch && endOffset >= offset) continue;
        throw new RequestError(
          410,
          `partition ${partition} of ${topic} has lost records that were shown; start again from the first page`,
        );
      }
    }),
  );
}
