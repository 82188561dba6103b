import type { NodeId } from "@chronik/raft-core";
import type { Disk } from "@chronik/wal";
import { storedImages, storedRaftLog } from "./stored-metadata.ts";

/**
 * Returns the cluster's nodes according to the metadata of a stopped node.
 *
 * @throws as `storedRaftLog` and `storedImages` do.
 */
export function storedNodes(disk: Disk, dataDir: string): readonly NodeId[] {
  let nodes: readonly NodeId[] = [];
  for (const image of storedImages(storedRaftLog(disk, dataDir))) nodes = [...image.nodes.keys()];
  return nodes;
}
