/**
 * In a cluster with a backup, a deleted topic keeps its replicas until a restore point has its last records (ADR 65).
 *
 * It moves from `image.topics` to `image.deletedTopics`, so it is gone for all code that does not ask for it. Only
 * elections, replication, recovery and the backup do, through the functions in this file.
 */
import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, TopicId, TopicImage } from "./image.ts";
import { PersistentMap } from "./persistent-map.ts";

type Topics = Pick<MetadataImage, "topics" | "deletedTopics">;
type ByName = ReadonlyMap<string, readonly TopicImage[]>;

/** Bounds the metadata while the store is down. The transactions that were open at the deletion end first. */
const OUTCOMES_MAX = 10_000;
const NO_NAMES: ByName = new Map();
const namesOf = new WeakMap<PersistentMap<TopicImage>, ByName>();

/** Returns the name of the entry of `backupNotes` that a node has if it was last started with a backup. */
export function backupMarkOf(nodeId: NodeId): string {
  return `backup ${nodeId}`;
}

/**
 * Whether the cluster has a backup, or is getting one. Nodes that are down count, and removed ones do not.
 *
 * @param except A node that knows its own state, which its entry may not have yet.
 */
export function anyNodeBacksUp({ nodes, backupNotes }: MetadataImage, except?: NodeId): boolean {
  return [...nodes.keys()].some((nodeId) => nodeId !== except && backupNotes?.has(backupMarkOf(nodeId)));
}

/** Returns a topic that has replicas, whether or not it was deleted. */
export function storedTopic({ topics, deletedTopics }: Topics, topicId: TopicId): TopicImage | undefined {
  return topics.get(topicId) ?? deletedTopics?.get(topicId);
}

/** Returns all topics that have replicas, including the deleted ones. */
export function storedTopics({ topics, deletedTopics }: Topics): Iterable<TopicImage> {
  return deletedTopics === undefined ? topics.values() : [...topics.values(), ...deletedTopics.values()];
}

/** Returns the image with new states of these topics, each in the map to which it belongs. */
export function withStoredTopics(image: MetadataImage, changed: Iterable<TopicImage>): MetadataImage {
  let { topics, deletedTopics } = image;
  for (const topic of changed) {
    if (topic.deleted === undefined) topics = topics.with(topic.topicId, topic);
    else deletedTopics = (deletedTopics ?? PersistentMap.of()).with(topic.topicId, topic);
  }
  return { ...image, topics, ...(deletedTopics && { deletedTopics }) };
}

/** Returns the deleted topics by name, in the order of their deletion. */
export function deletedTopicsByName({ deletedTopics }: Pick<MetadataImage, "deletedTopics">): ByName {
  if (deletedTopics === undefined) return NO_NAMES;
  return namesOf.getOrInsertComputed(deletedTopics, () => {
    const oldestFirst = [...deletedTopics.values()].sort((one, other) => one.deleted!.timeMs - other.deleted!.timeMs);
    return Map.groupBy(oldestFirst, (topic) => topic.name);
  });
}

/** Whether a deleted topic has yet to learn how the producer's transaction ends. */
export function awaitsOutcome({ deleted }: TopicImage, producerId: number): boolean {
  return deleted !== undefined && deleted.outcomes.size < OUTCOMES_MAX && !deleted.outcomes.has(producerId);
}
