import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { type ConfigDefinition, intConfig } from "./config-definition.ts";
import type { TopicSettings } from "./setting.ts";

export const SCHEDULE_JOBS_MAX = "chronik.schedule.max.jobs";

/** Topic configurations for scheduling. */
export const SCHEDULE_CONFIGS = {
  [SCHEDULE_JOBS_MAX]: {
    definition: intConfig({
      default: 4_000_000,
      min: 1,
      max: 50_000_000,
      doc:
        "The maximum number of waiting jobs and remembered job ids in a schedule topic. Each takes up to 100 bytes " +
        "of the leader's memory.",
    }),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  [SCHEDULE_SOURCE]: {
    definition: topicNameConfig("The schedule topic that may deliver its due records to this topic."),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  [SCHEDULE_TARGET]: {
    definition: topicNameConfig(
      "Makes the topic a schedule topic, whose records are delivered to the named topic when they are due. It can be " +
        "set only when the topic is created, and requires one partition and cleanup.policy=compact.",
    ),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
} as const satisfies TopicSettings;

function topicNameConfig(doc: string): ConfigDefinition<string, string> {
  return {
    type: "string",
    default: "",
    doc,
    parse(text) {
      const name = text.trim();
      return /^[\w.-]{0,249}$/.test(name) ? { ok: true, value: name } : { ok: false, problem: "must be a topic name" };
    },
  };
}
