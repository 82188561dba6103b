import { groupBy } from "@chronik/common";
import { errorCodes, offsetCommit, offsetFetch } from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";

export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
}

/** Reads a group's committed offsets for the given partitions (all if null). Omits partitions without an offset. */
export function readCommitted(
  cluster: Cluster,
  group: string,
  partitions: readonly TopicPartition[] | null = null,
): Promise<CommittedOffset[]> {
  return withRetries(async () => committedOn(cluster, await cluster.coordinatorOf(group), group, partitions));
}

/**
 * Reads committed offsets from a known coordinator.
 *
 * @throws ClientError if the coordinator has moved.
 */
export async function committedOn(
  cluster: Cluster,
  coordinator: number,
  group: string,
  partitions: readonly TopicPartition[] | null = null,
): Promise<CommittedOffset[]> {
  const topics =
    partitions &&
    [...groupBy(partitions, ({ topic }) => topic)].map(([name, own]) => {
      return { name, partitionIndexes: own.map(({ partition }) => partition) };
    });
  // Version 8 and later batch several groups.
  const response = await cluster.request(coordinator, offsetFetch, { groupId: group, topics }, { versionMax: 7 });
  cluster.checkResponse(offsetFetch, `group ${group}`, response);
  return response.topics.flatMap(({ name, partitions: found }) =>
    found.flatMap(({ partitionIndex, committedOffset, errorCode }) => {
      const topicPartition = { topic: name, partition: partitionIndex };
      if (errorCode !== errorCodes.NONE) throw cluster.responseError(offsetFetch, topicPartition, errorCode);
      return committedOffset < 0 ? [] : [{ ...topicPartition, offset: committedOffset }];
    }),
  );
}

export interface Commit {
  readonly group: string;
  readonly offsets: readonly CommittedOffset[];
  /** If omitted, the group must be empty. */
  readonly member?: { readonly memberId: string; readonly generation: number };
}

/** @throws ClientError if the coordinator rejects the commit. */
export async function commitOffsets(cluster: Cluster, { group, offsets, member }: Commit): Promise<void> {
  if (offsets.length === 0) return;
  const topics = [...groupBy(offsets, ({ topic }) => topic)].map(([name, own]) => ({
    name,
    partitions: own.map(({ partition, offset }) => {
      return { partitionIndex: partition, committedOffset: offset, committedMetadata: "" };
    }),
  }));
  const coordinator = await cluster.coordinatorOf(group);
  const by = { memberId: member?.memberId ?? "", generationIdOrMemberEpoch: member?.generation ?? -1 };
  // Version 10 and later use topic ids instead of names.
  const response = await cluster.request(
    coordinator,
    offsetCommit,
    { groupId: group, ...by, topics },
    { versionMax: 9 },
  );
  for (const { name, partitions } of response.topics) {
    for (const { errorCode } of partitions) {
      const what = errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? `topic ${name}` : `group ${group}`;
      if (errorCode !== errorCodes.NONE) throw cluster.responseError(offsetCommit, what, errorCode);
    }
  }
}
