import type { NodeId } from "@chronik/raft-core";
import type { Disk, PartitionKey } from "@chronik/wal";
import { checkString, integer } from "../checks.ts";
import { type MetadataImage, storedImages, storedTopic } from "../metadata/index.ts";
import { storedRaftLog } from "./stored-metadata.ts";

/** A partition's replicas according to one node's copy of the metadata. */
export interface StoredReplicas {
  readonly replicas: readonly NodeId[];
  /** Nodes that may be in the ISR or ELR, allowing for entries that are not known to be committed. */
  readonly mayLead: readonly NodeId[];
}

/**
 * Reads a partition's replicas from the metadata log of a stopped node, without changing it. Decisions that the node
 * has not received are missing.
 *
 * @returns Null if the metadata has no such partition.
 * @throws CorruptionError if the Raft journal is corrupt.
 * @throws RaftLogError, MetadataError if its contents are invalid.
 */
export function storedReplicas(disk: Disk, dataDir: string, key: PartitionKey): StoredReplicas | null {
  checkString(key.topicId, "key.topicId");
  integer(0)(key.partition, "key.partition");
  let found: StoredReplicas | null = null;
  for (const image of storedImages(storedRaftLog(disk, dataDir))) {
    const partition = partitionIn(image, key);
    if (!partition) continue;
    const maybe: ReadonlySet<NodeId> = new Set([...(found?.mayLead ?? []), ...partition.isr, ...(partition.elr ?? [])]);
    found = { replicas: partition.replicas, mayLead: partition.replicas.filter((node) => maybe.has(node)) };
  }
  return found;
}

function partitionIn(image: MetadataImage, { topicId, partition }: PartitionKey) {
  return storedTopic(image, topicId)?.partitions[partition];
}
