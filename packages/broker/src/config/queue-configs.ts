import { QUEUE_ENABLE, QUEUE_PAUSED_TOPICS, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { booleanConfig, listConfig } from "./config-definition.ts";
import type { TopicSettings } from "./setting.ts";

export const QUEUE_TOPIC_CONFIGS = {
  [QUEUE_ENABLE]: {
    definition: booleanConfig({
      default: false,
      doc:
        "Whether the topic is a job queue, whose retention stops at the oldest unfinished job. If it is not set, " +
        "the settings of a share group can have the same effect. On a dead-letter topic, false lets retention delete " +
        "dead letters that have not been handled.",
    }),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
} as const satisfies TopicSettings;

export const QUEUE_GROUP_CONFIGS = {
  [QUEUE_PAUSED_TOPICS]: listConfig({ default: "", doc: "The topics from which a share group acquires no records." }),
  [QUEUE_TOPICS]: listConfig({
    default: "",
    doc: "The job queues that keep their jobs until this share group has finished them. If set and empty, none does.",
  }),
} as const;

/** These are described only if set, because tools would copy them to an Apache Kafka cluster, which rejects them. */
export function isQueueGroupConfig(name: string): boolean {
  return Object.hasOwn(QUEUE_GROUP_CONFIGS, name);
}
