/** Reads and commits the progress of a queue's redrives. The format is in `@chronik/kafka-protocol`. */
import { errorCodes, offsetCommit, offsetFetch } from "@chronik/kafka-protocol";
import {
  countRemaining,
  decodeProgress,
  encodeProgress,
  mergeRanges,
  type RedriveProgress,
} from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";

/** A partition of a dead-letter topic, and the group that stores a queue's progress in it. */
export interface ProgressKey extends TopicPartition {
  readonly groupId: string;
}

/** The default of `offset.metadata.max.bytes`. */
const METADATA_LENGTH_MAX = 4096;
/** A century. By default an offset expires after a week, and the dead letters that it hides would return. */
const RETENTION_MS = 100 * 365 * 86_400_000;

/**
 * Returns the progress in each of the partitions, which must belong to one topic and one group.
 *
 * @throws ClientError
 */
export function readProgress(cluster: Cluster, keys: readonly ProgressKey[]): Promise<RedriveProgress[]> {
  const { groupId, topic } = keys[0]!;
  const body = { groupId, topics: [{ name: topic, partitionIndexes: keys.map(({ partition }) => partition) }] };
  return withRetries(async () => {
    // Version 8 and later batch several groups.
    const response = await cluster.request(await cluster.coordinatorOf(groupId), offsetFetch, body, { versionMax: 7 });
    cluster.checkResponse(offsetFetch, `group ${groupId}`, response);
    const results = new Map(response.topics[0]!.partitions.map((each) => [each.partitionIndex, each]));
    return keys.map((key) => {
      const { committedOffset: offset, metadata, errorCode } = results.get(key.partition)!;
      cluster.checkResponse(offsetFetch, key, { errorCode });
      return decodeProgress({ offset, metadata: metadata ?? "" });
    });
  });
}

/**
 * Adds ranges to the stored progress. A commit cannot be conditional, so this repeats until it reads back what it
 * added. The ranges can still be lost to a concurrent commit, in which case their dead letters remain.
 *
 * @throws ClientError
 */
export async function addProgress(cluster: Cluster, key: ProgressKey, ranges: RedriveProgress): Promise<void> {
  const readMissing = async (): Promise<RedriveProgress | null> => {
    const [stored] = await readProgress(cluster, [key]);
    return ranges.some((range) => countRemaining(stored!, range) > 0) ? mergeRanges([...stored!, ...ranges]) : null;
  };
  await withRetries(async () => {
    const merged = await readMissing();
    if (merged === null) return;
    await commitProgress(cluster, key, merged);
    if ((await readMissing()) === null) return;
    throw new ClientError("NOT_NOW", `another client keeps overwriting the offsets of group ${key.groupId}`);
  });
}

/** @throws ClientError if the progress has too many ranges to be stored. */
export function checkProgressSize(progress: RedriveProgress): void {
  if (encodeProgress(progress).metadata.length <= METADATA_LENGTH_MAX) return;
  const message = "too many dead letters were sent back out of order; send back the oldest ones, or all of them";
  throw new ClientError("REFUSED", message);
}

/**
 * Replaces the stored progress.
 *
 * @throws ClientError
 */
export async function commitProgress(cluster: Cluster, key: ProgressKey, progress: RedriveProgress): Promise<void> {
  const { groupId, topic, partition: partitionIndex } = key;
  const { offset: committedOffset, metadata: committedMetadata } = encodeProgress(progress);
  const topics = [{ name: topic, partitions: [{ partitionIndex, committedOffset, committedMetadata }] }];
  const body = { groupId, memberId: "", generationIdOrMemberEpoch: -1, retentionTimeMs: RETENTION_MS, topics };
  // Version 5 and later have no retention time.
  const response = await cluster.request(await cluster.coordinatorOf(groupId), offsetCommit, body, { versionMax: 4 });
  const result = response.topics[0]!.partitions[0]!;
  const what = result.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? `topic ${topic}` : `group ${groupId}`;
  cluster.checkResponse(offsetCommit, what, result);
}
