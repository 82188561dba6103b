import { errorCodes } from "@chronik/kafka-protocol";
import type { PartitionRejection } from "../command.ts";
import { storedTopic, withStoredTopics } from "../deleted-topics.ts";
import type { MetadataImage, PartitionImage, TopicId } from "../image.ts";
import { partitionId } from "../partition-id.ts";
import type { Rejection } from "./assignments.ts";
import { electionContext } from "./election-configs.ts";
import type { ElectionContext } from "./eligible-replicas.ts";
import { namedTwice } from "./named-twice.ts";
import { type Outcome, SUCCESS } from "./outcome.ts";

interface PartitionChange {
  readonly topicId: TopicId;
  readonly partition: number;
}

const TWICE: Rejection = {
  error: errorCodes.INVALID_REQUEST,
  message: "the request names this partition more than once",
};

/**
 * Changes or rejects each partition independently, and lists the rejected ones in the result. A duplicate partition is
 * rejected, because a log entry may change a partition at most once.
 */
export function changeEach<Change extends PartitionChange>(
  image: MetadataImage,
  changes: readonly Change[],
  change: (partition: PartitionImage, by: Change, context: ElectionContext) => PartitionImage | Rejection,
): Outcome {
  const refused: PartitionRejection[] = [];
  const twice = namedTwice(changes.map(partitionId));
  /** Copied once for each topic, not for each partition. */
  const changed = new Map<TopicId, PartitionImage[]>();
  for (const by of changes) {
    const { topicId, partition } = by;
    const topic = storedTopic(image, topicId);
    const partitions = changed.get(topicId) ?? topic?.partitions;
    const before = partitions?.[partition];
    const after = twice.has(partitionId(by))
      ? TWICE
      : before === undefined
        ? unknown(by)
        : change(before, by, electionContext(image, topic!));
    if ("error" in after) refused.push({ topicId, partition, ...after });
    else if (after !== before) {
      const copy = changed.get(topicId) ?? [...partitions!];
      copy[partition] = after;
      changed.set(topicId, copy);
    }
  }
  const result = refused.length === 0 ? SUCCESS : { ...SUCCESS, refused };
  if (changed.size === 0) return { image, result };
  const topics = Array.from(changed, ([topicId, partitions]) => ({ ...storedTopic(image, topicId)!, partitions }));
  return { image: withStoredTopics(image, topics), result };
}

function unknown({ topicId, partition }: PartitionChange): Rejection {
  return { error: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, message: `topic id ${topicId} has no partition ${partition}` };
}
