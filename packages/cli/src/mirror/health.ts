import type { MirrorDescription } from "@chronik/client";

export type MirrorTopic = MirrorDescription["topics"][number];

export function hasLateWrites({ state, reason }: MirrorTopic): boolean {
  return state === "promoted" && reason !== null;
}

export function isUnhealthy(topic: MirrorTopic): boolean {
  return topic.state === "failing" || topic.state === "stopped" || hasLateWrites(topic);
}

export function isHealthy({ state, topics, problems, lateCheckFailure }: MirrorDescription): boolean {
  if (state === "stopped" || state === "none" || lateCheckFailure !== null) return false;
  return problems.length === 0 && !topics.some(isUnhealthy);
}
