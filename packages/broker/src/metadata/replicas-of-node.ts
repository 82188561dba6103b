import type { NodeId } from "@chronik/raft-core";
import { storedTopics } from "./deleted-topics.ts";
import type { MetadataImage } from "./image.ts";

/** Returns the partitions of which a node has a replica, including those of deleted topics. */
export function replicasOfNode(image: MetadataImage, nodeId: NodeId): { topicId: string; partition: number }[] {
  return [...storedTopics(image)].flatMap(({ topicId, partitions }) =>
    partitions.filter(({ replicas }) => replicas.includes(nodeId)).map(({ partition }) => ({ topicId, partition })),
  );
}
