import type { NodeId } from "@chronik/raft-core";
import type { Disk, PartitionKey } from "@chronik/wal";
import type { MetadataImage } from "../metadata/index.ts";
import { storedImages, storedRaftLog } from "./stored-metadata.ts";

/**
 * Returns the cluster's nodes according to the metadata of a stopped node.
 *
 * @throws as `storedRaftLog` and `storedImages` do.
 */
export function storedNodes(disk: Disk, dataDir: string): readonly NodeId[] {
  return [...(lastImage(disk, dataDir)?.nodes.keys() ?? [])];
}

/** Returns the partitions of which a stopped node has a replica. Throws as {@link storedNodes} does. */
export function storedPartitions(disk: Disk, dataDir: string, nodeId: NodeId): readonly PartitionKey[] {
  return [...(lastImage(disk, dataDir)?.topics.values() ?? [])].flatMap(({ topicId, partitions }) =>
    partitions.filter(({ replicas }) => replicas.includes(nodeId)).map(({ partition }) => ({ topicId, partition })),
  );
}

function lastImage(disk: Disk, dataDir: string): MetadataImage | undefined {
  let last: MetadataImage | undefined;
  for (const image of storedImages(storedRaftLog(disk, dataDir))) last = image;
  return last;
}
