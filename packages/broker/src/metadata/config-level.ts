import {
  DYNAMIC_NODE_SETTINGS,
  GROUP_SETTINGS,
  isLargeLong,
  isQueueGroupConfig,
  TOPIC_SETTINGS,
} from "../config/index.ts";
import { LEVELS } from "./feature-level.ts";

type LevelName = keyof typeof LEVELS;
type Levels = Readonly<Record<string, { readonly level: LevelName | ((value: string) => LevelName) }>>;

// If one of these does not compile, a setting declares a `level` that is not in `LEVELS`.
const TOPIC_LEVELS: Levels = TOPIC_SETTINGS;
const GROUP_LEVELS: Levels = GROUP_SETTINGS;
const NODE_LEVELS: Levels = DYNAMIC_NODE_SETTINGS;

/**
 * The lowest feature level that accepts all these configurations. Older nodes would reject the topic and diverge, and a
 * command that was once rejected must be rejected on every replay.
 */
export function levelOfConfigs(configs: Iterable<{ readonly name: string; readonly value: string | null }>): number {
  let level: number = LEVELS.first;
  for (const { name, value } of configs) level = Math.max(level, levelOfConfig(name, value?.trim() ?? ""));
  return level;
}

function levelOfConfig(name: string, value: string): number {
  // An unknown name is rejected by validation, but its command is still stored, with the level that releases gave it.
  if (isQueueGroupConfig(name)) return LEVELS.queues;
  const level = declaredLevel(TOPIC_LEVELS, name, value) ?? LEVELS.operations;
  // Level `kafkaConfigs` added the longs from 2^53 upward. A level that depends on the value accounts for that itself.
  const isNewValue = isLargeLong(value) && typeof TOPIC_LEVELS[name]?.level !== "function";
  return isNewValue ? Math.max(level, LEVELS.kafkaConfigs) : level;
}

/** Returns the lowest feature level that accepts a group configuration. An unknown name is rejected by validation. */
export function levelOfGroupConfig(name: string, value: string | null): number {
  return declaredLevel(GROUP_LEVELS, name, value) ?? LEVELS.mixedGroups;
}

/** Returns the feature level that a dynamic node configuration uses. */
export function levelOfNodeConfig(name: string, value: string | null): number {
  return declaredLevel(NODE_LEVELS, name, value) ?? LEVELS.first;
}

function declaredLevel(settings: Levels, name: string, value: string | null): number | undefined {
  if (!Object.hasOwn(settings, name)) return undefined;
  const { level } = settings[name]!;
  return LEVELS[typeof level === "string" ? level : level(value?.trim() ?? "")];
}
