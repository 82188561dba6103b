import type { TopicImage } from "./image.ts";

/** Coordinators ask for each partition of a request, and `restore` can be large. */
const results = new WeakMap<object, boolean>();

/**
 * Whether the topic is being restored together with the progress of its groups. Until that has ended, the coordinators
 * must not let a group choose a position in it.
 */
export function isRestoringGroups(topic: Pick<TopicImage, "restore"> | undefined): boolean {
  if (topic?.restore === undefined) return false;
  if (!results.has(topic)) results.set(topic, (JSON.parse(topic.restore) as { withGroups?: true }).withGroups === true);
  return results.get(topic)!;
}
