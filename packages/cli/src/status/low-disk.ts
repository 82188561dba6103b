import { type Cluster, isRetriableError, within } from "@chronik/client";
import { describeConfigs } from "@chronik/kafka-protocol";
import type { LogDirs } from "./log-dirs.ts";

const SETTING = "disk.free.warning.percent";
/** Applies to brokers without that setting, and if the caller may not read it. */
const DEFAULT_PERCENT = 10;
const BROKER_RESOURCE = 4;
const TIMEOUT_MS = 1000;

/** Marks a node's disk as low if its free space is below the node's warning threshold. */
export async function markLowDisk(cluster: Cluster, nodeId: number, logDirs: LogDirs | null): Promise<LogDirs | null> {
  if (!logDirs?.disk) return logDirs;
  const { disk } = logDirs;
  const isLow = 100 * disk.freeBytes < (await readThreshold(cluster, nodeId)) * disk.totalBytes;
  return { ...logDirs, disk: { ...disk, isLow } };
}

async function readThreshold(cluster: Cluster, nodeId: number): Promise<number> {
  const resources = [{ resourceType: BROKER_RESOURCE, resourceName: `${nodeId}`, configurationKeys: [SETTING] }];
  try {
    const { results } = await within(TIMEOUT_MS, cluster.request(nodeId, describeConfigs, { resources }));
    return Number(results[0]?.configs[0]?.value ?? DEFAULT_PERCENT);
  } catch (error) {
    if (isRetriableError(error)) return DEFAULT_PERCENT;
    throw error;
  }
}
