import { nearestName } from "@chronik/diagnostics";
import { isTopicConfigName, NO_LIMIT, ownTopicConfig, TOPIC_CONFIGS } from "../config/index.ts";
import { levelOfConfig } from "./config-level.ts";
import { followsOldRule } from "./replay/old-rules.ts";
import { scheduleConflict } from "./schedule-topics.ts";
import { tieringConflict } from "./tiered-storage.ts";

/** A topic configuration as a client sends it. */
export interface GivenTopicConfig {
  readonly name: string;
  readonly value: string | null;
}

/**
 * Validates topic configurations. Returns a one-sentence reason (the message for Kafka's INVALID_CONFIG, 40), or null
 * if they are valid. Deterministic for a given `featureLevel`. Never throws.
 */
export function validateTopicConfigs(configs: readonly GivenTopicConfig[], featureLevel: number): string | null {
  const seen = new Set<string>();
  for (const config of configs) {
    if (seen.has(config.name)) return `${config.name} is given twice`;
    seen.add(config.name);
    const problem = problemOf(config);
    if (problem !== null) return problem;
    if (levelOfConfig(config.name, config.value) > featureLevel) {
      const when = "before every node is up and runs this version, and the upgrade is finalized";
      return `${config.name}=${config.value} is not supported ${when}`;
    }
  }
  return followsOldRule({ featureLevel }, "allowsConflictingConfigs") ? null : conflictIn(configs);
}

/** Finds values that are valid individually but conflict with each other. */
function conflictIn(configs: readonly GivenTopicConfig[]): string | null {
  const own = new Map(configs.map(({ name, value }) => [name, value ?? ""]));
  const min = ownTopicConfig("min.compaction.lag.ms", own) ?? 0;
  const max = ownTopicConfig("max.compaction.lag.ms", own) ?? NO_LIMIT;
  if (min <= max) return scheduleConflict(own) ?? tieringConflict(own);
  return `min.compaction.lag.ms=${min} is more than max.compaction.lag.ms=${max}: no record could be compacted in time`;
}

function problemOf({ name, value }: GivenTopicConfig): string | null {
  if (!isTopicConfigName(name)) return unknownName(name);
  if (value === null) return `${name} has no value`;
  const parsed = TOPIC_CONFIGS[name].parse(value);
  return parsed.ok ? null : `${name}=${value} ${parsed.problem}`;
}

function unknownName(name: string): string {
  const nearest = nearestName(name, Object.keys(TOPIC_CONFIGS));
  return `unknown topic configuration ${name}${nearest === undefined ? "" : `; did you mean ${nearest}?`}`;
}
