import { isTiered, type TopicImage } from "@chronik/broker/internal";
import { configOf, type Defaults } from "./plan.ts";

/** Topic configurations for which a lower value deletes records sooner. −1 means no limit. */
const LIMITS = ["retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms"] as const;

/**
 * Returns the values that a topic inherited at a restore point, where any of the `current` defaults would delete
 * records that it kept then. A change of a default may be the very reason for the restore.
 */
export function keptDefaults(topic: TopicImage, earlier: Defaults, current: readonly Defaults[]): Map<string, string> {
  const kept = new Map<string, string>();
  const limitOf = (value: string) => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  for (const name of LIMITS) {
    const value = configOf(earlier, topic, name);
    if (current.some((each) => limitOf(configOf(each, topic, name)) < limitOf(value))) kept.set(name, value);
  }
  const actionsOf = (defaults: Defaults) =>
    ["compact", "delete"].filter((action) => configOf(defaults, topic, "cleanup.policy").includes(action));
  // A tiered topic is never compacted, and cannot be created with that policy.
  const actions = actionsOf(earlier).filter((action) => action !== "compact" || !isTiered(topic.configs));
  if (current.flatMap(actionsOf).some((action) => !actions.includes(action)))
    kept.set("cleanup.policy", actions.join());
  return kept;
}
