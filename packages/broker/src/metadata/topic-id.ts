/**
 * Earlier releases copied the node's defaults into a new topic, and promised that later changes to the configuration
 * files would not enable unclean elections for it. To keep that promise, topics that store only what was requested get
 * a UUID of version 8 (custom) instead of version 4. Unlike a new field, the id passes unchanged through the snapshots
 * of older nodes, so this needs no feature level (ADR 34).
 */
import type { Random } from "../ports.ts";
import type { TopicId, TopicImage } from "./image.ts";

/** Position of the version among the hexadecimal digits of a UUID. */
const VERSION_INDEX = 12;
const VERSION = "8";

export function newTopicId(random: Random): TopicId {
  const uuid = random.uuid();
  return uuid.slice(0, VERSION_INDEX) + VERSION + uuid.slice(VERSION_INDEX + 1);
}

/** Whether the topic's settings may include former defaults: an earlier release, an import or a restore created it. */
export function mayHaveCopiedDefaults({ topicId }: Pick<TopicImage, "topicId">): boolean {
  return topicId[VERSION_INDEX] !== VERSION;
}
