import { errorCodes } from "@chronik/kafka-protocol";
import { ACCEPTS_DEAD_LETTERS } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig, shareGroupOptions } from "../../config/index.ts";
import { type TopicImage, topicNamed } from "../../metadata/index.ts";
import type { AppendResult } from "../../partitions/index.ts";
import type { Services } from "../../requests/index.ts";

const CREATE_TIMEOUT_MS = 5000;

/**
 * Finds a dead-letter topic, or creates it if the node allows that. Calls `done` once, possibly synchronously.
 *
 * Dead letters are written without a principal. As in Kafka, the node's prefix and the topic's own configuration are
 * what keeps a principal that may alter a group from writing to any topic.
 */
export function findDeadLetterTopic(
  { options, image, topics, propose }: Pick<Services, "options" | "image" | "topics" | "propose">,
  name: string,
  done: (result: TopicImage | AppendResult) => void,
): void {
  const { deadLetterTopicPrefix: prefix, autoCreateDeadLetterTopics } = shareGroupOptions(options);
  if (!name.startsWith(prefix)) {
    const message = `set the group's errors.deadletterqueue.topic.name to a name that starts with "${prefix}"`;
    return done({ error: errorCodes.INVALID_CONFIG, message });
  }
  const find = (): TopicImage | AppendResult => {
    const topic = topicNamed(image(), name);
    if (topic === undefined) {
      const message = `if it was deleted by mistake, restore it; otherwise create the topic with ${ACCEPTS_DEAD_LETTERS}=true`;
      return { error: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, message };
    }
    if (ownTopicConfig(ACCEPTS_DEAD_LETTERS, topic.configs)) return topic;
    return { error: errorCodes.INVALID_CONFIG, message: `set ${ACCEPTS_DEAD_LETTERS}=true on the topic` };
  };
  if (!autoCreateDeadLetterTopics || topicNamed(image(), name) !== undefined) return done(find());
  const configs = [
    { name: ACCEPTS_DEAD_LETTERS, value: "true" },
    { name: "message.timestamp.type", value: "CreateTime" },
  ];
  const command = topics.command({ name, partitionCount: -1, replicationFactor: -1, assignments: null, configs });
  propose(command, { timeoutMs: CREATE_TIMEOUT_MS }, ({ error, message }) => {
    const exists = error === errorCodes.NONE || error === errorCodes.TOPIC_ALREADY_EXISTS;
    done(exists ? find() : { error, message: `the topic cannot be created: ${message}` });
  });
}
