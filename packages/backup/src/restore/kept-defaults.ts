import { isTiered, type TopicImage } from "@chronik/broker/internal";
import { configOf, type DefaultsSource } from "./plan.ts";

/** A lower value of these deletes records sooner. −1 means no limit. */
const LIMITS = ["retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms"] as const;

/**
 * Returns the values that a topic inherited at a restore point, where the current defaults would delete records that
 * it kept then. A change of a default may be the very reason for the restore.
 */
export function keptDefaults(topic: TopicImage, earlier: DefaultsSource, current: DefaultsSource): Map<string, string> {
  const kept = new Map<string, string>();
  const limitOf = (value: string) => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  for (const name of LIMITS) {
    const value = configOf(earlier, topic, name);
    if (limitOf(value) > limitOf(configOf(current, topic, name))) kept.set(name, value);
  }
  // A tiered topic ignores a default of `compact`.
  const policy = isTiered(topic.configs) ? "delete" : configOf(earlier, topic, "cleanup.policy");
  if (policy !== configOf(current, topic, "cleanup.policy")) kept.set("cleanup.policy", policy);
  return kept;
}
