import { isTopicConfigName, TOPIC_CONFIGS } from "../config/index.ts";
import type { MetadataRules } from "./apply/rules.ts";
import { validateTopicConfigs } from "./validate-topic-configs.ts";

/** The topic configuration rules of the metadata log. */
export const METADATA_RULES: MetadataRules = {
  validateTopicConfigs,
  topicConfigListDefault: (name) => {
    if (!isTopicConfigName(name) || TOPIC_CONFIGS[name].type !== "list") return undefined;
    return TOPIC_CONFIGS[name].default;
  },
};
