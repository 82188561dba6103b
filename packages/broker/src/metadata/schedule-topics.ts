/** The rules that keep the records of a schedule topic from being deleted or misread. */
import { errorCodes } from "@chronik/kafka-protocol";
import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig } from "../config/index.ts";

type Configs = ReadonlyMap<string, string>;

/** Returns the topic to which a schedule topic delivers, or undefined for any other topic. */
export function scheduleTarget(configs: Configs): string | undefined {
  return ownTopicConfig(SCHEDULE_TARGET, configs) || undefined;
}

/** Returns the schedule topic that may deliver to a topic, if any. */
export function scheduleSource(configs: Configs): string | undefined {
  return ownTopicConfig(SCHEDULE_SOURCE, configs) || undefined;
}

/** Finds configurations that conflict with scheduling. Each value must be valid. */
export function scheduleConflict(configs: Configs): string | null {
  const target = scheduleTarget(configs);
  const source = scheduleSource(configs);
  if (target === undefined && source === undefined) return null;
  if (target !== undefined && source !== undefined)
    return `a topic cannot have both ${SCHEDULE_TARGET} and ${SCHEDULE_SOURCE}`;
  const validation = (["confluent.key.schema.validation", "confluent.value.schema.validation"] as const).find((name) =>
    ownTopicConfig(name, configs),
  );
  // A record that is rejected when it is due would block all others.
  if (validation !== undefined) return `scheduled records are not validated, so ${validation} must be false`;
  const policy = ownTopicConfig("cleanup.policy", configs);
  if (target === undefined || (policy?.size === 1 && policy.has("compact"))) return null;
  return "a schedule topic must have cleanup.policy=compact, so that retention cannot delete a waiting job";
}

/** Rejects a change that would turn a schedule topic into another kind of topic, or the reverse. */
export function scheduleChangeProblem(before: Configs, after: Configs): string | null {
  const target = scheduleTarget(before);
  if (target === scheduleTarget(after)) return null;
  if (target === undefined) return `${SCHEDULE_TARGET} can be set only when a topic is created`;
  return `${SCHEDULE_TARGET}=${target} cannot be changed or removed; to discard the waiting jobs, delete the topic`;
}

export function checkSchedulePartitions(
  configs: Configs,
  partitionCount: number,
): { readonly error: number; readonly message: string } | null {
  if (partitionCount === 1 || scheduleTarget(configs) === undefined) return null;
  return { error: errorCodes.INVALID_PARTITIONS, message: `a schedule topic has one partition, not ${partitionCount}` };
}
