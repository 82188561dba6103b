import type { NodeId } from "@chronik/raft-core";
import type { Disk } from "@chronik/wal";
import { hasJournalFile, type LogIdentity } from "@chronik/wal/internal";
import { RaftLogError } from "@chronik/wal/raft";
import { hasForgotten, recordedRaftEnd } from "../controller/index.ts";
import { lastStoredImage, type MetadataImage, storedTopic } from "../metadata/index.ts";
import { expectedLogs } from "../node/index.ts";
import type { Address } from "../ports.ts";
import { storedRaftLog } from "./stored-metadata.ts";

/**
 * Returns the cluster's nodes according to the metadata of a stopped node.
 *
 * @throws CorruptionError if the Raft journal is corrupt.
 * @throws RaftLogError or MetadataError if its contents are invalid.
 */
export function storedNodes(disk: Disk, dataDir: string): readonly NodeId[] {
  return [...lastStoredImage(storedRaftLog(disk, dataDir)).nodes.keys()];
}

/**
 * Returns the metadata of a stopped node.
 *
 * @throws as {@link storedNodes} does.
 */
export function storedImage(disk: Disk, dataDir: string): MetadataImage {
  return lastStoredImage(storedRaftLog(disk, dataDir));
}

/**
 * Returns the registered directory id of each of the {@link storedNodes}.
 *
 * @throws as {@link storedNodes} does.
 */
export function storedDirectoryIds(disk: Disk, dataDir: string): ReadonlyMap<NodeId, string> {
  const nodes = lastStoredImage(storedRaftLog(disk, dataDir)).nodes.values();
  return new Map([...nodes].map(({ nodeId, directoryId }) => [nodeId, directoryId]));
}

/**
 * Returns the registered controller address of each of the {@link storedNodes}, or null for a node without one.
 *
 * @throws as {@link storedNodes} does.
 */
export function storedControllers(disk: Disk, dataDir: string): ReadonlyMap<NodeId, Address | null> {
  const nodes = lastStoredImage(storedRaftLog(disk, dataDir)).nodes.values();
  return new Map([...nodes].map(({ nodeId, controller }) => [nodeId, controller ?? null]));
}

/**
 * Returns the partitions of which a stopped node has a replica, so that they can be marked as truncated.
 *
 * @throws as {@link storedNodes} does, and RaftLogError if the log is missing or has lost its tail.
 */
export function storedPartitions(
  disk: Disk,
  dataDir: string,
  { nodeId, directoryId }: { readonly nodeId: NodeId; readonly directoryId: string },
): readonly (LogIdentity & { readonly isReplicated: boolean })[] {
  if (!hasJournalFile(disk.list(`${dataDir}/raft`))) throw new RaftLogError(`${dataDir}/raft is missing or empty`);
  const log = storedRaftLog(disk, dataDir);
  const recorded = recordedRaftEnd({ disk, dataDir, directoryId });
  if (recorded !== null && hasForgotten(log, recorded)) {
    throw new RaftLogError(
      `the metadata log was written up to entry ${recorded.lastIndex} in term ${recorded.term}, but ends at entry ` +
        `${log.lastIndex()} in term ${log.hardState().term}`,
    );
  }
  const image = lastStoredImage(log);
  if (image.nodes.size === 0) return [];
  return expectedLogs(image, nodeId).map((key) => {
    return { ...key, isReplicated: storedTopic(image, key.topicId)!.partitions[key.partition]!.replicas.length > 1 };
  });
}
