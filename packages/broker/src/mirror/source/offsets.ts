/** Reads the offsets of the source's partitions. */
import { errorCodes, listOffsets, type MetadataResponse } from "@chronik/kafka-protocol";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { attempt, errorName, MirrorError } from "../error.ts";
import type { SourceClient } from "./source-client.ts";

export const EARLIEST = -2;
export const LATEST = -1;

export type SourceTopic = MetadataResponse["topics"][number];

/** A partition of the source, and its leader in the metadata that was read last. */
export interface SourcePartition {
  readonly topic: string;
  readonly partition: number;
  /** −1 if it has none. */
  readonly leader: number;
  readonly leaderEpoch: number;
}

export function partitionsOf({ name, partitions }: SourceTopic): SourcePartition[] {
  return partitions
    .map(({ partitionIndex: partition, leaderId: leader, leaderEpoch }) => ({
      topic: name!,
      partition,
      leader,
      leaderEpoch,
    }))
    .sort((one, other) => one.partition - other.partition);
}

export function nameOf({ topic, partition }: Pick<SourcePartition, "topic" | "partition">): string {
  return `${topic}-${partition}`;
}

/**
 * Returns for each partition the offset or the failure. The offset is −1 if no record is as late as the timestamp.
 *
 * @param query `isCommitted` makes {@link LATEST} the last stable offset instead of the high watermark.
 */
export function* readOffsets(
  client: SourceClient,
  partitions: readonly SourcePartition[],
  { timestamp, isCommitted = false }: { readonly timestamp: number; readonly isCommitted?: boolean },
): Task<(number | MirrorError)[]> {
  const found = new Map<string, number | MirrorError>();
  const byLeader = [...Map.groupBy(partitions, ({ leader }) => leader)].filter(([leader]) => leader >= 0);
  yield* mapTasks(byLeader, byLeader.length, function* ([leader, led]) {
    const topics = Array.from(
      Map.groupBy(led, ({ topic }) => topic),
      ([name, own]) => ({
        name,
        partitions: own.map((each) => ({
          partitionIndex: each.partition,
          currentLeaderEpoch: each.leaderEpoch,
          timestamp,
        })),
      }),
    );
    const body = { replicaId: -1, isolationLevel: isCommitted ? 1 : 0, topics, timeoutMs: 20_000 };
    const response = yield* attempt(client.request(leader, listOffsets, body, { versionMin: 5 }));
    if (response instanceof MirrorError) {
      for (const each of led) found.set(nameOf(each), response);
      return;
    }
    for (const { name: topic, partitions: results } of response.topics) {
      for (const { partitionIndex: partition, errorCode, offset } of results) {
        const failure =
          errorCode !== errorCodes.NONE && new MirrorError(`the source responds with ${errorName(errorCode)}`);
        found.set(nameOf({ topic, partition }), failure || offset);
      }
    }
  });
  return partitions.map((each) => found.get(nameOf(each)) ?? new MirrorError("it has no leader at the source"));
}
