import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { OffsetToCommit } from "../offset-messages.ts";
import type { TopicNames } from "../topic-names.ts";

/** A partition in OffsetCommit and TxnOffsetCommit. */
interface RequestedPartition {
  readonly partitionIndex: number;
  readonly committedOffset: number;
  readonly committedLeaderEpoch: number;
  readonly committedMetadata: string | null;
}

interface RequestedTopic<Partition> {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly Partition[];
}

type TopicResult = RequestedTopic<{ readonly partitionIndex: number; readonly errorCode: number }>;

/** Calls `done` with one error code per offset. */
export type Commit = (offsets: OffsetToCommit[], done: (errors: readonly number[]) => void) => void;

interface CommitOptions {
  readonly names: TopicNames;
  /** Whether the request identifies topics by id. */
  readonly byId: boolean;
  readonly commit: Commit;
}

/** Commits the valid offsets of a request together, and responds with the error of every partition. */
export function commitValidOffsets(
  topics: readonly RequestedTopic<RequestedPartition>[],
  { names, byId, commit }: CommitOptions,
  respond: (topics: TopicResult[]) => void,
): void {
  const verdicts = topics.map(({ name, topicId, partitions }) =>
    verdictsOf(names, byId ? names.nameOf(topicId) : name, partitions),
  );
  const finish = (errors: readonly number[]) => {
    let next = 0;
    const errorOf = ({ topic, topicId }: OffsetToCommit): number => {
      const error = errors[next++]!;
      // If the topic was deleted meanwhile, its final restore point may lack this commit.
      if (error !== errorCodes.NONE || (names.idOf(topic) ?? ZERO_UUID) === topicId) return error;
      return byId ? errorCodes.UNKNOWN_TOPIC_ID : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    };
    const results = topics.map(({ name, topicId, partitions }, t) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }, p) => {
        const verdict = verdicts[t]![p]!;
        return { partitionIndex, errorCode: typeof verdict === "number" ? verdict : errorOf(verdict) };
      }),
    }));
    respond(results);
  };
  const offsets = verdicts.flat().filter((verdict) => typeof verdict !== "number");
  if (offsets.length === 0) finish([]);
  else commit(offsets, finish);
}

/** Returns the offset to commit, or an error code, for each partition. `topic` is undefined for an unknown id. */
function verdictsOf(
  names: TopicNames,
  topic: string | undefined,
  partitions: readonly RequestedPartition[],
): (OffsetToCommit | number)[] {
  if (topic === undefined) return partitions.map(() => errorCodes.UNKNOWN_TOPIC_ID);
  const partitionCount = names.partitionCount(topic) ?? 0;
  const topicId = names.idOf(topic) ?? ZERO_UUID;
  return partitions.map(
    ({ partitionIndex: partition, committedOffset: offset, committedLeaderEpoch, committedMetadata }) => {
      if (partition < 0 || partition >= partitionCount) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
      // No log has such an offset, and a double cannot represent it.
      if (!Number.isSafeInteger(offset)) return errorCodes.INVALID_REQUEST;
      return {
        topic,
        topicId,
        partition,
        offset,
        leaderEpoch: committedLeaderEpoch,
        metadata: committedMetadata ?? "",
      };
    },
  );
}
