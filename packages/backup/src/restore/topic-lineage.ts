/** Relates the topics of a restore point to the current ones. */
import { type MetadataImage, type TopicImage, topicNamed } from "@chronik/broker/internal";
import { haveSameLineage } from "@chronik/kafka-protocol/internal";

/** Whether `topic` is `source`, or was restored from it. */
export function continues(topic: TopicImage | undefined, source: Pick<TopicImage, "topicId">): boolean {
  return topic !== undefined && haveSameLineage(topic.topicId, source.topicId);
}

/** Whether a topic of a restore point has been deleted since. */
export function isDeleted(current: MetadataImage, { name, topicId }: TopicImage): boolean {
  return topicNamed(current, name)?.topicId !== topicId;
}
