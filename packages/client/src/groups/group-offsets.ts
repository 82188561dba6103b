import { errorCodes, offsetCommit, offsetDelete, offsetFetch } from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";

export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
}

/** The position of a group of any type in one partition. */
export interface GroupOffset extends TopicPartition {
  /** The committed offset, or the start offset of a share group. Null if a share group's is not set or not known. */
  readonly offset: number | null;
  /** The lag of a share group, which excludes the records after the start offset that are already done. */
  readonly lag?: number;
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
    [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, own]) => {
      return { name, partitionIndexes: own.map(({ partition }) => partition) };
    });
  // Version 8 and later batch several groups.
  const response = await cluster.request(coordinator, offsetFetch, { groupId: group, topics }, { versionMax: 7 });
  // The id belongs to a share group, which has no committed offsets.
  if (response.errorCode === errorCodes.GROUP_ID_NOT_FOUND) return [];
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
  const topics = [...Map.groupBy(offsets, ({ topic }) => topic)].map(([name, own]) => ({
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

/** @throws ClientError if the coordinator rejects the change, for example because a member subscribes to a topic. */
export async function deleteCommitted(
  cluster: Cluster,
  group: string,
  partitions: readonly TopicPartition[],
): Promise<void> {
  const topics = [...Map.groupBy(partitions, ({ topic }) => topic)].map(([name, own]) => {
    return { name, partitions: own.map(({ partition }) => ({ partitionIndex: partition })) };
  });
  const response = await cluster.request(await cluster.coordinatorOf(group), offsetDelete, { groupId: group, topics });
  cluster.checkResponse(offsetDelete, `group ${group}`, response);
  for (const { name, partitions: results } of response.topics) {
    for (const each of results) cluster.checkResponse(offsetDelete, `topic ${name}`, each);
  }
}
