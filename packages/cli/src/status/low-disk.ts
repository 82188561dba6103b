import { type Cluster, isDiskLow } from "@chronik/client";
import type { LogDirs } from "./log-dirs.ts";

const DEFAULT_PERCENT = 10;

/** Marks a node's disk as low if its free space is below the node's warning threshold. */
export async function markLowDisk(cluster: Cluster, nodeId: number, logDirs: LogDirs | null): Promise<LogDirs | null> {
  if (!logDirs?.disk) return logDirs;
  const { disk } = logDirs;
  return { ...logDirs, disk: { ...disk, isLow: await isDiskLow(cluster, nodeId, disk, DEFAULT_PERCENT) } };
}
