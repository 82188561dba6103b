/** Tells a topic that was restored from one that a client has re-created: it has the second half of its source's id. */
import { type MetadataImage, type TopicImage, topicNamed } from "@chronik/broker/internal";

const HALF = 16;

export function restoredTopicId(randomId: string, source: TopicImage): string {
  return randomId.slice(0, HALF) + source.topicId.slice(HALF);
}

/** Whether `topic` is `source`, or was restored from it. */
export function continues(topic: TopicImage | undefined, source: Pick<TopicImage, "topicId">): boolean {
  return topic?.topicId.slice(HALF) === source.topicId.slice(HALF);
}

/** Whether a topic of a restore point has been deleted since. */
export function isDeleted(current: MetadataImage, { name, topicId }: TopicImage): boolean {
  return topicNamed(current, name)?.topicId !== topicId;
}
