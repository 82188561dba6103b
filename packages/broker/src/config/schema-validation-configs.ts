import { booleanConfig, type ConfigDefinition } from "./config-definition.ts";
import type { TopicSettings } from "./setting.ts";

const TOPIC_NAME_STRATEGY = "io.confluent.kafka.serializers.subject.TopicNameStrategy";

/** Topic configurations for schema id validation, under Confluent's names. */
export const SCHEMA_VALIDATION_CONFIGS = {
  "confluent.key.schema.validation": {
    definition: validationConfig("key"),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  "confluent.key.subject.name.strategy": {
    definition: strategyConfig("key"),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  "confluent.value.schema.validation": {
    definition: validationConfig("value"),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  "confluent.value.subject.name.strategy": {
    definition: strategyConfig("value"),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
} as const satisfies TopicSettings;

function validationConfig(part: string): ConfigDefinition<boolean, string> {
  return booleanConfig({
    default: false,
    doc:
      `Whether the leader rejects a record whose ${part} is not null and does not have the id of a schema in the ` +
      `topic's ${part} subject. Requires the built-in schema registry on every node that can lead the topic.`,
  });
}

/** The other strategies derive the subject from the record's type, which only the schema and the payload reveal. */
function strategyConfig(part: string): ConfigDefinition<string, string> {
  return {
    type: "string",
    default: TOPIC_NAME_STRATEGY,
    doc:
      `How schema id validation names the ${part} subject. Only TopicNameStrategy is supported, which appends ` +
      `-${part} to the topic's name.`,
    parse(text) {
      if (text.trim() === TOPIC_NAME_STRATEGY) return { ok: true, value: TOPIC_NAME_STRATEGY };
      return { ok: false, problem: `is not supported: the only supported strategy is ${TOPIC_NAME_STRATEGY}` };
    },
  };
}
