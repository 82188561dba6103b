import type { TopicId } from "./image.ts";

/** A string key for a partition, since maps and sets compare objects by identity. */
export function partitionId({ topicId, partition }: { readonly topicId: TopicId; readonly partition: number }): string {
  return `${topicId}-${partition}`;
}
