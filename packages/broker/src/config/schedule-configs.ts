import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { type ConfigDefinition, intConfig } from "./config-definition.ts";

export const SCHEDULE_JOBS_MAX = "chronik.schedule.max.jobs";

/**
 * Topic configurations for scheduling. They are described only if set, because tools would copy them to an Apache Kafka
 * cluster, which rejects them.
 */
export const SCHEDULE_CONFIGS = {
  [SCHEDULE_JOBS_MAX]: intConfig({
    default: 4_000_000,
    min: 1,
    max: 50_000_000,
    doc:
      "The maximum number of waiting jobs and remembered job ids in a schedule topic. Each takes up to 100 bytes of " +
      "the leader's memory.",
  }),
  [SCHEDULE_SOURCE]: topicNameConfig("The schedule topic that may deliver its due records to this topic."),
  [SCHEDULE_TARGET]: topicNameConfig(
    "Makes the topic a schedule topic, whose records are delivered to the named topic when they are due. It can be " +
      "set only when the topic is created, and requires one partition and cleanup.policy=compact.",
  ),
};

export function isScheduleConfig(name: string): boolean {
  return Object.hasOwn(SCHEDULE_CONFIGS, name);
}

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
