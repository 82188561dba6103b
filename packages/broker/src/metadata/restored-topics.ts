import type { TopicImage } from "./image.ts";

/**
 * Whether the topic is being restored together with the progress of its groups. Until that has ended, the coordinators
 * must not let a group choose a position in it. `restore` is JSON, in which a string cannot contain this text.
 */
export function isRestoringGroups(topic: Pick<TopicImage, "restore"> | undefined): boolean {
  return topic?.restore?.includes('"withGroups":true') === true;
}
