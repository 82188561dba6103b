import { isTopicConfigName, TOPIC_SETTINGS, type TopicConfigName } from "../config/index.ts";
import { LEVELS } from "./feature-level.ts";
import { oldLevelOfConfig } from "./replay/topic-config-levels.ts";

// If this does not compile, a setting declares a `level` that is not in `LEVELS`.
const SETTINGS: Readonly<
  Record<TopicConfigName, { readonly definition: unknown; readonly level?: keyof typeof LEVELS }>
> = TOPIC_SETTINGS;

/**
 * Returns the lowest feature level that accepts a topic configuration. Below it, the nodes of the previous release
 * reject the topic, so this version must too. An unknown name is rejected at every level.
 */
export function levelOfConfig(name: string, value: string | null): number {
  if (!isTopicConfigName(name)) return LEVELS.oldest;
  const { level } = SETTINGS[name];
  return level === undefined ? oldLevelOfConfig(name, value?.trim() ?? "") : LEVELS[level];
}
