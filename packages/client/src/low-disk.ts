/** Compares a node's free disk space with its own warning threshold. */
import { describeConfigs } from "@chronik/kafka-protocol";
import { type Cluster, isRetriableError } from "./cluster.ts";
import type { DiskUsage } from "./health.ts";
import { within } from "./within.ts";

const SETTING = "disk.free.warning.percent";
const BROKER_RESOURCE = 4;
const TIMEOUT_MS = 1000;

/** @param fallbackPercent Applies to brokers without that setting, and if the caller cannot read it. */
export async function isDiskLow(
  cluster: Cluster,
  nodeId: number,
  disk: DiskUsage,
  fallbackPercent: number,
): Promise<boolean> {
  return 100 * disk.freeBytes < Number((await readThreshold(cluster, nodeId)) ?? fallbackPercent) * disk.totalBytes;
}

async function readThreshold(cluster: Cluster, nodeId: number): Promise<string | null> {
  const resources = [{ resourceType: BROKER_RESOURCE, resourceName: `${nodeId}`, configurationKeys: [SETTING] }];
  try {
    const { results } = await within(TIMEOUT_MS, cluster.request(nodeId, describeConfigs, { resources }));
    return results[0]?.configs[0]?.value ?? null;
  } catch (error) {
    if (isRetriableError(error)) return null;
    throw error;
  }
}
