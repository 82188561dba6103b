import { QUEUE_ENABLE, QUEUE_PAUSED_TOPICS, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { booleanConfig, listConfig } from "./config-definition.ts";

export const QUEUE_TOPIC_CONFIGS = {
  [QUEUE_ENABLE]: booleanConfig({
    default: false,
    doc:
      "Whether the topic is a job queue, whose retention stops at the oldest unfinished job. If it is not set, a " +
      "queue of an earlier release is recognized by the settings of its group.",
  }),
};

export const QUEUE_GROUP_CONFIGS = {
  [QUEUE_PAUSED_TOPICS]: listConfig({ default: "", doc: "The topics from which a share group acquires no records." }),
  [QUEUE_TOPICS]: listConfig({
    default: "",
    doc: "The job queues that keep their jobs until this share group has finished them. If set and empty, none does.",
  }),
};

/** These are described only if set, because tools would copy them to an Apache Kafka cluster, which rejects them. */
export function isQueueConfig(name: string): boolean {
  return Object.hasOwn(QUEUE_TOPIC_CONFIGS, name) || Object.hasOwn(QUEUE_GROUP_CONFIGS, name);
}
