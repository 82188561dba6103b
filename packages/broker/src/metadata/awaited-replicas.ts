/**
 * An import leaves one replica of each partition, and the minimum ISR is capped at the replica count. So that acks=all
 * does not mean a single copy, leaders reject such writes until the replicas are back. This affects only which writes
 * are admitted: the imported records stay readable, and elections do not depend on it.
 */
import { AWAIT_REPLICAS, AWAIT_REPLICAS_CONFIG } from "../config/index.ts";
import { originalReplicas } from "./apply/reassignment.ts";
import { expectedSize } from "./cluster-size.ts";
import { ALL_NODES, type MetadataImage, type PartitionImage } from "./image.ts";

/** Whether the partition must gain replicas before it accepts a write with acks=all. */
export function awaitsReplicas(image: MetadataImage, partition: PartitionImage, minInsyncReplicas: number): boolean {
  return isWaiting(image) && isShort(partition, Math.min(minInsyncReplicas, expectedSize(image)));
}

/** Whether {@link AWAIT_REPLICAS} is still set although all partitions have grown. */
export function hasAwaitedReplicas(image: MetadataImage): boolean {
  if (!isWaiting(image)) return false;
  const size = expectedSize(image);
  for (const { partitions } of image.topics.values()) {
    if (partitions.some((partition) => isShort(partition, size))) return false;
  }
  return true;
}

function isWaiting({ nodeConfigs }: MetadataImage): boolean {
  const value = nodeConfigs.get(ALL_NODES)?.get(AWAIT_REPLICAS);
  if (value === undefined) return false;
  const parsed = AWAIT_REPLICAS_CONFIG.parse(value);
  return parsed.ok && parsed.value;
}

function isShort(partition: PartitionImage, count: number): boolean {
  return originalReplicas(partition).length < Math.min(count, partition.replicasWanted ?? 0);
}
