import type { NodeId } from "@chronik/raft-core";
import {
  ALL_NODES,
  type MetadataImage,
  NO_LEADER,
  type NodeRegistration,
  type PartitionImage,
  type TopicImage,
} from "./image.ts";
import { type MapChange, PersistentMap } from "./persistent-map.ts";

/**
 * The difference between two images. Nothing is listed twice: partitions of new and deleted topics are not "changed".
 *
 * The images need not be consecutive: entries applied in one event loop turn are published together, and a snapshot
 * replaces any number of them. A change that was undone in between is not listed, so compare ids and epochs, not names
 * and flags. After a snapshot everything is listed as changed.
 */
export interface ImageDelta {
  readonly topicsCreated: readonly TopicImage[];
  /** The topics that clients no longer see, whether or not their replicas are kept for the backup. */
  readonly topicsDeleted: readonly TopicImage[];
  /** The changes of `deletedTopics`. No other member lists them. */
  readonly deletedChanged: readonly MapChange<TopicImage>[];
  /** Only for topics that are in both images. */
  readonly partitionsChanged: readonly PartitionChange[];
  /** The new state of topics whose configurations changed. */
  readonly configsChanged: readonly TopicImage[];
  readonly nodesChanged: readonly NodeChange[];
  /** Nodes whose dynamic configurations changed, and `ALL_NODES` if the cluster-wide or shared ones did. */
  readonly nodeConfigsChanged: readonly NodeId[];
}

export interface PartitionChange {
  /** The topic's new state. */
  readonly topic: TopicImage;
  /** Null if the partition was added. */
  readonly before: PartitionImage | null;
  readonly after: PartitionImage;
}

export interface NodeChange {
  /** Null before the first registration. */
  readonly before: NodeRegistration | null;
  /** Null if the node is no longer registered. */
  readonly after: NodeRegistration | null;
}

/** Unchanged parts are shared, so the cost is proportional to the changes and to the partitions of changed topics. */
export function imageDelta(before: MetadataImage, after: MetadataImage): ImageDelta {
  const topicsCreated: TopicImage[] = [];
  const topicsDeleted: TopicImage[] = [];
  const partitionsChanged: PartitionChange[] = [];
  const configsChanged: TopicImage[] = [];
  for (const { before: earlier, after: later } of PersistentMap.changesBetween(before.topics, after.topics)) {
    if (later === undefined) topicsDeleted.push(earlier!);
    else if (earlier === undefined) topicsCreated.push(later);
    else {
      if (earlier.configs !== later.configs) configsChanged.push(later);
      partitionsChanged.push(...changedPartitions(earlier, later));
    }
  }
  const nodesChanged = changesBetween(before.nodes, after.nodes).map(
    (change): NodeChange => ({ before: change.before ?? null, after: change.after ?? null }),
  );
  const configuredNodes = new Set([ALL_NODES, ...before.nodeConfigs.keys(), ...after.nodeConfigs.keys()]);
  const nodeConfigsChanged = [...configuredNodes].filter(
    (nodeId) =>
      before.nodeConfigs.get(nodeId) !== after.nodeConfigs.get(nodeId) ||
      (nodeId === ALL_NODES && before.sharedSettings !== after.sharedSettings),
  );
  return {
    topicsCreated,
    topicsDeleted,
    deletedChanged: deletedChanges(before, after),
    partitionsChanged,
    configsChanged,
    nodesChanged,
    nodeConfigsChanged,
  };
}

export function deletedChanges(before: MetadataImage, after: MetadataImage): MapChange<TopicImage>[] {
  const none = PersistentMap.of<TopicImage>();
  return PersistentMap.changesBetween(before.deletedTopics ?? none, after.deletedTopics ?? none);
}

/**
 * Returns whether a replica that is in both images may have been removed and added again between them. That takes at
 * least two changes, and a removal ends the leader epoch if the partition has a leader.
 */
export function mayHideRemoval(before: PartitionImage, after: PartitionImage): boolean {
  if (after.partitionEpoch - before.partitionEpoch < 2) return false;
  return after.leaderEpoch !== before.leaderEpoch || after.leader === NO_LEADER;
}

/** Returns whether one node is known to have led the partition in every epoch from one image to the other. */
export function hasSameLeadership(before: PartitionImage, after: PartitionImage): boolean {
  if (after.leader !== before.leader) return false;
  return (after.leaderSinceEpoch ?? after.leaderEpoch) <= before.leaderEpoch + 1;
}

function changedPartitions(earlier: TopicImage, later: TopicImage): PartitionChange[] {
  const changes: PartitionChange[] = [];
  for (const [index, after] of later.partitions.entries()) {
    const before = earlier.partitions[index];
    if (before !== after) changes.push({ topic: later, before: before ?? null, after });
  }
  return changes;
}

function changesBetween<K, V>(before: ReadonlyMap<K, V>, after: ReadonlyMap<K, V>): MapChange<V>[] {
  if (before === after) return [];
  const changes: MapChange<V>[] = [];
  for (const [key, earlier] of before) {
    const later = after.get(key);
    if (later !== earlier) changes.push({ before: earlier, after: later });
  }
  for (const [key, later] of after) {
    if (!before.has(key)) changes.push({ before: undefined, after: later });
  }
  return changes;
}
