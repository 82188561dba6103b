/** Reads and commits the progress of a queue's redrives. The format is in `@chronik/kafka-protocol`. */
import { errorCodes, offsetCommit, offsetFetch } from "@chronik/kafka-protocol";
import {
  countRemaining,
  decodeProgress,
  encodeProgress,
  type LogHistory,
  mergeRanges,
  REDRIVE_RETENTION_MS,
  type RedriveProgress,
  truncateProgress,
} from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";
import { type CurrentHistory, findDivergence, readHistories } from "./log-history.ts";

/** A partition of a dead-letter topic, and the group that stores a queue's progress in it. */
export interface ProgressKey extends TopicPartition {
  readonly groupId: string;
  /** The history to which the caller's offsets refer. */
  readonly history: LogHistory;
}

/** The default of `offset.metadata.max.bytes`. */
const METADATA_LENGTH_MAX = 4096;
/** Space for the digits that later epochs and offsets add. */
const HISTORY_GROWTH_MAX = 32;

/**
 * Returns a group's progress in partitions of one topic, without the offsets whose records have been lost since.
 *
 * @throws ClientError
 */
export async function readProgress(
  cluster: Cluster,
  groupId: string,
  logs: readonly CurrentHistory[],
): Promise<RedriveProgress[]> {
  const topics = [{ name: logs[0]!.topic, partitionIndexes: logs.map(({ partition }) => partition) }];
  const coordinator = await cluster.coordinatorOf(groupId);
  // Version 8 and later batch several groups.
  const response = await cluster.request(coordinator, offsetFetch, { groupId, topics }, { versionMax: 7 });
  cluster.checkResponse(offsetFetch, `group ${groupId}`, response);
  const results = new Map(response.topics[0]!.partitions.map((each) => [each.partitionIndex, each]));
  return Promise.all(
    logs.map(async (log) => {
      const { committedOffset: offset, metadata, errorCode } = results.get(log.partition)!;
      cluster.checkResponse(offsetFetch, log, { errorCode });
      const { progress, history } = decodeProgress({ offset, metadata: metadata ?? "" });
      return history === null ? progress : truncateProgress(progress, await findDivergence(cluster, log, history));
    }),
  );
}

/**
 * Returns the stored progress together with `ranges`, and commits it if that adds something or `mustCommit` is true.
 * Ranges whose records have been lost meanwhile are left out.
 *
 * A commit cannot be conditional, so this repeats until it reads back what it added. The ranges can still be lost to a
 * concurrent commit, in which case their dead letters remain.
 *
 * @throws ClientError
 */
export function addProgress(
  cluster: Cluster,
  key: ProgressKey,
  ranges: RedriveProgress,
  mustCommit = false,
): Promise<RedriveProgress> {
  const read = async () => {
    const history = (await readHistories(cluster, [key]))[0]!;
    const stored = (await readProgress(cluster, key.groupId, [history]))[0]!;
    const added = truncateProgress(ranges, await findDivergence(cluster, history, key.history));
    const isStored = added.every((range) => countRemaining(stored, range) === 0);
    return { history, merged: mergeRanges([...stored, ...added]), isStored };
  };
  return withRetries(async () => {
    const { history, merged, isStored } = await read();
    if (isStored && !mustCommit) return merged;
    await commitProgress(cluster, { ...key, history }, merged);
    if ((await read()).isStored) return merged;
    throw new ClientError("NOT_NOW", `another client keeps overwriting the offsets of group ${key.groupId}`);
  });
}

/** @throws ClientError if the progress has too many ranges to be stored. */
export function checkProgressSize(progress: RedriveProgress, history: LogHistory): void {
  if (encodeProgress(progress, history).metadata.length <= METADATA_LENGTH_MAX - HISTORY_GROWTH_MAX) return;
  const message =
    "too many dead letters were sent back or discarded out of order; continue with the oldest ones, or with all";
  throw new ClientError("REFUSED", message);
}

async function commitProgress(cluster: Cluster, key: ProgressKey, progress: RedriveProgress): Promise<void> {
  const { groupId, topic, partition: partitionIndex } = key;
  const { offset: committedOffset, metadata: committedMetadata } = encodeProgress(progress, key.history);
  const topics = [{ name: topic, partitions: [{ partitionIndex, committedOffset, committedMetadata }] }];
  const body = { groupId, memberId: "", generationIdOrMemberEpoch: -1, retentionTimeMs: REDRIVE_RETENTION_MS, topics };
  // Version 5 and later have no retention time.
  const response = await cluster.request(await cluster.coordinatorOf(groupId), offsetCommit, body, { versionMax: 4 });
  const result = response.topics[0]!.partitions[0]!;
  const what = result.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? `topic ${topic}` : `group ${groupId}`;
  cluster.checkResponse(offsetCommit, what, result);
}
