import type { TopicImage } from "./image.ts";
import { isCoordinatorTopic } from "./internal-topics.ts";
import { mayHaveCopiedDefaults } from "./topic-id.ts";

/** Whether `unclean.leader.election.enable` in the nodes' configuration files is a default for the topic. */
export function inheritsUncleanDefault(topic: Pick<TopicImage, "name" | "topicId">): boolean {
  return !isCoordinatorTopic(topic.name) && !mayHaveCopiedDefaults(topic);
}
