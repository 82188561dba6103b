/**
 * A tiered partition keeps its older records only in the backup. Its logs, which are replicated like any others, then
 * start later than the partition does. The start of the partition is `PartitionImage.tieredStartOffset`.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { ownTopicConfig, type TopicConfig } from "../config/index.ts";
import { accept, type Outcome, reject } from "./apply/outcome.ts";
import type { AdvanceTieredStart } from "./command.ts";
import { isProtected } from "./deletion-protection.ts";
import type { MetadataImage, TopicImage } from "./image.ts";
import { isProtectedByDefault } from "./internal-topics.ts";

type Configs = ReadonlyMap<string, string>;

export const REMOTE_STORAGE = "remote.storage.enable";

export function isTiered(configs: Configs): boolean {
  return ownTopicConfig(REMOTE_STORAGE, configs) === true;
}

/**
 * Finds configurations that conflict with tiered storage. Each value must be valid.
 *
 * @param defaults A node's defaults. The state machine has none, because they may differ between nodes.
 */
export function tieringConflict(configs: Configs, defaults?: TopicConfig): string | null {
  if (!isTiered(configs)) return null;
  const origin = (name: string) =>
    configs.has(name) ? "" : `; set the topic's ${name} to override the nodes' default`;
  if ((ownTopicConfig("cleanup.policy", configs) ?? defaults?.cleanupPolicy)?.has("compact")) {
    return `a compacted topic is backed up, but cannot have ${REMOTE_STORAGE}=true${origin("cleanup.policy")}`;
  }
  for (const name of ["retention.ms", "retention.bytes"] as const) {
    const inherited = name === "retention.ms" ? defaults?.retentionMs : defaults?.retentionBytes;
    const [total = inherited ?? -1, local = -2] = [
      ownTopicConfig(name, configs),
      ownTopicConfig(`local.${name}`, configs),
    ];
    if (total >= 0 && (local === -1 || local > total)) {
      return `local.${name}=${local} is more than ${name}=${total}${origin(name)}`;
    }
  }
  return null;
}

/** Rejects tiering for a topic that a node reads itself, and a change that would delete records by accident. */
export function tieringChangeProblem(topic: Pick<TopicImage, "name" | "internal" | "configs">, after: Configs) {
  if (isTiered(after)) return isProtectedByDefault(topic) ? `topic ${topic.name} must stay on the nodes' disks` : null;
  if (!isTiered(topic.configs)) return null;
  const consequence = `${REMOTE_STORAGE}=false deletes the records that are only in remote storage`;
  if (isProtected(topic)) return `${topic.name} is protected, and ${consequence}`;
  if (ownTopicConfig("remote.log.delete.on.disable", after) === true) return null;
  return `${consequence}; confirm with remote.log.delete.on.disable=true, or keep them with remote.log.copy.disable=true`;
}

/** Makes the partitions of a topic that is no longer tiered start where their logs do. */
export function withoutTieredStarts(topic: TopicImage): TopicImage {
  if (isTiered(topic.configs) || topic.partitions.every((each) => each.tieredStartOffset === undefined)) return topic;
  return { ...topic, partitions: topic.partitions.map(({ tieredStartOffset: _, ...partition }) => partition) };
}

export function applyAdvanceTieredStart(image: MetadataImage, command: AdvanceTieredStart): Outcome {
  const topic = image.topics.get(command.topicId);
  const partition = topic?.partitions[command.partition];
  if (topic === undefined || partition?.leaderEpoch !== command.leaderEpoch || !isTiered(topic.configs)) {
    return reject(image, errorCodes.NOT_LEADER_OR_FOLLOWER, "the partition has changed");
  }
  if (command.offset <= (partition.tieredStartOffset ?? -1)) return accept(image);
  const partitions = topic.partitions.with(command.partition, { ...partition, tieredStartOffset: command.offset });
  return accept({ ...image, topics: image.topics.with(topic.topicId, { ...topic, partitions }) });
}
