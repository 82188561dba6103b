import { errorCodes } from "@chronik/kafka-protocol";
import type { DeleteTopic, PurgeTopics, RecordOutcome } from "../command.ts";
import { awaitsOutcome, deletedTopicsByName, withStoredTopics } from "../deleted-topics.ts";
import { checkProtection } from "../deletion-protection.ts";
import type { MetadataImage, TopicImage } from "../image.ts";
import { isProtectedByDefault } from "../internal-topics.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { updatePartition } from "./election.ts";
import { electionContext } from "./election-configs.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import { metricNameOf } from "./topic-name.ts";

export function applyDeleteTopic(image: MetadataImage, command: DeleteTopic): Outcome {
  const topic = image.topics.get(command.topicId);
  if (topic === undefined) {
    return reject(image, errorCodes.UNKNOWN_TOPIC_ID, `no topic has the id ${command.topicId}`);
  }
  const denied = followsOldRule(image, "ignoresProtection") ? null : checkProtection(topic, "delete");
  if (denied !== null) return { image, result: denied };
  // A topic that is being restored has no acknowledged records, and an internal one cannot be restored on its own.
  const isKept = command.timeMs !== undefined && topic.restore === undefined && !isProtectedByDefault(topic);
  const without = withoutTopic(image, topic);
  return accept(isKept ? withStoredTopics(without, [asDeleted(image, topic, command.timeMs)]) : without);
}

/**
 * Each leader stays, because only it may have the records that it acknowledged with acks=1. It begins a new epoch, which
 * ends the requests that wait for it.
 */
function asDeleted(image: MetadataImage, topic: TopicImage, timeMs: number): TopicImage {
  const context = electionContext(image, topic);
  const previousMs = deletedTopicsByName(image).get(topic.name)?.at(-1)?.deleted?.timeMs ?? -1;
  return {
    ...topic,
    partitions: topic.partitions.map((partition) => updatePartition(partition, { endsEpoch: true }, context)),
    deleted: { timeMs: Math.max(timeMs, previousMs + 1), outcomes: new Map() },
  };
}

/** Ignores the ids that are not those of deleted topics. */
export function applyPurgeTopics(image: MetadataImage, { topicIds }: PurgeTopics): Outcome {
  const { deletedTopics, ...rest } = image;
  if (deletedTopics === undefined) return accept(image);
  const left = topicIds.reduce((topics, topicId) => topics.without(topicId), deletedTopics);
  return accept(left.size === 0 ? rest : { ...rest, deletedTopics: left });
}

/** The first outcome counts. A later one belongs to a transaction on another topic of the same name. */
export function applyRecordOutcome(image: MetadataImage, { topicIds, producerId, result }: RecordOutcome): Outcome {
  const changed = topicIds.flatMap((topicId) => {
    const topic = image.deletedTopics?.get(topicId);
    if (topic === undefined || !awaitsOutcome(topic, producerId)) return [];
    const { timeMs, outcomes } = topic.deleted!;
    return { ...topic, deleted: { timeMs, outcomes: new Map(outcomes).set(producerId, result) } };
  });
  return accept(withStoredTopics(image, changed));
}

export function withoutTopic(image: MetadataImage, topic: TopicImage): MetadataImage {
  return {
    ...image,
    topics: image.topics.without(topic.topicId),
    topicIdByName: image.topicIdByName.without(topic.name),
    topicNameByMetricName: image.topicNameByMetricName.without(metricNameOf(topic.name)),
  };
}
