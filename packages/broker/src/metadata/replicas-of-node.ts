import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage } from "./image.ts";

/** Returns the partitions of which a node has a replica. */
export function replicasOfNode(image: MetadataImage, nodeId: NodeId): { topicId: string; partition: number }[] {
  return [...image.topics.values()].flatMap(({ topicId, partitions }) =>
    partitions.filter(({ replicas }) => replicas.includes(nodeId)).map(({ partition }) => ({ topicId, partition })),
  );
}
