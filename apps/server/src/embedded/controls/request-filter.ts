import type { RequestFilter } from "../types.ts";

/** Request fields that hold topic names. */
const TOPIC_FIELDS = new Set(["topic", "name", "topicName", "topicNames", "resourceName"]);

/** The parts of a request that filters inspect. */
export interface FilteredRequest {
  readonly clientId: string | null;
  readonly body: unknown;
  readonly topicName: TopicName;
  /** The topics that the request reads without listing them. */
  readonly sessionTopicIds: readonly string[];
}

/** Resolves a topic id to its name. */
export type TopicName = (topicId: string) => string | undefined;

/** Returns whether a request matches the filter. */
export function matchesFilter({ topic, clientId }: RequestFilter, request: FilteredRequest): boolean {
  if (clientId !== undefined && request.clientId !== clientId) return false;
  if (topic === undefined || request.sessionTopicIds.some((id) => request.topicName(id) === topic)) return true;
  return mentionsTopic(request.body, topic, request.topicName);
}

function mentionsTopic(part: unknown, topic: string, topicName: TopicName): boolean {
  if (typeof part !== "object" || part === null || ArrayBuffer.isView(part)) return false;
  return Object.entries(part).some(([field, value]) => {
    if (field === "topicId") return topicName(value) === topic;
    if (TOPIC_FIELDS.has(field) && (value === topic || (Array.isArray(value) && value.includes(topic)))) return true;
    return mentionsTopic(value, topic, topicName);
  });
}
