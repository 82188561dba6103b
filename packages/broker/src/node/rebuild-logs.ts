import type { NodeId } from "@chronik/raft-core";
import type { Disk, WallClock } from "@chronik/wal";
import { ALL_LOGS, type LogIdentity, markTruncated, type RebuiltWal, rebuildWal } from "@chronik/wal/internal";
import { type MetadataImage, replicasOfNode, storedTopic } from "../metadata/index.ts";
import { kafkaBatchFraming } from "../partitions/index.ts";

export interface RebuildLogsInit {
  readonly disk: Disk;
  readonly clock: WallClock;
  readonly dataDir: string;
  /** The logs that the node should have. */
  readonly expected: readonly LogIdentity[];
  /** Distinguishes the names of the files that are set aside. */
  readonly attempt: number;
  /**
   * Whether the node keeps its directory id. Its next registration then reports that all of its replicas may lack
   * records. A new id has that effect too.
   */
  readonly keepsDirectoryId: boolean;
}

/** Rebuilds the partition logs of a node whose journal or checkpoint is unusable (ADR 56). */
export function rebuildLogs({
  disk,
  clock,
  dataDir,
  expected,
  attempt,
  keepsDirectoryId,
}: RebuildLogsInit): RebuiltWal {
  // A log that is quarantined at the registration needs a mark of its own.
  if (keepsDirectoryId) markTruncated(disk, dataDir, [ALL_LOGS, ...expected]);
  const ports = { disk, framing: kafkaBatchFraming, wallClock: clock };
  return rebuildWal({ ...ports, directory: dataDir, expected, suffix: `damaged-${attempt}` });
}

/** Returns the logs that the metadata assigns to a node. */
export function expectedLogs(image: MetadataImage, nodeId: NodeId): LogIdentity[] {
  return replicasOfNode(image, nodeId).map((key) => ({ ...key, topic: storedTopic(image, key.topicId)!.name }));
}
