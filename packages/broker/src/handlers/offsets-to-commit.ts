import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { OffsetToCommit } from "../coordinator/groups/offset-messages.ts";
import type { TopicNames } from "../coordinator/groups/topic-names.ts";

/** A partition in OffsetCommit and TxnOffsetCommit. */
interface RequestedPartition {
  readonly partitionIndex: number;
  readonly committedOffset: number;
  readonly committedLeaderEpoch: number;
  readonly committedMetadata: string | null;
}

/** One partition of a request: the offset to commit, or an error. */
export type Verdict = { readonly commit: OffsetToCommit } | { readonly error: number };

/** `topic` is the name, or undefined for an unknown topic id. */
export function verdictsOf(
  topics: TopicNames,
  topic: string | undefined,
  partitions: readonly RequestedPartition[],
): Verdict[] {
  const partitionCount = topic === undefined ? undefined : topics.partitionCount(topic);
  return partitions.map((partition): Verdict => {
    if (topic === undefined) return { error: errorCodes.UNKNOWN_TOPIC_ID };
    if (partitionCount === undefined) return { error: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
    if (partition.partitionIndex < 0 || partition.partitionIndex >= partitionCount) {
      return { error: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
    }
    // No log has such an offset, and a double cannot represent it.
    if (!Number.isSafeInteger(partition.committedOffset)) return { error: errorCodes.INVALID_REQUEST };
    return { commit: toCommit(partition, { topic, topicId: topics.idOf(topic) ?? ZERO_UUID }) };
  });
}

/** Returns the valid offsets of a request. */
export function offsetsIn(verdicts: readonly (readonly Verdict[])[]): OffsetToCommit[] {
  return verdicts.flat().flatMap((verdict) => ("commit" in verdict ? [verdict.commit] : []));
}

/** Returns the error of every partition, given the `errors` for the result of {@link offsetsIn}. */
export function errorsIn(verdicts: readonly (readonly Verdict[])[], errors: readonly number[]): number[][] {
  let next = 0;
  return verdicts.map((topic) => topic.map((verdict) => ("error" in verdict ? verdict.error : errors[next++]!)));
}

function toCommit(
  partition: RequestedPartition,
  { topic, topicId }: { topic: string; topicId: string },
): OffsetToCommit {
  return {
    topic,
    topicId,
    partition: partition.partitionIndex,
    offset: partition.committedOffset,
    leaderEpoch: partition.committedLeaderEpoch,
    metadata: partition.committedMetadata ?? "",
  };
}
